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
	return []care.Kind{
		diagnosticreport.ReportKind.Kind(),
		diagnosticreport.HeldKind.Kind(),
		HandledKind.Kind().WithSigns(care.Signing{As: "advised", Title: "处理意见", Roles: care.Clinicians, Lines: handledLines}),
		ReadKind.Kind(),
		CodeKind.Kind(),
		ChunkKind.Kind(),
		ImagesKind.Kind(),
		PrintKind.Kind(),
		CountKind.Kind(),
		FilingKind.Kind(),
	}
}

// mergeFirst is for marks that say that something happened: that two places
// said so changes nothing.
func mergeFirst(a, b protocol.Value) (protocol.Value, bool) {
	return diagnosticreport.Lesser(a, b), true
}
