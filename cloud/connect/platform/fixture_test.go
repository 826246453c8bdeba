package platform_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

var visitTime = time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone)

// fixture is a county whose platforms are called in memory, in fake time.
type fixture struct {
	*caretest.Site
	t        *testing.T
	hospital care.ID
}

func inBubble(t *testing.T, name string, test func(f fixture)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(fixture{county(t), t, "c1"}) }) })
}

type inMemory struct{ http.Handler }

func (h inMemory) RoundTrip(r *http.Request) (_ *http.Response, err error) {
	defer func() {
		if recover() != nil {
			err = io.ErrUnexpectedEOF
		}
	}()
	w := httptest.NewRecorder()
	if h.ServeHTTP(w, r); r.Context().Err() != nil {
		return nil, r.Context().Err()
	}
	return w.Result(), nil
}

type reachable struct{ *platform.Platform }

func (reachable) Reach(context.Context) error { return nil }

func (f fixture) join(name string, peer http.Handler, m platform.Mapping) {
	c := platform.Config{
		ID: name, URL: "http://127.0.0.1/", Sender: "XIANGYI-01", Receiver: "PLATFORM", Organisation: f.hospital, Mapping: &m,
		Road: inMemory{peer}, Now: func() time.Time { return visitTime },
	}
	if err := c.Check(); err != nil {
		f.t.Fatal(err)
	}
	quiet := slog.New(slog.DiscardHandler)
	l := &connect.Loop{Engine: f.Engine, Store: f.Model, Now: time.Now, Log: quiet, Connector: reachable{platform.New(c)}}
	go func() { _ = l.Run(f.t.Context()) }()
	synctest.Wait()
}

func (f fixture) put(kind protocol.Kind, id care.ID, v any) {
	f.Seed(protocol.Ref{Kind: kind, ID: id}, "p1", v)
	synctest.Wait()
}

func (f fixture) note(id, person care.ID, plan string) {
	f.Seed(protocol.Ref{Kind: chart.KindVisitNote, ID: id}, person, &chart.Note{Person: person, By: "d01", At: visitTime,
		NoteText: chart.NoteText{Complaint: "咳嗽", Illness: "三天", Allergies: "无", Diagnosis: "感冒", Code: "J06.9", Plan: plan}})
	f.sign(id)
}

func (f fixture) sign(note care.ID) {
	synctest.Wait()
	f.SignNote(note)
	synctest.Wait()
}

func (f fixture) receipts(kind protocol.Kind, id care.ID) (all []care.Delivery) {
	f.Look(func(r protocol.Reader) (err error) {
		all, err = care.Deliveries(r, protocol.Ref{Kind: kind, ID: id})
		return err
	})
	return all
}

// expect compares a patient's documents at a platform; "+" marks a replacement and "-" a withdrawal.
func (f fixture) expect(p *region.Platform, patient, want string) {
	f.t.Helper()
	var got []string
	for _, m := range p.Filed() {
		switch {
		case m.Patient != patient || m.Type == "":
		case strings.Contains(string(m.Document), "已作废"):
			got = append(got, "-"+m.Type)
		case m.Replaces != "":
			got = append(got, "+"+m.Type)
		default:
			got = append(got, m.Type)
		}
	}
	if strings.Join(got, " ") != want {
		f.t.Errorf("the platform has %v of %s, want %s", got, patient, want)
	}
}

func resident(phone string) *care.Person {
	return &care.Person{Name: "石大妹", Sex: "2", Birth: "1950-03-07", Ethnic: "01", Phone: phone, Address: "青石村 1 组",
		Document: care.Document{Type: care.DocumentCard, Number: "990101195003071028"}}
}

func (f fixture) prescribe() {
	f.Seed(chart.MedicineKind.Ref("m1"), "", &chart.Medicine{Form: "01"})
	f.put(chart.KindPrescription, "rx1", &chart.Prescription{Person: "p1", By: "d01", Note: "n1", At: visitTime,
		Diagnosis: "2型糖尿病", Code: "E11.9", Lines: []chart.PrescriptionLine{{Name: "盐酸二甲双胍片", Strength: "0.5g", Unit: "g",
			Packs: 1, PerPack: 20, Piece: "片", Fen: 380, Dosage: chart.Dosage{Medicine: "m1", Dose: "0.5", Often: "bid", Route: "1", Days: 7}}}})
	f.review()
}

func (f fixture) review() {
	review := medicationrequest.Review{Person: "p1", Reviewer: "y01", At: visitTime, Code: "0123456789ABCDEF"}
	f.Look(func(r protocol.Reader) error {
		rec, err := r.Get(protocol.Ref{Kind: chart.KindPrescription, ID: "rx1"})
		review.Revision = rec.Head().String()
		return err
	})
	for _, review.State = range []medicationrequest.State{medicationrequest.Sent, medicationrequest.Good} {
		f.put(medicationrequest.KindReview, "rx1", &review)
	}
}

func (f fixture) report(category diagnosticreport.Category, status diagnosticreport.Status) {
	c := diagnosticreport.Content{Source: "c1", Number: "R-01", Category: category, Title: "血脂", Issued: visitTime,
		Issuer: "示范县人民医院", Reviewer: "J07", ReviewerName: "邬示例", Status: status, Conclusion: "建议复查",
		Items: []diagnosticreport.Item{{Code: "TG", Name: "甘油三酯", Value: "2.90", Unit: "mmol/L", Range: "0.4-1.7", Flag: diagnosticreport.High}}}
	if category == diagnosticreport.Imaging {
		c.Title, c.Items = "胸部正位片", nil
	}
	f.put(diagnosticreport.KindReport, care.ID(category), &diagnosticreport.Report{Person: "p1", Content: c, Received: visitTime})
}

func (f fixture) consultation() {
	c := consultation.Case{ID: "case1", Person: "p1", By: "d01", Type: consultation.Teleconsult, Organisation: "c1", At: visitTime, Accepted: visitTime}
	f.put(consultation.KindCase, c.ID, &c)
	v := consult.Invitation{Inviting: "青石村卫生站", Invited: "示范县人民医院"}
	v.Illness, v.Diagnosis, v.Purpose, v.Treatment = "头晕一周", "高血压", "调整用药", "已服降压药"
	f.put(consult.KindInvitation, c.ID, &v)
	f.put(consult.KindOpinion, c.ID, &consult.Opinion{Person: "p1", By: "d01", At: visitTime, OpinionText: consult.OpinionText{Plan: "限盐 <5 g"}})
	c.Signed = visitTime
	f.put(consultation.KindCase, c.ID, &c)
	c.State = consultation.Closed
	f.put(consultation.KindCase, c.ID, &c)
}

func (f fixture) refer(states ...referral.State) {
	letter := referral.Letter{By: "d01", At: visitTime, Sender: "青石村卫生站", Recipient: "示范县人民医院 内科",
		Request: referral.Request{Diagnosis: "咳嗽待查", Illness: "咳嗽三周", Reason: "需要胸片",
			Allergies: "青霉素（皮疹）", Medicines: "氨氯地平片 5mg 每天 1 次"}, Stated: true}
	letter.Person = "p1"
	f.put(referral.KindLetter, "ref1", &letter)
	f.put(referral.KindSummary, "ref1", &referral.Summary{Person: "p1", Findings: referral.Findings{Diagnosis: "支气管炎"}})
	for _, s := range states {
		f.put(referral.KindProgress, "ref1", &referral.Progress{ID: "ref1", Person: "p1", State: s, At: visitTime})
	}
}

func (f fixture) followUp(voided string) {
	f.put(followup.KindVisit, "fu1", &followup.Visit{By: "d01", At: visitTime, Voided: voided,
		Findings: followup.Findings{Person: "p1", Date: "2030-01-07", Mode: "home", Symptoms: []string{"none"},
			Measurements: followup.Measurements{Systolic: "132", Diastolic: "80"}},
		Drugs: []followup.Drug{{Name: "氨氯地平", Dose: "5 mg", Frequency: "每日1次"}},
		Outcomes: []followup.Outcome{{Condition: followup.Hypertension, Class: followup.Controlled, Next: "2030-04-07"},
			{Condition: followup.Diabetes, Class: followup.Unassessed, Next: "2030-01-21"}}})
}
