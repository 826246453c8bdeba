package record

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
)

var factReview = care.FactReview{Questions: factQuestions, Save: saveFactReview}

// withdrawal is a record that is being withdrawn, with its dependants.
type withdrawal struct {
	*care.Retracting
	roster []care.Service
	person care.ID
	note   *protocol.Record // among them; may be nil
	at     time.Time        // of that note, or else of the record
}

func newWithdrawal(roster []care.Service, of *care.Retracting) *withdrawal {
	w := &withdrawal{Retracting: of, roster: roster, person: of.Record.Head().Subject, at: recordedAt(of.Record)}
	for _, rec := range append([]protocol.Record{*of.Record}, of.Dependants...) {
		if rec.Ref.Kind == chart.KindVisitNote {
			w.note, w.at = &rec, recordedAt(&rec)
		}
	}
	return w
}

// recordedAt is a record's field "at" or, for a kind without one, when it was stored.
func recordedAt(rec *protocol.Record) time.Time {
	var v care.Recorded
	if rec.Head().Decode(&v) != nil || v.At.IsZero() {
		return care.DateOf(rec.Head())
	}
	return v.At
}

// includes counts a stored statement with its source.
func (w *withdrawal) includes(rec *protocol.Record) bool {
	ref := rec.Ref
	if ref.Kind == care.KindStatement {
		var s summary.Statement
		if rec.Head().Decode(&s) == nil {
			ref = s.Source
		}
		if ref.ID == w.Record.Ref.ID { // also a part of the record, such as a referral's letter
			return true
		}
	}
	return ref == w.Record.Ref || slices.ContainsFunc(w.Dependants, func(d protocol.Record) bool { return d.Ref == ref })
}

// independent reports whether a record stays, and cannot have its facts from the withdrawn ones. The summary is derived,
// and the form of a later note was filled in from them.
func (w *withdrawal) independent(rec *protocol.Record) bool {
	switch rec.Ref.Kind {
	case KindAllergies:
		return false
	case chart.KindVisitNote, KindAllergyReview:
		return recordedAt(rec).Before(w.at)
	}
	return !w.includes(rec)
}

// allergens lists each wording of the allergies that a person has by the records that keep accepts.
func (w *withdrawal) allergens(r protocol.Reader, keep func(*protocol.Record) bool) (out []string, err error) {
	r = care.Filtered(r, keep)
	s, err := chart.SummaryOf(r, w.person, summary.Allergy)
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(slices.Clone(w.roster), func(s care.Service) bool { return s.Name == "record" })
	all, err := chart.FiledAllergies(r, others, w.person)
	if err != nil {
		return nil, fmt.Errorf("derive allergies: %w", err)
	}
	for i := range s.Allergies {
		for _, h := range s.Allergies[i].Holding() {
			all = append(all, chart.Allergy{Words: prose.StatedAllergy(h)})
		}
	}
	for _, a := range all {
		for _, words := range prose.AllergyClauses(a.Words) {
			if !prose.ContainsWording(out, words) {
				out = append(out, words)
			}
		}
	}
	return out, nil
}

// compare lists, undecided, the allergies and past illnesses that the person has with the records and lacks without.
func (w *withdrawal) compare(r protocol.Reader) (AllergyReview, error) {
	v := AllergyReview{Person: w.person, Note: w.Record.Ref.ID, At: w.at}
	before, err := w.allergens(r, w.includedOrIndependent)
	if err != nil {
		return v, err
	}
	after, err := w.allergens(r, w.independent)
	if err != nil {
		return v, err
	}
	v.Items = undecided(slices.DeleteFunc(before, func(a string) bool { return prose.ContainsWording(after, a) }))
	if w.note == nil {
		return v, nil // only notes have a past history
	}
	past, err := w.introducedPast(r)
	if err != nil {
		return v, err
	}
	v.Past = undecided(slices.DeleteFunc(past, func(s string) bool { return !prose.StatesIllness(s) }))
	v.Protected = len(v.Past) > 0 && care.Locked(w.note)
	return v, nil
}

func (w *withdrawal) includedOrIndependent(rec *protocol.Record) bool {
	return w.includes(rec) || w.independent(rec)
}

// introducedPast lists the clauses of the past history that the person has with the records and lacks without.
func (w *withdrawal) introducedPast(r protocol.Reader) ([]string, error) {
	before, err := pastStatements(care.Filtered(r, w.includedOrIndependent), w.person)
	if err != nil {
		return nil, err
	}
	after, err := pastStatements(care.Filtered(r, w.independent), w.person)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(before, func(s string) bool { return slices.Contains(after, s) }), nil
}

// removeDenials takes the note's denials of illness out of the later notes that copied them. That needs no question,
// since it leaves the history unknown and silences no alert.
func (w *withdrawal) removeDenials(d *care.Deed, v *AllergyReview) error {
	if w.note == nil {
		return nil
	}
	past, err := w.introducedPast(d)
	if err != nil {
		return err
	}
	for _, words := range slices.DeleteFunc(past, prose.StatesIllness) {
		v.Past = append(v.Past, ReviewedAllergy{Words: words, Decision: AllergyRemove, By: d.Actor.ID, At: d.Now()})
		v.Protected = care.Locked(w.note)
	}
	return nil
}

func undecided(all []string) (out []ReviewedAllergy) {
	for _, words := range all {
		out = append(out, ReviewedAllergy{Words: words})
	}
	return out
}

// answersItself reports whether a clinician withdraws a skin test alone, and so says that its result is wrong.
func (w *withdrawal) answersItself(who care.Actor) bool {
	return w.Record.Ref.Kind == chart.KindSkinTest && slices.Contains(care.Clinicians, who.Role)
}

// needOpening refuses questions that would quote a protected note or statement.
func (w *withdrawal) needOpening(l *care.Look) error {
	if w.note != nil {
		return care.NeedOpening(l, l.Actor, care.StrictestHead(w.note))
	}
	stored, err := care.RecordsOf(care.Unmasked(l), chart.StatementKind, w.person)
	if err != nil {
		return err
	}
	for i := range stored {
		if !w.includes(&stored[i].Record) {
			continue
		}
		if err := care.NeedOpening(l, l.Actor, care.StrictestHead(&stored[i].Record)); err != nil {
			return err
		}
	}
	return nil
}

func factQuestions(l *care.Look, of *care.Retracting) (out []care.Question, err error) {
	w := newWithdrawal(l.Roster(), of)
	if w.answersItself(l.Actor) {
		return nil, nil
	}
	if err := w.needOpening(l); err != nil {
		return nil, err
	}
	v, err := w.compare(care.Unmasked(l))
	if err != nil {
		return nil, err
	}
	for _, item := range v.Items {
		out = append(out, care.Question{About: item.Words, Hint: allergyHint, Options: allergyDecisions})
	}
	for _, item := range v.Past {
		if !slices.Contains(v.Items, item) { // one answer serves both
			out = append(out, care.Question{About: item.Words, Hint: pastHint, Options: allergyDecisions})
		}
	}
	return out, nil
}

// answered is compare with the doctor's decisions.
func (w *withdrawal) answered(d *care.Deed) (AllergyReview, error) {
	v, err := w.compare(d)
	if err != nil {
		return v, err
	}
	for _, item := range slices.Concat(v.Items, v.Past) {
		answer := w.Answers[item.Words]
		if w.answersItself(d.Actor) {
			answer = AllergyRemove
		}
		v.decide(d, item.Words, answer)
	}
	return v, nil
}

func saveFactReview(d *care.Deed, roster []care.Service, of *care.Retracting) error {
	w := newWithdrawal(roster, of)
	v, err := w.answered(d)
	if err != nil {
		return err
	}
	if err := w.refile(d, &v); err != nil {
		return err
	}
	if err := w.removeDenials(d, &v); err != nil {
		return err
	}
	if w.note == nil && len(v.Items) == 0 {
		return nil
	}
	return v.write(d)
}

// refile warns on the right patient's chart of the allergies that her moved records do not state, such as the positive
// skin test of a cancelled prescription.
func (w *withdrawal) refile(d *care.Deed, v *AllergyReview) error {
	moved := AllergyReview{Person: w.To, Note: d.NewID(), At: w.at}
	if w.note == nil || w.To == "" {
		to, err := refiledTo(d, w.Cause)
		if err != nil {
			return err
		}
		moved.Person = to.person
	}
	if moved.Person == "" {
		return nil
	}
	observed, err := w.allergens(d, func(rec *protocol.Record) bool { return w.includes(rec) && rec.Ref.Kind != chart.KindVisitNote })
	if err != nil {
		return err
	}
	earlier, err := w.withdrawnEarlier(d)
	if err != nil {
		return err
	}
	for _, words := range append(earlier, wordsExcept(v.Items, AllergyKeep)...) {
		if !prose.ContainsWording(observed, words) {
			observed = append(observed, words)
		}
	}
	right := withdrawal{roster: w.roster, person: moved.Person}
	stated, err := right.allergens(d, func(*protocol.Record) bool { return true })
	if err != nil {
		return err
	}
	settled := func(a string) bool { return w.Answers[a] == AllergyKeep || prose.ContainsWording(stated, a) }
	if moved.Items = undecided(slices.DeleteFunc(observed, settled)); len(moved.Items) == 0 {
		return nil
	}
	return moved.write(d)
}

// destination is the right patient of a moved note, and the ID of her vital signs.
type destination struct{ person, reading care.ID }

// refiledTo finds the destination for a dependant that a move missed. It is empty if the note was only withdrawn, or
// this site lacks the right patient.
func refiledTo(r protocol.Reader, cause protocol.Ref) (destination, error) {
	if cause.IsZero() {
		return destination{}, nil
	}
	t, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(cause).ID)
	if err != nil {
		return destination{}, err
	}
	if !t.Refiled {
		return refiledTo(r, t.Cause)
	}
	moves, err := visitmove.Of(r, cause.ID)
	if err != nil {
		return destination{}, err
	}
	for _, m := range moves {
		if !m.Void {
			return destination{m.Person, m.ID(r)}, nil
		}
	}
	draft, err := draftOf(r, cause)
	return destination{draft.Person, draft.Reading}, err
}
