package workqueue_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
)

func TestReviewAndHandoutRefuseARevokedCertificate(t *testing.T) {
	f := setUp(t)
	f.certify()
	valid := f.prescribe("p3", "", 0)
	f.Advance(time.Hour)
	f.station.Cut()
	var key care.ID
	f.county.Look(func(r protocol.Reader) error {
		ids, err := care.IDs(r, signature.KeysByHolder.For(doctor.ID))
		key = ids[0]
		return err
	})
	f.county.Do(caretest.Staff("s1", care.Security), signature.End, signature.Ending{Key: key, Reason: "密码泄露"})
	waiting, approved := f.prescribe("p1", "", 0), f.prescribe("p2", "", 0)
	f.station.Restore()
	f.Settle()
	form := f.signForm(pharmacist, waiting)
	_, err := f.submit(f.county, pharmacist, signature.Sign, f.signForm(pharmacist, approved))
	f.must(err)
	f.publish()

	if no := f.sheet(pharmacist, waiting).Review.Form.Blocked; no == nil || no.Code != "signature-invalid" {
		t.Errorf("the review page says %v", no)
	}
	_, err = f.submit(f.county, pharmacist, signature.Sign, form)
	wantRefusal(t, err, "signature-invalid")
	f.county.Do(pharmacist, "prescription.return", f.county.ReturnForm(waiting, "签名无效"))
	_, err = f.submit(f.county, pharmacist, signature.Sign, f.signForm(pharmacist, valid))
	f.must(err)

	handOut := func(id care.ID) error {
		f.station.Do(doctor, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
		var review medicationrequest.Review
		f.station.Look(func(r protocol.Reader) (err error) {
			review, _, err = care.Read(r, medicationrequest.ReviewKind, id)
			return err
		})
		slip := map[string]any{"code": review.Code, "batch": []string{"A"}, "packs": []string{"1"}, "paid": "cash"}
		_, err := f.station.Try(doctor, "prescription.hand-out", f.station.AtCounter(doctor, slip))
		f.Settle()
		return err
	}
	wantRefusal(t, handOut(approved), "signature-invalid")
	f.must(handOut(valid))
}

func TestCrossedReviewsOfAWithdrawnVisitLeaveNoConflict(t *testing.T) {
	f := setUp(t)
	f.certify()
	id := f.prescribe("p1", "", 0)
	f.station.Cut()
	_, err := f.submit(f.county, pharmacist, signature.Sign, f.signForm(pharmacist, id))
	f.must(err)
	f.station.Do(doctor, "prescription.compose", f.station.ChangedOrder(id, nil, f.station.Row(caretest.Daily("loratadine", "10", 5))))
	var written chart.Prescription
	f.station.Look(func(r protocol.Reader) (err error) {
		written, _, err = care.Read(r, chart.PrescriptionKind, id)
		return err
	})
	_, err = f.submit(f.station, doctor, "correction.withdraw", "reason=wrong-patient&kind="+string(chart.KindVisitNote)+"&id="+string(written.Note))
	f.must(err)
	f.station.Restore()
	f.Settle()
	f.wantState(id, medicationrequest.Draft)
}
