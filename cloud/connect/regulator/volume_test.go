package regulator_test

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect/regulator"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/enrol"
)

var december = time.Date(2029, 12, 1, 0, 0, 0, 0, care.Zone)

// plant stores notes with one code, step apart. Planting a name again corrects its notes.
func plant(t *testing.T, c *caretest.Site, name, code string, n int, first time.Time, step time.Duration) {
	t.Helper()
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	for from := 0; from < n; from += 50 {
		if _, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
			for i := from; i < min(n, from+50); i++ {
				note := chart.Note{Person: "p1", Site: "v01", By: "d01", At: first.Add(time.Duration(i) * step), NoteText: chart.NoteText{Code: code}}
				if err := care.Put(tx, chart.VisitNoteKind, care.ID(fmt.Sprint(name, i)), &note); err != nil {
					return err
				}
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
}

// serve opens /v1/, and returns a function that fetches from it.
func serve(t *testing.T, door regulator.Door) func(path string) (int, regulator.Upload) {
	own, _, _ := identity(t)
	dir := t.TempDir()
	d, err := regulator.Open(regulator.Config{
		Listen: "127.0.0.1:0", TLS: &tls.Config{Certificates: []tls.Certificate{own}}, Engine: door, Dir: dir,
		Log: slog.New(slog.DiscardHandler), Who: func(enrol.Box) string { return "province" },
		Unsynced: func(context.Context, subscribers.Wanted) ([]protocol.Site, error) { return []protocol.Site{"v02"}, nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- d.Run(t.Context()) }()
	t.Cleanup(func() { <-ended })
	config := &tls.Config{InsecureSkipVerify: true, Certificates: []tls.Certificate{own}}
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: config}}
	return func(path string) (status int, got regulator.Upload) {
		r, err := client.Get("https://" + d.Addr() + "/v1/" + path)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		if err := json.NewDecoder(r.Body).Decode(&got); err != nil || r.ContentLength <= 0 {
			t.Fatalf("%s: length %d, %v", path, r.ContentLength, err)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%s leaves %v", path, left)
		}
		return r.StatusCode, got
	}
}

// checkWhole wants each note once, and the diseases summed over all days.
func checkWhole(t *testing.T, records, diseases regulator.Upload, hypertension, influenza int) {
	t.Helper()
	ids := map[string]bool{}
	for _, row := range records.Rows {
		ids[row[0]] = true
	}
	if want := hypertension + influenza; len(records.Rows) != want || len(ids) != want || records.Count != want {
		t.Errorf("%d rows of %d notes, with the count %d; want %d", len(records.Rows), len(ids), records.Count, want)
	}
	want := [][]string{{"I10", fmt.Sprint(hypertension)}, {"J11.1", fmt.Sprint(influenza)}}
	if !reflect.DeepEqual(diseases.Rows, want) || diseases.Count != 2 {
		t.Errorf("diseases %v with the count %d, want %v", diseases.Rows, diseases.Count, want)
	}
}

func TestFetchIsWholeAcrossDaysAndAuditedOnce(t *testing.T) {
	_, _, certificate := identity(t)
	c := province(t, certificate)
	plant(t, c, "a", "I10", 20, december, 12*time.Hour) // every other one at midnight
	plant(t, c, "b", "J11.1", 3, december.AddDate(0, 1, 0).Add(-time.Microsecond), 0)
	plant(t, c, "outside", "I10", 2, december.Add(-time.Microsecond), 31*24*time.Hour+time.Microsecond)
	get, before := serve(t, c.Engine), c.Last()
	_, records := get("records?from=2029-12-01&until=2029-12-31")
	audit, err := c.Next(t.Context(), before, 100, nil)
	if err != nil || len(audit) != 1 || audit[0].Change.Count != 23 {
		t.Errorf("audited as %+v, %v", audit, err)
	}
	_, diseases := get("diseases?from=2029-12-01&until=2029-12-31")
	checkWhole(t, records, diseases, 20, 3)
	if !slices.Equal(records.Unsynced, []protocol.Site{"v02"}) {
		t.Errorf("unsynced: %v", records.Unsynced)
	}
	if _, staff := get("staff?from=2029-12-01&until=2029-12-31"); len(staff.Rows) != 1 {
		t.Errorf("staff are repeated for each day: %v", staff.Rows)
	}
}

// failsOnSecondDay is a Door whose store fails in the middle of a period.
type failsOnSecondDay struct{ *care.Engine }

func (f failsOnSecondDay) ShowPages(ctx context.Context, r care.Request, next func(any) ([]byte, error)) error {
	return f.Engine.ShowPages(ctx, r, func(page any) ([]byte, error) {
		_, err := next(page)
		return nil, errors.Join(err, errors.New("disk error"))
	})
}

func TestFailedReadIsNoShortAnswer(t *testing.T) {
	_, _, certificate := identity(t)
	c := province(t, certificate)
	plant(t, c, "a", "I10", 4, december, 12*time.Hour)
	status, got := serve(t, failsOnSecondDay{c.Engine})("records?from=2029-12-01&until=2029-12-31")
	if status != http.StatusServiceUnavailable || got.Rows != nil {
		t.Errorf("%d with %v", status, got.Rows)
	}
}

// newest is what a receiver holds of a class, when each push replaces the one before.
func (r *receiver) newest(class string) (u regulator.Upload) {
	for _, got := range r.got {
		if got.Class == class {
			u = got
		}
	}
	return u
}

func TestMoreThan20000NotesArriveWhole(t *testing.T) {
	if testing.Short() {
		t.Skip("stores 21,000 notes")
	}
	fill := func(t *testing.T, c *caretest.Site) {
		plant(t, c, "a", "I10", 20_000, december, 14*time.Second)
		plant(t, c, "b", "J11.1", 1000, december.AddDate(0, 0, 4), time.Second)
	}
	synctest.Test(t, func(t *testing.T) {
		c, r := pushing(t, regulator.Timetable{Every: "month", Since: "2029-12-01"})
		fill(t, c)
		r.at("2030-01-01 02:00", 0, "")
		checkWhole(t, r.newest("records"), r.newest("diseases"), 20_000, 1000)
	})
	_, _, certificate := identity(t)
	c := province(t, certificate)
	fill(t, c)
	get := serve(t, c.Engine)
	_, records := get("records?from=2029-12-01&until=2029-12-31")
	_, diseases := get("diseases?from=2029-12-01&until=2029-12-31")
	checkWhole(t, records, diseases, 20_000, 1000)
}

func TestChangedPeriodIsPushedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var offline atomic.Bool
		offline.Store(true)
		c, r := pushing(t, regulator.Timetable{Every: "month", Since: "2029-12-01"}, func(p *regulator.Pusher) {
			p.Unsynced = func(_ context.Context, in subscribers.Wanted) (sites []protocol.Site, _ error) {
				if offline.Load() && in.From == "2029-12-01" {
					sites = append(sites, "v01")
				}
				return sites, nil
			}
		})
		correct := func(code string) func() { return func() { plant(t, c, "a", code, 1, december, 0) } }
		revisions := map[string]bool{}
		for _, step := range []struct {
			now    string
			before func()
			want   string // December's diseases; empty: they are not pushed
		}{
			{"2030-01-11", func() { plant(t, c, "a", "I10", 3, december, 24*time.Hour) }, "[[I10 3]] [v01]"},
			{"2030-01-12", func() {}, ""},
			{"2030-01-13", correct("J11.1"), "[[I10 2] [J11.1 1]] [v01]"},
			{"2030-01-14", correct("I10"), "[[I10 3]] [v01]"},
			{"2030-02-20", func() { plant(t, c, "late", "I10", 2, december, 0); offline.Store(false) }, "[[I10 5]] []"},
			{"2030-02-21", correct("J11.1"), ""}, // an old period is compared every 31 days
			{"2030-03-03", func() {}, "[[I10 4] [J11.1 1]] []"},
			{"2030-03-04", func() { offline.Store(true) }, ""},         // as when the station's clock is reset
			{"2031-01-07", correct("J06.9"), "[[I10 4] [J06.9 1]] []"}, // and every 93 days after a year
		} {
			step.before()
			r.at(step.now+" 02:00", 0, "")
			r.got = slices.DeleteFunc(r.got, func(u regulator.Upload) bool { return u.From != "2029-12-01" })
			got := ""
			if u := r.newest("diseases"); u.Class != "" {
				if got = fmt.Sprint(u.Rows, u.Unsynced); !u.Final || revisions[u.Revision] {
					t.Errorf("on %s: final %v, revision %q", step.now, u.Final, u.Revision)
				}
				revisions[u.Revision] = true
			}
			if got != step.want {
				t.Errorf("on %s: pushed %q, want %q", step.now, got, step.want)
			}
			if step.now != "2030-01-11" && r.newest("staff").Class != "" {
				t.Errorf("on %s: today's staff are pushed for December", step.now)
			}
		}
	})
}

func TestRecordThatChangesBackIsPushedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, r := pushing(t, regulator.Timetable{Every: "month", Since: "2029-12-01"})
		plant(t, c, "a", "I10", 1, december, 0)
		r.at("2030-01-11 02:00", http.StatusServiceUnavailable, "")
		for _, step := range []struct{ now, code string }{{"2030-01-11 03:00", "J11.1"}, {"2030-01-12 02:00", "I10"}} {
			plant(t, c, "a", step.code, 1, december, 0)
			r.at(step.now, 0, "")
			if got, want := fmt.Sprint(r.newest("diseases").Rows), "[["+step.code+" 1]]"; got != want {
				t.Errorf("at %s the regulator got %s, want %s", step.now, got, want)
			}
		}
	})
}
