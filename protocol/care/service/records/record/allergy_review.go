package record

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/internal/merge"
)

// KindAllergyReview is the kind of AllergyReview records. ID: the withdrawn record; minted for the right patient of
// a move.
const KindAllergyReview protocol.Kind = "allergy-review"

// AllergyReview holds the allergies and past illnesses that a withdrawn record and its dependants introduced. Each counts
// until a doctor says that it is not the patient's; then it is also taken out of the notes written between the two.
type AllergyReview struct {
	Person    care.ID           `json:"person"`
	Note      care.ID           `json:"note"`
	At        time.Time         `json:"at"`              // of the visit
	Items     []ReviewedAllergy `json:"items,omitempty"` // allergies
	Past      []ReviewedAllergy `json:"illnesses,omitempty"`
	Protected bool              `json:"protected,omitzero"` // Past is from a specially protected note
	Rest      protocol.Rest     `json:",unknown"`
}

var (
	AllergyReviewKind = care.Declare[AllergyReview](KindAllergyReview, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{
			Subject: "person",
			Edits:   care.MergeRules{Keys: map[string][]string{"items": {"words"}, "illnesses": {"words"}}},
			Merge:   mergeAllergyReviews,
			Decider: care.Doctor,
			Stands:  true,
		})
	AllergyReviewsByPerson = AllergyReviewKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// ReviewedAllergy is one of them.
type ReviewedAllergy struct {
	Words    string    `json:"words"`
	Decision string    `json:"decision,omitempty"` // AllergyKeep or AllergyRemove; empty: nobody has answered
	By       care.ID   `json:"by,omitempty"`
	At       time.Time `json:"at,omitzero"`
}

// The decisions.
const (
	AllergyKeep   = visitmove.Keep
	AllergyRemove = "remove"
)

var allergyDecisions = []care.Coded{
	{Code: AllergyRemove, Label: "不是这位居民的，删去"},
	{Code: AllergyKeep, Label: "确是这位居民的，保留"},
}

const allergyReviewPath = "/record/allergies/"

func allergyReviewTask(note care.ID) care.ID { return "allergy-review-" + note }

// absorb takes in answers that were given apart. An answer beats none, and keeping beats removing.
func (v *AllergyReview) absorb(other *AllergyReview) {
	v.Items, v.Past = mergeItems(v.Items, other.Items), mergeItems(v.Past, other.Past)
	v.Protected = v.Protected || other.Protected
}

func mergeItems(items, others []ReviewedAllergy) []ReviewedAllergy {
	rank := map[string]int{AllergyRemove: 1, AllergyKeep: 2}
	for _, item := range others {
		switch i := slices.IndexFunc(items, func(x ReviewedAllergy) bool { return x.Words == item.Words }); {
		case i < 0:
			items = append(items, item)
		case rank[item.Decision] > rank[items[i].Decision]:
			items[i] = item
		}
	}
	return items
}

// decide notes an answer, and reports whether there is such a question and such an answer.
func (v *AllergyReview) decide(d *care.Deed, words, decision string) (ok bool) {
	for _, items := range [][]ReviewedAllergy{v.Items, v.Past} {
		for i := range items {
			if items[i].Words == words && care.CodedLabel(allergyDecisions, decision) != "" {
				items[i], ok = ReviewedAllergy{Words: words, Decision: decision, By: d.Actor.ID, At: d.Now()}, true
			}
		}
	}
	return ok
}

func wordsExcept(items []ReviewedAllergy, decision string) (out []string) {
	for _, item := range items {
		if item.Decision != decision {
			out = append(out, item.Words)
		}
	}
	return out
}

var mergeAllergyReviews = merge.Decoded(func(x, y *AllergyReview) (*AllergyReview, bool) {
	x.absorb(y)
	return x, true
})

func decodeAllergyReview(rec *protocol.Record) (v AllergyReview, err error) {
	for i := range rec.Heads {
		var head AllergyReview
		if err := rec.Heads[i].Decode(&head); err != nil {
			return v, err
		}
		if i == 0 {
			v = head
		}
		v.absorb(&head)
	}
	return v, nil
}

// allergyReviews are a person's. Each withdrawn note has one.
type allergyReviews []AllergyReview

func allergyReviewsOf(r protocol.Reader, person care.ID) (allergyReviews, error) {
	all, err := everyReviewOf(r, person)
	return slices.DeleteFunc(all, func(v AllergyReview) bool { return v.isCopy() }), err
}

// everyReviewOf includes the records that only repeat a statement; see isCopy.
func everyReviewOf(r protocol.Reader, person care.ID) (out allergyReviews, _ error) {
	found, err := care.RecordsOf(r, AllergyReviewKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		v, err := decodeAllergyReview(&found[i].Record)
		if err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}

// refuted lists the allergens that a statement of this time can only have copied from a withdrawn note.
func (all allergyReviews) refuted(at time.Time) (out []string) {
	for _, v := range all {
		out = append(out, v.refutedAmong(v.Items, at)...)
	}
	return out
}

func (v *AllergyReview) refutedAmong(items []ReviewedAllergy, at time.Time) (out []string) {
	for _, item := range items {
		if item.Decision == AllergyRemove && !at.Before(v.At) && !at.After(item.At) {
			out = append(out, item.Words)
		}
	}
	return out
}

// said is a note's allergy history without what was refuted.
func (all allergyReviews) said(n *chart.Note) Said {
	s := saidIn(n)
	s.Words = prose.WithoutAllergens(s.Words, all.refuted(s.At))
	return s
}

const allergyHint = "这条过敏史是这位居民的吗？删去时，后来的病历照抄的也不再算；不回答则继续提示过敏。"

const pastHint = "这条既往史是这位居民的吗？删去时，后来的病历照抄的也不再算；不回答则继续参与用药核对。"

// write keeps a task open while an answer is missing.
func (v *AllergyReview) write(d *care.Deed) error {
	if err := care.Put(d, AllergyReviewKind, v.Note, v); err != nil {
		return err
	}
	if v.answered() {
		return nil
	}
	t, err := doctorsTask(d, v.Person)
	if err != nil {
		return err
	}
	t.Reason, t.About, t.Path = "allergy-review", AllergyReviewKind.Ref(v.Note), allergyReviewPath+string(v.Note)
	t.Words = "一份已作废的病历记有过敏史，请核实是不是这位居民的"
	if len(wordsExcept(v.Past, AllergyRemove)) > 0 {
		t.Words = "一份已作废的病历记有既往史或过敏史，请核实是不是这位居民的"
	}
	if v.ofCorrection() {
		t.Words = "一份病历的过敏史已更正，后来的病历仍记着原来的，请核实"
	}
	return t.Open(d, allergyReviewTask(v.Note))
}

// doctorsTask addresses a task to the patient's village doctor or, without one, to the county's doctors.
func doctorsTask(r protocol.Reader, person care.ID) (care.Task, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if p.Home == "" || p.Home == protocol.County {
		return care.Task{For: care.CountyDoctor, Person: person}, err
	}
	return care.Task{For: care.Doctor, Site: p.Home, Person: person}, err
}

func findAllergyReview(r protocol.Reader, who care.Actor, note care.ID) (AllergyReview, error) {
	rec, err := r.Get(AllergyReviewKind.Ref(note))
	if errors.Is(err, protocol.ErrNotFound) {
		return AllergyReview{}, protocol.Refuse("not-found", "没有找到这份病历")
	}
	if err != nil {
		return AllergyReview{}, err
	}
	v, err := decodeAllergyReview(&rec)
	if err != nil {
		return v, err
	}
	head := *rec.Head()
	if v.Protected {
		head.Class = protocol.ClassSensitive
	}
	return v, care.NeedOpening(r, who, &head)
}

// AllergyDecision is the input of record.review-allergy.
type AllergyDecision struct {
	Note     care.ID `json:"note"`
	Words    string  `json:"words"`
	Decision string  `json:"decision"`
}

func reviewAllergy(d *care.Deed, in AllergyDecision) error {
	v, err := findAllergyReview(d, d.Actor, in.Note)
	if err != nil {
		return err
	}
	if !v.decide(d, in.Words, in.Decision) {
		return protocol.Refuse("no-allergy", "没有这条过敏史，请重新打开页面").Offer(allergyReviewPath + string(in.Note))
	}
	return v.write(d)
}

// AllergyReviewPage asks about each allergy and past illness of a withdrawn record. An answer can be changed.
type AllergyReviewPage struct {
	Person care.ID
	Hint   string
	Rows   []ProblemRow

	PastHint string
	Past     []ProblemRow
}

// Frame leads back to the chart.
func (p AllergyReviewPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

func allergyReviewPage(l *care.Look, in noteInput) (AllergyReviewPage, error) {
	v, err := findAllergyReview(l, l.Actor, in.Note)
	if err != nil {
		return AllergyReviewPage{}, err
	}
	l.Saw(v.Person, 1)
	return AllergyReviewPage{Person: v.Person, Hint: allergyHint, Rows: v.rows(v.Items), PastHint: pastHint, Past: v.rows(v.Past)}, nil
}

func (v *AllergyReview) rows(items []ReviewedAllergy) (out []ProblemRow) {
	for _, item := range items {
		row := ProblemRow{Name: item.Words, Status: "待核实"}
		for _, o := range allergyDecisions {
			if o.Code == item.Decision {
				row.Status = o.Label
			}
			row.Buttons = append(row.Buttons, screen.Button{Label: o.Label, Action: "/do/record.review-allergy", Fields: []screen.Hidden{
				{Name: "note", Value: string(v.Note)}, {Name: "words", Value: item.Words}, {Name: "decision", Value: o.Code},
				{Name: "next", Value: allergyReviewPath + string(v.Note)},
			}})
		}
		out = append(out, row)
	}
	return out
}

// copiedHistory warns on a note that repeats an allergy or past illness of a withdrawn one, unless a doctor confirmed it.
// forResident is the title in plain words.
func copiedHistory(r protocol.Reader, n *chart.Note) (warning *screen.Notice, forResident string, err error) {
	reviews, err := allergyReviewsOf(r, n.Person)
	if err != nil {
		return nil, "", err
	}
	for _, v := range reviews {
		if warning = v.copied(n, v.Items, prose.AllergyClauses(n.Allergies)); warning != nil {
			warning.Title = "这份病历的过敏史可能抄自一份已作废的病历"
			if v.ofCorrection() {
				warning.Title = "这份病历的过敏史可能抄自一份后来更正过的病历"
			}
			return warning, "这里写的过敏可能记错了，请问村医", nil
		}
	}
	for _, v := range reviews {
		if warning = v.copied(n, v.Past, prose.PastClauses(n.Past)); warning != nil {
			warning.Title = "这份病历的既往史可能抄自一份已作废的病历"
			return warning, "这里写的以前的病可能记错了，请问村医", nil
		}
	}
	return nil, "", nil
}

func (v *AllergyReview) copied(n *chart.Note, items []ReviewedAllergy, stated []string) *screen.Notice {
	var copied []string
	for _, item := range items {
		anew := item.Decision == AllergyRemove && n.At.After(item.At)
		if item.Decision != AllergyKeep && !anew && !n.At.Before(v.At) && prose.ContainsWording(stated, item.Words) {
			copied = append(copied, item.Words)
		}
	}
	if len(copied) == 0 {
		return nil
	}
	return &screen.Notice{
		Kind: screen.Warn, Text: strings.Join(copied, "；"),
		Action: &screen.Button{Label: "核实过敏史和既往史", Href: allergyReviewPath + string(v.Note)},
	}
}

func (v *AllergyReview) answered() bool {
	return !slices.ContainsFunc(slices.Concat(v.Items, v.Past), func(x ReviewedAllergy) bool { return x.Decision == "" })
}
