package conflict_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
)

// board is a service with three kinds of records: counters that merge by
// addition to the larger, opinions that only a person can choose between, and
// keys in custody.
type value struct {
	N    int    `json:"n"`
	Text string `json:"text"`
}

type opinion value

func (*opinion) BelongsTo(care.ID) care.Owner { return care.Owner{Site: "v01"} }

type set struct {
	Kind protocol.Kind `json:"kind"`
	ID   care.ID       `json:"id"`
	N    int           `json:"n"`
	Text string        `json:"text"`
	To   protocol.Site `json:"to"`
	Take bool          `json:"take"`
}

func board() care.Service {
	spec := func(k protocol.Kind, custody bool) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: protocol.ClassInternal, Retention: protocol.RetainOperational, Custody: custody}
	}
	larger := func(a, b protocol.Value) (protocol.Value, bool) {
		var x, y value
		if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
			return nil, false
		}
		if y.N > x.N {
			x = y
		}
		v, err := protocol.Encode(&x)
		return v, err == nil
	}
	lopsided := func(a, b protocol.Value) (protocol.Value, bool) { return a, true }
	return care.Service{Name: "board", Title: "板", Kinds: []care.Kind{
		{KindSpec: spec("counter", false), Merge: larger},
		{Record: opinion{}, KindSpec: spec("opinion", false), Decider: care.Scheduler},
		{KindSpec: spec("lopsided", false), Merge: lopsided, Decider: care.Scheduler},
		{KindSpec: spec("token", true)},
	}, Actions: []care.Action{care.Do(care.Action{Name: "board.set", Roles: []care.Role{care.Doctor}, Purpose: care.ForOperations},
		func(d *care.Deed, in set) error {
			draft := protocol.Draft{Ref: protocol.Ref{Kind: in.Kind, ID: in.ID}, Scopes: []protocol.Scope{protocol.CatalogueScope}, Custodian: in.To}
			if in.Take {
				_, rec, err := care.Read(d, care.As[value](draft.Ref.Kind), draft.Ref.ID)
				if err != nil {
					return err
				}
				draft.Fence = rec.Custodian().Fence + 1
			}
			_, err := care.Write(d, care.As[value](draft.Ref.Kind), draft, &value{in.N, in.Text})
			return err
		}), care.Do(care.Action{Name: "board.remark", Roles: []care.Role{care.Doctor}, Purpose: care.ForOperations},
		func(d *care.Deed, in set) error {
			v, rec, err := care.Read(d, care.As[value](in.Kind), in.ID)
			if err != nil {
				return err
			}
			v.Text = in.Text
			_, err = care.Write(d, care.As[value](rec.Ref.Kind), protocol.Draft{Ref: rec.Ref}, &v)
			return err
		})}}
}

var doctor = care.Actor{ID: "d01", Role: care.Doctor}

func world(t *testing.T) (w *caretest.World, a, b *caretest.Site) {
	roster := []care.Service{caretest.People(), board()}
	w = caretest.New(t, append(roster, conflict.Service(roster))...)
	return w, w.Station("v01"), w.Station("v02")
}

func heads(s *caretest.Site, ref protocol.Ref) (out []value) {
	s.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		for _, h := range rec.Heads {
			var v value
			if err := protocol.Decode(h.Value, &v); err != nil {
				return err
			}
			out = append(out, v)
		}
		return err
	})
	return out
}

// apart writes a record at both stations while neither hears of the other.
func apart(t *testing.T, kind protocol.Kind) (w *caretest.World, a, b *caretest.Site, ref protocol.Ref) {
	w, a, b = world(t)
	ref = protocol.Ref{Kind: kind, ID: "x"}
	a.Do(doctor, "board.set", set{Kind: kind, ID: "x", N: 1})
	w.Settle()
	a.Cut()
	b.Cut()
	a.Do(doctor, "board.set", set{Kind: kind, ID: "x", N: 5, Text: "from a"})
	b.Do(doctor, "board.set", set{Kind: kind, ID: "x", N: 3, Text: "from b"})
	a.Restore()
	b.Restore()
	w.Settle()
	return w, a, b, ref
}

func TestARuleMergesAndEverybodySeesTheSame(t *testing.T) {
	w, a, b, ref := apart(t, "counter")
	for _, s := range []*caretest.Site{w.County(), a, b} {
		if got := heads(s, ref); len(got) != 1 || got[0].N != 5 {
			t.Errorf("a site sees %+v", got)
		}
	}
	w.County().Look(func(r protocol.Reader) error {
		all, err := r.History(ref)
		if len(all) != 4 {
			t.Errorf("%d revisions are kept, want both and the merge", len(all))
		}
		return err
	})
}

func TestWithoutARuleAPersonDecidesOverBothValues(t *testing.T) {
	for _, kind := range []protocol.Kind{"opinion", "lopsided"} {
		w, a, _, ref := apart(t, kind)
		if got := heads(a, ref); len(got) != 2 {
			t.Fatalf("%s: %+v, want both values until somebody decides", kind, got)
		}
		scheduler := care.Actor{ID: "s01", Role: care.Scheduler}
		var id care.ID
		w.County().Look(func(r protocol.Reader) error {
			tasks, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Scheduler), "open"))
			if len(tasks) != 1 {
				t.Fatalf("%s: %d tasks are open", kind, len(tasks))
			}
			id = care.ID(strings.TrimPrefix(tasks[0].Value.Path, "/conflict/"))
			return err
		})
		one := caretest.Show[conflict.OnePage](w.County(), scheduler, "conflict.one", map[string]any{"id": id})
		if len(one.Sides) != 2 || len(one.Fields) != 2 || !one.Fields[0].Differ {
			t.Fatalf("%s: side by side: %+v", kind, one)
		}
		w.County().Refused("reason-missing", scheduler, "conflict.decide", conflict.Decision{Task: id, Rev: one.Sides[1].Rev})
		w.County().Refused("not-your-task", care.Actor{ID: "p", Role: care.Pharmacist}, "conflict.decide", conflict.Decision{Task: id, Rev: one.Sides[1].Rev, Reason: "看过了"})
		w.County().Do(scheduler, "conflict.decide", conflict.Decision{Task: id, Rev: one.Sides[1].Rev, Reason: "电话核实", Seen: one.Seen})
		w.Settle()
		if got := heads(a, ref); len(got) != 1 {
			t.Errorf("%s: after the decision %+v", kind, got)
		}
		w.County().Refused("already-decided", scheduler, "conflict.decide", conflict.Decision{Task: id, Rev: one.Sides[0].Rev, Reason: "再来一次"})
	}
}

func TestWhatWasSoldBehindAFenceDoesNotStandAndIsNotLost(t *testing.T) {
	w, a, _ := world(t)
	ref := protocol.Ref{Kind: "token", ID: "x"}
	w.County().Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 1, To: "v01"})
	w.Settle()
	a.Cut()
	a.Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 7, Text: "sold offline"})
	if _, err := w.County().Try(doctor, "board.set", set{Kind: "token", ID: "x", N: 2}); err == nil {
		t.Error("the county wrote what is in the station's custody")
	}
	w.County().Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 2, To: "county", Take: true})
	a.Restore()
	w.Settle()
	if got := heads(w.County(), ref); len(got) != 1 || got[0].N != 2 {
		t.Errorf("the county holds %+v", got)
	}
	w.County().Look(func(r protocol.Reader) error {
		all, err := r.History(ref)
		found := false
		for _, h := range all {
			found = found || strings.Contains(string(h.Value), "sold offline")
		}
		if !found {
			t.Error("the sale is gone from the history")
		}
		return err
	})
}

func TestTheCountyDoesNotWriteWhatAStationHolds(t *testing.T) {
	w, a, b := world(t)
	w.County().Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 1, To: "v01"})
	w.Settle()
	a.Cut()
	a.Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 7})
	w.County().Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 2, To: "county", Take: true})
	w.County().Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 3, To: "v02"})
	a.Restore()
	w.Settle() // must not go round for ever
	b.Do(doctor, "board.set", set{Kind: "token", ID: "x", N: 9})
}

func TestOnlyTheTasksStationReadsAndDecidesADoctorsConflict(t *testing.T) {
	w, _, _, ref := apart(t, "opinion")
	county, neighbour := w.County(), care.Actor{ID: "d02", Role: care.Doctor}
	county.Employ(doctor, "v01")
	county.Employ(neighbour, "v02")
	task := care.Task{Reason: "conflict", For: care.Doctor, Site: "v01", About: ref, State: "open"}
	county.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		for _, h := range rec.Heads {
			task.Heads = append(task.Heads, h.Rev.String())
		}
		return err
	})
	county.Seed(protocol.Ref{Kind: care.KindTask, ID: "t1"}, "", &task)
	page, decision := map[string]any{"id": "t1"}, conflict.Decision{Task: "t1", Rev: task.Heads[0], Reason: "电话核实"}

	county.ShowRefused("not-your-task", neighbour, "conflict.one", page)
	county.Refused("not-your-task", neighbour, "conflict.decide", decision)
	decision.Seen = caretest.Show[conflict.OnePage](county, doctor, "conflict.one", page).Seen
	county.Do(doctor, "conflict.decide", decision)
}

func TestAnEditOfAnotherFieldDecidesNoContest(t *testing.T) {
	w, a, _, ref := apart(t, "opinion")
	w.Advance(time.Minute)
	a.Do(doctor, "board.remark", set{Kind: "opinion", ID: "x", Text: "later"})
	w.Settle()
	if got := heads(w.County(), ref); len(got) != 2 || got[0].Text != "later" || got[0].N == got[1].N {
		t.Errorf("the county holds %+v, want both numbers", got)
	}
	w.County().Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, care.TasksByAbout.Where("x"))
		if n != 1 {
			t.Errorf("%d tasks ask for the one decision", n)
		}
		return err
	})
}

func TestNoEditDecidesAConflictOfAWholeRecord(t *testing.T) {
	w, a, _, ref := apart(t, "lopsided")
	w.Advance(time.Minute)
	a.Do(doctor, "board.remark", set{Kind: "lopsided", ID: "x", Text: "later"})
	w.Settle()
	if got := heads(w.County(), ref); len(got) != 2 || got[0].Text != "later" || openChoice(t, w.County()) == "" {
		t.Errorf("the county holds %+v, want both sides and their task", got)
	}
}

func openChoice(t *testing.T, s *caretest.Site) (id care.ID) {
	s.Look(func(r protocol.Reader) error {
		open, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Scheduler, ""))
		if len(open) > 1 {
			t.Errorf("%d tasks ask for one decision", len(open))
		}
		for _, f := range open {
			id = f.Ref.ID
		}
		return err
	})
	return id
}

func TestRetypingWhatIsContestedClosesTheTask(t *testing.T) {
	w, a, _, ref := apart(t, "opinion")
	a.Do(doctor, "board.set", set{Kind: ref.Kind, ID: ref.ID, N: 9, Text: "new"})
	w.Settle()
	if got := heads(a, ref); len(got) != 1 || openChoice(t, w.County()) != "" {
		t.Errorf("the conflict stays: %+v", got)
	}
}

func TestAnOldStationsEditsLeaveAContestOpen(t *testing.T) {
	w, a, _, ref := apart(t, "opinion")
	task := openChoice(t, w.County())
	for _, text := range []string{"once", "twice"} {
		w.Advance(time.Minute)
		a.Seed(ref, "", &value{heads(a, ref)[0].N, text})
		w.Settle()
		if got := heads(a, ref); len(got) != 2 || got[0].N == got[1].N || openChoice(t, w.County()) != task {
			t.Fatalf("%s: %+v", text, got)
		}
	}
}

func TestAnUpgradedStationsEditIsNotJudgedByItsContent(t *testing.T) {
	w, a, _, ref := apart(t, "opinion")
	upgraded := care.LevelStarts{Later: []care.LevelStart{{Level: 9, At: w.Now()}}}
	a.Seed(protocol.Ref{Kind: care.KindCursor, ID: "v01.reactions"}, "", &care.Progress{LevelStarts: upgraded})
	w.Advance(time.Minute)
	a.Seed(ref, "", &value{heads(a, ref)[0].N, "both were shown"})
	w.Settle()
	if got := heads(a, ref); len(got) != 1 || openChoice(t, w.County()) != "" {
		t.Errorf("the county wrote a side back: %+v", got)
	}
}

func TestADecisionCoversOnlyTheHeadsShown(t *testing.T) {
	w, a, _, ref := apart(t, "opinion")
	scheduler, task := caretest.Staff("s01", care.Scheduler), openChoice(t, w.County())
	page := caretest.Show[conflict.OnePage](w.County(), scheduler, "conflict.one", map[string]any{"id": task})
	a.Do(doctor, "board.remark", set{Kind: ref.Kind, ID: ref.ID, Text: "later"})
	w.Settle()
	stale := conflict.Decision{Task: task, Rev: page.Sides[1].Rev, Seen: page.Seen, Reason: "电话核实"}
	w.County().Refused("heads-changed", scheduler, "conflict.decide", stale)
}
