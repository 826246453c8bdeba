package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/appraisal"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// A prescription is withdrawn with its note. The right patient gets a new one: see visit_move.go.
var retractable = care.Retractable{
	Kind: chart.KindPrescription, Label: "处方", Mode: care.RetractWorkflow, Parts: []protocol.Kind{medicationrequest.KindReview, appraisal.KindAppraisal},
	DependsOn: chart.KindVisitNote, DependsBy: "note", Cancel: retract, ActedOn: actedOn,
}

// actedOn also holds for a hand-out that was taken back after a dose, since the doses stay.
func actedOn(r protocol.Reader, id care.ID) (bool, error) {
	c, err := rx.Read(r, id)
	if _, absent := protocol.AsRefusal(err); absent {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if c.State == medicationrequest.Handed || c.Stop.Moved {
		return c.State == medicationrequest.Handed, nil
	}
	doses, err := administration.ReadDoses(r, &c)
	return len(doses) > 0, err
}

const withdrawnWhy = "录入有误，已作废"

// retract leaves what was handed out in the medication list, stock and accounts, and has the doctor call the patient.
func retract(d *care.Deed, w *care.Retracting) error {
	c, err := rx.Read(d, w.Record.Ref.ID)
	if err != nil {
		return err
	}
	if err := rx.Cancel(d, &c, withdrawnWhy); err != nil || c.State != medicationrequest.Handed {
		return err
	}
	return contactPatient(d, &c, false)
}

// tellWithdrawn takes back the notice that the medicine is ready. The county does so, since it may have approved the
// prescription while the station that withdrew it was offline.
func tellWithdrawn(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != chart.KindPrescription {
		return nil
	}
	if told, err := care.Exists(d, care.NoticeRef(t.About, "ready")); !told || err != nil {
		return err
	}
	c, err := rx.Read(d, t.About.ID)
	if err != nil || c.State == medicationrequest.Handed || !d.Now().Before(c.Until()) { // the doctor calls who has the medicine
		return err
	}
	return care.Notify(d, care.Notice{
		Person: c.Person, About: t.About, Reason: "entered-in-error", Path: "/prescription",
		Text: "您的一张处方有误，已经作废，请不要去取药。有疑问请问村医。",
	})
}
