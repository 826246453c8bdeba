package safety

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A leak of personal data has more to it than steps: what the authority and the people must be told
// (PIPL 57), and whom it reached. The list of people is long at times, so the county's clerk fills it and
// works it off, some people a Change, and nothing need be remembered between.

// Kinds of leaks.
const (
	KindLeak    protocol.Kind = "data-leak"
	KindReached protocol.Kind = "leak-person"
)

// Leak is what is told of a leak. It names nobody; once people are told, every station has it. ID: its matter.
type Leak struct {
	Facts
	Reach   []Reach       `json:"reach,omitempty"`
	Telling time.Time     `json:"telling,omitzero"` // since then people are told
	Spared  string        `json:"spared,omitempty"` // why nobody need be told (PIPL 57, second paragraph)
	Closed  time.Time     `json:"closed,omitzero"`  // everybody knows
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	State   string        `json:"state"` // open: the clerk has something to do; done
	Rest    protocol.Rest `json:",unknown"`
}

var (
	LeakKind = care.Declare[Leak](KindLeak, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Security})
	LeaksByState = LeakKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// Facts are what the law wants told.
type Facts struct {
	Data   string `json:"data"`   // which kinds
	Cause  string `json:"cause"`  //
	Harm   string `json:"harm"`   // that it may do
	Done   string `json:"done"`   // by us, against it
	Advice string `json:"advice"` // what people can do themselves
}

// Reach is a rule by which people are found: whose records an account saw, or who belongs to a station.
type Reach struct {
	Staff care.ID       `json:"staff,omitempty"`
	From  string        `json:"from,omitempty"` // a day
	To    string        `json:"to,omitempty"`   // the last day
	Site  protocol.Site `json:"site,omitempty"`
	Over  bool          `json:"over,omitzero"` // everybody is found
}

// Reached is one person whom a leak reached. ID: leak "." person.
type Reached struct {
	Leak   care.ID       `json:"leak"`
	Person care.ID       `json:"person"`
	Home   protocol.Site `json:"home,omitempty"` // whose doctor tells them
	State  Told          `json:"state"`
	At     time.Time     `json:"at"`
	Told   time.Time     `json:"told,omitzero"`
	By     care.ID       `json:"by,omitempty"` // who told them, when no message did
	Rest   protocol.Rest `json:",unknown"`
}

var (
	ReachedKind = care.Declare[Reached](KindReached, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: knowsBest, Decider: care.Supervisor})
	ReachedByLeak = ReachedKind.Index(protocol.Index{Name: "leak", Fields: []string{"leak", "state"}, Time: "at"})
	ReachedByHome = ReachedKind.Index(protocol.Index{Name: "home", Fields: []string{"home", "state"}, Time: "at"})
)

// Told is how far somebody knows.
type Told string

// The states.
const (
	Listed  Told = "listed"
	Sent    Told = "sent"    // a message went to their telephone
	Waiting Told = "waiting" // they have none: the village doctor tells them
	Knows   Told = "knows"   // they were told face to face, or by telephone
)

func reachedRef(leak, person care.ID) protocol.Ref {
	return ReachedKind.Ref(leak + "." + person)
}

// putLeak has every station know what its people are told, from then on.
func putLeak(d *care.Deed, matter care.ID, l *Leak) error {
	draft := protocol.Draft{Ref: LeakKind.Ref(matter)}
	if !l.Telling.IsZero() {
		draft.Scopes = []protocol.Scope{protocol.CatalogueScope}
	}
	l.State = "done"
	if l.Closed.IsZero() && !l.Telling.IsZero() || slices.ContainsFunc(l.Reach, func(r Reach) bool { return !r.Over }) {
		l.State = "open"
	}
	_, err := care.Write(d, LeakKind, draft, l)
	return err
}

func readLeak(r protocol.Reader, matter care.ID) (Leak, error) {
	l, _, err := care.Read(r, LeakKind, matter)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("leak-missing", "请先写明泄露了什么、原因和危害").Offer("/safety/leak/" + string(matter))
	}
	return l, err
}

// Describing is the input of safety.describe-leak.
type Describing struct {
	Matter care.ID `json:"matter"`
	Facts
}

// Check implements care.Checked.
func (in Describing) Check() error {
	for _, f := range []struct{ name, text string }{{"data", in.Data}, {"cause", in.Cause}, {"harm", in.Harm}, {"done", in.Done}, {"advice", in.Advice}} {
		if n := len([]rune(strings.TrimSpace(f.text))); n < 2 {
			return protocol.Refuse("fact-missing", "法律要求写明这一项").OnField(f.name)
		} else if n > mostFact {
			return protocol.Refuse("too-long", "写得太长，请缩短").OnField(f.name)
		}
	}
	return nil
}

const mostFact = 500

func describeLeak() care.Action {
	return care.Do(act("safety.describe-leak", "写明泄露的情况", care.InCounty, care.Security), func(d *care.Deed, in Describing) error {
		m, err := read(d, in.Matter)
		if err != nil {
			return err
		}
		if m.Sort != Breach {
			return protocol.Refuse("no-leak", "这件事不是个人信息泄露").Offer("/safety/matter/" + string(in.Matter))
		}
		l, err := care.ReadOrNone(d, LeakKind, in.Matter)
		if err != nil {
			return err
		}
		l.Facts, l.By, l.At = in.Facts, d.Actor.ID, d.Now()
		return putLeak(d, in.Matter, &l)
	})
}

// closeLeak ends the clerk's part of it, when everybody knows.
func closeLeak(d *care.Deed, matter care.ID) error {
	l, err := readLeak(d, matter)
	if err != nil {
		return err
	}
	l.Closed = d.Now()
	return putLeak(d, matter, &l)
}

// ready refuses a step of a leak that is not done yet, whatever somebody writes about it: the authority
// hears what the law wants it to, and nobody is left who does not know.
func ready(r protocol.Reader, matter care.ID, step string) error {
	if step != "authority" && step != "people" {
		return nil
	}
	l, err := readLeak(r, matter)
	if err != nil || step == "authority" || l.Spared != "" {
		return err
	}
	page := "/safety/leak/" + string(matter)
	if l.Telling.IsZero() {
		return protocol.Refuse("people-untold", "尚未通知受影响的人。请先列出名单，再通知他们").Offer(page)
	}
	left, err := untold(r, matter)
	if err == nil && left > 0 {
		err = protocol.Refuse("people-untold", "还有 %d 人没有通知到", left).Offer(page)
	}
	return err
}

// reachedBy can match a whole county, which is more than care.All reads.
func reachedBy(leak care.ID, state Told) protocol.Query {
	return ReachedByLeak.Where(string(leak), string(state))
}

// untold counts who does not know yet.
func untold(r protocol.Reader, leak care.ID) (n int, err error) {
	for _, state := range []Told{Listed, Waiting} {
		count, err := care.Tally(r, reachedBy(leak, state))
		if err != nil {
			return n, err
		}
		n += count
	}
	return n, nil
}

// knowsBest folds what two places wrote apart: who was told by anybody knows.
func knowsBest(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Reached
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	order := []Told{Listed, Waiting, Sent, Knows}
	switch n, m := slices.Index(order, x.State), slices.Index(order, y.State); {
	case n > m, n == m && !y.Told.Before(x.Told):
		return a, true
	}
	return b, true
}
