package consult_test

import (
	"maps"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
)

var (
	dispenser      = caretest.Staff("y1", care.Pharmacist)
	renewalCourier = prescription.CourierEntry{Place: "c1", Name: "County Post", Open: true}
)

// Stages of a renewal, in order.
const (
	renewalDocumented = iota
	renewalAccepted
	renewalEligible
	renewalNoted
	renewalDrafted
	renewalSigned
	renewalReviewed
)

// renewal is a hypertension renewal that advances stage by stage.
type renewal struct {
	*fixture
	stage            int
	document, id, rx care.ID
	rows             []map[string]any // of the order form of rx
}

func newRenewal(t *testing.T, stage int) *renewal {
	r := &renewal{fixture: setUp(t)}
	r.county.Seed(billing.PriceRef("c1", "revisit"), "", &billing.Price{Code: "online-renewal", Fen: 1000})
	r.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "Village Station", Site: "v01"})
	for place, who := range map[care.ID]care.Actor{"c1": dispenser, "v01": villageDoctor} {
		r.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: string(who.ID), Roles: care.Roles(who.Role), Organisation: place})
	}
	for _, name := range []string{"amlodipine", "estazolam", "digoxin", "loratadine", "omeprazole", "metformin"} {
		r.county.Seed(chart.MedicineKind.Ref(care.ID(name)), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Unit: "mg", Piece: "片", Each: "5", Pack: 7, Most: "10", Fen: 500,
			Ingredients: []string{name}, Routes: []string{"1"}, Special: map[string]string{"estazolam": "psychotropic-2"}[name],
		})
	}
	r.county.Seed(care.UseKind.Ref(renewalCourier.ID()), "", &care.Use{Terms: []care.Term{{Since: r.Now(), Until: "2099-01-01"}}})
	r.do(r.county, supervisor, "prescription.courier", renewalCourier)
	r.document = r.hospitalSends("1", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "Hypertension"})
	r.advance(stage)
	return r
}

func (r *renewal) hospitalSends(number string, doc documentreference.HospitalDocument) care.ID {
	doc.Type, doc.Issuer, doc.At = consult.DischargeSummary, "County Hospital", r.Now().AddDate(0, -2, 0)
	in := consult.IncomingDocument{Source: "c1", Number: number, Name: string(doc.Person), Content: doc}
	return r.do(r.county, care.Machine("hospital"), consult.ReceiveDocument, in)
}

func (r *renewal) advance(to int) {
	r.t.Helper()
	for ; r.stage < to; r.stage++ {
		var err error
		switch r.stage + 1 {
		case renewalAccepted:
			r.id = r.accept(r.pay(r.do(r.station, patient, "consult.renew", r.basedOn("consult-document/"+r.document))))
		case renewalEligible:
			err = r.decide(nil)
		case renewalNoted:
			err = r.note("I10.x00")
		case renewalDrafted:
			r.rows = []map[string]any{r.line("amlodipine")}
			r.rx = r.do(r.county, doctor, "prescription.compose", caretest.NewOrder(r.id, onlineTerms(), r.rows...))
		case renewalSigned:
			err = r.sign(r.county, doctor, prescription.AsPrescriber)
		case renewalReviewed:
			err = r.sign(r.county, dispenser, prescription.AsReviewer)
		}
		r.must(err)
	}
}

func (r *renewal) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *renewal) basedOn(documents ...care.ID) form { return request(form{"documents": documents}) }

// try runs an action in the county with the merged forms.
func (r *renewal) try(who care.Actor, name protocol.ActionName, in form, changes ...form) error {
	for _, change := range changes {
		maps.Copy(in, change)
	}
	_, err := r.county.Try(who, name, in)
	r.Settle()
	return err
}

func (r *renewal) exhibits() []consult.Exhibit {
	return caretest.Show[consult.EvidencePage](r.county, doctor, "consult.evidence", form{"case": r.id}).Exhibits
}

func (r *renewal) decide(changes form) error {
	return r.try(doctor, "consult.eligibility", form{
		"case": r.id, "eligible": "yes", "conditions": []string{"I10"}, "entries": []care.ID{r.exhibits()[0].Entry}, "text": "Stable",
	}, changes)
}

func (r *renewal) note(code string) error {
	return r.try(doctor, "consult.note", conclusion(r.id), form{"diagnosis": "Hypertension", "code": code})
}

func onlineTerms() form { return form{"where": "online", "valid": 3} }

func (r *renewal) line(medicine care.ID) form {
	return r.county.Row(chart.Dosage{Medicine: medicine, Dose: "5", Route: "1", Often: "qd", Days: 7})
}

// add saves the order form with one more row.
func (r *renewal) add(medicine care.ID, changes form) error {
	row := r.line(medicine)
	maps.Copy(row, changes)
	r.rows = append(r.rows, row)
	return r.save(nil)
}

// save submits the order form with the same rows, and other terms.
func (r *renewal) save(changes form) error {
	terms := onlineTerms()
	maps.Copy(terms, changes)
	return r.try(doctor, "prescription.compose", r.county.ChangedOrder(r.rx, terms, r.rows...))
}

func (r *renewal) choose() error {
	return r.try(patient, prescription.Choose, form{"prescription": r.rx, "place": "c1"})
}

func (r *renewal) deliver() error {
	return r.try(patient, "prescription.deliver", form{
		"prescription": r.rx, "courier": renewalCourier.ID(), "address": "12 Brook Lane", "phone": "13800000001", "agreed": true,
	})
}

func (r *renewal) slip() (in form) {
	r.county.Look(func(reader protocol.Reader) error {
		review, _, err := care.Read(reader, medicationrequest.ReviewKind, r.rx)
		in = form{"code": review.Code, "batch": []string{"A"}, "packs": []string{"1"}, "paid": "free", "waybill": "YZ1234"}
		return err
	})
	return in
}

func (r *renewal) handOut() error {
	return r.try(dispenser, "prescription.hand-out", r.county.AtCounter(dispenser, r.slip()))
}

// sign applies the rules and effects of a signature on the prescription. The sandbox episode signs with real keys.
func (r *renewal) sign(at *caretest.Site, who care.Actor, as string) error {
	kinds := care.AllKinds(serviceregistry.Services())
	senses := kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == chart.KindPrescription })].Signs
	sense := senses[slices.IndexFunc(senses, func(s care.Signing) bool { return s.As == as })]
	_, err := at.Model.Do(r.t.Context(), protocol.Order{Actor: who, Action: "test.sign", Purpose: care.ForCare}, func(tx protocol.Tx) error {
		rec, err := tx.Get(chart.PrescriptionKind.Ref(r.rx))
		if err == nil {
			err = sense.Allows(tx, who, rec.Head())
		}
		if err != nil {
			return err
		}
		return sense.Then(care.NewDeed(tx, who), rec.Head())
	})
	r.Settle()
	return err
}

// visit writes a doctor's note of hypertension outside any case, and drafts a prescription from it.
func (r *renewal) visit(at *caretest.Site, who care.Actor) (note care.ID) {
	note = r.do(at, who, "record.write", form{
		"person": patient.ID, "complaint": "Dizzy", "illness": "A week", "allergies": "无", "findings": "160/95",
		"diagnosis": "Hypertension", "code": "I10", "plan": "Tablets",
	})
	r.rows = []map[string]any{r.line("amlodipine")}
	r.rx = r.do(at, who, "prescription.compose", caretest.NewOrder(note, nil, r.rows...))
	return note
}

func (r *renewal) expectRefund(about protocol.Ref, want care.Fen) {
	r.t.Helper()
	r.county.Look(func(reader protocol.Reader) error {
		bills := care.Contributions[billing.Billable](serviceregistry.Services())
		charge, err := bills[slices.IndexFunc(bills, func(b billing.Billable) bool { return b.Kind == about.Kind })].Charge(reader, about.ID)
		r.must(err)
		v, err := billing.ReadInvoice(reader, charge)
		if err == nil && v.Refunding+v.Refunded != want {
			r.t.Errorf("%s refunds %d, want %d", about.Kind, v.Refunding+v.Refunded, want)
		}
		return err
	})
}

func TestRenewalIsRequestedOfflineAndDispensed(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	r.station.Cut()
	r.id = r.pay(r.do(r.station, patient, "consult.renew", r.basedOn("visit-note/"+r.visit(r.station, villageDoctor))))
	r.do(r.station, patient, "consult.add-evidence", form{"case": r.id, "photo": photo, "photoType": consult.DiagnosisCertificate})
	r.station.Restore()
	r.Settle()
	r.accept(r.id)
	x := r.exhibits()
	if len(x) != 2 || x[0].Document.Code != "I10" || x[1].Title != "诊断证明" || x[1].Absent == "" {
		t.Fatalf("the doctor sees %+v", x)
	}
	if r.decide(form{"entries": []care.ID{x[1].Entry}}) == nil {
		t.Error("a decision rests on a photo that has not arrived")
	}
	r.stage = renewalAccepted
	r.advance(renewalSigned)
	r.must(r.try(doctor, "consult.close", form{"case": r.id}))
	r.must(r.try(dispenser, "prescription.return", r.county.ReturnForm(r.rx, "Check")))
	r.must(r.save(form{"why": "Checked"}))
	r.stage = renewalDrafted
	r.advance(renewalReviewed)
	r.station.Cut()
	r.do(r.station, patient, prescription.Choose, form{"prescription": r.rx, "place": "v01"})
	r.do(r.station, villageDoctor, "prescription.hand-out", r.station.AtCounter(villageDoctor, r.slip()))
	r.expect(r.id, consultation.Closed, consultation.Completed)
}

func TestIneligibleRenewalIsRefundedWithItsPrescription(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	r.must(r.choose())
	r.do(r.station, villageDoctor, "payment.cash", form{"order": care.OrderID(chart.PrescriptionKind.Ref(r.rx)), "shown": 500})
	r.must(r.decide(form{"eligible": "no"}))
	r.expect(r.id, consultation.Closed, consultation.Referred)
	r.county.Refused("stopped", dispenser, "prescription.hand-out", r.slip())
	r.expectRefund(consultation.CaseKind.Ref(r.id), 1000)
	r.expectRefund(chart.PrescriptionKind.Ref(r.rx), 500)
}

func TestRenewalRedFlagNeedsNoDocument(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	r.do(r.station, patient, prescription.Choose, form{"prescription": r.rx, "place": "v01"})
	r.station.Cut()
	r.do(r.station, patient, "consult.add-evidence", form{"case": r.id, "text": "现在胸口疼得厉害"})
	r.station.Refused("visit-aborted", villageDoctor, "prescription.hand-out", r.slip())
	r.station.Restore()
	r.expect(r.do(r.station, patient, "consult.renew", request(form{"text": "喘不上气"})), consultation.Closed, consultation.RedFlag)
}

func TestProtectedDocumentStaysLocked(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	r.document = r.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "艾滋病"})
	r.advance(renewalAccepted)
	if x := r.exhibits()[0]; x.Document != nil || x.Unlock == "" {
		t.Errorf("the doctor sees %+v", x)
	}
}

func TestAnUncodedRevisitIsCheckedByItsDiagnosis(t *testing.T) {
	for diagnosis, accepted := range map[string]bool{"高血压3级": true, "高血压待查": false, "急性支气管炎": false} {
		r := newRenewal(t, renewalEligible)
		err := r.try(doctor, "consult.note", conclusion(r.id), form{"diagnosis": diagnosis})
		if (err == nil) != accepted {
			t.Errorf("%s: %v", diagnosis, err)
		}
	}
}

func TestTheMainButtonOfARenewalLeadsToTheMissingStep(t *testing.T) {
	r := newRenewal(t, renewalAccepted)
	if got := r.page(r.county, doctor, r.id).Tools.Evidence; got != "/consult/evidence/"+string(r.id) {
		t.Errorf("before the decision it leads to %q", got)
	}
	r.must(r.decide(nil))
	if got := r.page(r.county, doctor, r.id).Tools.Evidence; got != "" {
		t.Errorf("after the decision it leads to %q", got)
	}
}
