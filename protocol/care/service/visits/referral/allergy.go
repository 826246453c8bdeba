package referral

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
)

// remarks are what the form puts among a letter's allergies, and are none.
var remarks = strings.NewReplacer(handover.IncompleteChart, "", unknownText, "", "见受特别保护的病历", "")

func withoutRemarks(history string) string { return strings.Trim(remarks.Replace(history), "；") }

// stateAllergies stores what a letter adds to the chart, so that what its form was filled with is not read back.
func (v *Letter) stateAllergies(d *care.Deed, letter protocol.Ref) error {
	s, err := chart.SummaryOf(d, v.Person, summary.Allergy)
	if err != nil {
		return err
	}
	var charted []string
	for i := range s.Allergies {
		charted = append(charted, prose.AllergyWords(&s.Allergies[i]))
	}
	added := prose.NewAllergies(strings.Join(charted, "；"), withoutRemarks(v.Allergies))
	return report(d, v.Person, letter, summary.ByLetter, added)
}

// allergyUpdate gives the chart's allergies if they are no longer those of the signed letter, which cannot change.
// Otherwise, or for a reader without the chart, it gives none.
func (v *Letter) allergyUpdate(l *care.Look) ([]care.Line, error) {
	err := care.NeedChart(l, v.Person)
	if _, visitOnly := protocol.AsRefusal(err); visitOnly {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	now, err := handover.AllergyText(l, v.Person, "")
	if err != nil {
		return nil, err
	}
	if len(v.changedAllergens(now)) == 0 {
		return nil, nil
	}
	return []care.Line{{Label: "过敏史有变动，档案现为", Value: cmp.Or(now, unknownText)}}, nil
}

// changedAllergens lists, sorted, the keys on which the letter and an allergy history differ.
func (v *Letter) changedAllergens(history string) (keys []string) {
	signed, charted := withoutRemarks(v.Allergies), withoutRemarks(history)
	for _, s := range slices.Concat(prose.NewAllergies(signed, charted), prose.NewAllergies(charted, signed)) {
		keys = append(keys, s.Key)
	}
	sorting.Sort(keys)
	return slices.Compact(keys)
}

// allergyChanges has the station tell the hospital, whose own system keeps the allergies of the signed letter.
func allergyChanges() care.Derivation {
	return care.Derivation{
		Kind:   KindProgress,
		Source: care.KindResident,
		Inputs: chart.SummaryKinds(summary.Allergy),
		Action: care.Action{
			Name: "referral.recheck-allergies", Title: "核对转诊单的过敏史", Purpose: care.ForCare, Lane: protocol.Clinical,
		},
		Reconcile: flagChangedAllergies,
	}
}

// flagChangedAllergies opens one task for each open referral and set of changed allergens.
func flagChangedAllergies(d *care.Deed, person care.ID) error {
	referrals, err := find(d, 0, ReferralsByPerson.For(person))
	if err != nil {
		return err
	}
	referrals = slices.DeleteFunc(referrals, func(p *Progress) bool {
		return !p.open() || p.Site == protocol.County || d.Now().Sub(p.At) >= carePeriod
	})
	if len(referrals) == 0 {
		return nil
	}
	known, err := chart.KnownAllergies(d, d.Roster(), person)
	if err != nil {
		return err
	}
	var charted []string
	for _, a := range known {
		if !a.None {
			charted = append(charted, a.Words)
		}
	}
	for _, p := range referrals {
		letter, _, err := care.Read(d, LetterKind, p.ID)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		changed := letter.changedAllergens(strings.Join(charted, "；"))
		if len(changed) == 0 {
			continue
		}
		task := p.task(care.Doctor, p.Site, wordsAllergies)
		if err := task.Open(d, summary.DerivedID(p.ID+".allergies", changed...)); err != nil {
			return err
		}
	}
	return nil
}

// currentLines puts the allergyUpdate below the letter's own allergies.
func (v *Letter) currentLines(l *care.Look, lines []care.Line) ([]care.Line, error) {
	update, err := v.allergyUpdate(l)
	at := slices.IndexFunc(lines, func(line care.Line) bool { return line.Label == labelAllergies })
	return slices.Insert(lines, at+1, update...), err
}

func report(d *care.Deed, person care.ID, source protocol.Ref, by summary.Reporter, all []summary.Statement) error {
	for _, s := range all {
		s.Person, s.Source, s.Reporter = person, source, by
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	return nil
}

// allergyAdapter reads the allergies of signed documents that no signature has stored: those in their prose, and those
// of a letter without Stated.
var allergyAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Allergy},
	Kinds: []protocol.Kind{KindProgress, KindLetter, KindSummary},
	Read:  allergyStatements,
	Allergies: func(w *protocol.Write) []summary.Statement {
		switch w.Ref.Kind {
		case KindLetter:
			return care.DecodeOrZero[Letter](w.Value).allergies()
		case KindSummary:
			return care.DecodeOrZero[Summary](w.Value).allergies()
		}
		return nil
	},
}

func allergyStatements(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	referrals, err := care.RecordsOf(r, ProgressKind, person)
	if err != nil {
		return nil, err
	}
	for _, f := range referrals {
		withdrawn, err := care.Retracted(r, f.Ref) // a reaction's reader does not hide it
		if err != nil {
			return nil, err
		}
		if withdrawn {
			continue
		}
		if out, err = appendAllergies(out, r, LetterKind, f.Value.ID); err != nil {
			return nil, err
		}
		if f.Value.State != Returned {
			continue
		}
		if out, err = appendAllergies(out, r, SummaryKind, f.Value.ID); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func appendAllergies[T document](
	out []summary.Statement, r protocol.Reader, c care.Collection[T], id care.ID,
) ([]summary.Statement, error) {
	doc, rec, err := care.Read(r, c, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return out, nil
	}
	if err != nil {
		return nil, err
	}
	ref := c.Ref(id)
	for i, s := range doc.allergies() {
		s.ID, s.Position = summary.DerivedID(ref.ID, string(ref.Kind), s.Name, s.Detail, s.Passage), i
		s.Source, s.Protected = ref, care.Locked(&rec)
		out = append(out, s)
	}
	return out, nil
}

// allergies marks them as copies, since nothing says which texts the form took from the chart. A severe reaction in
// the prose is news all the same, since it may be the reason for the referral.
func (v Letter) allergies() []summary.Statement {
	all := prose.MentionedAllergies(strings.Join([]string{v.Diagnosis, v.Illness, v.Treatment, v.Reason}, "。"), v.Allergies)
	if !v.Stated {
		all = append(all, prose.StatedAllergies(withoutRemarks(v.Allergies))...)
	}
	for i := range all {
		a := &all[i]
		a.Person, a.By, a.At, a.Reporter = v.Person, v.By, v.At, summary.ByLetter
		a.Copy = !a.Severe || a.Passage == ""
	}
	return all
}

func (s Summary) allergies() []summary.Statement {
	all := prose.MentionedAllergies(strings.Join([]string{s.Diagnosis, s.Results, s.Treatment, s.Plan}, "。"), s.Allergies)
	for i := range all {
		a := &all[i]
		a.Person, a.By, a.At, a.Reporter = s.Person, s.By, s.At, summary.ByHospital
	}
	return all
}
