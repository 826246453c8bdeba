package connecttest

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
)

func TestEarlierVersionsStayAsTheyWere(t *testing.T) {
	c := setUp(t).newReceiver()
	for _, follow := range []func(){c.followDiagnoses, c.followReturns, c.followSkinTest} {
		follow()
	}
	if len(c.versions) < 20 {
		t.Fatalf("the receiver saw only %d versions", len(c.versions))
	}
	for path, line := range c.versions {
		if got := c.expect(c.client, 200, path); strings.TrimSpace(got) != strings.TrimSpace(line) {
			t.Errorf("%s was %s, and now is %s", path, line, got)
		}
	}
}

func TestSummaryResourcesHaveNoEarlierVersions(t *testing.T) {
	f := setUp(t)
	c := f.approve(f.register("allergies", "", "allergies"), care.ByDuty)
	person := f.resident("allergic")
	f.do(f.station, villageDoctor, "record.state-allergy", form{"person": person, "allergen": "布洛芬"})
	first := f.search(c, 1, "AllergyIntolerance?code=ibuprofen")[0]
	f.note(person, "咽炎", "J02.9")
	f.expect(c, 404, first.path()+"/_history/"+first.Meta.VersionID)
	f.expect(c, 200, first.path()+"/_history/"+f.search(c, 1, first.path()+"/_history")[0].Meta.VersionID)
}

// The county has the visit and the urgent announcement, while the protected revision is still in the station's backlog.
func TestVisitIsWithheldWhileItsProtectionIsOnItsWay(t *testing.T) {
	c := setUp(t).newReceiver()
	person := c.resident("outage")
	note := c.note(person, "皮炎", "L30.9")
	handout := c.prescribe(caretest.Resident(person), note)
	order := read[medicationdispense.Handout](c.fixture, protocol.Ref{Kind: medicationdispense.KindHandout, ID: handout}).Prescription
	c.station.Cut()
	c.protect(note)
	var announcement protocol.Record
	c.station.Look(func(r protocol.Reader) (err error) {
		announcement, err = r.Get(disclosure.AnnouncementRef(note))
		return err
	})
	c.county.Seed(announcement.Ref, person, new(care.DecodeOrZero[chart.NoteProtection](announcement.Head().Value)))

	c.search(c.client, 0, "Condition?code=L30.9")
	c.search(c.client, 1, "MedicationRequest") // the fixture's own
	c.search(c.client, 1, "MedicationDispense")
	rows := c.regulatorRows()
	c.contains(rows["records"]+rows["prescriptions"], "!"+string(note), "!"+string(order))
	c.county.Look(func(r protocol.Reader) error {
		for _, ref := range []protocol.Ref{chart.VisitNoteKind.Ref(note), {Kind: medicationrequest.KindReview, ID: order}} {
			d, err := disclosure.Decide(r, disclosure.Recipient{ID: care.Platform}, disclosure.Record{Ref: ref, Subject: person})
			if err != nil || d.Reason != "protected" {
				t.Errorf("%s: %+v, %v", ref.Kind, d, err)
			}
		}
		return nil
	})

	c.station.Restore()
	c.Settle()
	c.county.Look(func(r protocol.Reader) error {
		announced, err := disclosure.ProtectionAnnounced(r, chart.VisitNoteKind.Ref(note))
		if announced {
			t.Error("the announcement outlasts the protection's arrival, and would defeat a release")
		}
		return err
	})
}
