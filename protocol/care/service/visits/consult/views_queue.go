package consult

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

const workbenchPath = "/consult/workbench"

// QueuePane implements workqueue.Page.
func (w Workbench) QueuePane() *workqueue.Pane {
	return &workqueue.Pane{Path: workbenchPath, List: &workqueue.List{
		Label: "待办理的问诊",
		Groups: []workqueue.Group{
			{Label: "待接诊的问诊", Items: queueItems(w.Queue)},
			{Label: "进行中的问诊", Items: queueItems(w.Active)},
			{Label: "最近结束的问诊", Items: queueItems(w.Closed), History: true},
		},
		Empty: screen.Empty{Icon: "check-check", Title: "暂无待办理的问诊"},
	}}
}

// QueuePane implements workqueue.Page.
func (p CasePage) QueuePane() *workqueue.Pane { return p.Pane }

// QueuePane implements workqueue.Page.
func (p concludePage) QueuePane() *workqueue.Pane { return p.Pane }

// workbenchPane is nil for a viewer who has no workbench.
func workbenchPane(l *care.Look, c *consultation.Case) *workqueue.Pane {
	if l.Actor.Role != care.CountyDoctor || l.Site() != protocol.County {
		return nil
	}
	return &workqueue.Pane{Path: workbenchPath, Current: c.Path()}
}

func queueItems(rows []CaseRow) (out []workqueue.Item) {
	for i := range rows {
		out = append(out, rows[i].queueItem())
	}
	return out
}

func (row *CaseRow) queueItem() workqueue.Item {
	item := workqueue.Item{
		Href:   row.Path(),
		Title:  cmp.Or(row.Patient, "居民"),
		Notes:  []string{row.Title},
		Unread: row.Unread,
		Waited: row.Waited,
		Skip:   row.Href == "",
	}
	if row.State != consultation.Queued {
		item.At = row.At
	}
	if row.Urgent && row.State != consultation.Closed {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Bad, Text: "优先处理"})
	}
	if row.Rating != "" {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Warn, Text: row.Rating})
	}
	if row.UnreadVoice {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Warn, Text: "有录音待听"})
	}
	item.Marks = append(item.Marks, row.Status)
	return item
}

// homeRows are the doctor's open cases, and the teleconsultations to which they are invited.
func homeRows(l *care.Look) (out []care.Task, _ error) {
	var w Workbench
	if err := w.addCases(l, caseRows, consultation.Queued, consultation.Active); err != nil {
		return nil, err
	}
	invited, err := centreRows(l)
	for i := range invited {
		w.Active = append(w.Active, invited[i].CaseRow)
	}
	for _, c := range slices.Concat(w.Queue, w.Active) {
		t := care.Task{About: consultation.CaseKind.Ref(c.ID), Person: c.Person, Site: c.Site, Opened: cmp.Or(c.Queued, c.At)}
		t.Words, t.Subject, t.Path = c.Title, cmp.Or(c.Rating, c.Status.Text), cmp.Or(c.Href, c.Path())
		t.Now = c.Urgent || c.Rating != ""
		if !c.Answered.IsZero() && c.Unread > 0 {
			t.Subject = "未读消息"
		} else if !c.Answered.IsZero() && c.Type == consultation.Question { // other types still need a signature
			t.Reason = care.AwaitsPatient
		}
		out = append(out, t)
	}
	return out, err
}
