package safety

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Patient is what the checks know of a patient, whatever is prescribed. It includes specially protected records and held
// items. An action reads it before it writes, since it does not follow writes.
type Patient struct {
	who      care.Person
	facts    chart.PatientFacts
	recent   []rx.Case              // that may still be valid
	formulas map[care.ID]OtherOrder // in use, by prescription
	gaps     []chart.Finding
	judge    chart.CheckMedicines
}

// OtherOrder is another prescription of the patient. Its Lines leave out what a skin test or a doctor has stopped, since
// nobody will get that.
type OtherOrder struct {
	rx.Case
	locked bool
}

// Load reads what a prescription's check rests on.
func (k *Checker) Load(r protocol.Reader, c *rx.Case) (*Check, error) {
	p, err := k.ReadPatient(r, c.Person)
	if err != nil {
		return nil, err
	}
	return p.Load(r, c)
}

// ReadPatient is the first half of Load, for a caller with several prescriptions of one patient.
func (k *Checker) ReadPatient(r protocol.Reader, person care.ID) (_ *Patient, err error) {
	p := &Patient{judge: k.Judge, formulas: map[care.ID]OtherOrder{}}
	if p.gaps, err = historyGaps(r, person); err != nil {
		return nil, err
	}
	r = care.Unmasked(r)
	if p.recent, err = recentCases(r, person); err != nil {
		return nil, err
	}
	if p.who, err = care.ReadOrNone(r, care.ResidentKind, person); err != nil {
		return nil, err
	}
	if p.facts, err = chart.FactsOf(r, k.Roster, person); err != nil {
		return nil, err
	}
	for i := range p.facts.Summary.Medicines {
		id := formulaOf(&p.facts.Summary.Medicines[i])
		if id == "" {
			continue
		}
		c, err := rx.Read(r, id)
		if absent := care.IsRefusal(err); absent {
			continue
		}
		if err != nil {
			return nil, err
		}
		if p.formulas[id], err = readOther(r, c); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// formulaOf names the prescription of a herbal formula in use; empty for any other medicine.
func formulaOf(e *summary.Entry) care.ID {
	if e.Order.Medicine != "" {
		return ""
	}
	return e.Order.Prescription
}

// Load adds a prescription, its note, and the other orders that bear on it.
func (p *Patient) Load(r protocol.Reader, c *rx.Case) (_ *Check, err error) {
	r = care.Unmasked(r)
	check := &Check{Case: c, patient: p}
	var source care.FactSource
	if len(c.Rec.Heads) > 0 { // an order that is being typed has no record
		if source, err = care.SourceOf(r, &c.Rec); err != nil {
			return nil, err
		}
	}
	check.Course = p.course(c, source, r.Now())
	if check.Course.Note, err = ownNote(r, c); err != nil {
		return nil, err
	}
	for _, other := range p.recent {
		if other.ID == c.ID || !AwaitsHandout(&other) && !signedWith(c, &other) {
			continue
		}
		o, err := readOther(r, other)
		if err != nil {
			return nil, err
		}
		check.Waiting = append(check.Waiting, o)
	}
	if check.running, err = runningInfusions(r, c); err != nil {
		return nil, err
	}
	if AwaitsHandout(c) {
		check.holds, err = rx.ReadHolds(r, c)
	}
	return check, err
}

func readOther(r protocol.Reader, c rx.Case) (OtherOrder, error) {
	locked, err := care.LockedRef(r, c.Rec.Ref)
	if err != nil {
		return OtherOrder{}, err
	}
	holds, err := rx.ReadHolds(r, &c)
	if err != nil {
		return OtherOrder{}, err
	}
	stops, err := rx.StoppedInjections(r, &c)
	if err != nil {
		return OtherOrder{}, err
	}
	o := OtherOrder{Case: c, locked: locked}
	o.Lines = nil
	for i := range c.Lines {
		if holds[i] != rx.HoldPositive && stops[i] == "" {
			o.Lines = append(o.Lines, c.Lines[i])
		}
	}
	return o, nil
}

func recentCases(r protocol.Reader, person care.ID) ([]rx.Case, error) {
	return rx.ReadCases(r, chart.PrescriptionsByPerson.For(person).Since(r.Now().AddDate(0, 0, -rx.MaxValidDays)), nil)
}

// PendingCases lists a person's signed, unexpired prescriptions that have not been handed out, except for one.
func PendingCases(r protocol.Reader, person, except care.ID) ([]rx.Case, error) {
	cases, err := recentCases(r, person)
	return slices.DeleteFunc(cases, func(c rx.Case) bool { return c.ID == except || !AwaitsHandout(&c) }), err
}

// AwaitsHandout reports whether a prescription is signed, valid and not yet handed out.
func AwaitsHandout(c *rx.Case) bool {
	return c.State == medicationrequest.Second || c.State == medicationrequest.Sent || c.State == medicationrequest.Good
}

// signedWith reports whether two drafts are a visit's medicines and its formula.
func signedWith(c *rx.Case, other *rx.Case) bool {
	drafts := c.State == medicationrequest.Draft && other.State == medicationrequest.Draft
	return drafts && c.Note == other.Note && (c.Formula == nil) != (other.Formula == nil)
}
