package report

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Excerpt is a parts.ExcerptSource. It gives nothing while the patient has only a superseded version.
func Excerpt(rd protocol.Reader, rec *protocol.Record) (*parts.Excerpt, error) {
	r, sight, err := look(rd, rec)
	if err != nil || sight != Open {
		return nil, err
	}
	if err := r.LoadPatient(rd); err != nil {
		return nil, err
	}
	return &parts.Excerpt{
		Told: reportSummary(&r), Ref: rec.Ref, Person: r.Person, Version: r.Version,
		Path: "/report/" + string(rec.Ref.ID), StaffPath: "/report/staff/" + string(rec.Ref.ID),
	}, nil
}

// addenda collects what other services have filed with a report.
func addenda(l *care.Look, id care.ID, version int64) (out []parts.Addenda, err error) {
	for _, source := range care.Contributions[parts.ReportAddenda](l.Roster()) {
		a, err := source(l, id, version)
		if err != nil {
			return nil, err
		}
		out = append(out, a)
	}
	return out, nil
}
