package serviceregistry_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
)

// linkWorld is a county with two stations under the whole roster.
type linkWorld struct {
	*caretest.World
	t        *testing.T
	v01, v02 *caretest.Site
	abouts   []linkAbout // what the steps wrote
}

type linkAbout struct {
	service string
	id      care.ID
}

type linkForm = map[string]any

var (
	linkCard    = identity.Card{Name: "林示甲", Number: "990101195203091226", Sex: "2"}
	linkDoctors = map[protocol.Site]care.Actor{"v01": caretest.Staff("vd01", care.Doctor), "v02": caretest.Staff("vd02", care.Doctor)}
)

func newLinkWorld(t *testing.T) *linkWorld {
	w := &linkWorld{World: caretest.New(t, serviceregistry.Services()...), t: t}
	w.v01, w.v02 = w.Station("v01"), w.Station("v02")
	county := w.County()
	county.Run(slices.Concat(catalogue.Initial(), identity.Initial())...)
	for site, who := range linkDoctors {
		county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}, Organisation: care.ID(site)})
	}
	county.Seed(care.StaffKind.Ref("d01"), "", &care.StaffMember{
		Name: "曾内科", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1", Department: "c1-03",
	})
	w.Settle()
	return w
}

// withSessions adds one doctor's sessions, of which both stations hold slots.
func (w *linkWorld) withSessions() *linkWorld {
	first := true
	for _, q := range appointment.Initial() {
		if q.Name != "appointment.set-pattern" || first {
			w.County().Run(q)
		}
		first = first && q.Name != "appointment.set-pattern"
	}
	w.Settle()
	var blocked []care.Found[appointment.Slot]
	w.County().Look(func(r protocol.Reader) (err error) {
		match := []string{string(protocol.County), string(appointment.SlotBlocking)}
		blocked, err = care.All(r, appointment.SlotKind, appointment.SlotsByHolder.Where(match...))
		return err
	})
	for i, slot := range blocked {
		if i == 0 || slot.Value.Session != blocked[i-1].Value.Session {
			w.County().Do(care.Machine("hospital"), "appointment.confirm-block", appointment.BlockInput{Session: slot.Value.Session})
		}
	}
	w.Settle()
	return w
}

func (w *linkWorld) doctor(s *caretest.Site) care.Actor {
	if s == w.v02 {
		return linkDoctors["v02"]
	}
	return linkDoctors["v01"]
}

func (w *linkWorld) register(s *caretest.Site, in identity.Registration) care.ID {
	w.t.Helper()
	id := s.Do(w.doctor(s), "identity.register", in).About.ID
	for _, p := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth, care.ConsentNotice} {
		s.Do(w.doctor(s), "identity.consent", agreement(id, p))
	}
	return id
}

func agreement(person care.ID, purpose care.ConsentPurpose) identity.Agreement {
	for _, q := range identity.Initial() {
		var f identity.ConsentForm
		if protocol.Decode(q.Input, &f) == nil && f.Purpose == purpose {
			return identity.Agreement{Person: person, Purpose: purpose, Version: f.Version}
		}
	}
	return identity.Agreement{}
}

// freeSlot is the nth of those that a station holds from tomorrow on.
func (w *linkWorld) freeSlot(s *caretest.Site, n int) (id care.ID) {
	s.Look(func(r protocol.Reader) error {
		found, err := care.All(r, appointment.SlotKind, appointment.SlotsByHolder.Where(string(r.Site()), string(appointment.SlotFree)).Since(r.Now().Add(24*time.Hour)))
		if len(found) > 0 {
			id = found[n%len(found)].Ref.ID
		}
		return err
	})
	return id
}

// linkStep is something that happens to a patient. n varies it.
type linkStep struct {
	action protocol.ActionName
	by     care.Role
	home   bool // it rewrites a record, so it is done at one station only: two would be a conflict on a single record
	input  func(w *linkWorld, s *caretest.Site, p care.ID, n int) any
}

func fixed(in func(p care.ID, n int) any) func(*linkWorld, *caretest.Site, care.ID, int) any {
	return func(_ *linkWorld, _ *caretest.Site, p care.ID, n int) any { return in(p, n) }
}

var linkSteps = []linkStep{
	{"record.write", care.Doctor, true, fixed(func(p care.ID, n int) any {
		return record.Written{Person: p, Words: record.Words{
			Complaint: "头晕", Illness: "三天", Allergies: []string{"青霉素过敏", "无", "磺胺过敏"}[n%3], Findings: "无异常",
			Diagnosis: []string{"高血压", "2型糖尿病"}[n%2], Plan: "休息",
		}}
	})},
	{"exam.enter", care.Doctor, false, fixed(func(p care.ID, n int) any {
		return linkForm{"person": p, "systolic": 118 + n%50, "diastolic": 80, "pulse": 70, "technique": "own-device"}
	})},
	{"taking.note", care.Doctor, false, fixed(func(p care.ID, n int) any {
		return linkForm{"person": p, "name": []string{"缬沙坦", "二甲双胍"}[n%2], "dose": 80, "often": "bid", "outside": true}
	})},
	{report.Receive, care.System, false, func(w *linkWorld, _ *caretest.Site, p care.ID, n int) any {
		item := diagnosticreport.Item{Code: "6690-2", Name: "白细胞", Value: fmt.Sprint(4 + n%5), Unit: "10*9/L", Range: "3.5-9.5"}
		return diagnosticreport.Incoming{Person: p, Name: linkCard.Name, Content: diagnosticreport.Content{
			Source: "c1", Number: fmt.Sprint("JY", n), Version: 1, Category: diagnosticreport.Lab, Service: "58410-2", Title: "血细胞分析",
			Collected: w.Now(), Issued: w.Now(), Issuer: "县医院", Reviewer: "0312", ReviewerName: "沈审", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{item},
		}}
	}},
	{"appointment.book", care.Doctor, true, func(w *linkWorld, s *caretest.Site, p care.ID, n int) any {
		return appointment.Booking{Person: p, Slot: w.freeSlot(s, n%2)}
	}},
	{"followup.enrol", care.Doctor, true, fixed(func(p care.ID, n int) any {
		return linkForm{"person": p, "condition": []string{"hypertension", "diabetes"}[n%2], "since": "2029-01-05"}
	})},
	{"identity.contact", care.Doctor, true, fixed(func(p care.ID, n int) any {
		return identity.Contact{Person: p, Phone: []string{"13800000001", "13800000002", ""}[n%3], Address: fmt.Sprint("一组", n%2, "号")}
	})},
	{"identity.wishes", care.Resident, true, fixed(func(p care.ID, n int) any {
		return identity.Wishes{Person: p, SMS: n%2 == 0, Lectures: n%3 == 0}
	})},
	{"identity.withdraw", care.Resident, true, fixed(func(p care.ID, _ int) any {
		return identity.Withdrawal{Person: p, Purpose: care.ConsentNotice}
	})},
	{"identity.consent", care.Resident, true, fixed(func(p care.ID, _ int) any { return agreement(p, care.ConsentNotice) })},
	{"identity.entrust", care.Resident, true, func(w *linkWorld, _ *caretest.Site, p care.ID, n int) any {
		w.Advance(24 * time.Hour) // its notice is sent once a day and record
		errand := []care.Errand{care.ErrandBooking, care.ErrandResults}[n%2]
		return identity.Entrusting{Person: p, Number: "990101198506151234", Relation: "97", Errands: []string{string(errand)}, Lasts: "year"}
	}},
	{"advice.personalise", care.Resident, true, fixed(func(p care.ID, n int) any { return linkForm{"person": p, "off": n%2 == 0} })},
}

// play runs each step twice in a seeded order, on any of a person's records, while the uplinks come and go. It returns
// how each ended. Without far, everything happens at the first station.
func (w *linkWorld) play(rng *rand.Rand, records []care.ID, far bool) (outcomes []string) {
	for _, i := range rng.Perm(2 * len(linkSteps)) {
		step, site := linkSteps[i%len(linkSteps)], w.v01
		person, signedIn, n := records[rng.IntN(6)%len(records)], records[rng.IntN(6)%len(records)], rng.IntN(1000)
		if rng.IntN(2) == 0 && far && !step.home {
			site = w.v02
		}
		who := w.doctor(site)
		switch step.by {
		case care.Resident:
			who = caretest.Resident(signedIn)
		case care.System:
			who, site = care.Machine("hospital"), w.County()
		}
		w.Advance(time.Minute)
		answer, err := site.Try(who, step.action, step.input(w, site, person, n))
		outcomes = append(outcomes, fmt.Sprint(step.action, " ", w.outcome(err)))
		service, _, _ := strings.Cut(string(step.action), ".")
		if err == nil && service != "identity" && service != "advice" && service != "followup" {
			w.abouts = append(w.abouts, linkAbout{service, answer.About.ID})
		}
		for _, s := range []*caretest.Site{w.v01, w.v02} {
			if s.Restore(); rng.IntN(2) == 0 {
				s.Cut()
			}
		}
		w.Settle()
	}
	w.v01.Restore()
	w.v02.Restore()
	w.Settle()
	return outcomes
}

func (w *linkWorld) outcome(err error) protocol.Code {
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Code
	}
	if err != nil {
		w.t.Fatal(err)
	}
	return "done"
}

// pages shows every view of the roster that a resident or their doctor can open at a site with the person, one of the
// steps' records or nothing as its input. The keys are alike in worlds that played the same steps.
func (w *linkWorld) pages(site *caretest.Site, person, signedIn care.ID) map[string]string {
	out := map[string]string{}
	for _, r := range declared() {
		if r.verb != "show" || r.where == "county" && site != w.County() || r.where == "station" && site == w.County() {
			continue
		}
		inputs, fields := map[string]linkForm{}, r.idFields()
		if inputs[""] = (linkForm{}); slices.Contains(fields, "person") {
			inputs[""] = linkForm{"person": person}
		} else if len(fields) == 1 {
			for i, about := range w.abouts {
				if strings.HasPrefix(string(r.name), about.service+".") {
					inputs[fmt.Sprint(" of step ", i)] = linkForm{fields[0]: about.id}
				}
			}
		}
		for _, who := range []care.Actor{w.doctor(site), caretest.Resident(signedIn)} {
			for name, in := range inputs {
				if slices.Contains(r.roles, who.Role) && r.personal {
					out[fmt.Sprint(r.name, name, " as ", who.Role)] = w.page(site, who, r.name, in)
				}
			}
		}
	}
	return out
}

func (w *linkWorld) page(site *caretest.Site, who care.Actor, view protocol.ActionName, in linkForm) string {
	input, err := protocol.Encode(in)
	if err != nil {
		w.t.Fatal(err)
	}
	var text strings.Builder
	err = chart.ShowWhile(w.t.Context(), site.Engine, care.Request{Actor: who, Name: view, Input: input}, func(body any, head *chart.Banner) {
		dump(&text, reflect.ValueOf([]any{body, head}), "", 0)
	})
	if no, refused := protocol.AsRefusal(err); refused {
		return "refused: " + string(no.Code)
	} else if err != nil {
		return "refused: " + err.Error()
	}
	return text.String()
}

// aboutTheLink are fields that tell of the records as such, and that no page shows.
var aboutTheLink = []string{"Twins", "Keys", "Rest"}

// dump writes a line for each value in a page.
func dump(out *strings.Builder, v reflect.Value, path string, depth int) {
	if depth > 30 || !v.IsValid() || v.IsZero() {
		return
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		dump(out, v.Elem(), path, depth+1)
	case reflect.Struct:
		if at, ok := v.Interface().(time.Time); ok {
			fmt.Fprintln(out, path, at.UTC())
			return
		}
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && !slices.Contains(aboutTheLink, f.Name) && f.Type != reflect.TypeFor[protocol.Record]() {
				dump(out, v.Field(i), path+"."+f.Name, depth+1)
			}
		}
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			dump(out, v.Index(i), path, depth+1)
		}
	case reflect.Map:
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		for _, key := range keys {
			dump(out, v.MapIndex(key), fmt.Sprint(path, "[", key, "]"), depth+1)
		}
	case reflect.Func:
	default:
		fmt.Fprintln(out, path, v.Interface())
	}
}

// minted matches IDs, digests and printed codes, which differ from world to world.
var minted = regexp.MustCompile(`entry-[0-9a-z]+|(v0\d|county)(\.[0-9a-z]+){3}[-~]\d+|[0-9a-zA-Z_-]{22,}|\b[0-9A-Z]{4}([ -]?[0-9A-Z]{4}){2,}\b` +
	`|\b\d{6}-\d{3}-\d{3}\b|\b\d{4}-\d{4}\b`)

// comparePages reports each view that differs, with its first different line, and returns how many opened.
func comparePages(t *testing.T, what string, want, got map[string]string, except map[protocol.ActionName]string) (opened int) {
	t.Helper()
	told := map[string]bool{}
	for key, a := range want {
		view, _, _ := strings.Cut(key, " ")
		if !strings.HasPrefix(a, "refused") {
			opened++
		}
		x, y, differs := firstDifference(a, got[key])
		if differs && except[protocol.ActionName(view)] == "" && !told[view] {
			told[view] = true
			t.Errorf("%s: %s:\n\twant %s\n\t got %s", what, key, x, y)
		}
	}
	return opened
}

func firstDifference(a, b string) (inA, inB string, differs bool) {
	x, y := strings.Split(minted.ReplaceAllString(a, "ID"), "\n"), strings.Split(minted.ReplaceAllString(b, "ID"), "\n")
	n := 0
	for n < min(len(x), len(y))-1 && x[n] == y[n] {
		n++
	}
	return x[n], y[n], !slices.Equal(x, y)
}
