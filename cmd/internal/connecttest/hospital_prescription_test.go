package connecttest

import (
	"encoding/base64"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
)

// prescribe writes a prescription that a pharmacist reviewed, or one that nobody has.
func (c *county) prescribe(id care.ID, diagnosis string, state medicationrequest.State) {
	c.t.Helper()
	whom := c.person(0)
	put := func(ref protocol.Ref, record any) protocol.Change {
		order := protocol.Order{Actor: physician, Action: "signature.sign", Purpose: care.ForCare, Lane: protocol.Clinical}
		change, err := c.Model.Do(c.t.Context(), order, func(tx protocol.Tx) error {
			draft := protocol.Draft{Ref: ref, Subject: whom}
			if diagnosis == "艾滋病" && ref.Kind == chart.KindPrescription {
				draft.Class = protocol.ClassSensitive
			}
			_, err := care.Write(tx, care.As[any](draft.Ref.Kind), draft, &record)
			return err
		})
		if err != nil {
			c.t.Fatal(err)
		}
		return change
	}
	now := c.world.Now()
	p := chart.Prescription{Person: whom, Site: "county", By: physician.ID, At: now, Diagnosis: diagnosis, Lines: []chart.PrescriptionLine{
		{Dosage: chart.Dosage{Medicine: "metformin-500", Dose: "0.5", Route: "1", Often: "bid", Days: 7}, Name: "盐酸二甲双胍片", Strength: "0.5g", Unit: "g", Packs: 1, Fen: 380}}}
	signed := put(chart.PrescriptionKind.Ref(id), &p)
	put(protocol.Ref{Kind: medicationrequest.KindReview, ID: id}, &medicationrequest.Review{Person: p.Person, By: p.By, Site: p.Site, Revision: signed.Rev(0).String(), State: state, Signed: now, At: now, Until: p.Until(),
		Reviewer: "y01", Code: "0123456789ABCDEF"})
}

// What a pharmacist has reviewed stands in the hospital's records as a note does, once; nothing else of it goes there.
func TestAReviewedPrescriptionStandsInTheHospitalsRecords(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	c.prescribe("rx1", "2型糖尿病", medicationrequest.Sent)
	c.prescribe("rx2", "艾滋病", medicationrequest.Good)
	c.prescribe("rx3", "2型糖尿病", medicationrequest.Good)
	defer c.file(h)()
	c.until("the prescription is filed", func() bool { return len(h.Documents()) > 0 })
	docs := h.Documents()
	if len(docs) != 1 || docs[0].Type != "C0004" || docs[0].Author != string(physician.ID) || !strings.Contains(docs[0].Says["DE08.50.022.00"], "每次 0.5 g，每天 2 次，7 天") {
		t.Fatalf("the hospital has %+v", docs)
	}
	whole, err := base64.StdEncoding.DecodeString(docs[0].Whole)
	if err != nil || !strings.Contains(string(whole), "substanceAdministration") || !strings.Contains(string(whole), "处方审核药剂师") {
		t.Errorf("the shared document is %s, %v", whole, err)
	}
}
