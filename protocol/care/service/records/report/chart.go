package report

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
)

var chartTimeline = chart.TimelineSource{Label: "检查报告", Icon: "file-text", Kind: diagnosticreport.KindReport, Item: timelineItem}

func timelineItem(rd protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	r, err := newest(rec)
	item := chart.Item{At: r.Issued, Title: cmp.Or(r.Title, "检查报告"), Path: "/report/staff/" + string(rec.Ref.ID)}
	item.DateOnly = isTranscribed(&r.Content)
	if err != nil || care.Locked(rec) {
		return item, err
	}
	marks, err := stateMarks(rd, rec.Ref.ID, &r)
	for _, m := range marks {
		if marked := item.Marked(m); item.Status == "" || marked.Level > item.Level {
			item = marked
		}
	}
	if err != nil || r.Status == diagnosticreport.Cancelled {
		return item, err
	}
	err = r.LoadPatient(rd)
	all := lines(measuredResults(&r), nil, true)
	least := chart.LevelWarning
	for _, l := range all {
		if l.Mark != nil { // the critical ones alone while they are open
			least = max(least, min(item.Level, item.Marked(*l.Mark).Level))
		}
	}
	var findings []string
	for _, l := range all {
		notable := l.Mark != nil && item.Marked(*l.Mark).Level >= least
		if notable || isTranscribed(&r.Content) && item.Level == chart.LevelPlain {
			findings = append(findings, strings.TrimSpace(l.Name+" "+l.Value+" "+l.Unit))
		}
	}
	abnormal := len(findings) > 0 && r.Reviewed() || isTranscribed(&r.Content) && tally(measuredResults(&r)).Abnormal > 0
	if abnormal && item.Level == chart.LevelPlain {
		item.Status, item.Level = "有需关注项", chart.LevelWarning
	}
	item.Detail = care.Abridge(cmp.Or(strings.Join(findings, "; "), r.Conclusion))
	return item, err
}
