package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// noteProtection gives the reports of a visit the protection of its note, also when that changes afterwards.
var noteProtection = care.Derivation{
	Kind:            diagnosticreport.KindReport,
	Source:          chart.KindVisitNote,
	By:              "note",
	Immediate:       true,
	IgnoresIdentity: true,
	Action: care.Action{
		Name:    "report.reconcile-protection",
		Title:   "按病历更新报告的特别保护",
		Purpose: care.ForCare,
		Lane:    protocol.Clinical,
	},
	Reconcile: followNoteProtection,
}

func followNoteProtection(d *care.Deed, id care.ID) error {
	history, err := d.History(chart.VisitNoteKind.Ref(id))
	if isNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(history, func(h protocol.Head) bool { return care.Protected(&h) }) {
		return nil
	}
	note, err := d.Get(chart.VisitNoteKind.Ref(id))
	if isNotFound(err) {
		return nil // it was withdrawn, and its reports with it
	}
	if err != nil {
		return err
	}
	reports, err := care.RecordsOf(d, diagnosticreport.ReportKind, note.Head().Subject)
	if err != nil {
		return err
	}
	for _, f := range reports {
		if f.Value.Note != id || f.Conflicted() { // a merge is a further write
			continue
		}
		head, class := f.Head(), protocol.ClassHealth
		if care.Locked(&note) || care.Special(diagnosticreport.KindReport, head.Value) {
			class = protocol.ClassSensitive
		}
		if head.Class == class {
			continue
		}
		if _, err := d.Put(protocol.Draft{Ref: f.Ref, Value: head.Value, Class: class}); err != nil {
			return err
		}
	}
	return nil
}
