package prescription

import (
	"bytes"
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	crossedWhy   = "处方在另一处被退回、修改或发药，需要时请另开处方"
	contactWords = "药已经发出，但处方被退回、修改或作废。请马上联系本人，说明要不要停药"
	twiceWords   = "同一张处方在两处都发了药。请马上联系本人，说明按哪一份用药，不要重复用药"
)

var contactType = care.TaskType{
	Reason:     "prescription",
	Label:      "发药后联系患者",
	For:        []care.Role{care.Doctor, care.CountyDoctor},
	Paths:      []string{paths.Sheet("{id}")},
	OpensChart: true,
	ClosedBy:   []protocol.ActionName{"prescription.contacted"},
	OpenWhile:  care.TaskRule{Reads: append(rx.UseKinds(), care.KindTask), Result: contactResult},
	Sides:      contactSides,
}

// contactResult waits until the patient no longer takes the medicine. A station decides only on a return of all that it
// knows, since it may lack the chart; the county opens the task again if more was handed out.
func contactResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	c, err := rx.Read(care.Unmasked(r), t.About.ID)
	if err != nil {
		return "", err
	}
	use, err := rx.ReadUse(r, &c)
	if err != nil {
		return "", err
	}
	mayBeAnothers := c.Stop.Why == withdrawnWhy // then this chart does not say who takes it
	if !use.Returned && (mayBeAnothers || r.Site() != protocol.County) {
		return "", nil
	}
	if ended := use.EndedSince(t.Opened); ended != "" || t.Words == twiceWords {
		return ended, nil
	}
	covered, err := coveredByList(r, &c, use)
	if !covered {
		return "", err
	}
	return mergedResult, nil
}

// crossing is a prescription's hand-outs, and what was written without knowing of them.
type crossing struct {
	given     []rx.Dispensing
	revisions map[string]*protocol.Head // of the prescription
	handed    *protocol.Head            // by given[0]; nil: nothing is out, or the revision has not arrived
	edit      *protocol.Head            // the latest one that came beside or after handed; may be nil
}

// readCrossing also settles c.Review.
func readCrossing(r protocol.Reader, c *rx.Case) (x crossing, err error) {
	if x.given, err = rx.SettleReview(r, c); err != nil {
		return x, err
	}
	history, err := care.Unmasked(r).History(chart.PrescriptionKind.Ref(c.ID))
	x.revisions = map[string]*protocol.Head{}
	for i := range history {
		x.revisions[history[i].String()] = &history[i]
	}
	if len(x.given) == 0 || x.revisions[c.Review.Revision] == nil {
		return x, err
	}
	x.handed = x.revisions[c.Review.Revision]
	ancestors := []protocol.Rev{x.handed.Rev}
	for _, h := range slices.Backward(history) {
		if slices.Contains(ancestors, h.Rev) {
			ancestors = append(ancestors, h.Parents...)
		} else if x.edit == nil && !bytes.Equal(h.Value, x.handed.Value) {
			x.edit = &h
		}
	}
	return x, nil
}

// twice reports hand-outs under different approvals, which the custody of a single right cannot prevent.
func (x *crossing) twice() bool {
	return slices.ContainsFunc(x.given, func(g rx.Dispensing) bool { return g.Code != x.given[0].Code })
}

// followHandouts keeps a dispensed prescription as it was handed out, and has the patient contacted if anybody objected.
func followHandouts(d *care.Deed, c *rx.Case) error {
	if c.Review.State == "" {
		return nil
	}
	x, err := readCrossing(d, c)
	if err != nil {
		return err
	}
	if err := storeReview(d, c); err != nil {
		return err
	}
	if len(x.given) == 0 {
		return nil
	}
	if x.handed != nil && (c.Rec.Conflicted() || !bytes.Equal(c.Rec.Head().Value, x.handed.Value)) {
		if _, err := d.Put(protocol.Draft{Ref: c.Rec.Ref, Value: x.handed.Value, Class: x.handed.Class}); err != nil {
			return err
		}
	}
	// A Stop ends remainder and doses.
	returned := c.Review.State == medicationrequest.Returned
	if x.edit != nil || x.twice() || returned && !rx.IssuedOffline(&c.Offline) {
		if err := rx.Cancel(d, c, crossedWhy); err != nil {
			return err
		}
	}
	if !returned && c.Stop.At.IsZero() {
		return nil
	}
	return contactPatient(d, c, x.twice())
}

// storeReview writes the settled review for the indexes, unless it is stored already.
func storeReview(d *care.Deed, c *rx.Case) error {
	stored, _, err := care.Read(d, medicationrequest.ReviewKind, c.ID)
	if err != nil {
		return err
	}
	if stored.State != c.Review.State || stored.Revision != c.Review.Revision || stored.Code != c.Review.Code {
		_, err = care.Write(d, medicationrequest.ReviewKind, protocol.Draft{Ref: medicationrequest.ReviewKind.Ref(c.ID)}, &c.Review)
	}
	return err
}

// contactPatient opens the prescription's one urgent task. A later hand-out opens it again if it was done.
func contactPatient(d *care.Deed, c *rx.Case, twice bool) error {
	t := care.Task{Site: c.Site, About: chart.PrescriptionKind.Ref(c.ID), Person: c.Person, Now: true, Path: paths.Sheet(c.ID), Words: contactWords}
	if c.Site == protocol.County {
		t.For = care.CountyDoctor
	}
	before, err := care.ReadOrNone(d, care.TaskKind, contactTask(c.ID).ID)
	if err != nil {
		return err
	}
	if twice {
		t.Words = twiceWords
	}
	use, err := rx.ReadUse(d, c)
	if err != nil {
		return err
	}
	if use.Returned {
		return nil
	}
	secondHandout := twice && before.State != "" && before.Words != twiceWords
	covered, err := coveredByList(d, c, use)
	if err != nil {
		return err
	}
	inUseAgain := before.ByRule && use.EndedSince(before.Opened) == "" && !covered
	if secondHandout || inUseAgain {
		t.Reason, t.For, t.State, t.Opened = before.Reason, before.For, "open", d.Now()
		t.Alarm = care.TaskAlarm{At: t.Opened, Since: t.Opened}
		_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: contactTask(c.ID)}, &t)
	} else {
		err = contactType.Open(d, contactTask(c.ID).ID, t)
	}
	if err != nil {
		return err
	}
	if c.Stop.Why == withdrawnWhy { // it may have been another patient's
		return nil
	}
	return care.Notify(d, care.Notice{
		Person: c.Person, About: chart.PrescriptionKind.Ref(c.ID), Reason: "objected", Path: paths.Resident(c.ID),
		Text: "您在卫生站取的药需要再核实，请马上联系村医。",
	})
}

// endReason prefers the pharmacist's reason to that of the cancellation which followed from it.
func endReason(c *rx.Case) string {
	if c.Review.State == medicationrequest.Returned && c.Stop.Why == crossedWhy {
		return c.Review.Why
	}
	return cmp.Or(c.Stop.Why, c.Review.Why)
}
