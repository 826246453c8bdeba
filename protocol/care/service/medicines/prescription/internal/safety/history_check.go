package safety

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sides"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// A prescription that was signed before the station had the patient's history is checked again when it reaches the
// county, which has all of it.

const actCheckHistory protocol.ActionName = "prescription.check-history"

var historyUnknown = chart.Finding{
	Code:      "history-unknown",
	Grade:     chart.GradeInfo,
	Unchecked: true,
	Words:     "既往史不详：尚未取到县里的档案。请当面问清过敏史和正在用的药，联网后会自动复核",
}

// SaysHistoryUnknown reports whether a notice is the one that the patient banner has too. The prescriber answers it
// before signing, with Terms.Asked.
func SaysHistoryUnknown(s rx.Said) bool { return s.Code == historyUnknown.Code }

var recordsMissing = chart.Finding{
	Code:      "records-missing",
	Grade:     chart.GradeInfo,
	Unchecked: true,
	Words:     "本站近期记录可能缺失（含过敏史），用药审核不完整。请当面问清过敏史和正在用的药",
}

// historyGaps are the findings that say what the checks could not read.
func historyGaps(r protocol.Reader, person care.ID) (gaps []chart.Finding, _ error) {
	unknown, err := care.HistoryUnknown(r, person)
	if err != nil {
		return nil, err
	}
	if unknown {
		gaps = append(gaps, historyUnknown)
	}
	if care.RecordsMissing(r) {
		gaps = append(gaps, recordsMissing)
	}
	return gaps, nil
}

var historyTask = care.TaskType{
	Reason:   "history-check",
	Label:    "联网后用药复核",
	For:      []care.Role{care.Doctor},
	Paths:    []string{"/prescription/sheet/{prescription}"},
	Grade:    care.GradeCallBack,
	Within:   24 * time.Hour,
	ClosedBy: []protocol.ActionName{"prescription.contacted"},
}

// HistoryTask names the task of a prescription that has new alerts by the county's records.
func HistoryTask(prescription care.ID) protocol.Ref {
	return care.TaskKind.Ref("history-check-" + prescription)
}

// historyResult waits until the medicine or the alert is gone, or the medication list has taken the alert on. Only the
// county has the history that raised it.
func (k *Checker) historyResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County {
		return "", nil
	}
	c, err := rx.Read(care.Unmasked(r), t.About.ID)
	if err != nil {
		return "", err
	}
	use, err := rx.ReadUse(r, &c)
	if err != nil {
		return "", err
	}
	if ended := use.EndedSince(t.Opened); ended != "" {
		return ended, nil
	}
	// An expired prescription may have been handed out at a station that is still offline.
	if c.State == medicationrequest.Stopped && !use.Supplied {
		return "药没有发出", nil
	}
	unseen, handled, err := k.unseenAlerts(r, &c)
	if err != nil {
		return "", err
	}
	stands := len(unseen) > 0 && (!t.Now || slices.ContainsFunc(unseen, isSerious))
	switch {
	case stands:
		return "", nil
	case handled:
		return "已并入在用药品复核", nil
	}
	return "警示已消除", nil
}

// WithHistoryCheck adds the repeat check of prescriptions that were signed without the patient's history.
func (k *Checker) WithHistoryCheck(s care.Service) care.Service {
	a := forms.ClinicalAction(actCheckHistory, "联网后用药复核", care.System)
	a.Place = care.InCounty
	s.Actions = append(s.Actions, care.Do(a, k.checkHistory))
	task := historyTask
	task.Sides = k.historySides
	reads := append(chart.SummaryKinds(summary.Facts...), rx.KindStop, care.KindTask)
	task.OpenWhile = care.TaskRule{Reads: reads, Result: k.historyResult}
	s.Contributes = append(s.Contributes, task)
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:   "prescription-history",
		Place:  care.InCounty,
		Unread: true,
		Do:     signedWithoutHistory,
	})
	return care.WithTimedRules(s, task)
}

// findingKey tells findings apart without naming a medicine.
func findingKey(f *chart.Finding) string { return fmt.Sprintf("%s%v", f.Code, f.Lines) }

// NoteUnknownHistory keeps what the prescriber was shown, if that was checked without the patient's history.
func (k *Checker) NoteUnknownHistory(d *care.Deed, c *rx.Case) error {
	gaps, err := historyGaps(d, c.Person)
	if err != nil {
		return err
	}
	if len(gaps) == 0 {
		return nil
	}
	found, err := k.Findings(d, c)
	if err != nil {
		return err
	}
	for i := range found {
		c.Review.Provisional = append(c.Review.Provisional, findingKey(&found[i]))
	}
	return nil
}

func signedWithoutHistory(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	for _, w := range c.Writes {
		if c.Site == protocol.County || w.Ref.Kind != medicationrequest.KindReview {
			continue
		}
		review, err := care.ReadOrNone(r, medicationrequest.ReviewKind, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		due, err := needsHistoryCheck(r, &review)
		if err != nil {
			return nil, err
		}
		if !due {
			continue
		}
		in, err := protocol.Encode(forms.Coded{Prescription: w.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actCheckHistory, Input: in})
	}
	return out, nil
}

// needsHistoryCheck includes every visitor who is followed without a stated basis: nothing says what that station knew.
func needsHistoryCheck(r protocol.Reader, v *medicationrequest.Review) (bool, error) {
	if len(v.Provisional) > 0 {
		return true, nil
	}
	f, err := care.FollowOf(r, v.Site, v.Person)
	if err != nil {
		return false, err
	}
	if _, unstated := f.Basis(care.FollowEarlier); !unstated && !f.Ended {
		return false, nil
	}
	home, err := care.IsHome(r, v.Site, v.Person)
	return !home, err
}

func isSerious(f chart.Finding) bool { return f.Grade != chart.GradeInfo }

// unseenAlerts lists the alerts that the prescriber did not see. It leaves out those that the medication list handles,
// where the medicine can be stopped, and reports whether there were any.
func (k *Checker) unseenAlerts(r protocol.Reader, c *rx.Case) (unseen []chart.Finding, handled bool, _ error) {
	found, err := k.Findings(r, c)
	if err != nil {
		return nil, false, err
	}
	shown := slices.Clone(c.Review.Provisional)
	for _, f := range found {
		if at := slices.Index(shown, findingKey(&f)); at >= 0 {
			shown = slices.Delete(shown, at, at+1) // a second interaction of the same line is new
		} else if !f.Unchecked {
			unseen = append(unseen, f)
		}
	}
	if len(unseen) == 0 {
		return nil, false, nil
	}
	for _, list := range care.Contributions[usealert.Handled](care.RosterOf(r)) {
		alerts, err := list.List(r, c.Person)
		if err != nil {
			return nil, false, err
		}
		for _, a := range alerts {
			if at := slices.IndexFunc(unseen, func(f chart.Finding) bool { return sameAlert(c, &f, &a) }); at >= 0 {
				unseen, handled = slices.Delete(unseen, at, at+1), true
			}
		}
	}
	return unseen, handled, nil
}

// sameAlert reports whether a prescription's finding is an alert against its medicine in use.
func sameAlert(c *rx.Case, f *chart.Finding, a *usealert.Alert) bool {
	ofMedicine := slices.ContainsFunc(f.Lines, func(line int) bool { return c.Lines[line].Medicine == a.Medicine })
	if a.Prescription != c.ID || !ofMedicine || !isSerious(*f) {
		return false
	}
	if f.Code == codeProtected { // it may have lost its rule too
		return slices.ContainsFunc(a.Basis, func(s care.FactSource) bool { return s.Protected })
	}
	return f.Code == a.Code && f.Rule == a.Rule
}

// checkHistory gives the prescribing station a task if there is an alert that the prescriber did not see.
func (k *Checker) checkHistory(d *care.Deed, in forms.Coded) error {
	c, err := rx.Read(d, in.Prescription)
	if err != nil {
		return err
	}
	if c.State == medicationrequest.Stopped {
		return nil
	}
	unseen, _, err := k.unseenAlerts(d, &c)
	if err != nil {
		return err
	}
	if len(unseen) == 0 {
		return nil
	}
	return historyTask.Open(d, HistoryTask(c.ID).ID, care.Task{
		Site:   c.Site,
		Person: c.Person,
		About:  chart.PrescriptionKind.Ref(c.ID),
		Path:   paths.Sheet(c.ID),
		Now:    slices.ContainsFunc(unseen, isSerious),
		Words:  "按县里的档案复核，这张处方有新的过敏或用药警示。请打开核对，并联系本人",
	})
}

// historySides gives the prescribed lines, and the county's facts against them. A visited station gets only allergies.
func (k *Checker) historySides(l *care.Look, _ care.ID, t care.Task) (out []care.CrossingSide, _ error) {
	c, err := rx.Read(l, t.About.ID)
	if err != nil {
		return nil, err
	}
	check, err := k.Assess(l, &c)
	if err != nil {
		return nil, err
	}
	var against []*summary.Statement
	for i := range c.Lines {
		order, err := chart.MedicineUse(l, &chart.MedicationStatement{Dosage: c.Lines[i].Dosage, Name: c.Lines[i].Name})
		if err != nil {
			return nil, err
		}
		out = append(out, care.SideOf(c.Rec.Head(), c.By, c.At, "开处方", order.Title()+" · "+sides.Dose(order.Order)))
		for _, f := range check.Found {
			if slices.Contains(f.Lines, i) {
				against = slices.Concat(against, f.Statements, sides.Against(&check.Course.Facts.Summary, &f, &order))
			}
		}
	}
	if slices.ContainsFunc(against, func(s *summary.Statement) bool { return s.Fact != summary.Allergy }) {
		if err := care.NeedChart(l, t.Person); err != nil {
			return nil, err
		}
	}
	return sides.Add(l, out, against...)
}
