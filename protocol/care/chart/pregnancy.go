package chart

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

var (
	PregnancyKind = care.Declare[Pregnancy](care.KindPregnancy, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	PregnanciesByPerson = PregnancyKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// PregnancyStatus says whether somebody is pregnant. The zero value is unknown.
type PregnancyStatus string

// The statuses.
const (
	PregnancyUnknown       PregnancyStatus = ""
	PregnancyNo            PregnancyStatus = "no"
	PregnancyYes           PregnancyStatus = "pregnant"
	PregnancyBreastfeeding PregnancyStatus = "breastfeeding" // and not pregnant
)

// pregnancyRules gives each status its default and longest validity in days.
var pregnancyRules = map[PregnancyStatus]struct{ days, maxDays int }{
	PregnancyUnknown:       {0, 0},
	PregnancyNo:            {28, 366},
	PregnancyBreastfeeding: {180, 1096},
	PregnancyYes:           {280, 366},
}

// Pregnancy is one statement of a person's status.
type Pregnancy struct {
	Person       care.ID         `json:"person"`
	Status       PregnancyStatus `json:"status"`
	Until        string          `json:"until"` // yyyy-mm-dd, the last day on which it holds
	SelfReported bool            `json:"self,omitzero"`
	Replaces     []care.ID       `json:"replaces,omitempty"` // the statements that were current where it was made
	By           care.ID         `json:"by"`
	At           time.Time       `json:"at"`

	OnPrescription bool `json:"onPrescription,omitzero"` // ticked while prescribing
	FromNote       bool `json:"-"`                       // only a note shows it, and nobody has registered it
	Unconfirmed    bool `json:"-"`                       // not even as a diagnosis, so it may be a relative's

	Rest protocol.Rest `json:",unknown"`
}

// PregnancyOf returns a person's status in the patient summary. If that has none it is PregnancyUnknown, or PregnancyNo
// where sex or age rule pregnancy out. A view needs the purpose ForCare and gets what it may show; a check within a view
// passes Unmasked.
func PregnancyOf(r protocol.Reader, person care.ID) (Pregnancy, error) {
	read := SummaryOf
	if care.ReadsForDisplay(r) {
		read = ShownSummary
	}
	s, err := read(r, person, summary.Pregnancy)
	if care.IsRefusal(err) { // an access exception may admit a view to the registered status, but not to the notes
		var registered []summary.Statement
		registered, err = pregnancyStatements(r, person, nil)
		s = summary.Build(registered, care.Today(r).Format(time.DateOnly))
	}
	if err != nil {
		return Pregnancy{}, err
	}
	return pregnancyIn(r, person, &s.Pregnancy)
}

func pregnancyIn(r protocol.Reader, person care.ID, e *summary.Entry) (Pregnancy, error) {
	switch {
	case e.Source.Kind == care.KindPregnancy:
		return care.ReadOrNone(care.Unmasked(r), PregnancyKind, e.Source.ID)
	case e.Status == summary.Active:
		p := Pregnancy{Person: e.Person, Status: PregnancyYes, Until: e.Until, By: e.By, At: e.At, FromNote: true}
		p.Unconfirmed = e.Passage != ""
		return p, nil
	}
	out := Pregnancy{Person: person}
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return out, err
	}
	if !p.MayBePregnant(r.Now()) {
		out.Status = PregnancyNo
	}
	return out, nil
}

var pregnancyStatuses = map[PregnancyStatus]summary.Status{
	PregnancyUnknown:       summary.Unknown,
	PregnancyNo:            summary.None,
	PregnancyYes:           summary.Active,
	PregnancyBreastfeeding: summary.Breastfeeding,
}

// pregnancyStatements is the adapter of Pregnancy records.
func pregnancyStatements(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, PregnancyKind, person)
	for i := range found {
		p := &found[i].Value
		s := summary.Statement{
			ID:       found[i].Ref.ID,
			Person:   p.Person,
			Fact:     summary.Pregnancy,
			Status:   pregnancyStatuses[p.Status],
			Until:    p.Until,
			Source:   found[i].Ref,
			Replaces: p.Replaces,
			By:       p.By,
			At:       p.At,
		}
		if p.SelfReported {
			s.Reporter = summary.ByResident
		} else if p.OnPrescription {
			s.Reporter = summary.ByPrescription
		}
		out = append(out, s)
	}
	return out, err
}

// RecordPregnancy writes a statement from any action. until is yyyy-mm-dd; empty keeps the date of a current statement
// of the same status, or takes the default. A resident's answer replaces only residents' answers, so it can raise
// caution but cannot end a pregnancy that a clinician recorded.
func RecordPregnancy(d *care.Deed, person care.ID, status PregnancyStatus, until string) error {
	return recordPregnancy(d, person, status, until, false)
}

// RecordPrescriberAnswer is RecordPregnancy for a tick on a prescription, which does not overrule the notes.
func RecordPrescriberAnswer(d *care.Deed, person care.ID, status PregnancyStatus) error {
	return recordPregnancy(d, person, status, "", true)
}

func recordPregnancy(d *care.Deed, person care.ID, status PregnancyStatus, until string, onPrescription bool) error {
	rule, known := pregnancyRules[status]
	if !known {
		return protocol.Refuse("pregnancy-status", "请选择孕产状态").OnField("status")
	}
	before, err := SummaryOf(d, person, summary.Pregnancy)
	if err != nil {
		return err
	}
	day := func(n int) string { return d.Now().In(care.Zone).AddDate(0, 0, n).Format(time.DateOnly) }
	switch _, malformed := time.Parse(time.DateOnly, until); {
	case until == "" && status != PregnancyNo && before.Pregnancy.Status == pregnancyStatuses[status]:
		until = before.Pregnancy.Until
	case until == "" || status == PregnancyUnknown:
		until = day(rule.days)
	case malformed != nil || until < day(0) || until > day(rule.maxDays):
		return protocol.Refuse("pregnancy-until", "截止日期应在 %s 至 %s 之间", day(0), day(rule.maxDays)).OnField("until")
	}
	p := Pregnancy{Person: person, Status: status, Until: until, By: d.Actor.ID, At: d.Now()}
	p.SelfReported, p.OnPrescription = d.Actor.Role == care.Resident, onPrescription
	for _, s := range before.Pregnancy.Current {
		if s.Source.Kind == care.KindPregnancy && (!p.SelfReported || s.Reporter == summary.ByResident) {
			p.Replaces = append(p.Replaces, s.ID)
		}
	}
	return care.Put(d, PregnancyKind, d.NewID(), &p)
}
