package report

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// The kinds that the service keeps.
const (
	KindHandled protocol.Kind = "report-handled" // a doctor dealt with a critical value
	KindRead    protocol.Kind = "report-read"    // the person opened it
	KindCode    protocol.Kind = "report-code"    // what a code on paper stands for
	KindChunk   protocol.Kind = "report-chunk"   // a piece of an attachment
	KindPrint   protocol.Kind = "print"          // one copy, on paper or as a file
	KindCount   protocol.Kind = "print-count"    // how many copies a site made
)

func kinds() []care.Kind {
	spec := func(k protocol.Kind, c protocol.Class, by ...protocol.Index) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: c, Retention: protocol.RetainClinical, Indexes: by}
	}
	return []care.Kind{
		diagnosticreport.ReportKind,
		diagnosticreport.HeldKind,
		{Record: Handled{}, KindSpec: spec(KindHandled, protocol.ClassHealth), Merge: mergeFirst, Decider: care.Doctor,
			Signs: []care.Signing{{As: "advised", Title: "处理意见", Roles: care.Clinicians, Lines: handledLines}}},
		{Record: Read{}, KindSpec: spec(KindRead, protocol.ClassPersonal), Merge: mergeFirst, Decider: care.Doctor},
		{Record: Code{}, KindSpec: spec(KindCode, protocol.ClassPersonal), Merge: mergeFirst, Decider: care.CountyDoctor},
		{Record: Chunk{}, KindSpec: spec(KindChunk, protocol.ClassHealth), Merge: mergeFirst, Decider: care.CountyDoctor},
		imagesKind,
		{Record: Print{}, KindSpec: spec(KindPrint, protocol.ClassPersonal,
			protocol.Index{Name: "report", Fields: []string{"report"}, Time: "asked"},
			protocol.Index{Name: "all", Time: "asked"}),
			Decider: care.Supervisor},
		{Record: count{}, Edits: care.MergeRules{Whole: true},
			KindSpec: spec(KindCount, protocol.ClassPersonal), Decider: care.Supervisor},
	}
}

// mergeFirst is for marks that say that something happened: that two places
// said so changes nothing.
func mergeFirst(a, b protocol.Value) (protocol.Value, bool) {
	return diagnosticreport.Lesser(a, b), true
}
