package ending

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
)

// sweep gathers the commitments that need settling, each once. Its first error makes the rest do nothing.
type sweep struct {
	*registry
	r    protocol.Reader
	key  string // of the Change that caused it; empty in a chore
	seen map[protocol.Ref]bool
	out  []care.Request
	err  error

	finishing bool // it includes what waits for the upgrade to finish
}

func (s *sweep) check(about protocol.Ref) {
	if s.err != nil || s.seen[about] {
		return
	}
	if s.seen == nil {
		s.seen = map[protocol.Ref]bool{}
	}
	s.seen[about] = true
	work, err := s.due(s.r, about)
	if s.err = err; work == nil || err != nil {
		return
	}
	later, err := s.postponed(about)
	if err != nil {
		s.err = err
		return
	}
	if later {
		return
	}
	q := care.Request{Actor: care.Machine("ending"), Name: care.SettleAction}
	if s.key != "" { // a reaction that is tried again lists fewer, so the place in the list is no key
		q.Key = "ending:" + digest(s.key+about.String())
	}
	q.Input, s.err = protocol.Encode(settleInput{About: about})
	s.out = append(s.out, q)
}

func (s *sweep) list(kind protocol.Kind, of func(protocol.Reader, care.Ending) ([]care.ID, error), e care.Ending) {
	if e.Cause != "" {
		s.listAlways(kind, of, e)
	}
}

func (s *sweep) listAlways(kind protocol.Kind, of func(protocol.Reader, care.Ending) ([]care.ID, error), e care.Ending) {
	if s.err != nil || of == nil {
		return
	}
	var ids []care.ID
	ids, s.err = of(s.r, e)
	for _, id := range ids {
		s.check(protocol.Ref{Kind: kind, ID: id})
	}
}

// steps revisits earlier outcomes, whose ending may have been taken back.
func (s *sweep) steps(q protocol.Query) {
	if s.err != nil {
		return
	}
	var found []care.Found[Step]
	found, s.err = care.All(s.r, StepKind, q)
	for i := range found {
		s.check(found[i].Value.About)
	}
}

// patient covers every linked record of a person.
func (s *sweep) patient(person care.ID) {
	if s.err != nil || person == "" {
		return
	}
	var e care.Ending
	var names []care.ID
	if e, s.err = care.PatientEnding(s.r, person, s.sources); s.err == nil {
		names, s.err = care.Names(s.r, person)
	}
	for _, e.Subject = range names {
		for i := range s.commitments {
			s.list(s.commitments[i].Kind, s.commitments[i].OfPatient, e)
			// Their steps are filed under another person, and the ending may have been taken back.
			s.listAlways(s.commitments[i].Kind, s.commitments[i].OfHolder, e)
		}
		s.steps(StepsByPerson.For(e.Subject))
	}
}

func (s *sweep) staff(id care.ID) {
	for i := 0; i < len(s.commitments) && s.err == nil; i++ {
		if c := &s.commitments[i]; c.OfStaff != nil {
			var e care.Ending
			e, s.err = care.StaffEnding(s.r, id, c.Roles...)
			s.list(c.Kind, c.OfStaff, e)
		}
	}
	s.steps(StepsByStaff.For(id))
}

// task also follows a closed task to its record, whose cancellation may have waited for it.
func (s *sweep) task(ref protocol.Ref) {
	s.check(ref)
	if s.err != nil {
		return
	}
	var t care.Task
	if t, s.err = care.ReadOrNone(s.r, care.TaskKind, ref.ID); t.State == "done" && (t.Now || t.Reason == TaskReason) {
		s.commitment(t.About)
	}
}

func (s *sweep) commitment(ref protocol.Ref) {
	if kind := s.byKind[ref.Kind]; kind != nil {
		s.check(protocol.Ref{Kind: kind.Kind, ID: ref.ID})
	}
}

func (g *registry) changesEnding(kind protocol.Kind) bool {
	return kind == care.KindResident || kind == care.KindMoveOut ||
		slices.ContainsFunc(g.sources, func(s care.EndingSource) bool { return slices.Contains(s.Kinds, kind) })
}

// importsResident reports that the county has created a resident from a list. A list states no death or move, and has a
// row for everybody, so a sweep for each would be much work for nothing.
func importsResident(c *protocol.Change, w *protocol.Write) bool {
	created := w.Ref.Kind == care.KindResident && len(w.Parents) == 0
	return created && c.Action == residentlist.ActImportRow && c.Site == protocol.County
}

// react follows kinds rather than actions, so it also sees merges and links.
func (g *registry) react(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if c.Action == care.SettleAction || len(c.Writes) == 0 {
		return nil, nil
	}
	s := sweep{registry: g, r: r, key: c.Position.String()}
	for i := range c.Writes {
		switch w := &c.Writes[i]; {
		case w.Ref.Kind == care.KindSame:
			s.patient(w.Ref.ID)
			s.patient(w.Subject)
		case importsResident(&c, w):
		case g.changesEnding(w.Ref.Kind):
			s.patient(w.Subject)
		case w.Ref.Kind == care.KindStaff:
			s.staff(w.Ref.ID)
			s.transfer(w.Ref.ID, c.Position)
		case w.Ref.Kind == care.KindTask:
			s.task(w.Ref)
		default:
			s.commitment(w.Ref)
		}
	}
	return s.out, s.err
}

// A pass over all staff and residents finds the endings that no reaction has settled.
const (
	passEvery       = 7 * 24 * time.Hour
	residentsAtOnce = 1000 // in one chore, which runs about once a minute
)

// scan is the progress of that pass.
type scan struct {
	After string        `json:"after,omitempty"` // the cursor of the next page; empty: the pass is complete
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var scanKind = care.Declare[scan](kindScan, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor, Stands: true})

var scanRef = protocol.Ref{Kind: kindScan, ID: "residents"}

type scanInput struct {
	After string `json:"after,omitempty"`
}

func scanned(d *care.Deed, in scanInput) error {
	return care.Put(d, scanKind, scanRef.ID, &scan{After: in.After, At: d.Now()})
}

// chores closes the hand-overs that are no longer needed, and continues the pass.
func (g *registry) chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County || r.Clock().Frozen {
		return nil, nil
	}
	progress, err := care.ReadOrNone(r, scanKind, scanRef.ID)
	s := sweep{registry: g, r: r, err: err}
	s.steps(StepsByState.Where(string(Handed)))
	betweenPasses := progress.After == "" && care.NextRunPending(r.Now(), progress.At.Add(passEvery), passEvery)
	if s.err != nil || betweenPasses {
		return s.out, s.err
	}
	waits, err := awaitsFinish(r)
	if err != nil {
		return nil, err
	}
	if waits {
		return s.out, nil
	}
	var staff []care.ID
	if progress.After == "" {
		staff, s.err = care.IDs(r, care.AllStaff)
	}
	for _, id := range staff {
		s.staff(id)
	}
	residents, next, err := care.List(r, care.ResidentKind, care.ResidentsByRecent, residentsAtOnce, progress.After)
	if err != nil {
		return s.out, err
	}
	for i := range residents {
		s.patient(residents[i].Ref.ID)
	}
	if s.err != nil || len(residents)+len(staff) == 0 && progress.After == "" {
		return s.out, s.err
	}
	in, err := protocol.Encode(scanInput{next})
	return append(s.out, care.Request{Actor: care.Machine("ending"), Name: actScanned, Input: in}), err
}
