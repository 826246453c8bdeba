package correction_test

import (
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
)

type form = map[string]any

var (
	doctor       = caretest.Staff("vd01", care.Doctor)
	colleague    = caretest.Staff("vd02", care.Doctor)
	countyDoctor = caretest.Staff("d01", care.CountyDoctor)
	pharmacist   = caretest.Staff("y01", care.Pharmacist)
	supervisor   = caretest.Staff("q01", care.Supervisor)

	services = sync.OnceValue(serviceregistry.Services)
	names    = map[care.ID]string{"p1": "王样例", "p2": "李样例"}
)

// clinic is a station with two patients, and its county.
type clinic struct {
	*caretest.World
	t               *testing.T
	station, county *caretest.Site
}

func newClinic(t *testing.T, more ...care.Service) *clinic {
	all := services()
	if len(more) > 0 {
		all = nil
		for _, s := range services() {
			if s.Name != "correction" {
				all = append(all, s)
			}
		}
		all = append(all, more...)
		all = append(all, correction.Service(all))
	}
	return clinicOf(t, all)
}

func clinicOf(t *testing.T, all []care.Service) *clinic {
	c := &clinic{World: caretest.New(t, all...), t: t}
	c.station, c.county = c.Station("v01"), c.County()
	c.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	c.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Type: "county-hospital"})
	for _, who := range []care.Actor{doctor, colleague, countyDoctor, pharmacist, supervisor} {
		member := care.StaffMember{Name: "职员" + string(who.ID), Organisation: "c1", Roles: []care.Role{who.Role}}
		if who.Role == care.Doctor {
			member.Organisation = "v01"
		}
		c.county.Seed(care.StaffKind.Ref(who.ID), "", &member)
	}
	for id, name := range map[care.ID]string{"amlodipine": "苯磺酸氨氯地平片", "loratadine": "氯雷他定片"} {
		c.county.Seed(chart.MedicineKind.Ref(id), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: "5", Usual: "5", Most: "10", Ingredients: []string{string(id)}, Routes: []string{"1"}, Keys: pinyin.Index(name),
		})
	}
	for _, id := range []care.ID{"p1", "p2"} {
		p := care.Person{Name: names[id], Sex: "2", Birth: "1985-03-07", Keys: pinyin.Index(names[id])}
		c.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	}
	c.Settle()
	return c
}

func (c *clinic) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func words(diagnosis, allergies string) record.Words {
	return record.Words{Complaint: "复诊", Illness: "同前", Allergies: allergies, Findings: "神清", Diagnosis: diagnosis, Plan: "按时服药"}
}

func (c *clinic) note(person care.ID, diagnosis, allergies string) protocol.Ref {
	c.t.Helper()
	c.Advance(time.Minute)
	return c.station.Do(doctor, "record.write", record.Written{Person: person, Words: words(diagnosis, allergies)}).About
}

// order is the order form with a week of one medicine, and the answer about pregnancy.
func (c *clinic) order(note protocol.Ref, medicine care.ID, expects string) form {
	row := c.station.Row(chart.Dosage{Medicine: medicine, Dose: "5", Route: "1", Often: "qd", Days: 7})
	return caretest.NewOrder(note.ID, form{"expects": expects}, row)
}

// prescribe signs a prescription from a note, at the station.
func (c *clinic) prescribe(note protocol.Ref, medicine string) protocol.Ref {
	c.t.Helper()
	rx := c.station.Do(doctor, "prescription.compose", c.order(note, care.ID(medicine), "no")).About
	c.must(c.station.ApplySignature(services(), doctor, rx))
	return rx
}

// approve is the pharmacist's signature, without keys. The patient then chooses the station.
func (c *clinic) approve(rx protocol.Ref) {
	c.t.Helper()
	c.Settle()
	order := protocol.Order{Actor: pharmacist, Action: "test.sign", Purpose: care.ForCare}
	_, err := c.county.Model.Do(c.t.Context(), order, func(tx protocol.Tx) error {
		rec, err := tx.Get(rx)
		for _, k := range care.AllKinds(services()) {
			for _, s := range k.Signs {
				if k.Kind == rx.Kind && s.As == prescription.AsReviewer && err == nil {
					err = s.Then(care.NewDeed(tx, pharmacist), rec.Head())
				}
			}
		}
		return err
	})
	c.must(err)
	c.Settle()
	c.station.Do(caretest.Resident("p1"), prescription.Choose, form{"prescription": rx.ID, "place": "v01"})
	c.Settle()
}

func (c *clinic) handOut(rx protocol.Ref) {
	c.t.Helper()
	code := read[medicationrequest.Review](c.station, protocol.Ref{Kind: medicationrequest.KindReview, ID: rx.ID}).Code
	c.station.Do(doctor, "prescription.hand-out", c.station.AtCounter(doctor, prescription.Slip{Code: code, Paid: "cash", Batch: []string{"B1"}, Packs: []string{"1"}}))
}

func (c *clinic) glucose(person care.ID, number string, version int64, value string, flag diagnosticreport.Flag) diagnosticreport.Incoming {
	return diagnosticreport.Incoming{Person: person, Name: names[person], Content: diagnosticreport.Content{
		Source: "c1", Number: number, Version: version, Category: diagnosticreport.Lab, Title: "血糖", Issued: c.Now(), Issuer: "示范县医院",
		Reviewer: "r1", Status: diagnosticreport.Final,
		Items: []diagnosticreport.Item{{Code: "GLU", Name: "葡萄糖", Value: value, Unit: "mmol/L", Range: "3.9-6.1", Flag: flag}},
	}}
}

func (c *clinic) receive(in diagnosticreport.Incoming) protocol.Ref {
	c.t.Helper()
	ref := c.county.Do(care.Machine("hospital"), report.Receive, in).About
	c.Settle()
	return ref
}

func wrong(ref protocol.Ref) correction.Input {
	return correction.Input{Target: correction.Target{Kind: ref.Kind, ID: ref.ID}, Reason: "wrong-patient"}
}

func read[T any](at *caretest.Site, ref protocol.Ref) (v T) {
	at.Look(func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return v
}

func openTasks(at *caretest.Site, role care.Role) (out []care.Found[care.Task]) {
	at.Look(func(r protocol.Reader) (err error) {
		out, err = care.All(r, care.TaskKind, care.TasksByFor.Where(string(role), "open"))
		return err
	})
	return out
}

func taskWords(at *caretest.Site, role care.Role) (out string) {
	for _, f := range openTasks(at, role) {
		out += f.Value.Reason + ": " + f.Value.Words + "\n"
	}
	return out
}

// page is all that a view and its banner hold, or its refusal. skip leaves out list elements.
func (c *clinic) page(at *caretest.Site, who care.Actor, view protocol.ActionName, in any, skip func(string) bool) string {
	c.t.Helper()
	raw, err := protocol.Encode(in)
	c.must(err)
	var text string
	err = chart.ShowWhile(c.t.Context(), at.Engine, care.Request{Actor: who, Name: view, Input: raw}, func(body any, head *chart.Banner) {
		if readings, is := body.(vitalsigns.Readings); is { // their count includes the rows that are shown as voided
			readings.Table.Controls.Totals = nil
		}
		text = dump(reflect.ValueOf([]any{body, head}), skip, 0)
	})
	if no, refused := protocol.AsRefusal(err); refused {
		return "refused: " + string(no.Code)
	} else if err != nil {
		return "error: " + err.Error()
	}
	return text
}

func (c *clinic) chart(at *caretest.Site, person care.ID) string {
	return c.page(at, doctor, "identity.person", form{"person": person}, nil)
}

// allergies is what the banner and the prescribing checks are given.
func (c *clinic) allergies(at *caretest.Site, person care.ID) string {
	var all []string
	c.must(chart.ShowWhile(c.t.Context(), at.Engine, care.Request{
		Actor: doctor, Name: "record.person", Input: []byte(`{"person":"` + person + `"}`),
	}, func(_ any, head *chart.Banner) {
		for _, a := range head.Allergies {
			all = append(all, a.Words)
		}
	}))
	return strings.Join(all, " | ")
}

// dump writes out a page's exported values, one a line.
func dump(v reflect.Value, skip func(string) bool, depth int) string {
	var b strings.Builder
	switch {
	case !v.IsValid() || depth > 30: // a page may hold a cycle
	case v.Type() == reflect.TypeFor[time.Time]() && v.CanInterface():
		if at := v.Interface().(time.Time); !at.IsZero() {
			b.WriteString(at.In(care.Zone).Format(time.DateTime) + "\n")
		}
	case v.Type() == reflect.TypeFor[protocol.Record]():
	case v.Kind() == reflect.Pointer, v.Kind() == reflect.Interface:
		return dump(v.Elem(), skip, depth+1)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				b.WriteString(dump(v.Field(i), skip, depth+1))
			}
		}
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
		for i := range v.Len() {
			cell := v.Type().Elem().Name() == "Cell" // is left out with its row
			if text := dump(v.Index(i), skip, depth+1); depth == 0 || cell || skip == nil || !skip(text) {
				b.WriteString(text)
			}
		}
	case v.IsZero():
	case v.Kind() == reflect.String:
		b.WriteString(v.String() + "\n")
	case v.CanInt():
		b.WriteString(strconv.FormatInt(v.Int(), 10) + "\n")
	case v.Kind() == reflect.Bool, v.CanFloat():
		b.WriteString(fmt.Sprintln(v))
	}
	return b.String()
}

// minted matches the IDs that come from a position in a journal.
var minted = regexp.MustCompile(`(v01|county)(\.[0-9a-z]+){3,}|entry-[0-9a-z]+|\b\d{6}-\d{3}-\d{3}\b|\b\d{4}-\d{4}\b`)

// shows checks that text has each phrase, and lacks those that begin with "!".
func shows(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, p := range phrases {
		if phrase, absent := strings.CutPrefix(p, "!"); strings.Contains(text, phrase) == absent {
			t.Errorf("want %q in %.1200q", p, text)
		}
	}
}
