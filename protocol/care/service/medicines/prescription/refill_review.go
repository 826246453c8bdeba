package prescription

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// Limits of a refill that may be reviewed in a list. They are this project's own, and not clinician-reviewed.
const (
	refillWithinDays = 180 // of the earlier prescription
	refillEarlyDays  = 7   // before the earlier supply ends
)

// unchangedRefill is what the list shows of a prescription that qualifies for it.
type unchangedRefill struct {
	earlier   time.Time
	allergies []chart.Allergy
}

// signedInList derives again, in the transaction that signs, that a prescription belongs on the list of refills.
func signedInList(k *safety.Checker) workqueue.SignedKind {
	mayFinish := func(r protocol.Reader, id care.ID) error {
		c, err := rx.Read(r, id)
		if err != nil {
			return err
		}
		_, err = needUnchangedRefill(r, k, &c)
		return err
	}
	return workqueue.SignedKind{Kind: chart.KindPrescription, Path: RefillsPath, MayFinish: mayFinish}
}

const codeReviewSingly protocol.Code = "review-singly"

// needUnchangedRefill refuses, with the reason, a prescription that a pharmacist has to open.
func needUnchangedRefill(r protocol.Reader, k *safety.Checker, c *rx.Case) (out unchangedRefill, _ error) {
	if c.State != medicationrequest.Sent {
		return out, protocol.Refuse(codeReviewSingly, "已不在待审核队列中")
	}
	if err := needRoutine(r, c); err != nil {
		return out, err
	}
	earlier, err := lastWithSameMedicine(care.Unmasked(r), c)
	if err != nil {
		return out, fmt.Errorf("read earlier prescriptions: %w", err)
	}
	if err := needSameAs(c, earlier, r.Now()); err != nil {
		return out, err
	}
	check, err := k.Assess(r, c)
	if err != nil {
		return out, fmt.Errorf("check medicines: %w", err)
	}
	if len(check.Found) > 0 { // also an unknown history, and any check that could not be made
		return out, protocol.Refuse(codeReviewSingly, "有用药警示或未能核对的项目")
	}
	revised, err := rx.NoteNotice(r, c)
	if err != nil {
		return out, fmt.Errorf("read the note: %w", err)
	}
	if revised != nil {
		return out, protocol.Refuse(codeReviewSingly, "开方以后病历有更正")
	}
	return unchangedRefill{earlier: earlier.At, allergies: check.Course.Facts.Allergies}, nil
}

// needRoutine refuses the kinds of prescription and medicine that are never reviewed in a list.
func needRoutine(r protocol.Reader, c *rx.Case) error {
	singly := protocol.Refuse(codeReviewSingly, "这类处方须逐张审核")
	flagged := c.Review.Quoted || c.Review.Why != "" || !c.Review.Again.IsZero()
	if flagged || c.Urgent || c.Formula != nil {
		return singly
	}
	protected, err := care.IsProtected(r, c.Rec.Head())
	if err != nil {
		return fmt.Errorf("read protection: %w", err)
	}
	if protected {
		return singly
	}
	for i := range c.Lines {
		m, known, err := chart.FindMedicine(r, c.Lines[i].Medicine)
		if err != nil {
			return fmt.Errorf("read medicine: %w", err)
		}
		if !known || !safety.AllowsLongSupply(&m) || rx.Injected(c.Lines[i].Route) {
			return singly
		}
	}
	return nil
}

// lastWithSameMedicine finds the patient's latest other signed prescription with any of c's medicines, or nil. An older
// one must not count: the treatment may have changed in between.
func lastWithSameMedicine(r protocol.Reader, c *rx.Case) (*rx.Case, error) {
	found, err := care.All(r, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(c.Person).Since(r.Now().AddDate(0, 0, -refillWithinDays)).NewestFirst())
	if err != nil {
		return nil, err
	}
	prescribedNow := func(l chart.PrescriptionLine) bool { return rx.LineIndex(&c.Prescription, l.Medicine) >= 0 }
	for i := range found {
		if found[i].Ref.ID == c.ID || !slices.ContainsFunc(found[i].Value.Lines, prescribedNow) {
			continue
		}
		other, err := rx.Read(r, found[i].Ref.ID)
		if err != nil {
			return nil, err
		}
		if other.State != medicationrequest.Draft {
			return &other, nil
		}
	}
	return nil, nil
}

// needSameAs refuses unless a pharmacist approved the same treatment for the same diagnosis, and its supply is running out.
func needSameAs(c, earlier *rx.Case, now time.Time) error {
	if earlier == nil || earlier.Review.State != medicationrequest.Good || !safety.SignedAndStanding(earlier) {
		return protocol.Refuse(codeReviewSingly, "没有可对照的已审核处方")
	}
	changed := protocol.Refuse(codeReviewSingly, "诊断、药品或用法用量与上次不同")
	sameDiagnosis := c.Diagnosis == earlier.Diagnosis || c.Code != "" && c.Code == earlier.Code
	if !sameDiagnosis || len(c.Lines) != len(earlier.Lines) {
		return changed
	}
	for i := range c.Lines {
		at := rx.LineIndex(&earlier.Prescription, c.Lines[i].Medicine)
		if at < 0 || !repeatsLine(&c.Lines[i], &earlier.Lines[at]) {
			return changed
		}
		if now.Before(earlier.At.AddDate(0, 0, earlier.Lines[at].Days-refillEarlyDays)) {
			return protocol.Refuse(codeReviewSingly, "上次的药还远未用完")
		}
	}
	return nil
}

// repeatsLine allows only a shorter supply to differ.
func repeatsLine(l, was *chart.PrescriptionLine) bool {
	dosage := l.Dosage
	dosage.Days = was.Days
	sameUse := dosage == was.Dosage && l.Unit == was.Unit && l.Strength == was.Strength && l.Heed == was.Heed
	return sameUse && l.Days <= was.Days && l.Packs <= was.Packs
}
