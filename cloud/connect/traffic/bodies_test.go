package traffic

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/seal"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newBodies(t *testing.T) *Bodies {
	persons, err := seal.NewPersons(rand.Reader)
	must(t, err)
	keys := seal.Derived(seal.Secrets{Site: [32]byte{1}, Persons: persons})
	return &Bodies{Dir: filepath.Join(t.TempDir(), "messages"), Node: "n1", Keys: keys, Rand: rand.Reader}
}

func TestBodiesAreEncryptedAndExpireOrGoWithTheirPerson(t *testing.T) {
	b, now := newBodies(t), time.Date(2027, 1, 1, 9, 0, 0, 0, care.Zone)
	var erased time.Time
	sweep := func(days int) {
		must(t, b.Sweep(now.AddDate(0, 0, days), func(person care.ID) (time.Time, error) {
			if person == "erased" {
				return erased, nil
			}
			return time.Time{}, nil
		}))
	}
	readable := func(want string) {
		t.Helper()
		got := ""
		for _, id := range []care.ID{"erased", "destroyed", "stays", "", "*"} {
			c, err := b.Read("m-" + id)
			if err == nil && c.Person == id && string(c.Data) == "diagnosis" {
				got += "m-" + string(id) + " "
			} else if !errors.Is(err, protocol.ErrNotFound) {
				t.Fatalf("%s: %+v, %v", id, c, err)
			}
		}
		if got != want {
			t.Errorf("readable: %q, want %q", got, want)
		}
	}
	sweep(0) // before the directory exists
	for _, person := range []care.ID{"erased", "destroyed", "stays", ""} {
		_, err := b.put("m-"+person, &delivery.Content{Data: []byte("diagnosis"), Person: person}, now)
		must(t, err)
	}
	name, err := b.fileName("m-stays", "stays")
	must(t, err)
	file, err := os.ReadFile(filepath.Join(b.Dir, "2027-01-01", name))
	if must(t, err); bytes.Contains(file, []byte("ZGlhZ25vc2lz")) || bytes.Contains(file, []byte("diagnosis")) {
		t.Error("the content is in clear")
	}
	erased = now.AddDate(0, 0, -1)
	sweep(1)
	readable("m-erased m-destroyed m-stays m- ")
	erased = now.Add(time.Hour)
	sweep(1)
	must(t, b.Keys.Forget("destroyed", 0))
	readable("m-stays m- ")
	sweep(7)
	readable("m-stays m- ")
	sweep(8)
	readable("")
	if left, _ := fs.Glob(os.DirFS(b.Dir), "*"); len(left) > 0 {
		t.Errorf("left on the disk: %v", left)
	}
}

func TestFileNamesOfBodiesShowNoPerson(t *testing.T) {
	const person = "bjvdgclj6en44jz4hc4gn7px"
	b, now := newBodies(t), time.Date(2027, 1, 1, 9, 0, 0, 0, care.Zone)
	for _, id := range []care.ID{"m-1", "m-1", "m-2", "m-3"} {
		_, err := b.put(id, &delivery.Content{Data: []byte("PID"), Person: person}, now)
		must(t, err)
	}
	name, err := b.fileName("m-3", person)
	must(t, err)
	day := filepath.Join(b.Dir, "2027-01-01")
	must(t, os.Rename(filepath.Join(day, name), filepath.Join(day, "m-3@"+person))) // as release 0.6 named it
	must(t, b.Sweep(now, func(care.ID) (time.Time, error) { return time.Time{}, nil }))
	if c, err := b.Read("m-3"); err != nil || string(c.Data) != "PID" {
		t.Errorf("the renamed file reads %q, %v", c.Data, err)
	}

	names, err := fs.Glob(os.DirFS(b.Dir), "*/*")
	must(t, err)
	if len(names) != 3 || strings.Contains(fmt.Sprint(names), person) {
		t.Fatalf("files %v, want three without the person ID", names)
	}
	_, first, _ := strings.Cut(names[0], "@")
	if strings.HasSuffix(names[1], first) {
		t.Errorf("files %v show that they are about one person", names)
	}
}

func TestDailyQuotaOfBodiesSurvivesARestart(t *testing.T) {
	b, now, c := newBodies(t), time.Date(2027, 1, 1, 9, 0, 0, 0, care.Zone), &delivery.Content{Data: []byte("PID")}
	_, err := b.put("m-1", c, now)
	must(t, err)
	must(t, os.Truncate(filepath.Join(b.Dir, "2027-01-01", "m-1@"), maxDayBytes))
	b = &Bodies{Dir: b.Dir, Keys: b.Keys, Rand: b.Rand}
	for days, want := range []bool{false, true} {
		if kept, err := b.put("m-2", c, now.AddDate(0, 0, days)); kept != want || err != nil {
			t.Errorf("after %d days: kept %t, %v", days, kept, err)
		}
	}
}

func TestSuccessesShareChangesAndKeepNoContentInTheLedger(t *testing.T) {
	const wantChanges = 4
	synctest.Test(t, func(t *testing.T) {
		services := []care.Service{delivery.Service()}
		store := caretest.NewModel(protocol.County, 1, care.Kinds(services), time.Now)
		engine, err := care.NewEngine(store, care.InCounty, nil, services)
		must(t, err)
		r := New(engine, store, time.Now, slog.New(slog.DiscardHandler))
		r.Bodies = newBodies(t)
		before := store.Last()
		ctx, stop := context.WithCancel(t.Context())
		go r.Run(ctx)
		var entries []Entry
		for i := range 101 {
			e := Entry{Message: delivery.Message{System: care.Platform, Outcome: delivery.Succeeded}, Key: fmt.Sprint(i)}
			if e.Content.Data = []byte(e.Key); i == 50 {
				e.Outcome = delivery.Failed
			}
			r.Add(e)
			entries = append(entries, e)
			time.Sleep(70 * time.Millisecond)
		}
		stop() // with entries waiting
		synctest.Wait()
		if got := int(store.Last() - before); got != wantChanges {
			t.Errorf("%d Changes, want %d", got, wantChanges)
		}
		must(t, store.View(t.Context(), func(rd protocol.Reader) error {
			for _, e := range entries {
				m, err := delivery.Logged(rd, e.ID(rd))
				must(t, err)
				local, _ := r.Bodies.Read(e.ID(rd))
				logged, _ := delivery.ReadContent(rd, e.ID(rd), m.Kept)
				got, want := fmt.Sprintf("%s %s|%s", m.Node, local.Data, logged.Data), "n1 "+e.Key+"|"
				if e.Outcome == delivery.Failed {
					want = " |" + e.Key
				}
				if got != want {
					t.Errorf("entry %s: %q, want %q", e.Key, got, want)
				}
			}
			return nil
		}))
	})
}

// testNode is n1, and cannot ask the others.
type testNode struct{ *Recorder }

func (n *testNode) Body(node string, id care.ID) (delivery.Content, error) {
	if node != "n1" {
		return delivery.Content{}, delivery.ErrOtherNode
	}
	return n.Bodies.Read(id)
}

func consoleOnNode(t *testing.T) (*Recorder, *caretest.World) {
	service, node := delivery.Service(), &testNode{}
	service.Contributes = append(service.Contributes, care.HostState[delivery.Node]{Value: node})
	w := caretest.New(t, service)
	node.Recorder = New(w.County().Engine, w.County().Model, w.Now, slog.New(slog.DiscardHandler))
	node.Bodies = newBodies(t)
	return node.Recorder, w
}

func TestConsoleSaysWhyABodyCannotBeShown(t *testing.T) {
	r, w := consoleOnNode(t)
	supervisor := caretest.Staff("q01", care.Supervisor)
	logged := func(node string) (in delivery.MessageInput) {
		r.Bodies.Node = node
		r.Add(Entry{
			Message: delivery.Message{System: care.Hospital, Direction: delivery.Outbound, Outcome: delivery.Succeeded},
			Content: delivery.Content{Data: []byte("MSH"), Response: []byte("MSA")},
			Key:     node,
		})
		e := <-r.routine
		must(t, r.writeSuccesses(t.Context(), []Entry{e}))
		w.County().Look(func(rd protocol.Reader) error { in.Message = e.ID(rd); return nil })
		return in
	}
	refused := func(in delivery.MessageInput, want protocol.Code) {
		t.Helper()
		input, err := protocol.Encode(in)
		must(t, err)
		_, err = r.engine.Show(t.Context(), care.Request{Actor: supervisor, Name: "delivery.content", Input: input})
		if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	here := logged("n1")
	if page := caretest.Show[delivery.ContentPage](w.County(), supervisor, "delivery.content", here); page.Text+page.Response != "MSHMSA" {
		t.Errorf("shown: %+v", page)
	}
	there := caretest.Show[delivery.ContentPage](w.County(), supervisor, "delivery.content", logged("n2"))
	if there != (delivery.ContentPage{Elsewhere: "n2"}) {
		t.Errorf("content on another node: %+v", there)
	}
	must(t, os.RemoveAll(r.Bodies.Dir))
	refused(here, "content-gone")
	w.Advance(delivery.BodyRetention + time.Minute)
	refused(here, "content-expired")
	if page := caretest.Show[delivery.MessagePage](w.County(), supervisor, "delivery.message", here); !page.Expired {
		t.Error("the message's page does not say that its content has expired")
	}
}

func TestCountsAreShownWithoutAChange(t *testing.T) {
	r, w := consoleOnNode(t)
	ctx := With(t.Context(), r)
	var before protocol.Cursor
	for i, waiting := range []int{2, 7, 0} {
		Report(ctx, delivery.Queue{System: care.Hospital, Waiting: waiting}, nil)
		if must(t, r.publish(ctx, r.engine)); i == 0 {
			before = r.store.Last()
		}
		page := caretest.Show[delivery.OpenPage](w.County(), caretest.Staff("o01", care.Operator), "delivery.open", nil)
		if got := page.Systems.Rows[0].Cells[2].Text; got != fmt.Sprint(waiting) || r.store.Last() != before {
			t.Errorf("%s shown for %d, after %d Changes", got, waiting, r.store.Last()-before)
		}
	}
}
