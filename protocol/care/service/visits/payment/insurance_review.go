package payment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// termsTask asks a doctor for the statements that a settlement was made without.
var termsTask = care.TaskType{
	Reason:       "insurance-terms",
	Label:        "核对医保待遇",
	For:          []care.Role{care.Doctor},
	Paths:        []string{billing.OrderPath("{id}")},
	Within:       7 * 24 * time.Hour,
	OpensChart:   true,
	ClosedByHand: true,
}

func termsTaskID(v *billing.Invoice) care.ID { return "insurance-terms-" + v.ID }

// unknownCoversTaskID is the patient's, since an insurer that never lists covers would otherwise cause a task a visit.
func unknownCoversTaskID(v *billing.Invoice) care.ID { return "insurance-covers-" + v.Person }

// reviewedOrder names the order whose review a write has closed, or "". Its own share can then be collected.
func reviewedOrder(r protocol.Reader, task protocol.Ref) (care.ID, error) {
	if !strings.HasPrefix(string(task.ID), "insurance-") { // saves reading every other task
		return "", nil
	}
	t, _, err := care.Read(r, care.TaskKind, task.ID)
	if t.Reason != termsTask.Reason || t.State == "open" {
		return "", err
	}
	return t.About.ID, nil
}

// openReviews lists the open tasks of termsTask about an order.
func openReviews(r protocol.Reader, v *billing.Invoice) (out []care.ID, _ error) {
	for _, id := range []care.ID{termsTaskID(v), unknownCoversTaskID(v)} {
		task, err := care.ReadOrNone(r, care.TaskKind, id)
		if err != nil {
			return nil, err
		}
		if task.State == "open" && task.About.ID == v.ID {
			out = append(out, id)
		}
	}
	return out, nil
}

// reviewSite is the station whose doctor has the chart to review a sold order's terms, or "". A hospital's pharmacy and
// another village's counter have none, so their sales go to the patient's own station.
func reviewSite(r protocol.Reader, v *billing.Invoice) (protocol.Site, error) {
	r = care.Unmasked(r) // it gives only a site
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return "", err
	}
	soldAtVisit := v.SoldAt == note.Site && v.SoldAt != protocol.County
	if v.SoldAt == "" || soldAtVisit {
		return v.SoldAt, nil
	}
	person, err := care.ReadOrNone(r, care.ResidentKind, v.Person)
	if err != nil {
		return "", err
	}
	if person.Home == protocol.County {
		return "", nil
	}
	return person.Home, nil
}

// followUpTerms opens termsTask, once for an order, if a doctor's statement could raise what the fund pays.
func followUpTerms(d *care.Deed, v *billing.Invoice) error {
	if d.Actor.Role != care.System || v.LastClaim() == nil { // others may not read health data
		return nil
	}
	if v.AwaitsInsurance() {
		return nil
	}
	site, err := reviewSite(d, v)
	if err != nil {
		return err
	}
	wanted, err := wantedReview(d, d.Roster(), v, site)
	if err != nil {
		return err
	}
	if wanted == "" {
		return nil
	}
	return termsTask.Open(d, wanted, care.Task{
		Site: site, Person: v.Person, About: billing.OrderKind.Ref(v.ID), Path: billing.OrderPath(v.ID),
		Words: "有一笔医保结算可能少报了。请核对待遇类别和限定支付条件，不用改的标记办结",
	}, v.Scopes()...)
}

// termsSettled ends a review that its order no longer needs. Only the county has the insurer's answers.
func (b Books) termsSettled(r protocol.Reader, roster []care.Service, id care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County {
		return "", nil
	}
	v, err := b.Invoice(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if v.LastClaim() == nil || v.AwaitsInsurance() {
		return "", nil
	}
	site, err := reviewSite(r, v)
	if err != nil {
		return "", err
	}
	wanted, err := wantedReview(r, roster, v, site)
	if err != nil {
		return "", err
	}
	return settledIf(wanted != id), nil
}

// wantedReview names the task that an order needs at a site, or is "".
func wantedReview(r protocol.Reader, roster []care.Service, v *billing.Invoice, site protocol.Site) (care.ID, error) {
	if site == "" || !v.Insured || !v.Settlement.Direct {
		return "", nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return "", err
	}
	terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return "", err
	}
	answer, err := care.ReadOrNone(r, billing.ClaimAnswerKind, v.Settlement.Number)
	if err != nil {
		return "", err
	}
	// A doctor's checkout and a correction both ask about restricted items.
	atCheckout := func(p billing.Payment) bool { return p.Standing && p.By == note.By }
	asked := terms.Replaces != "" || slices.ContainsFunc(v.Payments, atCheckout)
	unconfirmed := func(l billing.LineVerdict) bool { return l.Restricted && !l.Indicated }
	if !asked && slices.ContainsFunc(answer.Lines, unconfirmed) {
		return termsTaskID(v), nil
	}
	if site != v.SoldAt { // the doctor cannot tell whether a chronic cover holds at another institution
		return "", nil
	}
	codes, err := chart.ClaimedCodes(r, roster, v.Visit, note.Code)
	if err != nil {
		return "", err
	}
	return coverReview(r, v, &terms, codes)
}

// coverReview names the task for general cover that no doctor chose, where the diagnosis has a chronic one or may have.
func coverReview(r protocol.Reader, v *billing.Invoice, terms *billing.ClaimTerms, diagnoses string) (care.ID, error) {
	if terms.Cover.Code != "" || len(coverNames(diagnoses)) == 0 {
		return "", nil
	}
	first, err := firstCoverQuery(r, v.Person)
	if err != nil {
		return "", err
	}
	if first.IsZero() {
		return unknownCoversTaskID(v), nil
	}
	if chosen := !terms.Dropped && terms.At.After(first); chosen {
		return "", nil
	}
	covers, err := knownCovers(r, v.Person)
	if err != nil {
		return "", err
	}
	if matchingCover(covers, diagnoses).Code == "" {
		return "", nil
	}
	return termsTaskID(v), nil
}

// firstCoverQuery is when the insurer first listed a person's covers, or zero. A task rule's scan also finds the answer
// that the running action has created, which may list none.
func firstCoverQuery(r protocol.Reader, person care.ID) (time.Time, error) {
	for f, err := range care.Each(r, billing.ClaimAnswerKind, coverAnswers(person)) {
		if err != nil {
			return time.Time{}, err
		}
		wrong, err := aboutAnother(r, &f.Value)
		if err != nil {
			return time.Time{}, err
		}
		if !f.Value.Queried.IsZero() && !wrong {
			return f.Value.Queried, nil
		}
	}
	return time.Time{}, nil
}
