package neighbours

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/gateway/bridge"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/caretest/lands"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

// wire is a line that gives what a test lets through, one answer after the other.
type wire func(letter []byte) [][]byte

func (w wire) Ask(_ context.Context, _ neighbour.Name, letter []byte, fits func([]byte) error) error {
	lacks := bridge.ErrAway
	for _, answer := range w(letter) {
		if lacks = fits(answer); lacks == nil {
			return nil
		}
	}
	return lacks
}

func of(l *lands.Land, line Line) *Connector {
	return New(Config{County: l.Name, Line: func() Line { return line }, Key: l.Key, Engine: l.County.Engine, Store: l.County.Model, Now: l.Now,
		Rand: lands.Rand, Log: slog.New(slog.DiscardHandler)})
}

// to leads to a county that listens.
func to(l *lands.Land) wire {
	return func(letter []byte) [][]byte {
		if b := of(l, nil).Answer(context.Background(), letter); b != nil {
			return [][]byte{b}
		}
		return nil
	}
}

// send tries one letter as the loop does.
func send(t *testing.T, c *Connector, from *lands.Land, ref protocol.Ref) (connect.Answer, error) {
	t.Helper()
	var l connect.Letter
	from.County.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err == nil {
			l, err = c.Letter(from.County.Engine.ConnectorReader(r), connect.Item{Ref: ref, Rev: rec.Head().Rev})
		}
		return err
	})
	if l == nil {
		t.Fatalf("there is nothing to say of %s", ref)
	}
	a, err := l.Send(context.Background())
	if err == nil {
		err = l.Settle(context.Background(), a)
	}
	from.Settle()
	return a, err
}

// meet makes an east where somebody lives, and a west where they are.
func meet(t *testing.T) (east, west *lands.Land, ask othercounty.Ask) {
	t.Helper()
	east, west = lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	home := east.Register(lands.Granny)
	east.Station.Do(lands.Doctor, "exam.enter", vitalsigns.Entry{Person: home, Systolic: "162", Diastolic: "95", Technique: "own-device"})
	east.Settle()
	splittest.Split(t, east.County.Model, home)
	west.Register(lands.Granny)
	return east, west, west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord})
}

func TestAQuestionIsAnsweredHoweverTheLineIs(t *testing.T) {
	east, west, a := meet(t)
	read := func() string {
		t.Helper()
		return caretest.Show[othercounty.AskPage](west.Station, lands.Doctor, "away.asking", nil).Asks.Rows[0].Cells[4].Mark.Text
	}
	var first, last []byte
	none := New(of(west, nil).Config)
	none.Line = func() Line { return nil }
	for _, k := range []struct {
		why  string
		c    *Connector
		says string
	}{
		{"there is no line", none, "尚未接通"},
		{"nobody answers", of(west, wire(func([]byte) [][]byte { return nil })), "没有应答"},
		{"somebody else answers", of(west, wire(func(letter []byte) [][]byte { first = letter; return [][]byte{letter, []byte("XYL1o{}"), nil} })), "不是对方县写的"},
	} {
		if _, err := send(t, k.c, west, othercounty.AskKind.Ref(a.Ask)); !errors.Is(err, connect.ErrLater) {
			t.Errorf("%s: %v", k.why, err)
		}
		if got := read(); !strings.Contains(got, k.says) {
			t.Errorf("%s: the doctor reads %q", k.why, got)
		}
	}
	if bytes.Contains(first, []byte(lands.Granny.Number)) || bytes.Contains(first, []byte("west")) {
		t.Error("who listens on the line reads the question")
	}
	stale := to(east)(first)[0] // the answer to an earlier letter
	line := wire(func(letter []byte) [][]byte { last = letter; return append([][]byte{stale}, to(east)(letter)...) })
	if _, err := send(t, of(west, line), west, othercounty.AskKind.Ref(a.Ask)); err != nil || read() != "已经取到" {
		t.Errorf("answered: %v, the doctor reads %q", err, read())
	}
	looks := 0
	items, err := east.County.Model.Next(t.Context(), 0, 1000, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, it := range items {
		if it.Change.Action == othercounty.Tell && it.Change.Outcome == protocol.Seen && it.Change.Subject != "" && it.Change.Count == 1 && it.Change.Actor.ID == "west."+lands.Doctor.ID {
			looks++
		}
	}
	if looks != 2 {
		t.Errorf("%d looks are on record at home, want one for each answer", looks)
	}
	replayed(t, east, last)
}

// replayed has a third county send again what it recorded.
func replayed(t *testing.T, east *lands.Land, letter []byte) {
	t.Helper()
	thief, err := seal.NewPrivateKey(lands.Rand)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := neighbour.Open(to(east)(letter)[0], thief); !errors.Is(err, neighbour.ErrLetter) {
		t.Errorf("who sends a letter again reads the answer: %v", err)
	}
	east.Advance(11 * time.Minute)
	before := east.County.Model.Last()
	to(east)(letter)
	items, err := east.County.Model.Next(t.Context(), before, 10, nil)
	if err != nil || len(items) != 1 || items[0].Change.Code != othercounty.Stale {
		t.Errorf("after ten minutes: %+v, %v", items, err)
	}
}

func TestWhatWasFoundAwayGoesHome(t *testing.T) {
	east, west, a := meet(t)
	if _, err := send(t, of(west, to(east)), west, othercounty.AskKind.Ref(a.Ask)); err != nil {
		t.Fatal(err)
	}
	west.Station.Do(lands.Doctor, "exam.enter", vitalsigns.Entry{Person: a.Person, Systolic: "185", Diastolic: "99", Technique: "own-device"})
	west.Settle()
	west.Advance(5 * time.Minute)
	east.Advance(5 * time.Minute)
	west.Chores()
	deaf := wire(func(letter []byte) [][]byte { to(east)(letter); return nil }) // it arrives, and the receipt is lost
	if _, err := send(t, of(west, deaf), west, othercounty.VisitKind.Ref(a.Ask)); !errors.Is(err, connect.ErrLater) {
		t.Errorf("without a receipt: %v", err)
	}
	if _, err := send(t, of(west, to(east)), west, othercounty.VisitKind.Ref(a.Ask)); err != nil {
		t.Errorf("again: %v", err)
	}
	came := lands.Read[othercounty.Visit](east.County, othercounty.VisitKind.Ref(othercounty.OutsideID("west", a.Ask)))
	if !came.Came || len(came.Told) != 1 || came.Told[0].Lines[0].Value != "185 mmHg" {
		t.Errorf("at home stands %+v", came)
	}
	east.County.Do(lands.Security, othercounty.Part, othercounty.Parting{County: "west", Why: "演练"})
	if a, err := send(t, of(west, to(east)), west, othercounty.VisitKind.Ref(a.Ask)); err != nil || a.Accepted() {
		t.Errorf("a county that does not want it any more: %+v, %v", a, err)
	}
}

func TestTheLoopTakesWhatConcernsOtherCounties(t *testing.T) {
	wants := func(action protocol.ActionName, kind protocol.Kind) bool {
		c := protocol.Change{Action: action, Writes: []protocol.Write{{Ref: protocol.Ref{Kind: kind, ID: "a"}}}}
		return len((&Connector{}).Wants(&c)) == 1
	}
	if !wants(othercounty.AskFor, othercounty.KindAsk) || !wants(othercounty.WriteHome, othercounty.KindVisit) || wants(othercounty.Hear, othercounty.KindAsk) || wants(othercounty.Come, othercounty.KindVisit) ||
		wants("identity.card", care.KindResident) {
		t.Error("it wants something else than what is to go out")
	}
}
