package medicationlist

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

const (
	changedReason = "medicines-changed"
	changeDays    = 30 // for which the resident's pages point out a stop or change
)

// reconcile updates the Taking records, and tells the resident of the decisions that this action has made or voided.
func reconcile(d *care.Deed, person care.ID) error {
	reverted, err := chart.ReconcileMedicationList(d, person)
	if err != nil {
		return err
	}
	about, err := changedNow(d, person)
	if err != nil {
		return err
	}
	if reverted {
		about = d.NewID()
	}
	if about == "" {
		return nil
	}
	return care.Notify(d, care.Notice{
		Person: person,
		About:  chart.StatementKind.Ref(about),
		Reason: changedReason,
		Path:   listPath,
		Text:   "医生改了您的用药安排，请在自助机或手机上查看，或问村医。",
	})
}

// changedNow names one stop or change that this action has stored, so that a visit sends one notice, from one site.
func changedNow(d *care.Deed, person care.ID) (care.ID, error) {
	q := chart.StatementsByPerson.For(person).Since(d.Now().Add(-time.Second))
	recent, err := care.IDs(d, q)
	if err != nil {
		return "", err
	}
	if len(recent) == 0 {
		return "", nil
	}
	s, err := chart.SummaryOf(d, person, summary.Medicine)
	if err != nil {
		return "", err
	}
	for _, u := range decisionsIn(&s) {
		if slices.Contains(recent, u.ID) && u.Site == d.Site() && u.entry.Changes(u.Statement) {
			return u.ID, nil
		}
	}
	return "", nil
}

func (u use) changedLately(now time.Time) bool {
	return u.changedSince(now.AddDate(0, 0, -changeDays))
}

func (u use) changedSince(since time.Time) bool {
	began := u.entry.Began(u.Statement)
	return !u.entry.Disputed && began.At.After(since) && u.entry.Changes(began)
}

func unreadChanges(r protocol.Reader, person care.ID) ([]care.Found[care.Notice], error) {
	found, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(person).Since(r.Now().AddDate(0, 0, -changeDays)))
	return slices.DeleteFunc(found, func(f care.Found[care.Notice]) bool {
		return f.Value.Reason != changedReason || !f.Value.Read.IsZero()
	}), err
}

func changeToDos(r protocol.Reader, person care.ID) ([]care.ToDo, error) {
	news, err := hasNews(r, person)
	if !news {
		return nil, err
	}
	return []care.ToDo{{Label: "用药有变化，请看一看", Icon: "pill", Path: listPath, Changed: true}}, err
}

var acknowledge = care.Do(care.Action{
	Name:    "taking.acknowledge",
	Title:   "知道了用药的变化",
	Roles:   care.Roles(care.Resident),
	Purpose: care.ForNotice,
	Lane:    protocol.Administrative,
}, func(d *care.Deed, _ struct{}) error {
	unread, err := unreadChanges(d, care.Self(d.Actor))
	if err != nil {
		return err
	}
	for _, f := range unread {
		f.Value.Read = d.Now()
		if _, err := care.Write(d, care.NoticeKind, protocol.Draft{Ref: f.Ref}, &f.Value); err != nil {
			return err
		}
	}
	return nil
})
