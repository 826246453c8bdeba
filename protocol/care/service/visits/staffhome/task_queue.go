package staffhome

import (
	"cmp"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

// The task queue runs the home page's view, so it shows of a task exactly what the home page may.
const (
	queuePrefix = "/today/"
	ownQueue    = "own"
	othersQueue = "others"
)

// TaskQueue is the list of tasks in the queue layout, or one of them.
type TaskQueue struct {
	Pane workqueue.Pane
	Task *OpenTask // nil on the list's page, and for a task that is no longer open or the viewer's to take
}

// OpenTask is a task as the queue's item.
type OpenTask struct {
	Words   string      // zh-CN
	Subject screen.Cell // its Note
	Mark    *screen.Mark
	Facts   []screen.SummaryRow
	Hint    string          // zh-CN; where else it is handled
	Buttons []screen.Button // the primary one last
	Outcome *OutcomeForm    // nil unless the task ends by one
}

// QueuePane implements workqueue.Page.
func (p *Page) QueuePane() *workqueue.Pane {
	if p.Queue == nil {
		return nil
	}
	return &p.Queue.Pane
}

func queuePage(l *care.Look, types care.TaskTypes, in input) (*Page, error) {
	if in.Queue != ownQueue && in.Queue != othersQueue {
		return nil, protocol.ErrNotFound
	}
	p := &Page{Queue: &TaskQueue{Pane: workqueue.Pane{Path: queuePrefix + in.Queue}}}
	rows := taskRows{l, types, p.Queue.Pane.Path}
	if in.Task == "" {
		p.List.ShowsOthers = in.Queue == othersQueue
		return p, p.addQueueList(rows)
	}
	rows.back += "/" + string(in.Task)
	p.Queue.Pane.Current = rows.back
	return p, p.Queue.addTask(rows, in.Task)
}

func (p *Page) addQueueList(r taskRows) error {
	tasks, capped, err := p.List.read(r.Look, r.types, maxRoutine)
	if err != nil {
		return fmt.Errorf("list tasks: %w", err)
	}
	sortTasks(r.types, tasks)
	list := &workqueue.List{
		Label:    "待办事项",
		Empty:    screen.Empty{Icon: "check-check", Title: "暂无待办事项", Text: "新任务会自动显示"},
		Capped:   capped,
		Unlisted: max(len(tasks)-rowsShown, 0),
	}
	tasks = tasks[:len(tasks)-list.Unlisted]
	table, err := r.fullTable(tasks)
	if err != nil {
		return err
	}
	var items []workqueue.Item
	for i, row := range table.Rows {
		items = append(items, queueItem(r.back+"/"+string(tasks[i].Ref.ID), tasks[i].Value, row))
	}
	list.Groups = []workqueue.Group{{Items: items}}
	if list.Unlisted > 0 {
		list.Links = append(list.Links, screen.Button{Label: "更多待办", Href: input{Others: p.List.ShowsOthers}.path(2) + "#tasks"})
	}
	if p.List.ShowsOthers {
		list.Label = "同事的待办"
		list.Links = append(list.Links, screen.Button{Label: "我的待办", Href: queuePrefix + ownQueue})
	} else if p.List.Others > 0 {
		list.Links = append(list.Links, screen.Button{Label: "同事的待办", Href: queuePrefix + othersQueue})
	}
	p.Queue.Pane.List = list
	return nil
}

func queueItem(href string, t care.Task, row screen.Row) workqueue.Item {
	what, name := row.Cells[whatColumn], row.Cells[nameColumn].Text
	item := workqueue.Item{Href: href, Title: cmp.Or(name, what.Text), At: t.LastRaised()}
	if name != "" {
		item.Notes = []string{what.Text}
	}
	for _, cell := range row.Cells {
		if cell.Mark != nil {
			item.Marks = append(item.Marks, *cell.Mark)
		}
	}
	return item
}

func (q *TaskQueue) addTask(r taskRows, id care.ID) error {
	t, found, err := r.findOpen(id)
	if err != nil {
		return fmt.Errorf("find task: %w", err)
	}
	if !found {
		return nil
	}
	shown, err := r.detailsOrNone(t)
	if err != nil {
		return err
	}
	row, err := r.row(id, t, shown)
	if err != nil {
		return err
	}
	if shown.name != "" {
		r.Offers(t.Person) // names the patient in the audit, and draws no banner from the chart
		r.logCarePurpose()
	} else {
		r.Saw("", 1)
	}
	what, last := row.Cells[whatColumn], row.Cells[buttonColumn]
	q.Task = &OpenTask{Words: what.Text, Subject: screen.Cell{Note: what.Note, NoteIsSign: what.NoteIsSign}, Mark: what.Mark, Hint: last.Text}
	for i := nameColumn; i < buttonColumn; i++ {
		if cell := row.Cells[i]; cell.Text != "" {
			q.Task.Facts = append(q.Task.Facts, screen.SummaryRow{Key: taskColumns()[i].Label, Value: cell.Text, Mark: cell.Mark})
		}
	}
	q.Task.Buttons, q.Task.Outcome = q.withKey(last.Buttons), outcomeForm(id, r.types.Outcomes(t))
	return nil
}

func (r taskRows) findOpen(id care.ID) (_ care.Task, found bool, _ error) {
	inbox, err := care.NewTaskInbox(r.Look, r.types, r.Actor)
	if err != nil {
		return care.Task{}, false, err
	}
	for f, err := range inbox.Open() {
		if err != nil {
			return care.Task{}, false, err
		}
		if f.Ref.ID == id {
			return f.Value, true, nil
		}
	}
	return care.Task{}, false, nil
}

// withKey makes closing lead to the next task. The key closes a routine task, and else opens the task's page.
func (q *TaskQueue) withKey(buttons []screen.Button) []screen.Button {
	primary := -1
	for i := range buttons {
		b := &buttons[i]
		switch {
		case b.Href != "" && primary < 0:
			primary = i
		case b.Action == "/do/today.close":
			b.Fields = []screen.Hidden{b.Fields[0], {Name: "next", Value: q.Pane.DonePath()}} // the first names the task
			primary = i
		}
	}
	if primary < 0 {
		return buttons
	}
	keyed := buttons[primary]
	keyed.Look, keyed.Key = screen.Primary, "F2"
	return append(append(buttons[:primary:primary], buttons[primary+1:]...), keyed)
}
