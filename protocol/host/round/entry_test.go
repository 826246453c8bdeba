package round_test

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/emmansun/gmsm/sm2"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/seal"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (c *county) postPack(typed string, chosen ...string) (status int, body string) {
	client := &http.Client{Jar: must(cookiejar.New(nil))}
	must(client.Get(c.server.URL + "/test-sign-in")).Body.Close()
	answer := must(client.PostForm(c.server.URL+"/round/pack", url.Values{"password": {typed}, "chosen": chosen}))
	defer answer.Body.Close()
	return answer.StatusCode, string(must(io.ReadAll(answer.Body)))
}

// entry is what the phone's scripts seal, by a clock that is a year slow.
type entry struct {
	c        *county
	key      string
	contents form
	slow     time.Duration
	id       string
}

func (e *entry) clock() int64 { return e.c.Now().Add(-e.slow).UnixMilli() }

// visit packs a round of p01, and measures a pressure an hour later.
func (c *county) visit(systolic string) *entry {
	status, pack := c.postPack(password, "p01")
	if status != http.StatusOK {
		c.t.Fatalf("packing: %d %s", status, pack)
	}
	attribute := func(before string) string {
		return regexp.MustCompile(before + `="([^"]+)"`).FindStringSubmatch(pack)[1]
	}
	e := &entry{c: c, key: attribute("data-key"), slow: 365 * 24 * time.Hour, id: "e1"}
	e.contents = form{
		"token":   attribute("data-token"),
		"form":    "readings",
		"version": attribute(`data-form="readings" data-version`),
		"values":  url.Values{"systolic": {systolic}, "diastolic": {"85"}},
		"packed":  e.clock(),
	}
	c.Advance(time.Hour)
	e.contents["visited"] = e.clock()
	return e
}

func (e *entry) send() string {
	key := seal.Key{9}
	wrapped := must(sm2.Encrypt(rand.Reader, must(sm2.NewPublicKey(must(hex.DecodeString(e.key)))), key[:], nil))
	sealed := must(seal.Seal(key, rand.Reader, must(json.Marshal(e.contents)), []byte(e.id)))
	body := must(json.Marshal(form{"id": e.id, "key": hex.EncodeToString(wrapped), "sealed": hex.EncodeToString(sealed), "sent": e.clock()}))
	answer := must(http.Post(e.c.server.URL+"/round/entry", "text/plain", bytes.NewReader(body)))
	defer answer.Body.Close()
	text := string(must(io.ReadAll(answer.Body)))
	var got struct{ ID, Receipt string }
	if json.Unmarshal([]byte(text), &got) != nil || got.ID != e.id {
		return text
	}
	return got.Receipt
}

func (c *county) revisePerson(revise func(*care.Person)) {
	var p care.Person
	c.County().Look(func(r protocol.Reader) (err error) {
		p, err = care.PersonOf(r, "p01")
		return err
	})
	revise(&p)
	c.County().Seed(care.ResidentKind.Ref("p01"), "p01", &p)
}

func (c *county) setConsent(given bool) {
	c.County().Seed(care.ConsentRef("p01", care.ConsentHealth), "p01", &care.Consent{Person: "p01", Purpose: care.ConsentHealth, Given: given})
}

func TestAnEntryIsFiledOrHeldOnceWithOneAlarm(t *testing.T) {
	for _, c := range []struct {
		name      string
		meanwhile func(*county, *entry)
		receipt   string
	}{
		{"nothing", func(*county, *entry) {}, "filed"},
		{"29 days", func(c *county, _ *entry) { c.Advance(29 * 24 * time.Hour) }, "filed"},
		{"clock corrected before sending", func(_ *county, e *entry) { e.slow = 0 }, "filed"},
		{"clock corrected before the visit", func(c *county, e *entry) {
			e.contents["visited"], e.slow = e.contents["visited"].(int64)+e.slow.Milliseconds(), 0
		}, "filed"},
		{"clock moved by an hour", func(_ *county, e *entry) { e.slow -= time.Hour }, "held"},
		{"31 days", func(c *county, _ *entry) { c.Advance(31 * 24 * time.Hour) }, "held"},
		{"death", func(c *county, _ *entry) { c.revisePerson(func(p *care.Person) { p.Died = "2030-01-07" }) }, "held"},
		{"move", func(c *county, _ *entry) { c.revisePerson(func(p *care.Person) { p.Home = "v02" }) }, "held"},
		{"withdrawn consent", func(c *county, _ *entry) { c.setConsent(false) }, "held"},
		{"weight in jin", func(_ *county, e *entry) { e.contents["values"].(url.Values).Set("weight", "130") }, "held"},
		{"no number", func(_ *county, e *entry) { e.contents["values"].(url.Values).Set("pulse", "fast") }, "held"},
		{"changed form", func(_ *county, e *entry) { e.contents["version"] = "older" }, "held"},
		{"removed form", func(_ *county, e *entry) { e.contents["form"], e.contents["urgent"] = "prescription", true }, "held"},
		{"suspension", func(c *county, _ *entry) {
			c.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Roles: care.Roles(care.Doctor), Suspended: true})
		}, "held"},
		{"new password", func(c *county, _ *entry) {
			c.County().Seed(care.WayInRef(doctor.ID), doctor.ID, &care.WayIn{Holder: doctor.ID, Marks: []care.ID{"new"}})
		}, "held"},
		{"rotated secret", func(c *county, _ *entry) { c.start(round.Config{Lasting: seal.Key{1}, Current: seal.Key{3}}) }, "held"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newCounty(t)
			w.register(1)
			w.Settle()
			e, visited := w.visit("210"), w.Now()
			w.Advance(3 * time.Hour)
			c.meanwhile(w, e)
			first := e.send()
			w.setConsent(c.receipt == "held") // the opposite decision would be taken now
			repeated := e.send()
			w.Advance(60 * 24 * time.Hour)
			if late := e.send(); first != c.receipt || repeated != first || late != first {
				t.Fatalf("receipts %q, %q and %q, want %q", first, repeated, late, c.receipt)
			}
			readings := recordsOf[observation.Observation](w.County(), observation.KindObservation, "p01")
			held := recordsOf[homevisit.Held](w.County(), homevisit.KindHeld, "p01")
			if len(readings)+len(held) != 1 || len(held) == 1 != (first == "held") {
				t.Fatalf("%d readings and %d held entries", len(readings), len(held))
			}
			if len(readings) == 1 && (!readings[0].Value.ObservedAt.Equal(visited) || readings[0].Value.By != doctor.ID) {
				t.Errorf("the reading is %+v, want the doctor's at %v", readings[0].Value, visited)
			}
			alarms := alarmsOf(w.County(), "p01")
			if len(alarms) != 1 || alarms[0].Site == protocol.County {
				t.Fatalf("alarms: %+v", alarms)
			}
			if !alarms[0].LastRaised().Equal(visited) && !strings.Contains(alarms[0].Sign(), "时间不详") {
				t.Errorf("the alarm passes for one of %v", alarms[0].LastRaised())
			}
		})
	}
}

func (c *county) openTasks(reason string) (open []care.Task) {
	for _, task := range recordsOf[care.Task](c.County(), care.KindTask, "p01", "open") {
		if task.Value.Reason == reason {
			open = append(open, task.Value)
		}
	}
	return open
}

func TestAWithdrawalShutsAnEntryOutOrAsksToVoidIt(t *testing.T) {
	heldID := func(c *county) care.ID {
		return recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, "p01")[0].Ref.ID
	}
	hold := func(_ *county, e *entry) {
		e.contents["version"] = "older"
		e.contents["values"].(url.Values).Set("text", "HIV 阳性")
		e.send()
	}
	for _, c := range []struct {
		name             string
		before           func(*county, *entry)
		receipt, outcome string
		readings, alarms int
	}{
		{"never sent", func(*county, *entry) {}, "withdrawn", homevisit.Discarded, 0, 0},
		{"filed", func(_ *county, e *entry) { e.send() }, "toVoid", homevisit.InError, 1, 1},
		{"held with a protected text", hold, "withdrawn", homevisit.Discarded, 0, 1},
		{"refused", func(c *county, e *entry) {
			c.setConsent(false)
			e.send()
			if h := recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, "p01"); !strings.Contains(h[0].Value.Reason, "已撤回") {
				c.t.Errorf("the reason is %q", h[0].Value.Reason)
			}
		}, "withdrawn", homevisit.Discarded, 0, 1},
		{"held and then filed", func(c *county, e *entry) {
			e.contents["version"] = "older"
			e.send()
			values := form{"systolic": form{"texts": []string{"210"}}, "diastolic": form{"texts": []string{"85"}}}
			c.County().Do(doctor, "homevisit.file", form{"entry": heldID(c), "visited": c.Now(), "values": values})
		}, "toVoid", homevisit.InError, 1, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newCounty(t)
			w.register(1)
			w.Settle()
			e := w.visit("210")
			c.before(w, e)
			for range 2 {
				e.contents["withdrawn"] = true
				if got := e.send(); got != c.receipt {
					t.Fatalf("the receipt is %q, want %q", got, c.receipt)
				}
				e.contents["withdrawn"] = false
				e.send() // a late copy
			}
			w.Settle()
			held := recordsOf[homevisit.Held](w.station, homevisit.KindHeld, "p01")
			if len(held) != 1 || held[0].Value.Outcome != c.outcome || strings.Contains(fmt.Sprint(held[0].Value), care.Withheld) {
				t.Fatalf("held entries: %+v", held)
			}
			readings, alarms := recordsOf[observation.Observation](w.County(), observation.KindObservation, "p01"), alarmsOf(w.County(), "p01")
			tasks := w.openTasks("home-visit-held")
			if len(readings) != c.readings || len(tasks) != c.readings || len(alarms) != c.alarms {
				t.Fatalf("%d readings, %d tasks and %d alarms", len(readings), len(tasks), len(alarms))
			}
			if len(tasks) == 0 {
				return
			}
			if !strings.Contains(tasks[0].Subject, "体征 · 2030-01-07") {
				t.Errorf("the task is about %q", tasks[0].Subject)
			}
			w.station.Refused("in-error", doctor, "homevisit.file", form{"entry": heldID(w), "visited": w.Now()})
			w.station.Refused("in-error", doctor, "homevisit.discard", form{"entry": heldID(w), "why": "已作废"})
			w.void(w.station, readings[0].Ref)
			w.Settle()
			if left := w.openTasks("home-visit-held"); len(left) > 0 {
				t.Errorf("still open: %+v", left)
			}
		})
	}
}

func TestATokenCoversOnlyItsResidentAndForms(t *testing.T) {
	c := newCounty(t)
	c.register(1)
	c.register(2)
	c.Settle()
	e := c.visit("130")
	token := e.contents["token"].(string)
	e.contents["token"] = "f" + token[1:]
	if got := e.send(); got != "unreadable" {
		t.Errorf("an altered token: %s", got)
	}
	e.contents["token"] = token
	e.contents["values"].(url.Values).Set("person", "p02")
	if got := e.send(); got != "filed" {
		t.Fatal(got)
	}
	if other := recordsOf[observation.Observation](c.County(), observation.KindObservation, "p02"); len(other) > 0 {
		t.Error("the entry chose its patient")
	}
	e.contents["values"].(url.Values).Set("text", strings.Repeat("x", 100<<10))
	if got := e.send(); !strings.Contains(got, "Bad Request") {
		t.Errorf("an oversized entry: %s", got)
	}
}

func TestPackingIsAuditedAndCountsWrongPasswords(t *testing.T) {
	c := newCounty(t)
	c.register(1)
	c.register(2)
	c.Settle()
	if status, body := c.postPack(password, "p01", "p02"); status != http.StatusOK {
		t.Fatalf("%d %s", status, body)
	}
	audited := map[care.ID]int{}
	for _, change := range c.County().Changes() {
		if change.Action == homevisit.ResidentView && change.Actor.ID == doctor.ID {
			audited[change.Subject]++
		}
	}
	if audited["p01"] != 1 || audited["p02"] != 1 {
		t.Errorf("audited reads: %v", audited)
	}
	if _, body := c.postPack(password); !strings.Contains(body, "1 至 60") {
		t.Errorf("an empty round: %s", body)
	}
	for range 5 {
		if status, body := c.postPack("wrong", "p01"); status == http.StatusOK || strings.Contains(body, personName(1)) {
			t.Fatalf("a wrong password: %d %s", status, body)
		}
	}
	if _, body := c.postPack(password, "p01"); !strings.Contains(body, "输错次数太多") {
		t.Errorf("after five wrong passwords: %.100s", body)
	}
}
