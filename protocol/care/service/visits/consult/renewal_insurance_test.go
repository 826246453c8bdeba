package consult_test

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	connector "xiangyi/cloud/connect/payment"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
)

// draftedNote is the note's form as the doctor finds it.
func (r *renewal) draftedNote() form {
	body := caretest.Show[any](r.county, doctor, "consult.conclude", form{"case": r.id})
	note := form{}
	for _, f := range reflect.ValueOf(body).FieldByName("Fields").Interface().([]screen.Field) {
		note[f.Name] = f.Value
	}
	return note
}

func TestEveryRenewalConditionStartsANoteThatCanBeClaimed(t *testing.T) {
	list, err := os.ReadFile("renewal_conditions.txt")
	if err != nil {
		t.Fatal(err)
	}
	r := newRenewal(t, renewalAccepted)
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		r.must(r.decide(form{"conditions": []string{line[:3]}}))
		code := r.draftedNote()["code"].(string)
		r.county.Look(func(reader protocol.Reader) error {
			claimed, err := payment.DiagnosisCode(reader, code)
			if !strings.HasPrefix(claimed, line[:3]) {
				t.Errorf("%s: the note has %q, which is claimed as %q", strings.TrimSpace(line), code, claimed)
			}
			return err
		})
	}
}

// insure gives the county a simulated insurer and its codes. await runs the connector until a condition holds.
func (r *renewal) insure() (await func(what string, done func() bool)) {
	platform, err := insurer.Open("secret", "")
	r.must(err)
	platform.Now = r.Now
	server := httptest.NewServer(platform)
	r.t.Cleanup(server.Close)
	national, err := nhsa.New(nhsa.Config{
		URL: server.URL + insurer.Path, Account: insurer.Account, Secret: "file", Area: insurer.Area, System: "01",
		Institution: "H99010100001", InstitutionName: "County Hospital", MAC: "02-00-00-00-00-01", IP: "127.0.0.1",
	}, func(string) ([]byte, error) { return []byte("secret"), nil })
	r.must(err)

	r.county.Seed(payment.SettingsRef, "", &payment.Settings{National: true})
	r.county.Seed(care.UseKind.Ref(payment.Insurer), "", &care.Use{Terms: []care.Term{{Since: r.Now(), Until: "2099-01-01"}}})
	r.do(r.county, caretest.Staff("f1", care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeInstitution, Own: "v01", Code: "H99010100002"},
		{Type: payment.CodeStaff, Own: string(doctor.ID), Code: "D990101000001"},
		{Type: payment.CodeMedicine, Own: "amlodipine", Code: "XC08CAA067A001010100001"},
	}})
	var person care.Person
	r.station.Look(func(reader protocol.Reader) (err error) {
		person, _, err = care.Read(reader, care.ResidentKind, patient.ID)
		return err
	})
	person.Document = care.Document{Type: "01", Number: "990101195503070028"}
	r.station.Seed(care.ResidentKind.Ref(patient.ID), patient.ID, &person)
	r.Settle()

	c := connector.New(connector.Config{
		National: national, Engine: r.county.Engine, Store: r.county.Model, Roster: serviceregistry.Services(), Now: r.Now,
		Log: slog.New(slog.DiscardHandler),
	})
	return func(what string, done func() bool) {
		r.t.Helper()
		for turn := 0; !done(); turn++ {
			if turn == 20 {
				r.t.Fatalf("no %s", what)
			}
			ctx, cancel := context.WithTimeout(r.t.Context(), time.Second) // the test world is not for concurrent use
			c.Run(ctx)
			cancel()
			r.Settle()
		}
	}
}

func TestAnOnlineRenewalIsSettledByInsuranceAtTheKiosk(t *testing.T) {
	r := newRenewal(t, renewalAccepted)
	await := r.insure()
	r.must(r.decide(form{"conditions": []string{"I10", "E11"}}))
	drafted := r.draftedNote()
	r.must(r.try(doctor, "consult.note", conclusion(r.id), form{"diagnosis": drafted["diagnosis"], "code": drafted["code"]}))
	r.stage = renewalNoted
	r.advance(renewalReviewed)
	r.do(r.station, patient, prescription.Choose, form{"prescription": r.rx, "place": "v01"})

	order := care.OrderID(chart.PrescriptionKind.Ref(r.rx))
	page := func() payment.OrderPage {
		return caretest.Show[payment.OrderPage](r.station, patient, "payment.order", form{"order": order})
	}
	if p := page(); len(p.Methods(9).Items) != 1 {
		t.Fatalf("the kiosk offers %+v, and says %q", p.Methods(9).Items, p.Status.Text)
	}
	claim := r.do(r.station, patient, "payment.start", form{"order": order, "shown": 500, "method": billing.PayInsurance})
	await("estimate", func() bool { return len(page().Insurance.Estimate.Rows) > 0 })
	r.do(r.station, patient, "payment.confirm-insurance", form{"order": order, "payment": claim})
	await("settlement", func() bool { return len(page().Entries.Rows) > 0 })
	if due := page().Due; due > 0 {
		r.do(r.station, villageDoctor, "payment.cash", form{"order": order, "shown": due})
	}
	if next := page().Back; next == nil || next.Href != "/prescription/read/"+string(r.rx) {
		t.Errorf("the paid order leads to %+v, want the page with the pickup code", next)
	}
}
