package report

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var chartTimeline = chart.TimelineSource{Label: "检查报告", Icon: "file-text", Kind: KindReport, Item: timelineItem}

func timelineItem(rd protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	r, err := newest(rec)
	item := chart.Item{At: r.Issued, Title: cmp.Or(r.Title, "检查报告"), Path: "/report/staff/" + string(rec.Ref.ID)}
	item.DateOnly = r.transcribed()
	if err != nil || care.Locked(rec) {
		return item, err
	}
	marks, err := stateMarks(rd, rec.Ref.ID, &r)
	for _, m := range marks {
		if marked := item.Marked(m); item.Status == "" || marked.Level > item.Level {
			item = marked
		}
	}
	if err != nil || r.Status == Cancelled {
		return item, err
	}
	err = r.loadPatient(rd)
	all := lines(r.results(), nil, true)
	least := chart.LevelWarning
	for _, l := range all {
		if l.Mark != nil { // the critical ones alone while they are open
			least = max(least, min(item.Level, item.Marked(*l.Mark).Level))
		}
	}
	var findings []string
	for _, l := range all {
		notable := l.Mark != nil && item.Marked(*l.Mark).Level >= least
		if notable || r.transcribed() && item.Level == chart.LevelPlain {
			findings = append(findings, strings.TrimSpace(l.Name+" "+l.Value+" "+l.Unit))
		}
	}
	abnormal := len(findings) > 0 && r.reviewed() || r.transcribed() && tally(r.results()).Abnormal > 0
	if abnormal && item.Level == chart.LevelPlain {
		item.Status, item.Level = "有需关注项", chart.LevelWarning
	}
	item.Detail = care.Abridge(cmp.Or(strings.Join(findings, "; "), r.Conclusion))
	return item, err
}
