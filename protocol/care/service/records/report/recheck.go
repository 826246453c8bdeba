package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// Reports that were stored without an assessment may hold a danger of which no doctor heard. The county goes through
// the recent ones once, a day's worth at each run of its chores, newest first.

const recheckDays = 30

var recheckCursor = protocol.Ref{Kind: care.KindCursor, ID: "report-recheck"}

// recheckInput names a report to assess or, without one, how far the pass has come.
type recheckInput struct {
	Report care.ID   `json:"report,omitempty"`
	Began  time.Time `json:"began,omitzero"`
	Days   int       `json:"days,omitzero"`
}

// overlooked returns a report with its alerts, if it was stored without an assessment and is dangerous.
func overlooked(rd protocol.Reader, rec *protocol.Record) (*diagnosticreport.Report, error) {
	r, err := newest(rec)
	if err != nil || r.Patient != (diagnosticreport.Patient{}) || len(r.Alerts)+len(r.Settled) > 0 || len(r.Critical) > 0 && r.Reviewed() {
		return nil, err
	}
	if done, err := care.Exists(rd, handledRef(rec.Ref.ID, r.Version)); done || err != nil {
		return nil, err
	}
	if err := r.LoadPatient(rd); err != nil {
		return nil, err
	}
	if r.Alerts = ownAlerts(&r); highest(r.Alerts) < diagnosticreport.AlertSerious {
		return nil, nil
	}
	return &r, nil
}

func recheckDue(rd protocol.Reader) ([]care.Request, error) {
	if rd.Site() != protocol.County {
		return nil, nil
	}
	at, err := care.ReadOrNone(rd, care.CursorKind, recheckCursor.ID)
	if at.Done == 0 {
		at.At = rd.Now()
	}
	for day := at.Done; day <= recheckDays && err == nil; day++ {
		from := at.At.AddDate(0, 0, -day)
		q := diagnosticreport.AllReports.Since(from).Before(from.AddDate(0, 0, 1))
		var due []recheckInput
		empty := true
		for rec, err := range care.Every(rd, q) {
			if err != nil {
				return nil, err
			}
			r, err := overlooked(rd, &rec)
			if err != nil {
				return nil, err
			}
			if empty = false; r != nil {
				due = append(due, recheckInput{Report: rec.Ref.ID})
			}
		}
		if len(due) > 0 {
			return requests("report.recheck", due...)
		}
		if !empty || day == recheckDays && at.Done > 0 {
			return requests("report.recheck", recheckInput{Began: at.At, Days: day + 1})
		}
	}
	return nil, err
}

func recheck() care.Action {
	return care.Do(care.Action{
		Name: "report.recheck", Title: "重新评估已存报告", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in recheckInput) error {
		if in.Report == "" {
			at := care.Progress{Follower: string(recheckCursor.ID), At: in.Began, Done: in.Days}
			return care.Put(d, care.CursorKind, recheckCursor.ID, &at)
		}
		rec, err := d.Get(diagnosticreport.ReportKind.Ref(in.Report))
		if isNotFound(err) {
			return noReport()
		}
		if err != nil {
			return err
		}
		r, err := overlooked(d, &rec)
		if r == nil {
			return err
		}
		if _, err := care.Write(d, diagnosticreport.ReportKind, protocol.Draft{Ref: rec.Ref}, r); err != nil {
			return err
		}
		return alert(d, in.Report, r, d.Now())
	})
}

// requests asks for an action once for each input, in the service's own name.
func requests[In any](name protocol.ActionName, inputs ...In) (out []care.Request, err error) {
	for _, in := range inputs {
		raw, err := protocol.Encode(in)
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("reports"), Name: name, Input: raw})
	}
	return out, nil
}
