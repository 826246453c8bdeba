package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

// allergyAdapter reads what residents wrote in their cases as reported allergies. Nothing is stored, so a report
// leaves the summary when its case turns out to be about somebody else.
var allergyAdapter = care.StatementAdapter{
	Facts:     []summary.Fact{summary.Allergy},
	Kinds:     []protocol.Kind{KindEntry, consultation.KindCase, screening.KindScreening},
	Read:      allergyStatements,
	Allergies: allergiesInEntry,
}

// allergiesInEntry takes a resident's message for the answer to a question about allergies, since it may be one.
func allergiesInEntry(w *protocol.Write) []summary.Statement {
	if w.Ref.Kind != KindEntry {
		return nil
	}
	switch e := care.DecodeOrZero[Entry](w.Value); {
	case !e.isMessage() || e.Role != care.Resident:
		return nil
	case e.Label == labelAllergies:
		return e.statedAllergies()
	default:
		return prose.AllergiesInReply(allergyQuestion, e.Text)
	}
}

// conversationsOf gives the messages of each of a person's cases, in order.
func conversationsOf(r protocol.Reader, person care.ID) (map[care.ID][]care.Found[Entry], error) {
	found, err := care.RecordsOf(r, EntryKind, person)
	if err != nil {
		return nil, err
	}
	byCase := map[care.ID][]care.Found[Entry]{}
	for _, e := range found {
		if e.Value.isMessage() {
			byCase[e.Value.Case] = append(byCase[e.Value.Case], e)
		}
	}
	for _, messages := range byCase {
		sorting.SortStableFunc(messages, inTimelineOrder)
	}
	return byCase, nil
}

func allergyStatements(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	cases, err := conversationsOf(r, person)
	if err != nil {
		return nil, err
	}
	for _, messages := range cases {
		reports, err := patientsAllergies(r, messages)
		if err != nil {
			return nil, err
		}
		out = append(out, reports...)
	}
	return out, nil
}

func (e *Entry) statedAllergies() []summary.Statement {
	return prose.WithTicks(prose.StatedAllergies(e.Text), e.Text, e.Ticked)
}

func (e *Entry) isMessage() bool { return !e.Event && e.Text != "" }

// allergiesIn reads the allergies that the resident's side states in one case's messages, whomever they are about.
func allergiesIn(messages []care.Found[Entry]) (out []summary.Statement) {
	question, cardOpen := "", false
	for i := range messages {
		var stated []summary.Statement
		switch e := &messages[i].Value; {
		case e.Role != care.Resident:
			question = e.Text
			cardOpen = prose.AsksAboutAllergy(e.Text) || cardOpen && !turnsToMedicines(e.Text)
		case e.Label == labelAllergies:
			stated, question, cardOpen = e.statedAllergies(), "", false
		case strings.Trim(e.Text, "有的啊，。！ ") != "": // after a bare yes, the next message has the name
			stated, question = prose.AllergiesInReply(question, e.Text), ""
			if len(stated) == 0 && cardOpen {
				stated = slices.DeleteFunc(prose.AllergiesInReply(allergyQuestion, e.Text), isNoDrug)
			}
		}
		for position, s := range stated {
			from := &messages[i]
			s.ID, s.Position = summary.DerivedID(from.Ref.ID, s.Name, s.Detail, s.Passage), position
			s.Person, s.By, s.At = from.Value.Person, from.Value.By, from.Value.At
			s.Source, s.Reporter, s.Protected = from.Ref, summary.ByResident, care.Locked(&from.Record)
			out = append(out, s)
		}
	}
	return out
}

func isNoDrug(s summary.Statement) bool { return s.Code == "" }

// turnsToMedicines reports a doctor's message after which a drug's name may answer something else than the card.
func turnsToMedicines(message string) bool {
	return strings.ContainsAny(message, "吃服用打开") || len(prose.NamedDrugs(message)) > 0
}

// patientsAllergies is allergiesIn without what may be somebody else's, and without what the case's note has settled.
func patientsAllergies(r protocol.Reader, messages []care.Found[Entry]) ([]summary.Statement, error) {
	stated := allergiesIn(messages)
	if len(stated) == 0 {
		return nil, nil
	}
	first := &messages[0].Value
	other, err := first.opensCaseOfAnother(r)
	if err != nil {
		return nil, err
	}
	if other {
		return nil, nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, first.Case)
	if err != nil {
		return nil, err
	}
	own, err := care.Names(r, first.Person)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(stated, func(s summary.Statement) bool {
		relatives := slices.Contains(own, s.By) && prose.AboutRelative(s.Passage+s.Wording)
		return relatives || !note.At.Before(s.At) && settledBy(note.Allergies, &s)
	}), nil
}

// settledBy reports whether a later allergy history denies a report by name, or replaces a vague one such as 好像没有.
// A plain 无 settles no named allergy.
func settledBy(history string, s *summary.Statement) bool {
	if s.Code == "" {
		return s.Status == summary.Suspected
	}
	named := prose.ClausesNaming(history, s.Code)
	return named != "" && len(prose.Allergens(named).Allergens) == 0
}

// opensCaseOfAnother reports whether the case of a first message was withdrawn, or may be about somebody else. The
// complaint decides while nobody has said who is ill, as in an emergency, which is not asked.
func (e *Entry) opensCaseOfAnother(r protocol.Reader) (bool, error) {
	withdrawn, err := care.Retracted(r, consultation.CaseKind.Ref(e.Case))
	if err != nil {
		return false, err
	}
	present, err := care.Exists(r, consultation.CaseKind.Ref(e.Case)) // a withdrawal hides it beforehand, to ask about what would be lost
	if err != nil {
		return false, err
	}
	if withdrawn || !present {
		return true, nil
	}
	screenings, err := care.RecordsOf(r, screening.ScreeningKind, e.Person)
	if err != nil {
		return false, err
	}
	for i := range screenings {
		if s := &screenings[i].Value; s.About == consultation.CaseKind.Ref(e.Case) && slices.ContainsFunc(s.Complaint.Answers, saysWho) {
			return s.Complaint.AboutAnother(r, e.Person, s.At)
		}
	}
	own, err := care.SamePerson(r, e.By, e.Person)
	return e.Label == labelComplaint && own && prose.AboutRelative(e.Text), err
}

func saysWho(r screening.Reply) bool { return r.Step() == screening.WhoQuestion }
