package equipment

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/equipment"
)

// village is a station whose devices stand as the test says.
type village struct {
	*caretest.Site
	t       *testing.T
	world   *caretest.World
	watch   Watch
	devices map[care.ID]*told
	stand   []equipment.Said
}

func newVillage(t *testing.T) (*caretest.World, *village) {
	w := caretest.New(t, equipment.Service())
	v := &village{Site: w.Station("v01"), t: t, world: w, devices: map[care.ID]*told{}}
	v.watch = Watch{Site: "v01", Engine: v.Engine, Store: v.Model, Now: w.Now, Log: slog.New(slog.DiscardHandler),
		Look: func(context.Context) ([]equipment.Said, error) { return slices.Clone(v.stand), nil }}
	return w, v
}

func cuff(faults ...equipment.Fault) equipment.Said {
	return equipment.Said{Name: "bp-01", Sort: equipment.Instrument, Model: "RBP-9000", Faults: faults}
}

// looks lets the watch look so many times, and gives how many Changes that made and
// which faults are on record.
func (v *village) looks(n int, stand ...equipment.Said) (changes int, faults []equipment.Fault) {
	v.t.Helper()
	before := v.Last()
	v.stand = stand
	for range n {
		v.world.Advance(5 * time.Second)
		if err := v.watch.look(context.Background(), v.devices); err != nil {
			v.t.Fatal(err)
		}
	}
	v.Look(func(r protocol.Reader) error {
		last, err := equipment.Last(r, "v01")
		for _, s := range last {
			faults = append(faults, s.Faults...)
		}
		return err
	})
	return int(v.Last() - before), faults
}

func (v *village) expect(changes int, faults []equipment.Fault, n int, stand ...equipment.Said) {
	v.t.Helper()
	if c, f := v.looks(n, stand...); c != changes || !slices.Equal(f, faults) {
		v.t.Errorf("after %d looks at %+v: %d changes and %v, want %d and %v", n, stand, c, f, changes, faults)
	}
}

func TestOnlyWhatChangedIsTold(t *testing.T) {
	w, v := newVillage(t)
	w.At(time.Date(2030, 1, 7, 10, 0, 0, 0, care.Zone))
	off := []equipment.Fault{equipment.Offline}
	v.expect(1, nil, 5, cuff())
	v.expect(0, nil, 1, cuff(equipment.Offline)) // somebody moves a plug
	v.expect(0, nil, 1, cuff())
	v.expect(1, off, 4, cuff(equipment.Offline))
	v.expect(1, nil, 4, cuff())
	used := cuff()
	used.Used = w.Now()
	v.expect(1, nil, 2, used)
	used.Used = w.Now().Add(time.Minute)
	v.expect(0, nil, 2, used)
	v.expect(1, nil, 2) // it stands in the configuration no more
}

// Somebody stands at the printer and waits.
func TestAnEmptyTrayIsToldAtOnce(t *testing.T) {
	_, v := newVillage(t)
	v.expect(1, nil, 1, cuff())
	v.expect(1, []equipment.Fault{equipment.OutOfPaper}, 1, cuff(equipment.OutOfPaper))
}

func TestWhatIsSwitchedOffAtNightIsNotBroken(t *testing.T) {
	w, v := newVillage(t)
	w.At(time.Date(2030, 1, 7, 20, 0, 0, 0, care.Zone))
	v.expect(1, nil, 3, cuff(equipment.Offline))
	v.expect(1, []equipment.Fault{equipment.Noisy}, 3, cuff(equipment.Noisy)) // that is a fault at any hour
	v.expect(1, nil, 3, cuff(equipment.Offline))
	w.At(time.Date(2030, 1, 8, 9, 30, 0, 0, care.Zone))
	v.expect(1, []equipment.Fault{equipment.Offline}, 3, cuff(equipment.Offline))
	w.At(time.Date(2030, 1, 8, 20, 0, 0, 0, care.Zone))
	v.expect(0, []equipment.Fault{equipment.Offline}, 3, cuff(equipment.Offline)) // missed in the day, and in the evening still
}

func TestADeviceIsNormalOnlyOnEvidence(t *testing.T) {
	w, v := newVillage(t)
	w.At(time.Date(2030, 1, 7, 20, 0, 0, 0, care.Zone))
	unheard := cuff()
	unheard.Unconfirmed = equipment.NeverHeard
	for i, c := range []struct {
		looks   int
		seen    equipment.Said
		want    string
		repairs int
	}{
		{1, unheard, "尚未收到信号", 0},
		{20, unheard, "尚未收到信号", 0},
		{1, cuff(equipment.BadVersion), "尚未收到信号", 0},
		{2, cuff(equipment.BadVersion), equipment.BadVersion.Words(), 1},
		{1, cuff(equipment.BadClientID), equipment.BadClientID.Words(), 0},
		{1, cuff(), "正常", 0},
		{3, cuff(equipment.Offline), "没有反应", 0}, // at night
	} {
		v.looks(c.looks, c.seen)
		page := caretest.Show[equipment.ListPage](v.Site, care.Actor{ID: "v11", Role: care.Doctor}, "equipment.list", nil)
		cells := page.Devices.Rows[0].Cells
		if got := cells[1].Mark.Text; got != c.want || len(page.Open.Rows) != c.repairs {
			t.Errorf("step %d: %s with %d repairs, want %s with %d", i, got, len(page.Open.Rows), c.want, c.repairs)
		}
		if c.want != "正常" && len(page.Remedies.Rows) != 1 {
			t.Errorf("step %d: no remedy", i)
		}
	}
}

func TestAfterARestartNothingIsToldTwice(t *testing.T) {
	w, v := newVillage(t)
	w.At(time.Date(2030, 1, 7, 10, 0, 0, 0, care.Zone))
	v.looks(3, cuff(equipment.Noisy))
	before := v.Last()
	ctx, stop := context.WithCancel(context.Background())
	looks := 0
	v.watch.Pause = func(ctx context.Context) error {
		if looks++; looks == 3 {
			stop()
		}
		return ctx.Err()
	}
	if err := v.watch.Run(ctx); err != context.Canceled {
		t.Error(err)
	}
	if v.Last() != before {
		t.Errorf("%d changes after a restart", v.Last()-before)
	}
}

// The doctor plugs the cuff in, switches the box on and measures: the page says at once that it is there. What needs a moment to call
// is not broken meanwhile.
func TestAStationThatStartsLooksAtOnce(t *testing.T) {
	w, v := newVillage(t)
	w.At(time.Date(2030, 1, 7, 10, 0, 0, 0, care.Zone))
	scale := equipment.Said{Name: "scale-01", Sort: equipment.Instrument, Model: "S-1", Firmware: "2.0"}
	v.expect(3, []equipment.Fault{equipment.Offline}, 4, cuff(equipment.Offline), scale)
	silent := equipment.Said{Name: "scale-01", Sort: equipment.Instrument, Faults: []equipment.Fault{equipment.Offline}}

	before, looks := v.Last(), 0
	v.stand = []equipment.Said{cuff(), silent}
	v.watch.Pause = func(context.Context) error {
		if looks++; looks == 1 && v.Last() != before+2 {
			t.Errorf("the first look told %d things, want that the cuff is there and the scale unconfirmed", v.Last()-before)
		}
		w.Advance(5 * time.Second)
		if looks == 11 && v.Last() != before+2 {
			t.Error("a scale that has not called yet is broken")
		}
		if looks == 14 {
			return context.Canceled
		}
		return nil
	}
	if err := v.watch.Run(t.Context()); err != context.Canceled {
		t.Fatal(err)
	}
	v.Look(func(r protocol.Reader) error {
		last, err := equipment.Last(r, "v01")
		for _, s := range last {
			if offline := slices.Contains(s.Faults, equipment.Offline); offline != (s.Name == "scale-01") || s.Model == "" {
				t.Errorf("after a minute %+v stands", s)
			}
		}
		return err
	})
}

// On a replacement host, the former host's records arrive after the first look.
func TestARecordThatArrivesLaterDoesNotMakeADeviceNormal(t *testing.T) {
	_, v := newVillage(t)
	unheard := cuff()
	unheard.Unconfirmed = equipment.NeverHeard
	v.looks(1, unheard)
	for _, former := range []equipment.Said{cuff(), {Name: "slips", Sort: equipment.Printer}} {
		v.Do(care.Machine("equipment"), equipment.Report, former)
	}
	v.looks(1, unheard)
	page := caretest.Show[equipment.ListPage](v.Site, care.Actor{ID: "v11", Role: care.Doctor}, "equipment.list", nil)
	if rows := page.Devices.Rows; len(rows) != 1 || rows[0].Cells[1].Mark.Text != equipment.NeverHeard.Words() {
		t.Errorf("listed %+v", rows)
	}
}
