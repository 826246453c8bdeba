package phonetest

import (
	"crypto/rand"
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

	"xiangyi/cloud/channel"
	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
)

// client is a host app's server, with one resident's token.
type client struct {
	*county
	token string
}

type response struct {
	*http.Response
	t    *testing.T
	body string
}

func (c *county) jwt(who resident, path string) string {
	jwt, err := c.app.Sign(who.card.Name, who.card.Number, path, c.Now())
	if err != nil {
		c.t.Fatal(err)
	}
	return jwt
}

func (c *county) client(who resident) *client {
	api := &client{county: c}
	api.token = api.send("POST", "token", `{"assertion":"`+c.jwt(who, "")+`"}`, "").field("accessToken")
	return api
}

func (c *client) send(method, path, body, key string) response {
	c.t.Helper()
	r, err := http.NewRequest(method, c.origin+channel.Prefix+path, strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+c.token)
	r.Header.Set("Idempotency-Key", key)
	got := c.read(http.DefaultClient.Do(r))
	if len(got.Cookies()) > 0 || got.Header.Get("Access-Control-Allow-Origin") != "" {
		c.t.Errorf("%s has the header %v", path, got.Header)
	}
	return got
}

func (c *county) read(resp *http.Response, err error) response {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		c.t.Fatal(err)
	}
	return response{resp, c.t, string(body)}
}

func (c *client) get(path string) response { return c.send("GET", path, "", "") }

func (c *client) book(slot, key string) response {
	return c.send("POST", "appointments", `{"slot":"`+slot+`"}`, key)
}

func (c *client) freeSlot() string {
	return c.get("schedules/" + string(c.session) + "/slots").field("id")
}

// field is the first text of that name.
func (r response) field(name string) (value string) {
	r.t.Helper()
	match := regexp.MustCompile(`"` + name + `":("[^"]*")`).FindStringSubmatch(r.body)
	if match == nil || json.Unmarshal([]byte(match[1]), &value) != nil {
		r.t.Fatalf("%s has no %s: %s", r.Request.URL.Path, name, r.body)
	}
	return value
}

func (r response) is(status int, texts ...string) response {
	r.t.Helper()
	if r.StatusCode != status {
		r.t.Errorf("%s %s: status %d, want %d: %.300s", r.Request.Method, r.Request.URL.Path, r.StatusCode, status, r.body)
	}
	for _, text := range texts {
		if !strings.Contains(r.body, text) {
			r.t.Errorf("%s %s lacks %s: %.900s", r.Request.Method, r.Request.URL.Path, text, r.body)
		}
	}
	return r
}

func (c *county) bookings(who resident) (n int) {
	c.centre.Look(func(r protocol.Reader) error {
		all, err := care.All(r, appointment.AppointmentKind, appointment.AppointmentsByPerson.For(who.ID))
		n = len(all)
		return err
	})
	return n
}

func TestChannelBooksOnceAndCancels(t *testing.T) {
	c := newCounty(t)
	api, date := c.client(c.mother), c.day(3)
	api.get("departments").is(200, `"id":"c1-03","name":"内科","organization":"示范县人民医院"`)
	api.get("departments/c1-03/days").is(200, `{"date":"`+date+`","free":6,"onRequest":0}`)
	api.get("departments/c1-03/days/"+date).is(200, `"id":"`+string(c.session)+`","start":"`+date+`T08:00:00+08:00"`)
	api.get("doctors?department=c1-03").is(200, `"id":"d1","name":"曾内科"`)
	api.get("doctors?department=c1-04").is(200, `{"items":[]}`)
	api.get("doctors/d1/schedules").is(200, string(c.session))

	slot := api.freeSlot()
	id := api.book(slot, "1").is(200, `"status":"booked"`, `"doctor":"曾内科"`, `"cancellable":true`).field("id")
	c.client(c.mother).book(slot, "1").is(200, `"id":"`+id+`"`)
	if n := c.bookings(c.mother); n != 1 {
		t.Errorf("a repeated request made %d bookings", n)
	}
	son := c.client(c.son)
	son.book(slot, "1").is(409, `"code":"slot-gone"`, `"page":"/appointment/session/`)
	son.book(slot, "1").is(409, `"code":"slot-gone"`)
	api.get("appointments").is(200, id)
	api.get("tasks").is(200, `"start":"`+date+`T08:00:00+08:00"`, `"page":"/appointment/mine/`+id)

	cancel := "appointments/" + id + "/cancel"
	api.send("POST", cancel, "", "2").is(200, `"status":"cancelled"`)
	api.send("POST", cancel, "", "2").is(200, `"status":"cancelled"`)
	api.send("POST", cancel, "", "3").is(409, `"code":"already-cancelled"`, "这个预约已经取消了")
}

func TestChannelKeepsTheBookingRules(t *testing.T) {
	c := newCounty(t)
	api := c.client(c.mother)
	slot := api.freeSlot()
	var blocking appointment.Slot
	c.centre.Look(func(r protocol.Reader) (err error) {
		blocking, _, err = care.Read(r, appointment.SlotKind, care.ID(slot))
		return err
	})
	blocking.State = appointment.SlotBlocking
	c.centre.Seed(appointment.SlotKind.Ref(care.ID(slot)), "", &blocking)
	api.get("schedules/"+string(c.session)+"/slots").is(200, `"bookable":false`)
	api.book(slot, "1").is(409, `"code":"slot-blocking"`, `"page":"/appointment/request/`+slot)

	c.centre.Seed(appointment.AlarmKind.Ref(c.mother.ID), c.mother.ID, &appointment.Alarm{Flag: "RF02", At: c.Now()})
	api.book(slot, "2").is(409, `"code":"red-flag"`, `"page":"/appointment/emergency/RF02"`)
	if n := c.bookings(c.mother); n != 0 {
		t.Errorf("%d bookings", n)
	}
}

func TestChannelGivesReports(t *testing.T) {
	c := newCounty(t)
	api := c.client(c.mother)
	api.get("reports").is(200, `"id":"r1","status":"final","title":"血常规"`, `"category":"lab","unread":true`)
	const result = `{"code":"HGB","name":"血红蛋白","status":"final","value":"108","unit":"g/L","referenceRange":"115-150",` +
		`"interpretation":"L","label":"偏低"}`
	api.get("reports/r1").is(200, result, `"allNormal":false`)
	api.send("POST", "reports/r1/open", "", "1").is(200, result)
	api.get("reports").is(200, `"unread":false`)
	api.send("POST", "reports/r1/pdf", "", "1").is(200, "%PDF-")
}

func TestEveryChannelRouteChecksItsCaller(t *testing.T) {
	c := newCounty(t)
	mother, son := c.client(c.mother), c.client(c.son)
	hers := strings.NewReplacer("{appointment}", mother.book(mother.freeSlot(), "1").field("id"), "{report}", "r1")
	public := strings.NewReplacer("{department}", "c1-03", "{date}", c.day(3), "{doctor}", "d1", "{session}", string(c.session))
	slot := son.freeSlot()
	call := func(api *client, route channel.Route, query, members string) response {
		body := ""
		if route.Body != "" {
			body = fmt.Sprintf(`{%q:%q%s}`, route.Body, slot, members)
		}
		return api.send(route.Method, public.Replace(hers.Replace(route.Path))+query, body, rand.Text())
	}
	for _, route := range channel.Routes {
		if action, _ := c.centre.Engine.Action(route.Action); action.Asks == care.AsksHealth {
			t.Errorf("%s takes a complaint, which nothing here screens", route.Path)
		}
		call(son, route, "?person="+string(c.mother.ID), "").is(422, `"code":"bad-input"`)
		if route.Body != "" {
			call(son, route, "", `,"person":"`+string(c.mother.ID)+`"`).is(422, `"code":"bad-input"`)
		}
		got := call(son, route, "", "")
		if hers.Replace(route.Path) != route.Path {
			got.is(403, `"code":"not-yours"`)
		} else if got.is(200); strings.Contains(got.body, hers.Replace(`"{appointment}"`)) || strings.Contains(got.body, "血常规") {
			t.Errorf("%s shows another resident's record: %s", route.Path, got.body)
		}
	}
	for _, purpose := range []care.ConsentPurpose{care.ConsentHealth, care.ConsentBasic} {
		c.do(c.station, c.mother.Actor, "identity.withdraw", identity.Withdrawal{Person: c.mother.ID, Purpose: purpose})
		for _, route := range channel.Routes {
			if purpose == care.ConsentBasic || strings.HasPrefix(route.Path, "reports") || route.Path == "tasks" {
				call(mother, route, "", "").is(403, `"code":"no-consent"`, `"page":"/identity/consent/`+string(purpose))
			}
		}
	}
	c.Advance(channel.TokenLifetime - time.Second)
	son.get("departments").is(200)
	c.Advance(2 * time.Second)
	for _, route := range channel.Routes {
		call(son, route, "", "").is(401, `"code":"invalid-token"`)
		call(&client{county: c}, route, "", "").is(401, `"code":"invalid-token"`)
	}
}

func TestChannelTokens(t *testing.T) {
	c := newCounty(t)
	api, assertion := c.client(c.mother), `{"assertion":"`+c.jwt(c.mother, "")+`"}`
	api.send("POST", "token", assertion, "").is(200, `"expiresIn":900`)
	api.send("POST", "token", assertion, "").is(409, `"code":"handover-over"`)
	api.send("POST", "token", `{"assertion":"a.b.c"}`, "").is(403, `"code":"assurance"`)
	api.send("POST", "token", `{"assertion":"`+strings.Repeat("a", 9000)+`"}`, "").is(422, `"code":"bad-input"`)
	api.book(api.freeSlot(), "").is(422, `"field":"Idempotency-Key"`)
	api.get("weather").is(404, `"code":"not-found"`)

	origin, _ := url.Parse(c.origin)
	jar, _ := cookiejar.New(nil)
	browser := &http.Client{Jar: jar}
	jar.SetCookies(origin, []*http.Cookie{{Name: "xiangyi-phone", Value: api.token}})
	if page := c.read(browser.Get(c.origin + "/report")); page.Request.URL.Path != "/identity/signin" {
		t.Errorf("a bearer token as a cookie opens %s", page.Request.URL.Path)
	}
	c.read(browser.PostForm(c.origin+mobile.AppPath, url.Values{"token": {c.jwt(c.mother, "/report")}})).is(200, "血常规")
	c.read(browser.Get(c.origin + channel.Prefix + "reports")).is(401)
	(&client{c, jar.Cookies(origin)[0].Value}).get("reports").is(401)

	contact := identity.Contact{Person: c.mother.ID, Phone: "13800000009"}
	c.do(c.station, caretest.Staff("vd01", care.Doctor), "identity.contact", contact)
	api.get("departments").is(401, `"code":"signed-out"`)
}
