package rx

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationadministration"
)

// Use is what has become of the medicine that a prescription handed out.
type Use struct {
	Supplied bool // some of it reached the patient, and was not returned unused
	Returned bool // all of it came back, and no dose was given
	InUse    bool // the medication list has some of it as in use

	Medicines []care.ID // those in use
	Stops     []care.ID // the statements that have stopped the others

	stopped  bool     // a clinician who knew of a supply has ended it
	lastDays []string // of the supplies
	today    string
}

// UseKinds are the kinds that can change a Use.
func UseKinds() []protocol.Kind { return chart.SummaryKinds(summary.Medicine) }

// ReadUse includes specially protected records.
func ReadUse(r protocol.Reader, c *Case) (u Use, _ error) {
	supplies, err := care.RecordsOf(care.Unmasked(r), chart.MedicationStatementKind, c.Person)
	if err != nil {
		return u, err
	}
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return u, err
	}
	u.today = s.Today
	for i := range supplies {
		id, t := supplies[i].Ref.ID, &supplies[i].Value
		if t.Because.ID != c.ID || t.Statement != "" {
			continue
		}
		if !t.Supplied() {
			u.Returned = true
			continue
		}
		has := func(e summary.Entry) bool {
			return slices.ContainsFunc(e.Statements(), func(o *summary.Statement) bool { return o.ID == id })
		}
		replaces := func(e summary.Entry) bool { return e.Status == summary.Stopped && e.Replaced(id) }
		u.Supplied, u.lastDays = true, append(u.lastDays, t.LastDay())
		if slices.ContainsFunc(s.Medicines, has) {
			u.InUse, u.Medicines = true, append(u.Medicines, t.Medicine)
		}
		if at := slices.IndexFunc(s.Ended, replaces); at >= 0 {
			for _, stop := range s.Ended[at].Current {
				u.Stops = append(u.Stops, stop.ID)
			}
		}
		u.stopped = u.stopped || t.Stopped() || len(u.Stops) > 0
	}
	if u.Returned && !u.Supplied {
		if u.Supplied, err = doseGiven(r, c); err != nil {
			return u, err
		}
	}
	u.Returned = u.Returned && !u.Supplied
	return u, nil
}

func doseGiven(r protocol.Reader, c *Case) (bool, error) {
	doses, err := care.RecordsOf(care.Unmasked(r), medicationadministration.DoseKind, c.Person)
	given := func(d care.Found[medicationadministration.Administration]) bool {
		return d.Value.Prescription == c.ID && d.Value.Outcome != medicationadministration.DoseOmitted
	}
	return slices.ContainsFunc(doses, given), err
}

const (
	endedReturned = "药已全部退回"
	endedStopped  = "医生已停药"
	endedCourse   = "疗程已结束"
)

// Endings lists the answers of Use.EndedSince.
var Endings = []string{endedReturned, endedStopped, endedCourse}

// EndedSince is the result of a task that was opened at a time, or empty while it is needed. A course that was over by
// then ends nothing: the patient took it all, and must be asked how they are.
func (u Use) EndedSince(opened time.Time) string {
	firstDay := opened.In(care.Zone).Format(time.DateOnly)
	switch {
	case u.Returned:
		return endedReturned
	case u.InUse:
		return ""
	case u.stopped:
		return endedStopped
	case slices.ContainsFunc(u.lastDays, func(last string) bool { return firstDay <= last && last < u.today }):
		return endedCourse
	}
	return ""
}
