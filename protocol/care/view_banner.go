package care

import (
	"cmp"

	"xiangyi/protocol"
)

// Head is whom a clinician's page is about, and what the access rule lets its viewer see of them.
type Head struct {
	ID       ID
	Person   Person
	Shut     bool // what the notes say may not be shown to this clinician: they ask the person
	Withheld bool // the page masks a specially protected text, which the clinician can open

	VisitOnly      bool // they belong to another station, and this one reads only its own records
	AwaitsCheckIn  bool // VisitOnly, at the township's node that holds their records
	HistoryUnknown bool // see HistoryUnknown
	RecordsMissing bool // see RecordsMissing
}

// Banner stands on every staff page about one person, whichever service draws it. It is a *chart.Banner, or a bare
// *Head in a program without that package.
type Banner interface{ Patient() *Head }

// Patient implements Banner.
func (h *Head) Patient() *Head { return h }

// RecordsMissing reports whether a view or action runs at a station that lacks a data directory which it once wrote
// to, or whose doctor has not yet re-entered what a replaced host did not upload. Anybody's newest entries may be
// among those, so, as with HistoryUnknown, no record does not mean no allergy.
func RecordsMissing(r protocol.Reader) bool {
	if r.Site() == protocol.County {
		return false
	}
	scope := identitiesOf(r)
	if scope.computing.noteUnstamped() {
		return true
	}
	store := scope.store
	if s, tells := store.(interface{ RecordsMissing() bool }); tells && s.RecordsMissing() {
		return true
	}
	unchecked, err := ReplacementUnchecked(store, r.Site())
	if err != nil {
		return true // unknown is not shown as complete
	}
	return unchecked
}

// Offers is Saw of somebody who can be chosen from a list: their record does not lie open.
func (l *Look) Offers(person ID) {
	l.Saw(person, 1)
	l.choosing = true
}

// Subject is the one person whom the page is about so far. It is empty for a list of people.
func (l *Look) Subject() ID {
	if l.choosing {
		return ""
	}
	return l.subject
}

// head of the page that this look is for; nil when it is about nobody, or its reader is no clinician. It reads what the view may not:
// a page about consents shows no notes, and still warns.
func (l *Look) head() (Banner, error) {
	if l.Subject() == "" || !allowed(CareTeam, l.Actor.Role) {
		return nil, nil
	}
	all := l.beneath(ruleClearance)
	p, err := ReadOrNone(all, ResidentKind, l.subject)
	if err != nil || p.Name == "" {
		return nil, err
	}
	out := Head{ID: l.subject, Person: p, Withheld: l.withheldTexts(), RecordsMissing: RecordsMissing(l)}
	if err := l.limitHead(&out); err != nil {
		return nil, err
	}
	if out.Shut {
		return extendHead(l, nil, out)
	}
	asks := Look{RequestScope: l.without(ruleClearance), Actor: l.Actor}
	may, err := asks.MayShow(l.subject, ConsentHealth)
	if err != nil {
		return nil, err
	}
	if !may {
		out.Shut = true
		return extendHead(l, nil, out)
	}
	l.emergency = cmp.Or(l.emergency, asks.emergency)
	return extendHead(l, all.with(summarising), out)
}
