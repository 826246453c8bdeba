package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
)

// discharge06 is a document in the form of release 0.6: no time of arrival, no sentences, a stop that was read from
// prose, and a course whose dose stayed text because its strength is not in the catalogue.
const discharge06 = `{"person":"p1","type":"discharge","issuer":"示范县医院","at":%[1]q,"changed":%[1]q,
	"text":"过敏史：青霉素\n出院诊断：冠心病\n出院医嘱：停用华法林；阿司匹林肠溶片 100mg qd；头孢克肟胶囊 50mg*12粒 2粒 bid 共5天",
	"facts":[
	{"fact":"allergy","name":"青霉素"},
	{"fact":"condition","name":"冠心病"},
	{"fact":"medicine","name":"华法林","stop":true},
	{"fact":"medicine","name":"阿司匹林肠溶片","dosage":{"medicine":"aspirin","dose":100,"route":"1","often":"qd","days":0}},
	{"fact":"medicine","name":"头孢克肟胶囊","detail":"50mg*12粒 2粒 bid 共5天",
		"dosage":{"medicine":"","route":"","often":"bid","days":5}}]}`

func TestDischargeStoredByRelease06OpensWhole(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	c.Advance(time.Hour)
	var stored documentreference.HospitalDocument
	if err := protocol.Decode(fmt.Appendf(nil, discharge06, c.Now().Format(time.RFC3339)), &stored); err != nil {
		t.Fatal(err)
	}
	c.County().Seed(protocol.Ref{Kind: documentreference.KindHospitalDocument, ID: "h1"}, "p1", &stored)
	c.Advance(time.Minute)
	c.Settle()

	if e := c.entry("青霉素"); e.Fact != summary.Allergy || !e.Holds() {
		t.Errorf("allergy: %+v", e.Statement)
	}
	if e := c.entry("冠心病"); e.Fact != summary.Condition || !e.Holds() {
		t.Errorf("diagnosis: %+v", e.Statement)
	}
	if c.entry(warfarin).ReportedStop == nil {
		t.Error("the stop is lost")
	}
	e := c.entry(aspirin)
	if o := e.Order; o.Medicine != "aspirin" || o.Dose != "100" || o.Often != "qd" {
		t.Errorf("order: %+v", o)
	}
	// A doctor's stored decision names the statement by this ID.
	if want := summary.DerivedID("h1", "medicine", aspirin, "", "", "100", "qd"); e.ID != want {
		t.Errorf("the order has the ID %s, want %s", e.ID, want)
	}
	if e := c.entry("头孢克肟"); !strings.Contains(e.Passage, "2粒 bid 共5天") {
		t.Errorf("the course is shown as %q", e.Passage)
	}
	shows(t, c.shown(adoptHospital), "青霉素", "冠心病", "医院让停用", aspirin, "2粒 bid 共5天")

	c.Advance(7 * 24 * time.Hour)
	if e := c.entry("头孢克肟"); e.Status != summary.Completed {
		t.Errorf("a week after %s, the course of five days is %s", stored.At.In(care.Zone), e.Status)
	}
}
