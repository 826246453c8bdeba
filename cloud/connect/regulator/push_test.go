package regulator_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// receiver is a regulator in memory.
type receiver struct {
	mu     sync.Mutex
	now    time.Time
	status int
	body   string
	got    []regulator.Upload
}

func (r *receiver) RoundTrip(q *http.Request) (*http.Response, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var u regulator.Upload
	w := httptest.NewRecorder()
	if err := json.NewDecoder(q.Body).Decode(&u); err != nil || q.Header.Get("Idempotency-Key") == "" {
		return nil, fmt.Errorf("bad request: %w", err)
	}
	if r.status != 0 {
		w.WriteHeader(r.status)
		fmt.Fprint(w, r.body)
	} else {
		r.got = append(r.got, u)
		fmt.Fprintf(w, `{"receipt": "R-%s"}`, u.From)
	}
	return w.Result(), nil
}

func (r *receiver) clock() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.now
}

// at sets the time and the answer, lets ten minutes pass, and lists the pushes of the class records that were accepted.
func (r *receiver) at(now string, status int, body string) string {
	r.mu.Lock()
	r.now, _ = time.ParseInLocation("2006-01-02 15:04", now, care.Zone)
	r.status, r.body, r.got = status, body, nil
	r.mu.Unlock()
	time.Sleep(10 * time.Minute)
	synctest.Wait()
	var out []string
	for _, u := range r.got {
		if u.Class == "records" {
			out = append(out, fmt.Sprintf("%s..%s final=%v rows=%d", u.From[5:], u.Until[5:], u.Final, len(u.Rows)))
		}
	}
	slices.Sort(out)
	return strings.Join(out, ", ")
}

func pushing(t *testing.T, table regulator.Timetable, options ...func(*regulator.Pusher)) (*caretest.Site, *receiver) {
	_, _, certificate := identity(t)
	c, r := province(t, certificate), &receiver{}
	p := &regulator.Pusher{Engine: c.Engine, Store: c.Model, Now: r.clock,
		Push: regulator.Push{Subscriber: "province", County: "990101", URL: "https://regulator.invalid/in", Road: r, Timetable: table}}
	for _, set := range options {
		set(p)
	}
	if err := p.Check(); err != nil {
		t.Fatal(err)
	}
	quiet := slog.New(slog.DiscardHandler)
	loop := &connect.Loop{Connector: p, Partner: care.SubscriberPartner("province"), Engine: c.Engine, Store: c.Model, Now: time.Now, Log: quiet}
	go func() { _ = loop.Run(t.Context()) }()
	go p.Schedule(t.Context(), quiet)
	return c, r
}

func TestClassesArePushedOnScheduleWithReceipts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, r := pushing(t, regulator.Timetable{Since: "2030-01-07", SettleDays: 3})
		for _, step := range []struct {
			now        string
			status     int
			body, want string
			day        string // whose newest receipt is checked
			state      care.DeliveryState
			says       string
		}{
			{"2030-01-08 01:59", 0, "", "", "", "", ""},
			{"2030-01-08 02:00", 0, "", "01-07..01-07 final=false rows=1", "07", care.DeliveryAcknowledged, "R-2030-01-07"},
			{"2030-01-09 02:00", 503, "", "", "08", care.DeliverySent, ""},
			{"2030-01-09 03:00", 0, "", "01-08..01-08 final=false rows=0", "08", care.DeliveryAcknowledged, "R-2030-01-08"},
			{"2030-01-10 02:00", 422, `{"error": "缺少列"}`, "", "09", care.DeliveryParked, "缺少列"},
			{"2030-01-11 02:00", 0, "", "01-07..01-07 final=true rows=1, 01-10..01-10 final=false rows=0", "", "", ""},
			{"2030-01-12 02:00", 200, "<html>", "", "11", care.DeliveryInDoubt, "无法识别"},
		} {
			if got := r.at(step.now, step.status, step.body); got != step.want {
				t.Errorf("at %s: pushed %q, want %q", step.now, got, step.want)
			}
			if step.day == "" {
				continue
			}
			c.Look(func(r protocol.Reader) error {
				all, err := care.Deliveries(r, protocol.Ref{Kind: subscribers.KindBatch, ID: care.ID("province.records.2030-01-" + step.day)})
				if len(all) != 1 || all[0].State != step.state || !strings.Contains(all[0].Foreign+all[0].Reason, step.says) {
					t.Errorf("at %s: receipts %+v, want %s with %q", step.now, all, step.state, step.says)
				}
				return err
			})
		}
		c.Do(care.Actor{ID: "e01", Role: care.Security, Assurance: 2}, "subscribers.end", map[string]string{"name": "province"})
		if r.at("2030-02-01 02:00", 0, ""); len(r.got) > 0 {
			t.Errorf("a stopped subscriber got %+v", r.got)
		}
	})
}

func TestMissedPeriodsAreMadeUpForOnlyInGrantedClasses(t *testing.T) {
	for every, want := range map[string]string{
		"week":  "01-03..01-06 final=true rows=0, 01-07..01-13 final=true rows=1, 01-14..01-20 final=true rows=0, 01-21..01-27 final=false rows=0",
		"month": "01-03..01-31 final=false rows=1",
	} {
		synctest.Test(t, func(t *testing.T) {
			_, r := pushing(t, regulator.Timetable{Every: every, Since: "2030-01-03"})
			if got := r.at("2030-02-02 12:00", 0, ""); got != want {
				t.Errorf("every %s: pushed %q, want %q", every, got, want)
			}
			for _, u := range r.got {
				if got := strings.Join(u.Keys, " "); got != publishedKeys[u.Class] {
					t.Errorf("%s is pushed with the keys %q", u.Class, got)
				}
				if !slices.Contains([]string{"staff", "records", "diseases", "prescriptions"}, u.Class) || strings.Contains(fmt.Sprint(u), "石大妹") {
					t.Errorf("pushed %+v", u)
				}
			}
		})
	}
}
