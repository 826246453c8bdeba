package referral

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// OfVisit lists a patient's referrals for the page of a visit. A letter names no visit, so these are the ones of the
// visit's day. It is nil if there are none, or the viewer may not read them.
func OfVisit(l *care.Look, note care.ID) (*screen.Table, error) {
	visit, _, err := care.Read(l, chart.VisitNoteKind, note)
	if err != nil {
		return nil, err
	}
	consented, err := l.MayShow(visit.Person, care.ConsentHealth)
	if err != nil {
		return nil, err
	}
	if !consented {
		return nil, nil
	}
	since := care.StartOfDay(visit.At).AddDate(0, 0, -1) // the index has the last step, by the clock of the site that took it
	referrals, err := find(l, 0, ReferralsByPerson.For(visit.Person).Since(since))
	if err != nil {
		return nil, err
	}
	t := screen.Table{Caption: "当天的转诊", Columns: []screen.Column{{Label: "接收科室"}, {Label: "状态"}}}
	for _, p := range referrals {
		letter, err := care.ReadOrNone(care.WithoutProtected(l), LetterKind, p.ID)
		if err != nil && !care.IsRefusal(err) {
			return nil, err
		}
		if care.StartOfDay(letter.At).Equal(care.StartOfDay(visit.At)) {
			status := p.Status()
			cells := []screen.Cell{{Text: p.Recipient, Href: p.Path(), Recorded: true}, {Mark: &status}}
			t.Rows = append(t.Rows, screen.Row{Cells: cells})
		}
	}
	if len(t.Rows) == 0 {
		return nil, nil
	}
	return &t, nil
}
