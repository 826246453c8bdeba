package care

import (
	"iter"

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
	case Resident, Doctor, CountyDoctor, Scheduler, Pharmacist, Supervisor, Finance:
		return 4
	case Operator, Security, Auditor:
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
}

// everybodys is the label up to which whoever signed in may open records: no resident can be told
// from them. A visitor sees what is public; a page that needs more for them, such as a doctor's
// name out of the register of staff, says so (View.Reads).
const everybodys Level = 3

// clear is the reader of a view.
func (v *View) clear(r protocol.Reader, who protocol.Actor) cleared {
	up := max(v.Reads, Clearance(who.Role))
	if who.Role != Visitor {
		up = max(up, everybodys)
	}
	return cleared{r, who, up, v.Reads > everybodys || v.Purpose == ForCare || v.Purpose == ForPrint, v.Unseen}
}

func (c cleared) may(h *protocol.Head) error {
	level := LabelOf(h.Class)
	if Protected(h) {
		level = 4 // what it would be but for its disease, which opened asks about
	}
	switch {
	case level > c.up:
		return tooHigh()
	case level >= 4 && !c.care && PurposeOf(h.Ref.Kind) == ForCare:
		return protocol.Refuse("purpose", "看病时留下的资料只用于看病，这一页不能打开")
	}
	return nil
}

// opened refuses what is specially protected, unless the looker opened it.
func (c cleared) opened(h *protocol.Head) error {
	if c.unseen {
		return nil
	}
	// A prescription follows its note when it is read: relabelling it would make a revision that nobody signed.
	if h.Ref.Kind == "prescription" && !Protected(h) {
		if marked, err := fromMarkedNote(c.Reader, h.Value); err != nil || !marked {
			return err
		}
		h = new(*h)
		h.Class = protocol.ClassSensitive
	}
	return NeedOpening(c.Reader, c.who, h)
}

// all asks both about every one of some revisions.
func (c cleared) all(heads []protocol.Head) (err error) {
	for i := 0; i < len(heads) && err == nil; i++ {
		if err = c.may(&heads[i]); err == nil {
			err = c.opened(&heads[i])
		}
	}
	return err
}

func tooHigh() error {
	return protocol.Refuse("label", "这份资料的保护级别高于您的权限，请找负责的工作人员")
}

// names lets Main ask through it who is one person.
func (c cleared) names(id ID) ([]ID, error) {
	if p, ok := c.Reader.(interface{ names(ID) ([]ID, error) }); ok {
		return p.names(id)
	}
	return []ID{id}, nil
}

// Get implements protocol.Reader.
func (c cleared) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := c.Reader.Get(ref)
	if err == nil {
		err = c.all(rec.Heads)
	}
	if err != nil {
		return protocol.Record{}, err
	}
	return rec, nil
}

// Scan implements protocol.Reader. What may not be opened ends it: a list that leaves
// something out without a word would lie. Of what is specially protected it tells that it is there.
func (c cleared) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Shut {
		return c.Reader.Scan(q) // it says how many, and nothing of what they say
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range c.Reader.Scan(q) {
			if err == nil {
				err = c.glance(&rec)
			}
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			if !yield(rec, nil) {
				return
			}
		}
	}
}

// glance leaves of a record what a list may say.
func (c cleared) glance(rec *protocol.Record) error {
	for i := range rec.Heads {
		h := &rec.Heads[i]
		err := c.may(h)
		if err == nil {
			err = c.opened(h)
			if _, shut := protocol.AsRefusal(err); shut {
				h.Value, err = Masked(h.Ref.Kind, h.Value, everybodys)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Glance is Get for a list: of what is specially protected it tells that it is there.
func (l *Look) Glance(ref protocol.Ref) (protocol.Record, error) {
	c, ok := l.Reader.(cleared)
	if !ok {
		return l.Get(ref)
	}
	rec, err := c.Reader.Get(ref)
	if err == nil {
		err = c.glance(&rec)
	}
	return rec, err
}

// History implements protocol.Reader.
func (c cleared) History(ref protocol.Ref) ([]protocol.Head, error) {
	all, err := c.Reader.History(ref)
	if err == nil {
		err = c.all(unreleased(all))
	}
	if err != nil {
		return nil, err
	}
	return all, nil
}
