package rxtest

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/codec/pinyin"
)

// OrderOf is an order form with one row, whose fields are given as a query.
func (v *Village) OrderOf(note care.ID, row string) url.Values {
	v.T.Helper()
	fields, err := url.ParseQuery(row)
	if err != nil {
		v.T.Fatal(err)
	}
	form := url.Values{"note": {string(note)}, "rx.where": {rx.Here}, "rx.asked": {"true"}, "rx.valid": {"1"}}
	for name, value := range fields {
		form["rx.1."+name] = value
	}
	return form
}

const (
	SixTablets = "medicine=示例片&dose=10&route=1&often=bid&days=3"
	OneAmpoule = "medicine=示例注射液&dose=10&route=403&often=st&days=1"
)

// SearchableClinic has medicines that the form can find by name.
func SearchableClinic(t *testing.T) *Village {
	v := Clinic(t)
	tablets := chart.Medicine{Generic: "示例片", Strength: "10mg", Unit: "mg", Piece: "片", Each: "10", Pack: 20, Most: "100", Fen: 380}
	tablets.Ingredients, tablets.Routes = []string{"tablets"}, []string{"1"}
	sedative := tablets
	sedative.Generic, sedative.Special = "安眠片", "psychotropic-2"
	for id, m := range map[care.ID]chart.Medicine{"ampoule": Ampoules, "tablets": tablets, "sedative": sedative} {
		m.Keys = pinyin.Index(m.Generic)
		v.County.Seed(chart.MedicineKind.Ref(id), "", &m)
	}
	v.Settle()
	return v
}

// ExpectWholeOrder checks the total of a visit whose medicines cannot go out yet, without and with script.
func (v *Village) ExpectWholeOrder(note care.ID, want string) {
	v.T.Helper()
	page, form := v.Bill(note), v.FormOf(note)
	form.Set("only", "true")
	asked := AnswerOf[counter.Requote](v, counter.ViewRequote, counter.RequoteInput{Action: counter.ActCheckout, Form: form.Encode()})
	if page.Ready() || page.Due().Yuan() != want || asked.Total != want {
		v.T.Errorf("the page shows %s and then %s, want %s; ready: %v", page.Due().Yuan(), asked.Total, want, page.Ready())
	}
}

// ApprovedFormula has seven 剂 of three herbs, each rounded up to 32 g at 8 fen.
func ApprovedFormula(t *testing.T) (v *Village, note care.ID) {
	v, in := Herbalist(t)
	in.Herbs = "白术4.5g 茯苓4.5g 陈皮4.5g"
	id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	v.ApproveAndChoose(id)
	return v, in.Note
}

// Herbalist enters herbs as a pharmacist does, and returns a formula without herbs.
func Herbalist(t *testing.T) (*Village, HerbOrder) {
	v := Clinic(t)
	for i, name := range strings.Fields("黄芪（饮片） 白术 茯苓 炙甘草 陈皮 法半夏 砂仁 制附子 海藻 三七") {
		id := care.ID(fmt.Sprint("herb-", i))
		v.County.Do(Pharmacist, "medicine.enter", medicine.Entry{
			ID: id, Generic: name, Form: chart.FormHerb, Approval: "无", Usual: "10", Most: "30", Price: "0.08", For: "调理",
		})
		v.County.Do(caretest.Staff("y02", care.Pharmacist), "medicine.accept", medicine.Reviewed{Drafts: []string{string(id) + "/1"}})
	}
	v.Settle()
	note := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny, NoteText: chart.NoteText{Diagnosis: "消化不良", Code: "K30"}}).About.ID
	in := HerbOrder{Note: note, PrescriptionTerms: FaceToFace}
	in.HerbalFormula = chart.HerbalFormula{Doses: 7, Portions: 2, Decoction: "水煎", Use: "内服", Pattern: "脾虚证"}
	return v, in
}

func (v *Village) opens(at *caretest.Site, who protocol.Actor) {
	at.Seed(care.OpeningKind.Ref("opening-"+who.ID), Granny,
		&care.Reason{Person: Granny, By: who.ID, At: v.Now(), Until: v.Now().Add(time.Hour)})
}

// Risperidone is a reviewed prescription for schizophrenia, whose doctor and pharmacist have opened it.
func (v *Village) Risperidone() care.ID {
	for id, name := range map[care.ID]string{"risperidone": "利培酮片", "metoclopramide": "甲氧氯普胺片"} {
		v.County.Seed(chart.MedicineKind.Ref(id), "", &chart.Medicine{
			Generic: name, Strength: "1mg", Unit: "mg", Piece: "片", Each: "1", Pack: 20, Most: "6", Fen: 300,
			Often: "qd", Routes: []string{"1"}, Ingredients: []string{string(id)},
		})
	}
	v.opens(v.V01, Doctor)
	v.opens(v.County, Pharmacist)
	v.Settle()
	note := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny, NoteText: chart.NoteText{Diagnosis: "精神分裂症", Code: "F20.9"}}).About.ID
	id := v.Prescribe(note, OralLine("risperidone", "1", "qd", 7))
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
	return id
}

// ward is a village whose allergy history and measured weight a test can change.
type ward struct {
	*Village
	Allergies []chart.Allergy
	Kg        float64
}

func NewWard(t *testing.T) *ward {
	t.Helper()
	v := &ward{Allergies: []chart.Allergy{{Words: "无", None: true}}}
	var signed care.Kind
	records := people(&signed)
	records.Contributes = []care.Contribution{
		chart.Allergies(func(protocol.Reader, care.ID) ([]chart.Allergy, error) { return v.Allergies, nil }),
		chart.FactReader(func(r protocol.Reader, _ care.ID, facts *chart.PatientFacts) error {
			if v.Kg != 0 {
				facts.Weight = chart.Measurement{Value: v.Kg, Source: care.FactSource{At: r.Now()}}
			}
			return nil
		}),
	}
	own := prescription.Service(medicine.Judge, []care.Service{records})
	signed = own.Kinds[0]
	w := caretest.New(t, records, medicine.Service(), own)
	v.Village = &Village{World: w, T: t, County: w.County(), V01: w.Station("v01"), V02: w.Station("v02")}
	v.County.Do(care.Machine("setup"), "people.settle", nil)
	for _, code := range []string{"warfarin", "ibuprofen", "ampicillin", "lithium"} {
		unit := "mg"
		if code == "warfarin" {
			unit = "μg" // so that the one dose of these tests is no overdose
		}
		v.County.Seed(chart.MedicineKind.Ref(care.ID(code)), "", &chart.Medicine{
			Generic: code, Unit: unit, Each: "200", Pack: 20, Routes: []string{"1"}, Ingredients: []string{code},
		})
	}
	w.Settle()
	return v
}

// Draft is ready for the doctor's signature.
func (v *ward) Draft(person, drug care.ID) care.ID {
	return v.DraftAt(v.V01, Doctor, person, OralLine(drug, "200", "qd", 3))
}

func (v *ward) Page(id care.ID) prescription.SheetPage {
	return caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
}

// Deliverable is a payable prescription, a courier under contract, and the inputs to request and dispatch it.
func Deliverable(t *testing.T) (*Village, shipping.DeliveryRequest, counter.Slip) {
	v, id := Payable(t)
	courier := shipping.CourierEntry{Place: "c1", Name: "示例邮政", Open: true}
	v.County.Refused("partner-unknown", Supervisor, "prescription.courier", courier)
	v.County.Seed(care.UseKind.Ref(courier.ID()), "", &care.Use{Terms: []care.Term{{Contract: "HT-1", Since: v.Now(), Until: "2099-01-01"}}})
	v.County.Do(Supervisor, "prescription.courier", courier)
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	return v, shipping.DeliveryRequest{Prescription: id, Courier: courier.ID(), Address: "清溪村一组12号", Phone: "138 0000 0001", Agreed: true},
		counter.Slip{Code: v.Code(id), Batch: []string{"A"}, Packs: []string{"2"}, Paid: counter.Prepaid, Waybill: "YZ123456"}
}

func WithTest(e prescription.Entry, test string) prescription.Entry {
	e.Test = test
	return e
}
