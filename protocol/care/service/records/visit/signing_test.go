package visit_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/pinyin"
)

func batchOf(p visit.Page) *signature.Batch { return p.Signing.(*signature.Batch) }

func formOf(hidden []screen.Hidden) url.Values {
	form := url.Values{}
	for _, h := range hidden {
		form.Add(h.Name, h.Value)
	}
	return form
}

// pressSign submits the signing form as a browser does, with the value of its button.
func (c *clinic) pressSign(b *signature.Batch) error {
	form := formOf(b.Hidden)
	form.Set("password.text", password)
	if b.Further.Also != "" {
		form.Add("also", b.Further.Also)
	}
	_, err := c.submit("signature.sign", form.Encode())
	return err
}

func (c *clinic) reviewOf(id care.ID) (review medicationrequest.Review) {
	c.station.Look(func(r protocol.Reader) (err error) {
		review, err = care.ReadOrNone(r, medicationrequest.ReviewKind, id)
		return err
	})
	return review
}

func (c *clinic) signaturePage(id care.ID) signature.RecordPage {
	return caretest.Show[signature.RecordPage](c.station, doctor, "signature.record", map[string]any{"kind": "prescription", "id": id})
}

func TestOnePasswordSignsNoteMedicinesHerbsAndExcess(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + "&rx.why=行动不便" + line(1, "盐酸氨溴索片", 30, 14))
	c.formula(page.Note, "痰核", "甘草 4g，海藻 4g", "经验用药")
	page = c.visitPage(page.Note)
	batch := batchOf(page)
	shows(t, fmt.Sprint(batch.Further.Reasons), "盐酸氨溴索片 {用药 %d 天，超过 %d 天 [14 7]}", "十八反")
	c.must(c.pressSign(batch))
	for _, ref := range page.Orders.Records() {
		if review := c.reviewOf(ref.ID); review.State != medicationrequest.Sent || review.Again.IsZero() {
			t.Errorf("after one password: %+v", review)
		}
	}
	if left := batchOf(c.visitPage(page.Note)); len(page.Orders.Records()) != 2 || len(left.Contents) > 0 || left.Blocked != nil {
		t.Errorf("still to sign: %+v", left)
	}
}

func TestAnExcessIsNotSignedWithoutItsButton(t *testing.T) {
	c := orderClinic(t)
	page := c.review(noAllergy + "&rx.why=行动不便" + line(1, "盐酸氨溴索片", 30, 14))
	for _, want := range []medicationrequest.State{medicationrequest.Second, medicationrequest.Sent} {
		batch := batchOf(c.visitPage(page.Note))
		batch.Further.Also = ""
		c.must(c.pressSign(batch))
		if got := c.reviewOf(orderForm(page).ID).State; got != want {
			t.Fatalf("state %s, want %s", got, want)
		}
	}
}

func TestPrescriptionsOfTwoPatientsAreNotSignedTogether(t *testing.T) {
	c := orderClinic(t)
	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	batch := batchOf(c.review(noAllergy + line(1, "盐酸氨溴索片", 30, 3)))
	other := orderForm(c.review("person=p2&" + noAllergy + line(1, "盐酸氨溴索片", 30, 3)))
	batch.Further.Also = fmt.Sprintf("prescription %s %s prescriber", other.ID, other.Revision)
	shows(t, fmt.Sprint(c.pressSign(batch)), "batch")
}

func TestOnlyAStableRefillIsNoExcess(t *testing.T) {
	for _, tt := range []struct {
		name       string
		firstDays  int
		antibiotic string
		fields     string
		excess     bool
	}{
		{name: "as before", firstDays: 28},
		{name: "twelve weeks after four", firstDays: 28, fields: "&rx.days=84"},
		{name: "four weeks after two", firstDays: 14, fields: "&rx.days=28"},
		{name: "twelve weeks after two", firstDays: 14, fields: "&rx.days=84", excess: true},
		{name: "a short course", firstDays: 10, excess: true},
		{name: "another diagnosis", firstDays: 28, fields: "&diagnosis=头痛", excess: true},
		{name: "an emergency", firstDays: 28, fields: "&rx.urgent=true", excess: true},
		{name: "an antibiotic", firstDays: 28, antibiotic: "1", excess: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := newClinic(t)
			c.County().Seed(chart.MedicineKind.Ref("sample"), "", &chart.Medicine{
				Generic:     "样例片",
				Strength:    "5mg",
				Unit:        "mg",
				Piece:       "片",
				Each:        "5",
				Pack:        14,
				Ingredients: []string{"amlodipine"},
				Routes:      []string{"1"},
				Antibiotic:  tt.antibiotic,
				Keys:        pinyin.Index("样例片"),
			})
			c.Settle()
			c.approved("rx.why=病情稳定" + line(1, "样例片", 5, tt.firstDays))
			page := c.review("rx.renew=" + url.QueryEscape(c.renewable()[0].Key) + tt.fields)
			no := batchOf(page).Blocked // without an excess, only the certificate is missing
			if asks := no.Code == "reason-missing"; asks != tt.excess {
				t.Errorf("blocked by %s", no.Code)
			}
		})
	}
}

func TestARefillShowsWhatIsLeftAndTakesOneSignature(t *testing.T) {
	c := newClinic(t)
	c.longTerm()
	c.certify()
	shows(t, c.get(care.Desk, doctor, "/visit/new/p1"), "还够 3 天")
	page := c.review("rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	rx := orderForm(page)
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(rx.ID)), "上次的药还够 3 天", "慢性病长期用药，续开原处方")
	c.signVisit(page.Note)
	if got, offered := c.reviewOf(rx.ID).State, c.signaturePage(rx.ID).Senses; got != medicationrequest.Sent || len(offered) > 0 {
		t.Fatalf("state %s, and the page offers %v", got, offered)
	}
	second := formOf(batchOf(page).Hidden)
	second.Del("also")
	second.Set("as", prescription.AsOver)
	_, err := c.submit("signature.sign", second.Encode()+"&password.text="+password)
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "no-second" {
		t.Errorf("a second signature: %v", err)
	}
}

// storeDraft stores a draft of p1 without terms, which the order form would not save.
func (c *clinic) storeDraft(note care.ID, lines ...chart.PrescriptionLine) care.ID {
	c.station.Seed(chart.PrescriptionKind.Ref("half"), "p1", &chart.Prescription{
		Person: "p1", Site: "v01", By: doctor.ID, Note: note, At: c.Now(), Diagnosis: "原发性高血压", Lines: lines,
	})
	return "half"
}

func TestTheSigningPageAsksForAllThatIsMissing(t *testing.T) {
	c := orderClinic(t)
	note, err := c.write(noAllergy)
	c.must(err)
	id := c.storeDraft(note, chart.PrescriptionLine{Dosage: caretest.Daily("amlodipine", "5", 84), Name: "苯磺酸氨氯地平片", Unit: "mg", Packs: 6})
	path := "/signature/of/prescription/" + string(id)
	shows(t, c.get(care.Desk, doctor, path), "请说明本人是不是在面前", `name="where"`, `name="asked"`, `name="why"`, "!不用再次签名")
	_, err = c.submit("prescription.settle", formOf(c.signaturePage(id).Completion.Hidden).Encode()+"&where=here&asked=true")
	c.must(err)
	shows(t, c.get(care.Desk, doctor, path), "用药超过 7 天，请写明原因", "!今天问过了", "!签名密码")
	_, err = c.submit("prescription.settle", formOf(c.signaturePage(id).Completion.Hidden).Encode()+"&why=病情稳定")
	c.must(err)
	shows(t, c.get(care.Desk, doctor, path), "签名密码", "用药 84 天，超过 7 天", `name="next" value="/prescription/sheet/`)
}

func (c *clinic) addAmbroxolInjection() {
	c.County().Seed(chart.MedicineKind.Ref("ambroxol-iv"), "", &chart.Medicine{
		Generic:     "盐酸氨溴索注射液",
		Strength:    "15mg",
		Form:        "16",
		Unit:        "mg",
		Piece:       "支",
		Each:        "15",
		Pack:        1,
		Ingredients: []string{"ambroxol"},
		Routes:      []string{"404"},
		Keys:        pinyin.Index("盐酸氨溴索注射液"),
	})
	c.Settle()
}

func TestARenewedDripKeepsItsGroupAndRate(t *testing.T) {
	c := orderClinic(t)
	c.addAmbroxolInjection()
	c.approved(noAllergy + "&rx.bag1.2.medicine=盐酸氨溴索注射液&rx.bag1.2.dose=15" + penicillinBag)
	_, err := c.write(noAllergy + "&rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	if no, refused := protocol.AsRefusal(err); !refused || !strings.Contains(no.Words, "溶媒") {
		t.Errorf("renewing the fluid alone: %v", err)
	}
	fields := noAllergy + "&rx.bag1.route=403&rx.bag1.often=qd&rx.bag1.days=1&rx.bag1.1.medicine=注射用青霉素钠&rx.bag1.1.dose=0.48"
	for _, r := range c.renewable() {
		fields += "&rx.renew=" + url.QueryEscape(r.Key)
	}
	var got []string
	for _, row := range orderForm(c.review(fields)).Saved[0].Rows {
		got = append(got, fmt.Sprintf("%s %d %d", row.Medicine, row.Group, row.Rate))
	}
	shows(t, fmt.Sprint(got), "[saline 1 50 ambroxol-iv 1 50 penicillin 2 0]")
}

func TestTheFluidOfABagIsNotRenewedWithoutItsMedicine(t *testing.T) {
	c := orderClinic(t)
	c.approved(noAllergy + line(1, "苯磺酸氨氯地平片", 5, 7) + penicillinBag)
	if offered := c.renewable(); len(offered) != 1 || offered[0].Group != 0 {
		t.Errorf("offered for renewal: %+v", offered)
	}
}

func TestTheFluidOfABagIsListedWithItsMedicine(t *testing.T) {
	c := orderClinic(t)
	c.addAmbroxolInjection()
	c.dispense(noAllergy + "&rx.bag1.2.medicine=盐酸氨溴索注射液&rx.bag1.2.dose=15" + penicillinBag)
	c.takes(chart.MedicationStatement{Dosage: chart.Dosage{Medicine: "amlodipine", Dose: "5"}})
	var titles []string
	for _, row := range orderForm(caretest.Show[visit.Page](c.station, doctor, "visit.renew", care.AboutPerson{Person: "p1"})).Current.Rows {
		titles = append(titles, row.Title)
	}
	if len(titles) != 3 || !strings.Contains(titles[1], "氯化钠") {
		t.Errorf("the rows are %v", titles)
	}
}

func TestTheReminderOfInjectionsNamesNoTablets(t *testing.T) {
	c := orderClinic(t)
	c.addAmbroxolInjection()
	const bag = "&rx.bag1.2.medicine=盐酸氨溴索注射液&rx.bag1.2.dose=15" + penicillinBag
	note := c.reviewed(noAllergy + line(1, "苯磺酸氨氯地平片", 5, 7) + bag)
	c.payCash(note, "&packs=1&packs=2&packs=2") // the tablets, and one day's bags
	shows(t, c.residentsToDos(), "还有针没有打完", "氯化钠", "!氨氯地平")
}

func TestCorrectingAReturnedPrescriptionShowsTheReasonAndWhatIsLeft(t *testing.T) {
	const reason, left = "剂量偏小请核对", "上次的药还够 3 天"
	c := newClinic(t)
	c.longTerm()
	c.certify()
	page := c.review("rx.renew=" + url.QueryEscape(c.renewable()[0].Key))
	id, path := orderForm(page).ID, "/visit/note/"+string(page.Note)
	c.signVisit(page.Note)
	c.Settle()
	reviewer := care.Actor{ID: "reviewer", Role: care.Pharmacist}
	c.employAtHospital(reviewer)
	c.County().Do(reviewer, "prescription.return", c.County().ReturnForm(id, reason))
	c.Settle()
	shows(t, c.get(care.Desk, doctor, path), reason, `href="#edit"`, "!还不能签名")
	cells := c.firstRowAtHome(doctor).Cells
	fromHome := cells[len(cells)-1].Buttons[0].Href
	for _, link := range []string{fromHome, path + "?open=true&edit=" + string(id)} {
		above, below, _ := strings.Cut(c.get(care.Desk, doctor, link), `name="rx.1.medicine"`)
		shows(t, above, reason, `open id="edit"`, "!visit-review")
		shows(t, below, left, "!还不能签名")
	}

	draft := url.Values{"note": {string(page.Note)}, "prescription": {string(id)}, "rx.asked": {"true"}, "rx.where": {"here"}}
	draft.Set("rx.valid", "1")
	draft.Set("rx.why", "血压未达标，加量")
	draft.Set("revision", orderForm(c.visitPage(page.Note)).Revision)
	_, err := c.submit("prescription.compose", draft.Encode()+line(1, "苯磺酸氨氯地平片", 10, 7))
	c.must(err)
	if no := batchOf(c.visitPage(page.Note)).Blocked; no != nil {
		t.Fatalf("the corrected version cannot be signed: %+v", *no)
	}
	shows(t, c.get(care.Desk, doctor, path), left, "签名密码", "!"+reason)
	c.signVisit(page.Note)
	c.Settle()
	shows(t, c.get(care.Desk, doctor, path), left)
	sheet := caretest.Show[prescription.SheetPage](c.County(), reviewer, "prescription.sheet", map[string]any{"prescription": id})
	shows(t, fmt.Sprint(sheet.Rows[0].Said), "上次的药还够")
}
