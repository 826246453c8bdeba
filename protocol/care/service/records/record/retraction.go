package record

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
)

// withRetraction lets notes be withdrawn and moved.
func withRetraction(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, AllergyReviewKind.Kind(), DraftKind.Kind())

	action := func(name protocol.ActionName, title string) care.Action {
		return care.Action{Name: name, Title: title, Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical}
	}
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	}
	s.Actions = append(s.Actions,
		care.Do(action("record.review-allergy", "核实过敏史"), reviewAllergy),
		care.Do(action("record.discard-draft", "放弃病历草稿"), discardDraft))
	s.Views = append(s.Views, care.Show(view("record.allergy-review"), allergyReviewPage), care.Show(view("record.draft"), draftPage))
	s.Pages = append(s.Pages, care.Page{
		Path: allergyReviewPath + "{note}", Channels: "desk,portal", Title: "核实过敏史和既往史",
		View: "record.allergy-review", Template: "record/allergy-review",
	}, care.Page{
		Path: draftPath + "{draft}", Channels: "desk,portal", Title: "病历草稿", View: "record.draft", Template: "record/draft",
	})
	s.Contributes = append([]care.Contribution{care.Retractable{
		Kind: chart.KindVisitNote, Label: "门诊病历", Parts: []protocol.Kind{KindReview, "visit-survey"}, RefilePath: "/visit/note/",
		DependsOn: "consult-case", Cancel: retractNote,
	}, factReview, notePart, factPart}, s.Contributes...)
	return s
}

// retractNote also replaces the note's text, which is how Note.Retracted and mergeNotes know a withdrawal. The code
// stays, since FHIR retracts one Condition for each.
func retractNote(d *care.Deed, w *care.Retracting) error {
	var n chart.Note
	if err := w.Record.Head().Decode(&n); err != nil {
		return err
	}
	n.NoteText = chart.NoteText{Complaint: chart.RetractedText, Illness: chart.RetractedText, Allergies: "不详", Code: n.Code, Plan: "这份病历写错了，请不要照着做"}
	n.Ticked, n.Changed, n.Why = nil, d.Now(), chart.RetractedText
	return care.Put(d, chart.VisitNoteKind, w.Record.Ref.ID, &n)
}

var allergySources = []protocol.Kind{chart.KindVisitNote, KindAllergyReview, chart.KindSkinTest}

// allergyUpkeep follows each change to the sources of a person's allergies.
var allergyUpkeep = care.Derivation{
	Kind:      KindAllergies,
	Source:    care.KindResident,
	Inputs:    allergySources,
	Immediate: true,
	Action:    reconcileAction("record.skin-allergy", "按病历和皮试更新过敏史"),
	Reconcile: func(d *care.Deed, person care.ID) error {
		if d.Site() == protocol.County { // a station may lack the right patient of a refile
			if err := reviewCrossedCorrections(d, person); err != nil {
				return err
			}
		}
		return pruneAllergyLists(d, person)
	},
}

// reviewCrossedCorrections asks about the allergies in revisions that whoever withdrew a note had not received.
func reviewCrossedCorrections(d *care.Deed, person care.ID) error {
	reviews, err := allergyReviewsOf(d, person)
	if err != nil {
		return err
	}
	for i := range reviews {
		if err := reviews[i].addCrossed(d); err != nil {
			return err
		}
	}
	return nil
}

// addCrossed also warns on the right patient's chart, if the note was refiled.
func (v *AllergyReview) addCrossed(d *care.Deed) error {
	t, err := care.ReadOrNone(d, care.RetractionKind, care.RetractionRef(chart.VisitNoteKind.Ref(v.Note)).ID)
	if err != nil {
		return err
	}
	if t.Person == "" {
		return nil // the review is of a draft, or of another kind
	}
	crossed, err := crossedAllergens(d, &t)
	if err != nil {
		return err
	}
	asked := len(v.Items)
	if v.Items = mergeItems(v.Items, undecided(crossed)); len(v.Items) == asked {
		return nil
	}
	if err := v.write(d); err != nil {
		return err
	}
	to, err := refiledTo(d, t.About)
	if err != nil {
		return err
	}
	if to.person == "" {
		return nil
	}
	moved := AllergyReview{Person: to.person, Note: d.NewID(), At: v.At, Items: v.Items[asked:]}
	return moved.write(d)
}

// crossedAllergens lists those that neither the withdrawn revision nor its ancestors state.
func crossedAllergens(r protocol.Reader, t *care.Retraction) ([]string, error) {
	history, err := r.History(t.About)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	if !slices.ContainsFunc(history, func(h protocol.Head) bool { return h.Rev.String() == t.Revision }) {
		return nil, nil // an urgent withdrawal overtook that revision, whose arrival brings the note here again
	}
	var ancestors []protocol.Rev
	var seen, crossed []string
	for _, h := range slices.Backward(history) {
		var n chart.Note
		if err := h.Decode(&n); err != nil {
			return nil, err
		}
		if h.Rev.String() == t.Revision || slices.Contains(ancestors, h.Rev) {
			ancestors, seen = append(ancestors, h.Parents...), append(seen, prose.AllergyClauses(n.Allergies)...)
		} else {
			crossed = append(crossed, prose.AllergyClauses(n.Allergies)...)
		}
	}
	return slices.DeleteFunc(crossed, func(a string) bool { return prose.ContainsWording(seen, a) }), nil
}
