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

// clearance is the state of a view's stage that keeps back what is labelled above a level, what is held for care from who
// came for something else, and what is specially protected.
type clearance struct {
	up      Level
	care    bool
	unseen  bool
	shared  bool
	purpose protocol.Purpose

	openings map[ID]error          // by person; nil for those who are open to the viewer
	consents map[protocol.Ref]bool // see Look.consented
	withheld bool                  // a text was
}

// everybodys is the label up to which whoever signed in may open records: no resident can be told
// from them. A visitor sees what is public; a page that needs more for them, such as a doctor's
// name out of the register of staff, says so (View.Reads).
const everybodys Level = 3

// applyClearance adds that stage to the viewer's reads.
func (l *Look) applyClearance(v *View) {
	up := max(v.Reads, Clearance(l.Actor.Role))
	if l.Actor.Role != Visitor {
		up = max(up, everybodys)
	}
	l.clearance = &clearance{
		up:       up,
		care:     v.Reads > everybodys || v.Purpose == ForCare || v.Purpose == ForPrint,
		unseen:   v.Unseen,
		shared:   v.Shared && l.Actor.Role != Resident,
		purpose:  v.Purpose,
		openings: map[ID]error{},
		consents: map[protocol.Ref]bool{},
	}
	l.rules |= ruleClearance
}

// masks reports whether the scope withholds specially protected records.
func (s RequestScope) masks() bool {
	return s.has(ruleClearance) && !s.has(unmasked) && !s.clearance.unseen
}

func (c *clearance) may(h *protocol.Head) error {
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
func (s RequestScope) admit(h *protocol.Head, listed bool) error {
	if err := s.clearance.may(h); err != nil {
		return err
	}
	return s.protect(h, listed)
}

// admitAll is admit for each head of a record. The heads are copied before one changes, since the store may share them.
func (s RequestScope) admitAll(rec *protocol.Record, listed bool) error {
	if screenings()[rec.Ref.Kind] != nil {
		rec.Heads = slices.Clone(rec.Heads)
		if Locked(rec) { // a concurrent edit repeats the protected text without its label
			for i := range rec.Heads {
				rec.Heads[i].Class = protocol.ClassSensitive
			}
		}
	}
	for i := range rec.Heads {
		if err := s.admit(&rec.Heads[i], listed); err != nil {
			return err
		}
	}
	return nil
}

func tooHigh() error {
	return protocol.Refuse("label", "这份资料的保护级别高于您的权限，请找负责的工作人员")
}

func (s RequestScope) getCleared(ref protocol.Ref) (protocol.Record, error) {
	if !s.has(ruleClearance) {
		return s.getLinked(ref)
	}
	rec, err := s.getLinked(ref)
	if err == nil {
		err = s.admitAll(&rec, false)
	}
	if err != nil {
		return protocol.Record{}, err
	}
	return rec, nil
}

// scanCleared ends at what may not be opened: a list that leaves
// something out without a word would lie. Of what is specially protected it tells that it is there, except
// to a delegate.
func (s RequestScope) scanCleared(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !s.has(ruleClearance) || q.Shut {
		return s.scanLinked(q) // Shut says how many, and nothing of what they say
	}
	return func(yield func(protocol.Record, error) bool) {
		wide, shown, hides := q, 0, s.masks() && ActsForAnother(s.actor)
		if hides && q.Limit > 0 {
			wide.Limit = math.MaxInt // hidden records do not count
		}
		for rec, err := range s.scanLinked(wide) {
			if err == nil && hides {
				var hidden bool
				if hidden, err = anyHiddenFromDelegate(s.beneath(ruleClearance), s.actor, rec.Heads); hidden {
					continue
				}
			}
			if err == nil {
				err = s.admitAll(&rec, true)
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
	if !l.has(ruleClearance) {
		return l.Get(ref)
	}
	if err := l.mayRead(ref); err != nil {
		return protocol.Record{}, err
	}
	rec, err := l.getLinked(ref)
	if err == nil {
		err = l.admitAll(&rec, true)
	}
	return rec, err
}

func (s RequestScope) historyCleared(ref protocol.Ref) ([]protocol.Head, error) {
	all, err := s.historyStored(ref)
	if err != nil {
		return nil, err
	}
	if !s.has(ruleClearance) {
		return all, nil
	}
	all = slices.Clone(all)
	for i := range all {
		if released(&all[i], all[i+1:]) {
			continue
		}
		if err := s.admit(&all[i], false); err != nil {
			return nil, err
		}
	}
	return all, nil
}
