package connecttest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
)

func (f *fixture) testGrants() {
	minimal := f.approve(f.register("minimal", "", "diseases records prescriptions conversations"), care.ByDuty)
	all, _ := f.export(minimal, "$export")
	f.contains(all, "E78.5", "Practitioner/", "!Patient/", "!低盐饮食", "!高脂血症", "!amlodipine", "!/media/")
	f.search(minimal, 0, "MedicationRequest?code=amlodipine-5")
	for _, request := range []string{"Patient", "Media/_history", "Encounter?patient=x", "$export?_type=Observation"} {
		f.expect(minimal, 403, request)
	}
	all, _ = f.export(f.drugsClient(), "$export")
	f.contains(all, "amlodipine", "Patient/", "!Practitioner/", "!Organization/")
	f.contains(f.expect(f.demo, 200, "MedicationDispense"), "amlodipine", "!reference")

	minimal.Scope = "system/Condition.read system/Encounter.rs?status=planned"
	f.search(f.signIn(minimal), 1, "Condition?code=E78.5")
	f.expect(minimal, 403, "Encounter")
	f.expect(minimal, 403, "Subscription")
}

func (f *fixture) drugsClient() *fhirclient.Client {
	grants := "patients drugs prescriptions records diseases results conversations recordings"
	return f.approve(f.register("drugs", "", grants), care.ByDuty)
}

func (f *fixture) testAssertions() {
	c, ctx := *f.demo, f.t.Context()
	used := c.Claims(f.Now())
	f.must(c.Assert(ctx, used))
	for _, change := range []form{
		used, {"iss": "nobody"}, {"sub": "other"}, {"aud": c.Origin}, {"jti": ""}, {"exp": nil},
		{"exp": f.Now().Add(-time.Minute).Unix()}, {"exp": f.Now().Add(time.Hour).Unix()},
	} {
		claims := c.Claims(f.Now())
		maps.Copy(claims, change)
		f.contains(fmt.Sprint(change, c.Assert(ctx, claims)), "invalid_client")
	}
	c.Key, _, _ = fhirclient.NewKey()
	f.contains(fmt.Sprint(c.Assert(ctx, c.Claims(f.Now()))), "invalid_client")
	f.expect(&c, 401, "Patient")
	f.Advance(5 * time.Minute)
	f.expect(f.demo, 401, "Patient")
}

func (f *fixture) testRevocation() {
	c := f.register("revoked", "", "staff")
	f.contains(fmt.Sprint(c.Assert(f.t.Context(), c.Claims(f.Now()))), "unauthorized_client")
	f.expect(f.approve(c, care.ByDuty), 200, "Practitioner")
	f.do(f.county, supervisor, "privacy.end", form{"use": subscribers.ClientPartner(c.ID), "words": "对方已经删除"})
	f.contains(f.expect(c, 403, "Practitioner"), "partner-ended")
	if got := f.lastChange(); got.Code != "partner-ended" || got.Actor.ID != "fhir.revoked" {
		f.t.Errorf("the denial is on record as %+v", got)
	}
	f.do(f.county, officer, "subscribers.fhir-revoke", form{"name": c.ID})
	f.expect(c, 401, "Practitioner")
	f.contains(fmt.Sprint(c.Assert(f.t.Context(), c.Claims(f.Now()))), "invalid_client", "was stopped")
}

func (f *fixture) testAudit() {
	f.search(f.demo, 1, "Patient")
	if got := f.lastChange(); got.Action != subscribers.Disclose || got.Actor.ID != "fhir.demo" || got.Subject == "" {
		f.t.Errorf("the search is on record as %+v", got)
	}
	f.county.Look(func(r protocol.Reader) error {
		var all []care.Share
		for _, list := range care.Contributions[care.Disclosures](serviceregistry.Services()) {
			some, err := list(r, f.Now(), f.Now().Add(time.Second))
			f.must(err)
			all = slices.Concat(all, some)
		}
		f.contains(fmt.Sprint(all), "示例省监管平台 FHIR search Patient")
		return nil
	})
}

// withdraws checks that an act takes a resource out of every interaction, and that the next export says so.
func (f *fixture) withdraws(c *fhirclient.Client, search string, act func()) {
	f.t.Helper()
	r := f.search(c, 1, search)[0]
	_, since := f.export(c, "$export?_type=Media")
	act()
	f.search(c, 0, search)
	f.expect(c, 410, r.path())
	f.expect(c, 410, r.path()+"/_history/"+r.Meta.VersionID)
	f.contains(f.expect(c, 200, r.path()+"/_history"), "DELETE", `!"resource"`)
	changes, _ := f.export(c, "$export?_since="+since)
	f.contains(changes, `"DELETE","url":"`+r.path(), `!"id":"`+r.ID)
	f.checkCounts(c, "$export?_since="+since)
}

func (f *fixture) testLockedRecords() {
	person := f.resident("locked")
	note := f.note(person, "皮炎", "L30.9")
	f.prescribe(caretest.Resident(person), note)
	f.search(f.demo, 2, "MedicationDispense")
	_, since := f.export(f.demo, "$export?_type=Media")
	f.note(person, "艾滋病", "B24")
	if changes, _ := f.export(f.demo, "$export?_since="+since); changes != "" {
		f.t.Errorf("a locked note shows as %s", changes)
	}
	f.withdraws(f.demo, "Condition?code=L30.9", func() { f.protect(note) })
	f.search(f.demo, 1, "MedicationDispense")
}

func (f *fixture) protect(note care.ID) {
	in := record.ProtectionInput{Note: note}
	f.station.Look(func(r protocol.Reader) error {
		heads, err := r.Heads(chart.VisitNoteKind.Ref(note))
		in.Revision = heads[0].String()
		return err
	})
	f.do(f.station, villageDoctor, "record.protect", in)
}

func (f *fixture) testConsent() {
	person, duplicate := f.resident("consent"), f.resident("duplicate")
	f.note(person, "咽炎", "J02.9")
	f.note(duplicate, "喉炎", "J04.0")
	f.do(f.station, villageDoctor, "identity.same", identity.Two{Person: person, Other: duplicate})
	for _, search := range []string{"Condition?code=J02.9", "Condition?code=J04.0"} {
		f.withdraws(f.demo, search, func() {
			in := identity.Withdrawal{Person: person, Purpose: care.ConsentHealth}
			f.do(f.station, caretest.Resident(person), "identity.withdraw", in)
		})
		f.consent(person, care.ConsentHealth)
	}
	byConsent := f.approve(f.register("by-consent", "", "diseases"), care.Ground(care.ConsentNotice))
	f.search(byConsent, 0, "Condition")
	f.withdraws(f.demo, "Condition?code=J02.9", func() {
		ask := privacy.Asking{Person: person, About: datarequest.Erase, Words: "都删掉"}
		request := f.do(f.station, caretest.Resident(person), "privacy.ask", ask)
		f.do(f.station, villageDoctor, "privacy.answer", privacy.Reply{Request: request, Granted: true, Answer: "只依法保存"})
	})
}

func (f *fixture) testErasure() {
	f.At(f.Now().AddDate(3, 2, 0))
	f.withdraws(f.approve(f.register("years-later", "", "recordings"), care.ByDuty), "Media", f.Chores)
}

func TestProtectingAConsultationLeavesOtherRecordingsAlone(t *testing.T) {
	f := setUp(t)
	person := f.resident("recorded")
	blob := care.Blob{Ref: strings.Repeat("cd", 32), Type: "video/webm", Size: 1}
	seed := func(kind protocol.Kind, id care.ID, v any) {
		f.county.Seed(protocol.Ref{Kind: kind, ID: id}, person, v)
	}
	recorded := func(id care.ID) {
		seed(consultation.KindCase, id, &consultation.Case{Person: person, At: f.Now()})
		seed(consult.KindCallConsent, "consent-"+id, &consult.CallConsent{Case: id, By: countyDoctor.ID, At: f.Now()})
		segment := consult.CallSegment{Call: "call-" + id, Consent: "consent-" + id, Start: f.Now(), Blob: blob}
		seed(consult.KindCallSegment, segment.ID(), &segment)
	}
	byNote := f.note(person, "皮炎", "L30.9")
	for _, id := range []care.ID{"kept", byNote, "by-message"} {
		recorded(id)
	}
	lockedMessage := func() {
		order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
		_, err := f.county.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
			draft := protocol.Draft{Ref: protocol.Ref{Kind: consult.KindEntry, ID: "e1"}, Subject: person, Class: protocol.ClassSensitive}
			_, err := care.Write(tx, consult.EntryKind, draft, &consult.Entry{Case: "by-message", At: f.Now()})
			return err
		})
		f.must(err)
	}
	for _, protect := range []func(){func() { f.protect(byNote) }, lockedMessage} {
		_, since := f.export(f.demo, "$export?_type=Media")
		protect()
		changes, _ := f.export(f.demo, "$export?_type=Media&_since="+since)
		if strings.Count(changes, "\n") != 1 || !strings.Contains(changes, `"DELETE","url":"Media/`) {
			t.Errorf("want one deletion, got %s", changes)
		}
	}
}

func TestUnlabelledPrescriptionOfAProtectedMedicineIsNotServed(t *testing.T) {
	f := setUp(t)
	person := f.resident("unlabelled")
	handout := f.prescribe(caretest.Resident(person), f.note(person, "皮炎", "L30.9"))
	f.search(f.demo, 2, "MedicationRequest")
	ref := chart.PrescriptionKind.Ref(read[medicationdispense.Handout](f, protocol.Ref{Kind: medicationdispense.KindHandout, ID: handout}).Prescription)
	p := read[chart.Prescription](f, ref)
	p.Lines[0].Name = "依非韦伦片"
	f.county.Seed(ref, person, &p) // stores no label
	f.search(f.demo, 1, "MedicationRequest")
	f.search(f.demo, 1, "MedicationDispense")
	all, _ := f.export(f.drugsClient(), "$export")
	f.contains(all, "!依非韦伦")
}
