package staffhome

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const (
	rowsShown  = 12
	queueLabel = "工作队列"
	// maxRoutine is how many routine tasks are listed, the oldest. Urgent ones are all listed.
	maxRoutine = 2500
)

// TaskList is the tasks on the home page.
type TaskList struct {
	Own, Others int // on the viewer's list, and those of their role that are routed to or taken by colleagues
	ShowsOthers bool
	Crossings   bool // some of their own are on the list of crossings
	capped      bool // a queue holds more than its rows
	pressing    bool // the first row stands above routine work
}

func (in input) path(page int) string {
	if in.Others {
		return fmt.Sprintf("/?others=true&page=%d", page)
	}
	return fmt.Sprintf("/?page=%d", page)
}

func (p *Page) addTasks(l *care.Look, types care.TaskTypes, in input) error {
	p.List.ShowsOthers = in.Others
	if !care.WorksAt(l.Actor.Role, l.Site()) {
		p.Tasks.Empty = &screen.Empty{Icon: "map-pin", Title: "您的工作在本单位的工作台办理", Text: "这里只能管理自己的账号"}
		if l.Site() != protocol.County {
			p.Tasks.Empty.Title = "您的工作在县平台办理"
		}
		return nil
	}
	tasks, capped, err := p.List.read(l, types, maxRoutine)
	if err != nil {
		return fmt.Errorf("list tasks: %w", err)
	}
	p.List.Crossings = !in.Others && len(taskRows{Look: l, types: types}.crossings(tasks, 1)) > 0
	if tasks, err = p.addQueues(l, types, tasks); err != nil {
		return err
	}
	var further map[care.ID][]care.Task
	if atWindow(l) && !in.Others {
		tasks, further = foldByPatient(types, tasks)
		p.List.Own = len(tasks)
	}
	tasks, pager := screen.Window(foldListed(types, tasks), rowsShown, in.Page, in.path)
	p.List.pressing = len(tasks) > 0 && pressing(types, tasks[0].Value)
	for i := range tasks {
		p.waits = append(p.waits, waitOf(&tasks[i].Value, l.Now()))
	}
	p.Tasks, err = taskRows{l, types, in.path(pager.Page)}.table(tasks, further)
	p.Tasks.Pager, p.Tasks.Capped = pager, capped || p.List.capped
	return err
}

// foldListed gives one row to the untaken routine tasks of a type that has its own list. It has the place and the dates
// of the first.
func foldListed(types care.TaskTypes, tasks []care.Found[care.Task]) []care.Found[care.Task] {
	rows, counts, out := map[string]int{}, map[string]int{}, tasks[:0]
	for _, f := range tasks {
		tt := types.Of(f.Value)
		if tt.ListPath == "" || pressing(types, f.Value) || f.Value.TakenBy != "" {
			out = append(out, f)
			continue
		}
		if counts[tt.Reason]++; counts[tt.Reason] == 1 {
			rows[tt.Reason], out = len(out), append(out, f)
			continue
		}
		first := &out[rows[tt.Reason]]
		*first = care.Found[care.Task]{Value: care.Task{
			Reason:  tt.Reason,
			For:     first.Value.For,
			Opened:  first.Value.Opened,
			Due:     first.Value.Due,
			Words:   tt.Label,
			Subject: fmt.Sprint("× ", counts[tt.Reason]),
			Path:    tt.ListPath,
		}}
	}
	return out
}

// read counts both lists and returns the chosen one. capped says that routine tasks beyond limit were left out.
func (list *TaskList) read(l *care.Look, types care.TaskTypes, limit int) (out []care.Found[care.Task], capped bool, _ error) {
	inbox, err := care.NewTaskInbox(l, types, l.Actor)
	if err != nil {
		return nil, false, err
	}
	routine := 0
	for f, err := range inbox.Open() {
		if err != nil {
			return nil, false, err
		}
		own, err := inbox.Waiting(f.Value)
		if err != nil {
			return nil, false, err
		}
		if own != list.ShowsOthers {
			if !f.Value.Now {
				routine++
			}
			if routine > limit {
				return out, true, nil
			}
			out = append(out, f)
		}
		if own {
			list.Own++
		} else {
			list.Others++
		}
	}
	return out, false, nil
}

// count is the number in the header of every staff page. It names nobody, so it leaves no audit entry.
func count(types care.TaskTypes) care.View {
	view := care.View{Name: "today.count", Reads: 4, Roles: workers, Purpose: care.ForOperations}
	return care.Show(view, func(l *care.Look, _ struct{}) (int, error) {
		var list TaskList
		_, _, err := list.read(l, types, screen.MaxTaskCount+1)
		return min(list.Own, screen.MaxTaskCount+1), err
	})
}

// addQueues merges the services' waiting work into the viewer's tasks. Work that has a task keeps only that row.
func (p *Page) addQueues(l *care.Look, types care.TaskTypes, tasks []care.Found[care.Task]) ([]care.Found[care.Task], error) {
	for _, q := range care.Contributions[care.HomeQueue](l.Roster()) {
		visiting := q.Role == care.CountyDoctor && l.Site() != protocol.County
		if q.Role != l.Actor.Role || visiting || p.List.ShowsOthers {
			continue
		}
		var rows []care.Task
		unknown, err := l.Section(func() (err error) {
			rows, err = q.Rows(l)
			return err
		})
		if _, refused := protocol.AsRefusal(err); unknown || refused { // the tasks must still be shown
			p.Incomplete = true
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("list waiting work: %w", err)
		}
		ownList := q.Role == care.Doctor // a station doctor's page keeps its name and order, and only gains the rows
		if ownList && len(rows) == 0 {
			continue
		}
		for _, row := range rows {
			// The station's own row of a refund is current, while the county's task about it lags.
			tasks = slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool {
				return t.Value.Reason == "cash-refund" && t.Value.About == row.About
			})
			at := slices.IndexFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.Path == row.Path })
			switch {
			case at < 0:
				tasks = append(tasks, care.Found[care.Task]{Value: row})
			case row.Now && !tasks[at].Value.Now: // the row knows of a danger that the stored task does not
				tasks[at].Value.Now, tasks[at].Value.Words = true, row.Words
			}
		}
		p.List.capped = p.List.capped || screen.QueueFull(rows)
		replaced := func(t screen.Tile) bool { return slices.Contains(q.Replaces, t.Href) }
		p.Counts.Items = slices.DeleteFunc(p.Counts.Items, replaced)
		p.Figures.Items = slices.DeleteFunc(p.Figures.Items, replaced)
		if p.List.Own = len(tasks); !ownList {
			p.Counts.Label = queueLabel
		}
	}
	sortTasks(types, tasks)
	if p.Counts.Label == queueLabel {
		sortRoutineByWait(types, tasks)
		care.RepaintAt(l, l.Now().Add(time.Minute)) // following every case and review would audit each for each viewer
	}
	return tasks, nil
}

// sortTasks is care.TaskTypes.Sort, with a station doctor's routine tasks about care before those about money and
// registration. Those have deadlines, and would otherwise push an expert's answer off the first page.
func sortTasks(types care.TaskTypes, tasks []care.Found[care.Task]) {
	types.Sort(tasks)
	rank := func(t *care.Task) int {
		clinical := t.Person != "" && care.PurposeOf(t.About.Kind) == care.ForCare
		if clinical || t.For != care.Doctor || pressing(types, *t) {
			return 0
		}
		return 1
	}
	sorting.SortStableFunc(tasks, func(a, b care.Found[care.Task]) int { return rank(&a.Value) - rank(&b.Value) })
}

// sortRoutineByWait leaves urgent rows in front. Patients who wait for the viewer follow, and then the rest.
func sortRoutineByWait(types care.TaskTypes, tasks []care.Found[care.Task]) {
	for len(tasks) > 0 && pressing(types, tasks[0].Value) {
		tasks = tasks[1:]
	}
	rank := func(t *care.Task) int {
		if t.Person == "" || t.Reason == care.AwaitsPatient {
			return 1
		}
		return 0
	}
	sorting.SortStableFunc(tasks, func(a, b care.Found[care.Task]) int {
		return cmp.Or(rank(&a.Value)-rank(&b.Value), a.Value.Opened.Compare(b.Value.Opened))
	})
}

func pressing(types care.TaskTypes, t care.Task) bool {
	return t.Now || types.Grade(t) > care.GradeRoutine
}

// rowWait is how long a row has waited for staff. Nobody is kept waiting while the next step is the patient's.
type rowWait struct {
	length     time.Duration
	forPatient bool
}

func waitOf(t *care.Task, now time.Time) rowWait {
	return rowWait{length: now.Sub(t.Opened), forPatient: t.Reason == care.AwaitsPatient}
}

// TaskTable is Tasks. A work queue's also says how long each row has waited, in the page's language.
func (p *Page) TaskTable(page screen.Page) screen.Table {
	t := p.Tasks
	at := slices.Index(t.Columns, screen.Column{Label: "创建时间"})
	if p.Counts.Label == queueLabel && at >= 0 {
		t.Columns[at].Label = "已等待"
		for i, wait := range p.waits {
			t.Rows[i].Cells[at].Text = page.Span(wait.length)
			if wait.forPatient {
				t.Rows[i].Cells[at].Text = "等患者||wait"
			}
		}
	}
	return t
}
