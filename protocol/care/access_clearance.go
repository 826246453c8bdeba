package care

import (
	"iter"
	"math"
	"slices"

	"xiangyi/protocol"
)

// Labels. The class of a record is the label of it: it stands in the envelope, which
// chain and proof log cover, and chooses the key that opens the value. A role is
// cleared up to a level, and a view opens nothing above that for its looker, whatever
// its code does.

// LabelOf is the highest level of data that records of a class may hold.
func LabelOf(c protocol.Class) Level {
	switch c {
	case protocol.ClassPublic:
		return 1
	case protocol.ClassInternal:
		return 3
	case protocol.ClassPersonal, protocol.ClassHealth:
		return 4
	}
	return 5
}

// Clearance is the highest level that somebody in a role sees whole. A resident sees
// their own; the door keeps them from others'. Nobody is cleared for level 5 by role.
func Clearance(r Role) Level {
	switch r {
	case Resident, Doctor, CountyDoctor, Scheduler, Pharmacist, Supervisor, Finance, Nurse, Cashier:
		return 4
	case Operator, Security, Auditor, Director:
		return 3
	case System:
		return 5
	}
	return 1
}

// cleared is a reader that keeps what is labelled above a level, and what is held for
// care from who came for something else.
type cleared struct {
	protocol.Reader
	who    protocol.Actor
	up     Level
	care   bool
	unseen bool
	shared bool
	guard  *guard // may be nil

	purpose protocol.Purpose // of the view
	held    *withholding
}

// everybodys is the label up to which whoever signed in may open records: no resident can be told
// from them. A visitor sees what is public; a page that needs more for them, such as a doctor's
// name out of the register of staff, says so (View.Reads).
const everybodys Level = 3

// clear is the reader of a view.
func (v *View) clear(r protocol.Reader, who protocol.Actor, g *guard) cleared {
	up := max(v.Reads, Clearance(who.Role))
	if who.Role != Visitor {
		up = max(up, everybodys)
	}
	return cleared{
		Reader:  r,
		who:     who,
		up:      up,
		care:    v.Reads > everybodys || v.Purpose == ForCare || v.Purpose == ForPrint,
		unseen:  v.Unseen,
		shared:  v.Shared && who.Role != Resident,
		guard:   g,
		purpose: v.Purpose,
		held:    new(withholding),
	}
}

func (c cleared) may(h *protocol.Head) error {
	level := LabelOf(h.Class)
	if Protected(h) && screenings()[h.Ref.Kind] != nil {
		level = 4 // what it would be but for its disease, which protect asks about
	}
	switch {
	case level > c.up:
		return tooHigh()
	case level >= 4 && !c.care && registeredPurpose(h.Ref.Kind) == ForCare:
		return protocol.Refuse("purpose", "看病时留下的资料只用于看病，这一页不能打开")
	}
	return nil
}

// admit checks one revision and masks what the reader may not see of it.
func (c cleared) admit(h *protocol.Head, listed bool) error {
	if err := c.may(h); err != nil {
		return err
	}
	return c.protect(h, listed)
}

// admitAll is admit for each head of a record. The heads are copied before one changes, since the store may share them.
func (c cleared) admitAll(rec *protocol.Record, listed bool) error {
	if screenings()[rec.Ref.Kind] != nil {
		rec.Heads = slices.Clone(rec.Heads)
		if Locked(rec) { // a concurrent edit repeats the protected text without its label
			for i := range rec.Heads {
				rec.Heads[i].Class = protocol.ClassSensitive
			}
		}
	}
	for i := range rec.Heads {
		if err := c.admit(&rec.Heads[i], listed); err != nil {
			return err
		}
	}
	return nil
}

func tooHigh() error {
	return protocol.Refuse("label", "这份资料的保护级别高于您的权限，请找负责的工作人员")
}

// names lets Main ask through it who is one person.
func (c cleared) names(id ID) ([]ID, error) { return Names(c.Reader, id) }

// Get implements protocol.Reader.
func (c cleared) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := c.Reader.Get(ref)
	if err == nil {
		err = c.admitAll(&rec, false)
	}
	if err != nil {
		return protocol.Record{}, err
	}
	return rec, nil
}

// Scan implements protocol.Reader. What may not be opened ends it: a list that leaves
// something out without a word would lie. Of what is specially protected it tells that it is there, except
// to a delegate.
func (c cleared) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Shut {
		return c.Reader.Scan(q) // it says how many, and nothing of what they say
	}
	return func(yield func(protocol.Record, error) bool) {
		wide, shown, hides := q, 0, !c.unseen && ActsForAnother(c.who)
		if hides && q.Limit > 0 {
			wide.Limit = math.MaxInt // hidden records do not count
		}
		for rec, err := range c.Reader.Scan(wide) {
			if err == nil && hides {
				var hidden bool
				if hidden, err = anyHiddenFromDelegate(c.Reader, c.who, rec.Heads); hidden {
					continue
				}
			}
			if err == nil {
				err = c.admitAll(&rec, true)
			}
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			if shown++; !yield(rec, nil) || hides && shown == q.Limit {
				return
			}
		}
	}
}

// Glance is Get for a list: of what is specially protected it tells that it is there.
func (l *Look) Glance(ref protocol.Ref) (protocol.Record, error) {
	c, ok := l.Reader.(cleared)
	if !ok {
		return l.Get(ref)
	}
	if err := l.mayRead(ref); err != nil {
		return protocol.Record{}, err
	}
	rec, err := c.Reader.Get(ref)
	if err == nil {
		err = c.admitAll(&rec, true)
	}
	return rec, err
}

// History implements protocol.Reader.
func (c cleared) History(ref protocol.Ref) ([]protocol.Head, error) {
	all, err := c.Reader.History(ref)
	if err != nil {
		return nil, err
	}
	all = slices.Clone(all)
	for i := range all {
		if released(&all[i], all[i+1:]) {
			continue
		}
		if err := c.admit(&all[i], false); err != nil {
			return nil, err
		}
	}
	return all, nil
}
