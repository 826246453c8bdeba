package prescription

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// draftFrom is a prescription without lines, from the doctor's own note and with its diagnosis.
func draftFrom(d *care.Deed, note care.ID) (p chart.Prescription, _ error) {
	v, _, err := care.Read(d, chart.VisitNoteKind, note)
	if errors.Is(err, protocol.ErrNotFound) || !note.Valid() {
		return p, protocol.Refuse("no-note", "请先写好病历，再开处方")
	}
	switch {
	case err != nil:
		return p, err
	case v.By != d.Actor.ID:
		return p, protocol.Refuse("not-author", "处方由接诊的医生本人开，请先写自己的病历").Offer("/record/new/" + string(v.Person))
	case d.Now().Sub(v.At) > rx.NoteValidity:
		return p, protocol.Refuse("note-old", "这份病历是前几天的，请先写今天的病历").Offer("/record/new/" + string(v.Person))
	case v.Diagnosis == "":
		return p, protocol.Refuse("no-diagnosis", "处方要有诊断，请先在病历里写明")
	}
	if err := care.NeedLiving(d, v.Person); err != nil {
		return p, err
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, v.Person)
	if err != nil {
		return p, err
	}
	p = chart.Prescription{Person: v.Person, Site: d.Site(), By: d.Actor.ID, Note: note, At: d.Now(), Age: parts.AgeText(who.Birth, d.Now()), Diagnosis: v.Diagnosis, Code: v.Code}
	online, err := rx.CheckOnlineVisit(d, &p)
	if err != nil {
		return p, err
	}
	if online {
		p.PrescriptionTerms = rx.OnlineTerms
	}
	return p, nil
}

// Settled is the input of prescription.settle, which the signing page posts when a term is missing.
type Settled struct {
	Prescription care.ID `json:"prescription"`
	chart.PrescriptionTerms
	weightConfirmation
}

// Check implements care.Checked.
func (in Settled) Check() error {
	kg, _ := in.Weight.Float()
	_, answered := safety.PregnancyAnswers[in.Expects]
	switch {
	case !answered:
		return protocol.Refuse("expects-wrong", "请选择是否怀孕或哺乳").OnField("expects")
	case in.Weight != "" && (kg < 0.5 || kg > 300):
		return protocol.Refuse("weight-wrong", "体重请按公斤填写，在 0.5 到 300 之间").OnField("weight")
	case in.Where != Here && in.Where != Online:
		return protocol.Refuse("where-missing", "请说明本人是不是在面前").OnField("where")
	case in.Valid < 1 || in.Valid > rx.MaxValidDays:
		return protocol.Refuse("valid-wrong", "处方当天有效，最多可以写 3 天").OnField("valid")
	case len([]rune(in.Why)) > 200:
		return protocol.Refuse("why-long", "原因请写在 200 字以内").OnField("why")
	}
	return nil
}

func settle() care.Action {
	return care.Do(forms.ClinicalAction("prescription.settle", "写明处方的有效期和说明", care.Clinicians...), func(d *care.Deed, in Settled) error {
		var before chart.Prescription
		err := change(d, in.Prescription, func(p *chart.Prescription) error {
			before = *p
			if err := in.checkWeight(d, p.Person, in.Weight, p.Weight); err != nil {
				return err
			}
			return setTerms(d, p, &in.PrescriptionTerms)
		})
		if err != nil {
			return err
		}
		return recordPregnancy(d, &before, in.Expects)
	})
}

func setTerms(r protocol.Reader, p *chart.Prescription, t *chart.PrescriptionTerms) error {
	p.PrescriptionTerms = *t
	p.Why, p.Guardian = strings.TrimSpace(t.Why), strings.TrimSpace(t.Guardian)
	_, err := rx.CheckOnlineVisit(r, p)
	return err
}

// change writes another revision, which nobody has signed: whatever signature was there is void. Its day is today.
func change(d *care.Deed, id care.ID, how func(*chart.Prescription) error) error {
	c, err := rx.Read(d, id)
	switch {
	case err != nil:
		return err
	case c.By != d.Actor.ID:
		return rx.NotPrescriber()
	case c.State == medicationrequest.Good || c.State == medicationrequest.Stopped || c.State == medicationrequest.Void || c.State == medicationrequest.Handed:
		return rx.WhyUnchangeable(&c)
	case c.Rec.Conflicted():
		return editedAtTwoSites()
	}
	if err := care.NeedLiving(d, c.Person); err != nil {
		return err
	}
	if err := how(&c.Prescription); err != nil {
		return err
	}
	c.At = d.Now()
	if err := rx.Save(d, id, &c.Prescription); err != nil || c.Review.State == "" || c.Review.State == medicationrequest.Draft {
		return err
	}
	return rx.WriteReview(d, &c, medicationrequest.Draft)
}

func editedAtTwoSites() error {
	return protocol.Refuse("conflicted", "这张处方在两处都改过。请先在待办“记录冲突”里选定一份，或作废后另开")
}
