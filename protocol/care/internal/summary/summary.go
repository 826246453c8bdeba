package summary

import (
	"slices"

	"xiangyi/protocol"
)

// Summary is what is true of a patient on a day. Its lists are newest first. An empty one means unknown, not none.
type Summary struct {
	Today string // yyyy-mm-dd

	Allergies  []Entry
	Conditions []Entry
	Medicines  []Entry // in use
	Pregnancy  Entry   // its Status is empty if nothing is known

	Results         []Entry // each analyte's latest, in the order of Analytes; Unknown if it cannot be read. For staff only
	ProposedResults []Entry // what notes say beyond those, until a clinician answers
	CriticalResults []Entry // of the other analytes, each while no later sample follows it. For staff only
	Rechecks        []Entry // the open ones, soonest first

	AllergyAnswers []Statement // a clinician's latest None and latest Unknown. Neither refutes an allergy
	Ended          []Entry     // of any fact: refuted, resolved, in error, stopped or completed
	Withheld       []Statement // of each entry that Visible left out and that holds: only Fact, Source, At and Protected

	statements int // how many it was built from
}

// Entry is one allergy, condition, medicine or other fact.
type Entry struct {
	Statement                 // the one to show
	Current      []*Statement // all that nobody has replaced, newest first; held ones last
	Disputed     bool         // of a medicine: two clinicians decided differently, and neither had seen the other
	ReportedStop *Statement   // of a medicine in use: a hospital says to stop it, and no clinician has decided since
	Questioned   *Statement   // of a medicine in use: a Mention that no clinician has answered, so its order may be outdated

	onlyMentioned bool          // of an ended medicine: it was only a name in a document, and its ingredient is still in use
	seen          []protocol.ID // of Current, before any was hidden
	earlier       []*Statement  // the replaced ones
}

// Holding lists the current statements that assert the fact. Of a medicine, these are its orders.
func (e *Entry) Holding() []*Statement { return filter(e.Current, (*Statement).Holds) }

// StopDisputed reports whether one site stopped a medicine that another continued.
func (e *Entry) StopDisputed() bool {
	return e.Disputed && slices.ContainsFunc(e.Current, func(s *Statement) bool { return s.Status == Stopped })
}

// Seen lists the statements that a decision about the entry replaces.
func (e *Entry) Seen() []protocol.ID { return slices.Clone(e.seen) }

// SeenExcept is Seen for a decision that leaves some statements alone.
func (e *Entry) SeenExcept(stays func(*Statement) bool) []protocol.ID {
	return slices.DeleteFunc(e.Seen(), func(id protocol.ID) bool {
		return slices.ContainsFunc(e.Current, func(s *Statement) bool { return s.ID == id && stays(s) })
	})
}

// Replaced reports whether a statement of this entry has been overruled.
func (e *Entry) Replaced(id protocol.ID) bool {
	return slices.ContainsFunc(e.earlier, func(s *Statement) bool { return s.ID == id })
}

// Successor is the current statement that has taken the place of one of the entry's; nil if there is none.
func (e *Entry) Successor(id protocol.ID) *Statement {
	all := slices.Concat(e.Current, e.earlier)
	for range all {
		at := slices.IndexFunc(all, func(s *Statement) bool { return slices.Contains(s.Replaces, id) })
		if at < 0 {
			break
		}
		if at < len(e.Current) {
			return all[at]
		}
		id = all[at].ID
	}
	return nil
}

// Handle names the entry in a form. It changes with the entry's statements, so that nobody decides about what their
// page did not show.
func (e *Entry) Handle() string { return "entry-" + digest(e.seen) }

// Decide returns a clinician's statement that replaces the entry's current ones. The caller may change its content,
// and sets Source if a note covers it.
func (e *Entry) Decide(status Status, detail string) Statement {
	s := Statement{
		Person:   e.Person, // of linked records, the one that has the fact, so that the decision follows a separation
		Fact:     e.Fact,
		Key:      e.Key,
		Status:   status,
		Name:     e.Name,
		Code:     e.Code,
		Detail:   detail,
		Severe:   e.Severe,
		Order:    e.Order,
		Until:    e.Until,
		Replaces: e.Seen(),
	}
	if status == Stopped {
		e.creditHospital(&s)
	}
	return s
}

// Entries lists every entry, ended ones last.
func (s *Summary) Entries() []Entry {
	all := slices.Concat(s.Allergies, s.Conditions, s.Medicines, s.Results, s.ProposedResults, s.Rechecks)
	if s.Pregnancy.Status != "" {
		all = append(all, s.Pregnancy)
	}
	return append(all, s.Ended...)
}

// Find returns the entry with a key, even an ended one.
func (s *Summary) Find(fact Fact, key string) (Entry, bool) {
	for _, e := range s.Entries() {
		if e.Fact == fact && e.Key == key {
			return e, true
		}
	}
	return Entry{}, false
}

func (s *Summary) lists() []*[]Entry {
	return []*[]Entry{
		&s.Allergies, &s.Conditions, &s.Medicines, &s.Results, &s.ProposedResults, &s.CriticalResults, &s.Rechecks, &s.Ended,
	}
}

// Clone copies the lists of entries. The statements that they point to are shared.
func (s Summary) Clone() Summary {
	for _, list := range s.lists() {
		*list = slices.Clone(*list)
	}
	s.AllergyAnswers, s.Withheld = slices.Clone(s.AllergyAnswers), slices.Clone(s.Withheld)
	return s
}

// Bytes estimates the memory that the summary holds.
func (s Summary) Bytes() int { return (s.statements + len(s.Entries())) * StatementBytes }

// Withholds reports whether Visible has left out an entry of a fact.
func (s *Summary) Withholds(fact Fact) bool {
	return slices.ContainsFunc(s.Withheld, func(w Statement) bool { return w.Fact == fact })
}

// Visible returns the summary without the statements that a reader may not see. What those replaced stays replaced.
func (s Summary) Visible(may func(*Statement) bool) Summary {
	s.Withheld = slices.Clone(s.Withheld)
	for _, list := range s.lists() {
		var shown []Entry
		for _, e := range *list {
			if e = s.visible(e, may); e.Status != "" {
				shown = append(shown, e)
			}
		}
		*list = shown
	}
	s.Pregnancy = s.visible(s.Pregnancy, may)
	s.AllergyAnswers = slices.DeleteFunc(slices.Clone(s.AllergyAnswers), func(a Statement) bool { return !may(&a) })
	return s
}

// visible returns the zero Entry if no statement that may be shown supports the entry's status.
func (s *Summary) visible(e Entry, may func(*Statement) bool) Entry {
	if e.Status == "" {
		return e
	}
	e.Current = filter(e.Current, may)
	if may(&e.Statement) {
		return e
	}
	if agreeing := filter(e.Current, func(c *Statement) bool { return c.Status == e.Status }); len(agreeing) > 0 {
		e.Statement = *agreeing[0]
		return e
	}
	if e.Holds() {
		s.Withheld = append(s.Withheld, Statement{Fact: e.Fact, Source: e.Source, At: e.At, Protected: e.Protected})
	}
	return Entry{}
}
