package prescription

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription/internal/administration"
	"xiangyi/protocol/care/prescription/internal/rx"
	"xiangyi/protocol/care/screen"
)

// A prescription is withdrawn with its note, and never moves to another patient.
var retractable = care.Retractable{
	Kind: Kind, Label: "处方", Mode: care.RetractWorkflow, Parts: []protocol.Kind{KindReview, KindAppraisal},
	DependsOn: care.KindVisitNote, DependsBy: "note", Cancel: retract, ActedOn: actedOn,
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
	if c.State == Handed {
		return true, nil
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
	if err := rx.Cancel(d, &c, withdrawnWhy); err != nil || c.State != Handed {
		return err
	}
	return contactPatient(d, &c, false)
}

// tellWithdrawn takes back the notice that the medicine is ready. The county does so, since it may have approved the
// prescription while the station that withdrew it was offline.
func tellWithdrawn(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != Kind {
		return nil
	}
	if told, err := care.Exists(d, care.NoticeRef(t.About, "ready")); !told || err != nil {
		return err
	}
	c, err := rx.Read(d, t.About.ID)
	if err != nil || c.State == Handed || !d.Now().Before(c.Until()) { // the doctor calls who has the medicine
		return err
	}
	return care.Notify(d, care.Notice{
		Person: c.Person, About: t.About, Reason: "entered-in-error", Path: "/prescription",
		Text: "您的一张处方有误，已经作废，请不要去取药。有疑问请问村医。",
	})
}

// noteNotice warns that the note no longer says what the prescription was written from.
func noteNotice(r protocol.Reader, c *Case) (*screen.Notice, error) {
	if gone, err := care.Retracted(r, c.Rec.Ref); gone || err != nil {
		return &screen.Notice{Kind: screen.Bad, Title: "这张处方录入有误，已经作废"}, err
	}
	revised, err := basisRevised(r, c)
	if _, refused := protocol.AsRefusal(err); refused || !revised && err == nil {
		return nil, nil
	}
	return &screen.Notice{
		Kind: screen.Warn, Title: "开方以后病历有更正", Text: "处方上的诊断和用药是按更正前的病历写的，请先向开方医生核实。",
	}, err
}

// basisRevised reports whether the note was withdrawn, or its diagnosis, allergies or past history were corrected after
// the prescription. A certificate, a result or another plan changes none of them.
func basisRevised(r protocol.Reader, c *Case) (bool, error) {
	note := care.VisitRef(c.Note)
	if gone, err := care.Retracted(r, note); gone || err != nil {
		return gone, err
	}
	history, err := care.Unmasked(r).History(note)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	differ := func(a, b string) bool { return !slices.Equal(strings.Fields(a), strings.Fields(b)) }
	var before care.NoteText
	for i, h := range history {
		var text care.NoteText
		if err := protocol.Decode(h.Value, &text); err != nil {
			return false, err
		}
		// The date tells of a correction that came before the prescription's last revision. One Change can write both records.
		prescribed := c.Rec.Head().HLC
		later := i > 0 && (h.HLC > prescribed || h.HLC < prescribed && care.DateOf(&h).After(c.At))
		rediagnosed := differ(text.Diagnosis, before.Diagnosis) && differ(text.Diagnosis, c.Diagnosis)
		recoded := c.Code != "" && text.Code != before.Code && text.Code != c.Code
		if later && (rediagnosed || recoded || differ(text.Allergies, before.Allergies) || differ(text.Past, before.Past)) {
			return true, nil
		}
		before = text
	}
	return false, nil
}
