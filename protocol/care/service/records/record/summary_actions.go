package record

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/codec/normal"
)

const (
	maxFactWords   = 100 // characters
	noKnownAllergy = "无"
)

func summaryPath(person care.ID) string { return "/record/summary/" + string(person) }

// withSummary lets any treating doctor edit allergies and conditions outside a note.
func withSummary(s care.Service) care.Service {
	action := func(name protocol.ActionName, title string) care.Action {
		return care.Action{
			Name:    name,
			Title:   title,
			Roles:   care.Clinicians,
			Purpose: care.ForCare,
			Consent: care.ConsentHealth,
			Lane:    protocol.Clinical,
		}
	}
	s.Actions = append(s.Actions,
		care.Do(action("record.state-allergy", "登记过敏"), stateAllergy),
		care.Do(action("record.state-condition", "登记疾病"), stateCondition),
		care.Do(action("record.decide", "核实过敏或疾病"), decideFact))
	s.Views = append(s.Views, care.Show(care.View{
		Name: "record.summary", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, summaryView))
	s.Pages = append(s.Pages, care.Page{
		Path:     summaryPath("{person}"),
		Channels: "desk,portal",
		View:     "record.summary",
		Template: "record/summary",
		Title:    "患者摘要",
	})
	s.Contributes = append(s.Contributes, chart.SummaryPath(summaryPath), chart.SummaryQuestions(openQuestions), offlineAllergyForm())
	return s
}

func checkFactWords(field, text string) error {
	if len([]rune(text)) > maxFactWords {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxFactWords).OnField(field)
	}
	return nil
}

type allergyInput struct {
	care.AboutPerson
	Allergen string `json:"allergen"` // one or several; 无 says that none is known
	Reaction string `json:"reaction,omitempty"`
	Severe   bool   `json:"severe,omitzero"`
	Refuted  bool   `json:"refuted,omitzero"` // asked about a quoted passage, the patient is not allergic
}

// Check implements care.Checked.
func (in allergyInput) Check() error {
	if normal.Blank(in.Allergen) && in.Allergen != noKnownAllergy {
		return protocol.Refuse("allergen-missing", "请写明过敏原").OnField("allergen")
	}
	return errors.Join(checkFactWords("allergen", in.Allergen), checkFactWords("reaction", in.Reaction))
}

func (in allergyInput) statements() []summary.Statement {
	stated := prose.Allergies(in.Allergen)
	for i := range stated {
		if s := &stated[i]; s.Holds() {
			s.Status, s.Severe = summary.Active, s.Severe || in.Severe
			s.Detail = strings.Trim(s.Detail+"，"+strings.TrimSpace(in.Reaction), "，")
		}
	}
	return stated
}

func stateAllergy(d *care.Deed, in allergyInput) error {
	stated := in.statements()
	if slices.ContainsFunc(stated, func(s summary.Statement) bool { return s.Status == summary.Unknown }) {
		return protocol.Refuse("allergen-missing", "请写明过敏原").OnField("allergen")
	}
	if in.Refuted {
		return refuteUnrecorded(d, in.Person, stated)
	}
	return stateAll(d, in.Person, stated)
}

// refuteUnrecorded rules out allergies that the summary does not hold. One that it holds needs record.decide.
func refuteUnrecorded(d *care.Deed, person care.ID, stated []summary.Statement) error {
	s, err := chart.SummaryOf(d, person, summary.Allergy)
	if err != nil {
		return err
	}
	for i := range stated {
		if !stated[i].Holds() {
			return protocol.Refuse("allergen-missing", "请写明过敏原").OnField("allergen")
		}
		if e, _ := s.Find(summary.Allergy, stated[i].Key); e.Holds() {
			return protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择")
		}
		stated[i].Status = summary.Refuted
	}
	return stateAll(d, person, stated)
}

type conditionInput struct {
	care.AboutPerson
	Condition string `json:"condition"`
}

// Check implements care.Checked.
func (in conditionInput) Check() error {
	if normal.Blank(strings.Trim(in.Condition, "；; ")) {
		return protocol.Refuse("condition-missing", "请写明疾病名称").OnField("condition")
	}
	return checkFactWords("condition", in.Condition)
}

func stateCondition(d *care.Deed, in conditionInput) error {
	index, err := chart.DiagnosisIndex(d, d.Roster())
	if err != nil {
		return err
	}
	var stated []summary.Statement
	for _, e := range index.Code(in.Condition) {
		stated = append(stated, prose.Condition(e))
	}
	return stateAll(d, in.Person, stated)
}

// stateAll replaces nothing, so that adding an allergy again cannot lose a reaction that the author did not see.
func stateAll(d *care.Deed, person care.ID, stated []summary.Statement) error {
	const maxStated = 10
	if len(stated) > maxStated {
		return protocol.Refuse("too-many", "一次最多登记 %d 项", maxStated)
	}
	for _, s := range stated {
		s.Person = person
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	return nil
}

type decisionInput struct {
	care.AboutPerson
	Entry  string         `json:"entry"` // see summary.Entry.Handle
	Status summary.Status `json:"status"`
	Why    string         `json:"why,omitempty"` // see endsUrgentTask
}

// reasonMark parts an ended allergy's reaction from the reason for ending it.
const reasonMark = "去掉的理由："

// endsUrgentTask reports whether a person has an urgent task that ending an allergy could close.
func endsUrgentTask(r protocol.Reader, roster []care.Service, person care.ID) (bool, error) {
	q := care.TasksByPerson.Where(string(person), "open")
	open, err := care.All(r, care.TaskKind, q)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(open, func(t care.Found[care.Task]) bool {
		return t.Value.Now && slices.Contains(care.TaskTypesOf(roster).Of(t.Value).OpenWhile.Reads, care.KindStatement)
	}), nil
}

// reasonForEnding is what an ended allergy's statement says besides its reaction.
func (in decisionInput) reasonForEnding(d *care.Deed) (string, error) {
	if err := checkFactWords("why", in.Why); err != nil {
		return "", err
	}
	if why := strings.TrimSpace(in.Why); len([]rune(why)) >= 2 {
		return " " + reasonMark + why, nil
	}
	urgent, err := endsUrgentTask(d, d.Roster(), in.Person)
	if err != nil {
		return "", err
	}
	if urgent {
		return "", protocol.Refuse("reason-missing", "这位患者有紧急的用药待办，请写明去掉过敏的理由").Offer(summaryPath(in.Person))
	}
	return "", nil
}

var decisions = map[summary.Fact][]summary.Status{
	summary.Allergy:   {summary.Active, summary.Refuted, summary.InError},
	summary.Condition: {summary.Active, summary.Resolved, summary.InError},
}

func decideFact(d *care.Deed, in decisionInput) error {
	e, err := chart.ChosenEntry(d, in.Person, in.Entry, summary.Allergy, summary.Condition)
	if err != nil {
		return err
	}
	if !slices.Contains(decisions[e.Fact], in.Status) {
		return protocol.Refuse("no-status", "没有这个状态，请重新打开页面")
	}
	// An ended allergy keeps its reaction, for the doctor who restores it.
	reaction, _, _ := strings.Cut(cmp.Or(e.Reactions(), e.Detail), reasonMark)
	s := e.Decide(in.Status, strings.TrimSpace(reaction))
	if e.Fact == summary.Allergy && e.Holds() && !s.Holds() {
		reason, err := in.reasonForEnding(d)
		if err != nil {
			return err
		}
		s.Detail = strings.TrimSpace(s.Detail + reason)
	}
	if e.Fact == summary.Allergy && in.Status == summary.Active && e.Holds() {
		s.Detail, s.Replaces = e.Detail, []care.ID{e.ID} // the other wordings go on counting, with their own protection
		if e.Stored || e.Source.Kind == chart.KindVisitNote {
			s.Source = e.Source // if that was the wrong patient's, its withdrawal asks about the allergy
		}
	}
	if e.Fact == summary.Condition && in.Status == summary.Active {
		s.Name = strings.TrimRight(s.Name, "?？")
	}
	if _, err := chart.RecordStatement(d, s); err != nil {
		return err
	}
	return answerReviews(d, &e, s.Holds())
}

// answerReviews passes a decision on to the open questions about a withdrawn record's allergy, which closes their task.
func answerReviews(d *care.Deed, e *summary.Entry, keep bool) error {
	decision := AllergyRemove
	if keep {
		decision = AllergyKeep
	}
	for _, s := range e.Current {
		if s.Source.Kind != KindAllergyReview || !s.Reported() || len(prose.Allergies(s.Wording)) != 1 {
			continue
		}
		v, _, err := care.Read(d, AllergyReviewKind, s.Source.ID)
		if err != nil {
			return err
		}
		if !v.decide(d, s.Wording, decision) {
			continue
		}
		if err := v.write(d); err != nil {
			return err
		}
	}
	return nil
}
