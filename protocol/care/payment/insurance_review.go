package payment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// termsTask asks a doctor for the statements that a settlement was made without.
var termsTask = care.TaskType{
	Reason:       "insurance-terms",
	Label:        "核对医保待遇",
	For:          []care.Role{care.Doctor},
	Paths:        []string{care.OrderPath("{id}")},
	Within:       7 * 24 * time.Hour,
	OpensChart:   true,
	ClosedByHand: true,
}

func termsTaskID(v *care.Invoice) care.ID { return "insurance-terms-" + v.ID }

// followUpTerms opens termsTask, once for an order, if a doctor's statement could raise what the fund pays.
func followUpTerms(d *care.Deed, v *care.Invoice) error {
	soldAtStation := v.SoldAt != "" && v.SoldAt != protocol.County
	if d.Actor.Role != care.System || !soldAtStation || v.LastClaim() == nil { // others may not read health data
		return nil
	}
	if v.AwaitsInsurance() {
		return nil
	}
	wanted, err := needsDoctor(d, v)
	if err != nil {
		return err
	}
	if !wanted {
		return care.CloseTask(d, termsTaskID(v), "settled")
	}
	return termsTask.Open(d, termsTaskID(v), care.Task{
		Site: v.SoldAt, Person: v.Person, About: ref(care.KindOrder, v.ID), Path: care.OrderPath(v.ID),
		Words: "有一笔医保结算可能少报了。请核对待遇类别和限定支付条件，不用改的标记办结",
	}, v.Scopes()...)
}

func needsDoctor(r protocol.Reader, v *care.Invoice) (bool, error) {
	if !v.Insured || !v.Settlement.Direct {
		return false, nil
	}
	note, err := care.ReadOrNone[care.Visit](r, care.VisitRef(v.Visit))
	if err != nil {
		return false, err
	}
	person, err := care.ReadOrNone[care.Person](r, care.ResidentRef(v.Person))
	if err != nil {
		return false, err
	}
	if hasChart := note.Site == v.SoldAt || person.Home == v.SoldAt; !hasChart {
		return false, nil
	}
	terms, err := care.ReadOrNone[care.ClaimTerms](r, care.ClaimTermsRef(v.ID))
	if err != nil {
		return false, err
	}
	answer, err := care.ReadOrNone[care.ClaimAnswer](r, care.ClaimAnswerRef(v.Settlement.Number))
	if err != nil {
		return false, err
	}
	// A doctor's checkout and a correction both ask about restricted items.
	atCheckout := func(p care.Payment) bool { return p.Standing && p.By == note.By }
	asked := terms.Replaces != "" || slices.ContainsFunc(v.Payments, atCheckout)
	unconfirmed := func(l care.LineVerdict) bool { return l.Restricted && !l.Indicated }
	if !asked && slices.ContainsFunc(answer.Lines, unconfirmed) {
		return true, nil
	}
	return missedCover(r, v.Person, &terms, note.Code)
}

// missedCover reports general cover that no doctor chose, where the diagnosis has a chronic one or may have.
func missedCover(r protocol.Reader, person care.ID, terms *care.ClaimTerms, diagnoses string) (bool, error) {
	if terms.Cover.Code != "" || len(coverNames(diagnoses)) == 0 {
		return false, nil
	}
	first, _, err := care.First[care.ClaimAnswer](r, coverAnswers(person), 1) // only the oldest answer matters
	if err != nil {
		return false, err
	}
	if len(first) == 0 {
		return true, nil
	}
	if chosen := terms.At.After(first[0].Value.Queried); chosen {
		return false, nil
	}
	covers, err := knownCovers(r, person)
	return matchingCover(covers, diagnoses).Code != "", err
}
