package record

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
)

var recordColumns = []care.ClassColumn{
	{Key: "record_id", Heading: "病历编号"},
	{Key: "site", Heading: "站点"},
	{Key: "doctor_id", Heading: "医生工号"},
	{Key: "visited_at", Heading: "就诊时间"},
	{Key: "first_visit", Heading: "初诊"},
	{Key: "diagnosis_code", Heading: "诊断代码"},
	{Key: "corrected_at", Heading: "更正时间"},
}

var diseaseColumns = []care.ClassColumn{
	{Key: "diagnosis_code", Heading: "诊断代码"},
	{Key: "visit_count", Heading: "人次"},
}

// watched tells those who watch over the county what was treated, and that notes were written: by whom and when, not about
// whom and not in which words. What is specially protected is no part of it: a count of one is a name in a small place.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	notes, diseases := care.NewAccount("records", recordColumns), care.NewAccount("diseases", diseaseColumns)
	diseases.Summed = []int{1}
	for f, err := range care.Each(r, chart.VisitNoteKind, chart.AllVisitNotes.Since(from).Before(to)) {
		if err != nil {
			return nil, err
		}
		n := &f.Value
		announced, err := disclosure.ProtectionAnnounced(r, f.Ref)
		if err != nil {
			return nil, err
		}
		if announced || care.Locked(&f.Record) {
			continue
		}
		first := "否"
		if n.First {
			first = "是"
		}
		notes.Rows = append(notes.Rows, []string{string(f.Ref.ID), string(n.Site), string(n.By), care.AccountTime(n.At), first, n.Code, care.AccountTime(n.Changed)})
		coded, err := Diagnoses(r, f.Ref.ID, n)
		if err != nil {
			return nil, err
		}
		for _, d := range coded {
			if !d.InError {
				diseases.Rows = append(diseases.Rows, []string{cmp.Or(d.Code, "没有填写"), "1"})
			}
		}
	}
	return []care.Account{diseases, notes}, nil
}
