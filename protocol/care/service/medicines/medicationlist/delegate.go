package medicationlist

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// A relative who may consult and renew reads the medication list and sets its reminders. One who may only read results
// does not, since the list has more than prescriptions. What was taken, and having read a change, are the patient's to say.

const (
	delegateChangeDays = 7 // a delegate acknowledges nothing, so their to-do ends by itself
	// delegateNote is on every delegate's list, so that it does not tell whether a protected medicine exists.
	delegateNote = "替家人看到的药可能不全，看病、买药前请问本人或村医。"
)

// sharedView declares a resident's view that is also open to such a relative.
func sharedView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: care.Roles(care.Resident), Purpose: care.ForCare, Errand: care.ErrandConsult, Personal: true}
}

// hasNews reports whether the reader's to-do list points to a change. A delegate's goes by the medicines that they may
// see, since the patient's notice may be about a protected one.
func hasNews(r protocol.Reader, person care.ID) (bool, error) {
	if l, isView := r.(*care.Look); isView {
		delegate, err := care.IsDelegate(l, l.Actor)
		if err != nil {
			return false, err
		}
		if delegate {
			return changedForDelegate(l, person)
		}
	}
	unread, err := unreadChanges(r, person)
	return len(unread) > 0, err
}

func changedForDelegate(l *care.Look, person care.ID) (bool, error) {
	if !l.MayOpen(listPath) {
		return false, nil
	}
	s, err := chart.ShownSummary(l, person, summary.Medicine)
	if err != nil {
		return false, err
	}
	since := l.Now().AddDate(0, 0, -delegateChangeDays)
	return slices.ContainsFunc(decisionsIn(&s), func(u use) bool { return u.changedSince(since) }), nil
}
