package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
)

// Outlook is what will matter at the checkout, shown while the doctor writes.
type Outlook struct {
	Insured     bool                // the national insurance interface is on, so a claim needs an ICD-10 code
	Problems    []string            // zh-CN: what else would make a claim fail
	Debts       []billing.MoneyStep // of other visits
	Remainders  []string            // checkout pages of earlier prescriptions
	OfflineDays int                 // the most that goes out before review; zero: nothing does
	Reviewer    bool                // a pharmacist works at the station, so review needs no uplink
}

// anyDiagnosis stands in for the code that the form is still to take.
const anyDiagnosis = "R69.x00"

func outlookOf(l *care.Look, person, note care.ID) (*Outlook, error) {
	if l.Site() == protocol.County || l.Actor.Role != care.Doctor || note != "" { // a saved visit shows its checkout
		return nil, nil
	}
	station, _, err := care.OrganisationAt(l, l.Site())
	if err != nil {
		return nil, err
	}
	claim := billing.ClaimDraft{Person: person, Place: station, Doctor: l.Actor.ID, Code: anyDiagnosis}
	found, err := billing.CheckClaim(l, l.Roster(), claim)
	if err != nil {
		return nil, err
	}
	desk, err := reception.DeskOf(l)
	if err != nil {
		return nil, err
	}
	o := &Outlook{Insured: found.Offered, Problems: found.Problems, Reviewer: desk.Pharmacist}
	if o.Debts, err = billing.DebtsOf(l, l.Roster(), person); err != nil {
		return nil, err
	}
	policy, err := care.ReadOrNone(l, counter.OfflinePolicyKind, counter.OfflinePolicyRef.ID)
	if err != nil {
		return nil, err
	}
	if policy.Enabled {
		o.OfflineDays = policy.Days
	}
	consented, err := l.MayShow(person, care.ConsentHealth)
	if !consented {
		return o, err
	}
	due, err := counter.RemaindersDue(l, medicationdispense.HandoutsByPerson.For(person))
	for i := range due {
		o.Remainders = append(o.Remainders, paths.Checkout(due[i].Prescription))
	}
	return o, err
}
