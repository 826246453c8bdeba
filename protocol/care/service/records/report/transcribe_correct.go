package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// A result from paper is corrected by a new version, so an alert that was handled does not ring again.

// mayCorrectPaper admits whoever copied the result, at the same site, so that two sites never write the same version.
func mayCorrectPaper(rd protocol.Reader, who care.Actor, rec *protocol.Record, r *diagnosticreport.Report) bool {
	stands := isTranscribed(&r.Content) && r.Status != diagnosticreport.Cancelled
	return stands && r.Attached == who.ID && rec.Head().Site == rd.Site()
}

func paperToCorrect(rd protocol.Reader, who care.Actor, person, id care.ID) (*care.Found[diagnosticreport.Report], error) {
	rec, err := rd.Get(diagnosticreport.ReportKind.Ref(id))
	if isNotFound(err) {
		return nil, noReport()
	}
	if err != nil {
		return nil, err
	}
	r, err := newest(&rec)
	if err != nil {
		return nil, err
	}
	same, err := care.SamePerson(rd, r.Person, person)
	if err != nil {
		return nil, err
	}
	if !same || !mayCorrectPaper(rd, who, &rec, &r) {
		return nil, protocol.Refuse("not-author", "只有录入人能在录入的地方更正。其他人请作废后重新录入")
	}
	return &care.Found[diagnosticreport.Report]{Record: rec, Value: r}, nil
}

func paperItem(items []diagnosticreport.Item, a *clinical.Analyte) (diagnosticreport.Item, bool) {
	at := slices.IndexFunc(items, func(i diagnosticreport.Item) bool { return i.Code == a.LOINC && i.Name == a.Label })
	if at < 0 {
		return diagnosticreport.Item{}, false
	}
	return items[at], true
}

func correctPaper(d *care.Deed, in *paperInput) error {
	found, err := paperToCorrect(d, d.Actor, in.Person, in.Report)
	if err != nil {
		return err
	}
	was := &found.Value
	if in.Version != was.Version {
		return protocol.Refuse("changed", "这份结果刚有更正，请重新打开页面核对")
	}
	next := diagnosticreport.Incoming{Content: was.Content}
	if next.Patient, err = patientOf(d, in.Person, diagnosticreport.Patient{}); err != nil {
		return err
	}
	items, wrongItems := in.items(was.Items)
	day, wrongDay := in.sampled(care.Today(d), next.Patient.Birth)
	if err := care.JoinRefusals(wrongDay, wrongItems); err != nil {
		return err
	}
	next.Version, next.Items, next.Collected, next.Issued = was.Version+1, items, day, day
	r, err := build(d, &next, was.Person, d.Actor.ID)
	if err != nil {
		return err
	}
	r.Note, r.Received = was.Note, was.Received // a move finds the visit by these
	if highest(r.Alerts) == diagnosticreport.AlertCritical {
		d.Hurry()
	}
	return replace(d, r, was, &found.Record, true)
}
