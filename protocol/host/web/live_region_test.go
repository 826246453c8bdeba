package web_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/host/web"
)

// waitingRoom is a desk whose one live page lists the notes with a given text, and counts its view's runs.
type waitingRoom struct {
	t       *testing.T
	ctx     context.Context
	host    *web.Host
	station *caretest.Site

	mu   sync.Mutex
	runs map[care.ID]int
}

func newWaitingRoom(t *testing.T) *waitingRoom {
	ctx, leave := context.WithCancel(t.Context())
	t.Cleanup(leave)
	room := &waitingRoom{t: t, ctx: ctx, runs: map[care.ID]int{}}
	view := care.View{Name: "notebook.room", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Personal: true}
	room.host = build(t, func(c *web.Config) {
		s := &c.Roster[0]
		s.Kinds[0].Indexes = []protocol.Index{{Name: "text", Fields: []string{"text"}}}
		s.Views = append(s.Views, care.Show(view, room.show))
		s.Pages = []care.Page{{
			Path: "/room/{text}", Channels: "desk", View: view.Name, Template: "notebook/all", Live: []protocol.Kind{"note"},
		}}
		room.station = caretest.New(t, c.Roster...).Station("v01")
		c.Channel, c.Engine, c.Store = care.Desk, room.station.Engine, room.station.Model
	}).host
	return room
}

func (room *waitingRoom) show(l *care.Look, in write) (out list, _ error) {
	room.mu.Lock()
	room.runs[l.Actor.ID]++
	room.mu.Unlock()
	barred, err := care.Exists(l, protocol.Ref{Kind: "note", ID: "bar-" + l.Actor.ID})
	if err != nil {
		return out, err
	}
	if barred {
		return out, protocol.Refuse("not-yours", "不能查看")
	}
	found, err := caretest.Collect[note](l, protocol.Query{Kind: "note", Index: "text", Match: []string{in.Text}})
	for _, f := range found {
		out.Notes = append(out.Notes, string(f.Ref.ID)+" for "+string(l.Actor.ID))
	}
	return out, err
}

// open signs a doctor in, and opens a page with its stream several times.
func (room *waitingRoom) open(doctor care.ID, path string, times int) (streams []*httptest.ResponseRecorder) {
	signIn := httptest.NewRecorder()
	session := web.Session{Actor: caretest.Staff(doctor, care.Doctor), Name: "-", Idle: time.Hour, Most: time.Hour}
	if err := room.host.Sessions.Begin(signIn, session); err != nil {
		room.t.Fatal(err)
	}
	request := func(path string) *http.Request {
		r := httptest.NewRequestWithContext(room.ctx, http.MethodGet, path, nil)
		r.AddCookie(signIn.Result().Cookies()[0])
		return r
	}
	at := room.station.Last()
	room.host.ServeHTTP(httptest.NewRecorder(), request(path))
	for range times {
		stream := httptest.NewRecorder()
		go room.host.ServeHTTP(stream, request(fmt.Sprintf("/live/%d%s", at, path)))
		streams = append(streams, stream)
	}
	synctest.Wait()
	return streams
}

// write stores a note, and returns the runs of the view and the audited reads that it caused, by viewer.
func (room *waitingRoom) write(id care.ID, text string) (runs, audited map[care.ID]int) {
	return room.writeAbout("p-"+id, id, text)
}

func (room *waitingRoom) writeAbout(person, id care.ID, text string) (runs, audited map[care.ID]int) {
	room.runs, audited = map[care.ID]int{}, map[care.ID]int{}
	before := room.station.Last()
	room.station.Seed(protocol.Ref{Kind: "note", ID: id}, person, &note{text})
	time.Sleep(time.Second)
	synctest.Wait()
	items, err := room.station.Model.Next(room.ctx, before, 1000, nil)
	if err != nil {
		room.t.Fatal(err)
	}
	for _, item := range items {
		if item.Change.Outcome == protocol.Seen {
			audited[item.Change.Actor.ID]++
		}
	}
	return room.runs, audited
}

func TestWriteRunsOneViewForEachViewerThatItConcerns(t *testing.T) {
	// The race detector crashes if two processors run a bubble's timers at once (golang/go#78156), as 200 streams would.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		room := newWaitingRoom(t)
		streams, want := map[care.ID][]*httptest.ResponseRecorder{}, map[care.ID]int{}
		for _, doctor := range []care.ID{"d1", "d2", "d3", "d4", "d5", "d6"} {
			streams[doctor], want[doctor] = room.open(doctor, "/room/one", 30), 1
		}
		elsewhere := room.open("d7", "/room/two", 20)

		for _, id := range []care.ID{"first", "second"} { // the second comes while the first's regions are kept
			if runs, audited := room.write(id, "one"); !maps.Equal(runs, want) || !maps.Equal(audited, want) {
				t.Errorf("200 pages ran the views %v, audited as %v", runs, audited)
			}
			for doctor, own := range streams {
				for _, stream := range own {
					if got := stream.Body.String(); !strings.Contains(got, fmt.Sprintf("<li>%s for %s</li>", id, doctor)) {
						t.Fatalf("%s was sent %s", doctor, got)
					}
				}
			}
		}
		if got := elsewhere[0].Body.String(); strings.Contains(got, "data:") {
			t.Errorf("another room's page was repainted: %s", got)
		}
	})
}

func TestSharedRegionEndsWithTheViewersAccess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		room := newWaitingRoom(t)
		barred, colleague := room.open("d1", "/room/one", 3), room.open("d2", "/room/one", 3)
		room.write("first", "one")
		room.write("bar-d1", "barred")
		room.write("second", "one")
		for i := range barred {
			if got := barred[i].Body.String(); !strings.Contains(got, "first") || strings.Contains(got, "second") {
				t.Errorf("the barred doctor was sent %s", got)
			}
			if got := colleague[i].Body.String(); !strings.Contains(got, "second for d2") {
				t.Errorf("the colleague was sent %s", got)
			}
		}
	})
}

func TestRepaintIsAuditedOnlyForANewPerson(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		room := newWaitingRoom(t)
		room.write("before", "one")
		stream := room.open("d1", "/room/one", 1)[0]
		for _, step := range []struct {
			person, note care.ID
			entries      int
		}{{"p-before", "a", 0}, {"p2", "b", 1}, {"p2", "c", 0}, {"p-before", "d", 0}, {"p3", "e", 1}} {
			if _, audited := room.writeAbout(step.person, step.note, "one"); audited["d1"] != step.entries {
				t.Errorf("note %s about %s made %d audit entries, want %d", step.note, step.person, audited["d1"], step.entries)
			}
			if got := stream.Body.String(); !strings.Contains(got, string(step.note)+" for d1") {
				t.Fatalf("note %s was not sent: %s", step.note, got)
			}
		}
	})
}
