package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bodyweight"
)

func (ports Ports) recordVisit(d *care.Deed, in VisitInput) error {
	today := dayOf(d.Now())
	earliest := addMonths(today, -12*backlogYears)
	drugs, err := in.drugs()
	if err = cmp.Or(err, checkDay("date", in.Date, earliest, today)); err == nil && in.Examined != "" {
		err = checkDay("examined", in.Examined, earliest, in.Date)
	}
	if err != nil {
		return err
	}
	p, err := needPatient(d, in.Person, in.Date)
	pregnancy, withheld, readErr := chart.PregnancyForGrading(d, in.Person)
	if err := cmp.Or(err, readErr); err != nil {
		return err
	}
	recent := in.recent(today)
	v := Visit{Findings: in.Findings, Drugs: drugs, Site: d.Site(), By: d.Actor.ID, At: d.Now()}
	p.assess(&v, recent && (withheld || pregnancy == chart.PregnancyYes || pregnancy == chart.PregnancyBreastfeeding))
	if at := slices.Index(v.Refer, Label("dangerSigns", "pregnancy")); at >= 0 && withheld {
		v.Refer[at] = "结合既往病历，血压或血糖需转诊" // the reason is stored and uploaded
	}
	if slices.ContainsFunc(p.visits, v.repeats) {
		return protocol.Refuse("visit-twice", "这一天已有相同的随访记录。如需更正，请先作废原记录").OnField("date")
	}
	if err := in.checkWeights(d); err != nil {
		return err
	}
	id := d.NewID()
	if _, err := care.Write(d, VisitKind, protocol.Draft{Ref: VisitKind.Ref(id), Subject: in.Person}, &v); err != nil {
		return err
	}
	if err := reportMedicines(d, id, &v); err != nil {
		return err
	}
	// An older visit is already overdue for its recheck, and ranks high on the overdue list instead.
	if recent && len(v.Refer) > 0 {
		err = openReferralTask(d, id, &v, p.Home)
	} else if in.Date < today {
		err = reviewLatest(d, in.Person)
	}
	return cmp.Or(err, ports.FileReadings(d, id, &v))
}

func (in *VisitInput) checkWeights(d *care.Deed) error {
	day, err := time.ParseInLocation(time.DateOnly, in.Date, care.Zone)
	if err != nil {
		return fmt.Errorf("read the day of a follow-up: %w", err)
	}
	weight := bodyweight.Typed{Kg: in.Weight, Confirmed: in.WeightConfirmed, At: day}
	if err := bodyweight.Check(d, in.Person, weight); err != nil {
		return err
	}
	return bodyweight.CheckGoal(bodyweight.Typed{Kg: in.GoalWeight, Confirmed: in.GoalWeightConfirmed}, in.Weight)
}

func (v *Visit) repeats(f care.Found[Visit]) bool {
	o := &f.Value
	return o.Date == v.Date && o.Mode == v.Mode && o.Measurements == v.Measurements &&
		slices.Equal(o.Refer, v.Refer) && slices.Equal(o.Outcomes, v.Outcomes)
}

// NoteInput is the input of followup.void and followup.resolve.
type NoteInput struct {
	Visit care.ID `json:"visit"`
	Note  string  `json:"note"`
}

// Check implements care.Checked.
func (in NoteInput) Check() error {
	if strings.TrimSpace(in.Note) == "" {
		return protocol.Refuse("no-note", "请填写原因或处理情况").OnField("note")
	}
	return text("note", "", in.Note).check()
}

// ownVisit reads a visit for its author or for a doctor at the station that wrote it or is the patient's home.
func ownVisit(d *care.Deed, id care.ID) (Visit, error) {
	v, _, err := care.Read(d, VisitKind, id)
	if err != nil {
		return v, err
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, v.Person)
	local := d.Site() != protocol.County && (d.Site() == v.Site || d.Site() == who.Home)
	if err == nil && v.By != d.Actor.ID && !local {
		err = protocol.Refuse("not-author", "须由随访医生本人或居民所在的卫生站办理")
	}
	return v, err
}

func (ports Ports) void(d *care.Deed, in NoteInput) error {
	v, err := ownVisit(d, in.Visit)
	if err != nil || v.Voided != "" {
		return err
	}
	return ports.voidVisit(d, in.Visit, &v, in.Note)
}

func (ports Ports) voidVisit(d *care.Deed, id care.ID, v *Visit, reason string) error {
	v.Voided = reason
	if err := care.Put(d, VisitKind, id, v); err != nil {
		return err
	}
	if err := withdrawMedicines(d, id, v); err != nil {
		return err
	}
	return ports.withdrawReadings(d, id, v)
}
