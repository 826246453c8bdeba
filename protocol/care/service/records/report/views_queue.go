package report

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

const queuePath = "/report"

// QueuePane implements workqueue.Page.
func (d Desk) QueuePane() *workqueue.Pane {
	list := workqueue.List{
		Label:  "待查看报告",
		Groups: []workqueue.Group{{Label: "待处理危急值", Items: queueItems(d.Critical)}, {Items: queueItems(d.Review)}},
		Empty:  screen.Empty{Icon: "check-check", Title: "暂无待查看报告"},
		Capped: d.Capped,
	}
	if len(d.Critical) > 0 {
		list.Groups[1].Label = "其他报告"
	}
	return &workqueue.Pane{Path: queuePath, List: &list}
}

// QueuePane implements workqueue.Page.
func (s StaffSheet) QueuePane() *workqueue.Pane { return s.Pane }

func queueItems(rows []Row) (out []workqueue.Item) {
	for i := range rows {
		row := &rows[i]
		// Whether the patient may read the report says nothing about how soon a doctor must.
		marks := slices.DeleteFunc(slices.Clone(row.Marks), func(m screen.Mark) bool { return m.Kind == screen.Good })
		out = append(out, workqueue.Item{
			Href:  row.Href,
			Title: cmp.Or(row.Name, "未同步的居民"),
			Notes: []string{row.Title},
			Marks: marks,
			At:    row.Issued,
			Skip:  row.locked,
		})
	}
	return out
}

// addReview lists the reports that wait for a reading and are no emergency: those that the viewer's role has a task
// for, and those among the recent ones. Serious findings come first, and then the oldest.
func (d *Desk) addReview(l *care.Look) error {
	refs, err := reportsToReview(l)
	if err != nil {
		return err
	}
	var rows []Row
	for _, ref := range refs {
		rec, err := l.Glance(ref)
		if _, refused := protocol.AsRefusal(err); refused || isNotFound(err) {
			continue // the task list still shows it
		}
		if err != nil {
			return fmt.Errorf("read report: %w", err)
		}
		row, err := staffRow(l, &rec)
		if err != nil {
			return err
		}
		rows = append(rows, row)
	}
	seen := map[care.ID]bool{}
	for _, row := range slices.Concat(rows, d.Rows) {
		if row.pending > 0 && row.pending < diagnosticreport.AlertCritical && !seen[row.ID] {
			seen[row.ID] = true
			d.Review = append(d.Review, row)
		}
	}
	sorting.SortStableFunc(d.Review, func(a, b Row) int { return cmp.Or(int(b.pending-a.pending), a.Issued.Compare(b.Issued)) })
	d.Review, d.Capped = screen.QueueHead(d.Review)
	for i := range d.Review {
		l.Saw(d.Review[i].Person, 1)
	}
	return nil
}
