package consult

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// How staff pages name an urgent screening.
const (
	ratedToday       = "需今日就医"
	ratedUnconfirmed = "危险信号待确认"
)

var answerWords = map[triage.Answer]string{triage.Yes: "是", triage.No: "否", triage.Unsure: "说不准"}

// screeningPane is one screening of a case, as a clinician reads it.
type screeningPane struct{ screening.Screening }

// Rating is the urgency in words. It is empty for an ordinary complaint.
func (s screeningPane) Rating() string {
	if s.Urgency != triage.Urgent {
		return ""
	}
	if s.Question != "" && s.State != screening.StateToday {
		return ratedUnconfirmed
	}
	return ratedToday
}

// Withheld reports a specially protected complaint that the viewer has not opened. Its questions could give it away.
func (s screeningPane) Withheld() bool { return s.Complaint.Text == care.Withheld }

// Negative reports a finished screen in which the resident denied every danger sign. An unanswered one is not negative.
func (s screeningPane) Negative() bool {
	finished := s.State == screening.StateSettled && s.Question == "" && s.Task == ""
	answers := s.Complaint.Answers
	asked := slices.ContainsFunc(answers, func(r screening.Reply) bool { return r.Step() != screening.WhoQuestion })
	denied := !slices.ContainsFunc(answers, func(r screening.Reply) bool { return r.Value != triage.No })
	return finished && asked && denied && s.Urgency.Rank() < triage.Urgent.Rank() && !s.Withheld()
}

// Answer is a reply in words.
func (screeningPane) Answer(r screening.Reply) string { return answerWords[r.Value] }

// allScreenings lists the case's screenings, newest first.
func allScreenings(r protocol.Reader, c *consultation.Case) (out []screeningPane, _ error) {
	q := screening.ScreeningsByPerson.For(c.Person).NewestFirst()
	all, err := care.All(r, screening.ScreeningKind, q)
	if isRefusal(err) { // a worklist keeps the case of somebody who withdrew consent, without clinical content
		return nil, nil
	}
	for i := range all {
		if all[i].Value.About == consultation.CaseKind.Ref(c.ID) {
			out = append(out, screeningPane{all[i].Value})
		}
	}
	return out, err
}

// screeningsOf lists the case's screenings, newest first, for a clinician who takes part in it.
func screeningsOf(l *care.Look, c *consultation.Case) ([]screeningPane, error) {
	if !slices.Contains(care.Clinicians, l.Actor.Role) || rulesOf(c).StaffOnly || admitsActor(l, c, l.Actor) != nil {
		return nil, nil
	}
	return allScreenings(l, c)
}

// urgentAndLatest picks the screenings that a page shows.
func urgentAndLatest(all []screeningPane) (out []screeningPane) {
	all = slices.DeleteFunc(slices.Clone(all), func(s screeningPane) bool { return s.Unscreened() })
	for i := range all {
		if i == 0 || all[i].Urgency == triage.Urgent {
			out = append(out, all[i])
		}
	}
	return out
}

// whoIsIll names the group of the latest answer to that question. It is empty for the case's own person, and while
// that screening is withheld.
func whoIsIll(all []screeningPane) triage.Text {
	at := slices.IndexFunc(all, func(s screeningPane) bool { return slices.ContainsFunc(s.Complaint.Answers, saysWho) })
	if at < 0 || all[at].Withheld() {
		return triage.Text{}
	}
	group := all[at].Complaint.Case().Group
	if group == "" && all[at].Complaint.Unregistered() {
		return triage.Text{ZH: otherPatientWords, EN: "not the patient of this chart"}
	}
	return group.Name()
}

// markRating rates an open case. An open question comes before "today", since it may still end in an emergency.
func (row *CaseRow) markRating(l *care.Look) error {
	if row.State == consultation.Closed {
		return nil
	}
	screenings, err := screeningsOf(l, row.Case)
	for i := 0; i < len(screenings) && row.Rating != ratedUnconfirmed; i++ {
		row.Rating = cmp.Or(screenings[i].Rating(), row.Rating)
	}
	return err
}

func (p *CasePage) addScreenings(l *care.Look) error {
	all, err := screeningsOf(l, p.CaseRow.Case)
	p.Screenings, p.WhoIsIll = urgentAndLatest(all), whoIsIll(all)
	return err
}
