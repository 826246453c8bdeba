package vitalsigns

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
)

// kindHome holds what residents measure and type in themselves. It is a kind of its own so that no reader of
// KindObservation takes it for a measurement.
const kindHome protocol.Kind = "home-reading"

const (
	selfReported        = "居民自测"
	withdrawnByResident = "居民说填错了，请核实"
)

var (
	homeKind = care.Declare[observation.Observation](kindHome, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: observation.MergeObservations, Decider: care.Doctor})
	_           = homeKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "observedAt"})
	homesByCode = homeKind.Index(protocol.Index{Name: "code", Fields: []string{"person", "values[].code"}, Time: "observedAt"})
)

var homeQuota = care.Quota{Most: 20, Words: "24 小时内最多记 %d 次，请明天再记", Next: "/exam/mine", Used: care.Daily(kindHome)}

// homeEntry is one blood pressure or one glucose, measured just now.
type homeEntry struct {
	care.AboutPerson
	Systolic      protocol.Decimal      `json:"systolic,omitempty" form:"pair=diastolic"`
	Diastolic     protocol.Decimal      `json:"diastolic,omitempty"`
	Sugar         protocol.Decimal      `json:"sugar,omitempty"`
	SugarOffScale string                `json:"sugarOffScale,omitempty"`
	Meal          observation.Meal      `json:"meal,omitempty"`
	Pregnancy     chart.PregnancyStatus `json:"pregnancy,omitempty"`
}

func (in homeEntry) entry() Entry {
	return Entry{
		Person: in.Person, Technique: "told", Systolic: in.Systolic, Diastolic: in.Diastolic,
		Sugar: in.Sugar, SugarOffScale: in.SugarOffScale, Meal: in.Meal, Pregnancy: in.Pregnancy,
	}
}

// Check also refuses what no home device displays: a glucose of 65 is 6.5 without its point.
func (in homeEntry) Check() error {
	for _, r := range in.entry().readings() {
		if r.Value != "" && valueOf(r.Reading).Quality != observation.OK {
			m := observation.Measures[r.Code]
			return protocol.Refuse("implausible", "请填 %s 到 %s 之间的数。仪器上真是这个数，请马上找医生", m.Least, m.Most).OnField(r.field)
		}
	}
	if in.Systolic != "" && (in.Sugar != "" || in.SugarOffScale != "") {
		return protocol.Refuse("two-readings", "血压和血糖请分开记")
	}
	return in.entry().Check()
}

var reportHome = care.Do(care.Action{
	Name: "exam.report-home", Title: "记录自测值", Roles: care.Roles(care.Resident), Asks: care.AsksHealth,
	Purpose: care.ForCare, Errand: care.ErrandConsult, Lane: protocol.Clinical, Consent: care.ConsentHealth,
}, func(d *care.Deed, in homeEntry) error {
	p, err := personOf(d, in.Person)
	if err != nil {
		return err
	}
	o := observation.Observation{
		Person: in.Person, Site: d.Site(), Method: "self-reported", Status: observation.Final,
		ObservedAt: d.Now(), Received: d.Now(), TimeRule: observation.TimeReceived, Values: in.entry().values(), Meal: in.Meal,
	}
	if err := notePregnancy(d, &o, p); err != nil {
		return err
	}
	if o.Pregnancy == chart.PregnancyUnknown || o.Pregnancy == chart.PregnancyNo { // an answer cannot relax the limits
		o.Pregnancy = cmp.Or(in.Pregnancy, o.Pregnancy)
	}
	cross(o.Values)
	assessObservation(&o, p)
	if err := admitHome(d, p, &o); err != nil {
		return err
	}
	id := d.NewID()
	if err := care.Put(d, homeKind, id, &o); err != nil {
		return err
	}
	if !o.Flag.Alarming() {
		return nil
	}
	task := care.AlarmAbout(o.Person, "居民自测值达到危急范围，请马上联系本人并记录处理结果。")
	task.Subject = selfReported + " · " + criticalSign(&o)
	return task.RaiseAlarm(d, alarmTask(id), ruleOf(&o), task.Subject)
})

// admitHome asks for what the verdict depends on, and applies the quota. A critical value waits for neither.
func admitHome(d *care.Deed, p *care.Person, o *observation.Observation) error {
	switch {
	case o.Flag.Alarming():
		return nil
	case needsPregnancy(o, p):
		return protocol.Refuse("no-pregnancy", "请选一项。怀孕、可能怀孕或在喂奶时，这样的血压要马上看医生").OnField("pregnancy")
	case needsMeal(o):
		return protocol.Refuse("no-meal", "请选是不是空腹").OnField("meal")
	}
	return homeQuota.Check(d, o.Person)
}

// withdrawHome leaves an alarm open: only a clinician can tell a typing error from second thoughts.
var withdrawHome = care.Do(care.Action{
	Name: "exam.withdraw-home", Title: "撤回自测值", Roles: care.Roles(care.Resident),
	Purpose: care.ForCare, Errand: care.ErrandConsult, Lane: protocol.Clinical,
}, func(d *care.Deed, in observationInput) error {
	o, _, err := findRef(d, homeKind.Ref(in.Observation))
	if err != nil {
		return err
	}
	if err := d.Own(o.Person); err != nil {
		return err
	}
	o.Status, o.Fault = observation.EnteredInError, cmp.Or(o.Fault, &observation.Fault{By: d.Actor.ID, At: d.Now()})
	if _, err := care.Write(d, homeKind, protocol.Draft{Ref: homeKind.Ref(in.Observation)}, &o); err != nil {
		return err
	}
	ref := care.TaskKind.Ref(alarmTask(in.Observation))
	task, err := care.ReadOrNone(d, care.TaskKind, ref.ID)
	if err != nil {
		return err
	}
	if task.State != "open" {
		return nil
	}
	task.Subject = selfReported + " · " + criticalSign(&o) + " · " + withdrawnByResident
	_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: ref, Subject: task.Person, Scopes: task.StationScopes()}, &task)
	return err
})
