package advice

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

var groupTraits = map[triage.Group][]string{
	triage.Child:    {knowledge.Child},
	triage.Infant:   {knowledge.Child},
	triage.Maternal: {knowledge.Pregnant},
}

const infantMonths = 3 // as on the danger screen

func isGroupTrait(code string) bool { return code == knowledge.Child || code == knowledge.Pregnant }

// screening is an inquiry's danger screen, or the zero value.
func (q *Inquiry) screening(r protocol.Reader, id care.ID) (care.Found[screening.Screening], error) {
	all, err := care.All(r, screening.ScreeningKind, screening.ScreeningsByPerson.For(q.Person).Since(q.At))
	at := slices.IndexFunc(all, func(f care.Found[screening.Screening]) bool { return f.Value.About == InquiryKind.Ref(id) })
	if at < 0 {
		return care.Found[screening.Screening]{}, err
	}
	return all[at], err
}

// screened is the complaint with the answers to that screen.
func (q *Inquiry) screened(r protocol.Reader, id care.ID) (screening.Complaint, error) {
	found, err := q.screening(r, id)
	return found.Value.Complaint, err
}

func saysWho(said screening.Complaint) bool {
	return slices.ContainsFunc(said.Answers, func(r screening.Reply) bool { return r.Step() == screening.WhoQuestion })
}

// whoIsIll is the group that the asker chose for this question, or else for the one that it follows. It is empty for
// the asker, and without an answer.
func (q *Inquiry) whoIsIll(said screening.Complaint) triage.Group {
	if saysWho(said) {
		return said.Case().Group
	}
	return q.ForGroup
}

// chartedGroup is a resident's group by birth date and traits, or "" if the age is unknown.
func chartedGroup(r protocol.Reader, person care.ID, traits []string) (triage.Group, error) {
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	switch age := who.Age(r.Now()); {
	case slices.Contains(traits, knowledge.Pregnant):
		return triage.Maternal, err
	case age < 0:
		return "", err
	case who.Birth > day(r.Now().AddDate(0, -infantMonths, 0)):
		return triage.Infant, err
	case age < care.ChildAge:
		return triage.Child, err
	}
	return triage.Adult, err
}

// continued is the question before, if this one continues it.
func (q *Inquiry) continued() string {
	if cues := knowledge.ReadCues(q.Text); cues.FollowUp && !cues.Other {
		return q.Earlier
	}
	return ""
}

// aboutPatient is the question, with the one that it continues.
func (q *Inquiry) aboutPatient() string { return strings.TrimSuffix(q.Text+"。"+q.continued(), "。") }

// patientGroup is the group that articles must be written for, or "" if it is unknown. The screen's answer comes first,
// then the text, then the chart unless the question is about somebody else.
func (q *Inquiry) patientGroup(said screening.Complaint) triage.Group {
	text := q.aboutPatient()
	chosen, named := q.whoIsIll(said), knowledge.GroupIn(text)
	switch {
	case chosen == triage.Adult && named == triage.Maternal, chosen == triage.Child && named == triage.Infant:
		return named
	case chosen != "":
		return chosen
	case named == triage.Child && q.Charted == triage.Infant:
		return q.Charted
	case named != "":
		return named
	case knowledge.ReadCues(text).Other && !saysWho(said):
		return ""
	}
	return q.Charted
}

// refit makes a stored inquiry the answer that its asker sees, and returns who is ill.
func (lib *library) refit(r protocol.Reader, q *Inquiry, id care.ID) (triage.Group, error) {
	said, err := q.screened(r, id)
	if err != nil {
		return "", err
	}
	lib.answerFor(q, said)
	return q.whoIsIll(said), nil
}

// answerFor searches again if the danger screen has changed the patient's group, or an article is no longer written
// for it. For somebody else the asker's profile does not apply, unless she may be the mother herself. It returns the group.
func (lib *library) answerFor(q *Inquiry, said screening.Complaint) triage.Group {
	before, group := q.Traits, q.patientGroup(said)
	unfit := func(id string) bool { return lib.byID[id].visible() && !lib.byID[id].Article.Fits(group) }
	if q.Flag != "" {
		q.Related = slices.DeleteFunc(q.Related, unfit)
		return group
	}
	if chosen := q.whoIsIll(said); chosen != "" && (chosen != triage.Maternal || said.Unregistered()) {
		q.Traits = slices.DeleteFunc(knowledge.ReadCues(q.aboutPatient()).Traits, isGroupTrait)
	}
	statesPregnancy := slices.Contains(knowledge.ReadCues(q.aboutPatient()).Traits, knowledge.Pregnant)
	if q.whoIsIll(said) == triage.Maternal && !statesPregnancy { // the group includes the weeks after birth
		q.Traits = union(q.Traits, []string{knowledge.Breastfeeding})
	}
	q.Traits = union(q.Traits, groupTraits[group])
	changed := group != q.patientGroup(screening.Complaint{}) || !slices.Equal(before, q.Traits)
	if changed || unfit(q.Article) {
		lib.search(q, group)
	}
	return group
}
