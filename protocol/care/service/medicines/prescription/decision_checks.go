package prescription

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/dosechange"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// rosterChecker lets Prescribe, which other services call, find the safety checks in the roster.
type rosterChecker struct {
	care.Contribution // nil; it only marks the type
	*safety.Checker
}

// assume makes a course's facts what they will be once a note's decisions are stored.
func assume(r protocol.Reader, course *chart.Course, visit *chart.Prescription, decided []decision) error {
	if len(decided) == 0 {
		return nil
	}
	s := &course.Facts.Summary
	var all []summary.Statement
	for i := range s.Medicines {
		for _, current := range s.Medicines[i].Current {
			all = append(all, *current)
		}
	}
	for i, c := range decided {
		c.ID, c.Stored = care.ID("pending-"+strconv.Itoa(i)), true
		c.Source, c.By, c.At = chart.VisitNoteKind.Ref(visit.Note), visit.By, r.Now()
		all = append(all, c.Statement)
	}
	then := summary.Build(all, s.Today)
	s.Medicines, s.Ended = then.Medicines, append(then.Ended, s.Ended...)
	return chart.MedicationFacts(care.Unmasked(r), visit.Person, &course.Facts)
}

// adjustmentAlerts lists the serious alerts of the nth decision's new dose. No pharmacist reviews it, and later checks take
// it as established. A reduction draws only those that the old dose did not.
func adjustmentAlerts(r protocol.Reader, k *safety.Checker, visit chart.Prescription, decided []decision, n int) (out []rx.Said, _ error) {
	change := &decided[n]
	if k.Judge == nil || !change.adjusts() || change.Order.Medicine == "" {
		return nil, nil
	}
	c := rx.Case{Prescription: visit}
	if id := change.was.Prescription; id != "" && c.Weight == "" { // a child is often weighed only for the prescription
		p, err := care.ReadOrNone(care.Unmasked(r), chart.PrescriptionKind, id)
		if err != nil {
			return nil, err
		}
		if p.At.AddDate(0, 0, safety.InfantWeightDays).After(r.Now()) {
			c.Weight = p.Weight
		}
	}
	patient, err := k.ReadPatient(r, c.Person)
	if err != nil {
		return nil, err
	}
	judge := func(o summary.Order) ([]chart.Finding, error) {
		line, err := lineOfOrder(r, o)
		if err != nil {
			return nil, err
		}
		c.Lines = []chart.PrescriptionLine{line}
		check, err := patient.Load(r, &c)
		if err != nil {
			return nil, err
		}
		if err := assume(r, &check.Course, &visit, slices.Concat(decided[:n], decided[n+1:])); err != nil {
			return nil, err
		}
		check.Waiting = nil
		err = check.Run(r)
		return check.Found, err
	}
	before, err := judge(change.was)
	if err != nil {
		return nil, err
	}
	after, err := judge(change.Order)
	if err != nil {
		return nil, err
	}
	for _, f := range after {
		old := slices.ContainsFunc(before, func(b chart.Finding) bool { return b.Code == f.Code && b.Grade == f.Grade })
		ofEarlierDecision := f.Code == rx.CodeOverruled || f.Code == rx.CodeRestarted
		if f.Grade != chart.GradeNeedsReason || ofEarlierDecision || old && change.reduces() {
			continue
		}
		said, err := safety.AlertOf(r, &c, &f, true)
		if err != nil {
			return nil, err
		}
		out = append(out, said)
	}
	return out, nil
}

func (c *decision) reduces() bool {
	before, _ := c.was.Dose.Float()
	after, _ := c.Order.Dose.Float()
	was, known := chart.FrequencyOf(c.was.Often)
	now, _ := chart.FrequencyOf(c.Order.Often)
	madeRegular := c.was.AsNeeded && !c.Order.AsNeeded
	return known && !madeRegular && after <= before && now.Times*was.Days <= was.Times*now.Days
}

// needAccepted asks for a tick beside the reason. A reason such as 血压偏低 is often typed before any alert shows, and
// must not pass 25 mg for 2.5 mg.
func needAccepted(d *care.Deed, k *safety.Checker, visit chart.Prescription, decided []decision, rows map[string]useInput) error {
	for n, c := range decided {
		if !c.adjusts() {
			continue
		}
		err := checkAdjustment(d, k, visit, decided, n, c.Detail != "" && rows[c.handle].Accept)
		if alert, refused := protocol.AsRefusal(err); refused && alert.Code == "alert-new" {
			const words = "%s：调整后有严重的用药提示，请核对剂量；确需调整请写明原因并勾选确认"
			return care.JoinRefusals(
				protocol.Refuse("reason-missing", words, c.Name).OnField(usePrefix(c.handle)+"why"),
				protocol.Refuse("reason-missing", alert.Words, alert.Args...).OnField(useField))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func checkAdjustment(d *care.Deed, k *safety.Checker, visit chart.Prescription, decided []decision, n int, accepted bool) error {
	for _, inUse := range care.Contributions[dosechange.InUse](d.Roster()) {
		if err := inUse.Check(d, &decided[n].Statement, accepted); err != nil {
			return err
		}
	}
	if accepted {
		return nil
	}
	return needNoAlert(d, k, visit, decided, n)
}

// checkListedDose is dosechange.AsPrescribed.
func (k rosterChecker) checkListedDose(d *care.Deed, s *summary.Statement, was summary.Order) error {
	visit := chart.Prescription{Person: s.Person, By: d.Actor.ID, At: d.Now()}
	return needNoAlert(d, k.Checker, visit, []decision{{Statement: *s, was: was}}, 0)
}

func needNoAlert(r protocol.Reader, k *safety.Checker, visit chart.Prescription, decided []decision, n int) error {
	alerts, err := adjustmentAlerts(r, k, visit, decided, n)
	if len(alerts) == 0 {
		return err
	}
	return protocol.Refuse("alert-new", alerts[0].Words, alerts[0].Args...).OnField("dose")
}
