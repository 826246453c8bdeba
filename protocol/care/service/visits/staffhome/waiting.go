package staffhome

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// Page is the staff home page.
type Page struct {
	Counts  screen.Tiles // queues that hold work
	Tasks   screen.Table // in the order of care.TaskTypes.Sort
	Figures screen.Tiles // today's statistics; empty queues fill the first row

	Summaries []Summary // what the role decides on
	menu      menuCounts
	reception receptionBar
	waits     []rowWait // by row of Tasks

	List      TaskList
	Vacancies screen.Table // tasks that no active account can see

	Incomplete bool // storage damage hides some counts, the tasks or the patients

	Patients *screen.Table // of the day, at a station; without columns if they cannot be read

	Queue *TaskQueue // in place of all the rest, on the pages of the task queue
}

// Urgent reports whether the first task stands above routine work.
func (p *Page) Urgent() bool { return p.List.pressing }

// Tiles is the counts above a station's patients. They include the tasks, if those stand further down.
func (p *Page) Tiles() []screen.Tile {
	if p.List.Own == 0 || p.Urgent() {
		return p.Counts.Items
	}
	tasks := screen.Tile{Label: p.Counts.Label, Icon: "clipboard-list", Href: "#tasks", Count: p.List.Own}
	return append([]screen.Tile{tasks}, p.Counts.Items...)
}

// Finished is the visits that are folded away, or nil.
func (p *Page) Finished() *screen.Table {
	rows := slices.DeleteFunc(slices.Clone(p.Patients.Rows), func(r screen.Row) bool { return !r.Finished })
	if len(rows) <= maxFinishedInline {
		return nil
	}
	return &screen.Table{Columns: p.Patients.Columns, Rows: rows}
}

// Current is Patients without Finished.
func (p *Page) Current() screen.Table {
	t := *p.Patients
	if p.Finished() != nil {
		t.Rows = slices.DeleteFunc(slices.Clone(t.Rows), func(r screen.Row) bool { return r.Finished })
		t.Empty = &screen.Empty{Icon: "check-check", Title: "暂无待处理的患者"}
	}
	return t
}

func (p *Page) addPatients(l *care.Look, list chart.DayPatients) error {
	var t screen.Table
	unknown, err := l.Section(func() (err error) {
		t, err = list(l)
		return err
	})
	if _, refused := protocol.AsRefusal(err); unknown || refused { // the tasks must still be shown
		p.Incomplete, t, err = true, screen.Table{}, nil
	}
	if p.Patients = &t; len(t.Rows) > 0 {
		l.LogPurpose(care.ForCare)
	}
	return err
}

// Frame gives the menu this page's counts. A station doctor's home has its own patient search, in place of the header's.
func (p *Page) Frame(c *screen.Chrome) {
	c.Search = c.Search && !p.reception.Doctor
	if p.Queue == nil { // the task queue counts nothing for the menu
		p.menu.Frame(c)
	}
}

// addCounts sorts the services' counts into waiting work and statistics.
func (p *Page) addCounts(l *care.Look, roster []care.Service) error {
	var idle []screen.Tile
	for i := range roster {
		for _, source := range care.Contributions[care.WorkCounts](roster[i : i+1]) {
			counts, unknown, err := p.menu.count(l, &roster[i], source)
			if err != nil {
				return err
			}
			p.Incomplete = p.Incomplete || unknown
			for _, c := range counts {
				tile := screen.Tile{Label: c.Label, Icon: c.Icon, Href: c.Path, Count: c.Count}
				switch {
				case c.Figure:
					p.Figures.Items = append(p.Figures.Items, tile)
				case c.Count == 0:
					idle = append(idle, tile)
				default:
					p.Counts.Items = append(p.Counts.Items, tile)
				}
			}
		}
	}
	room := max(0, figuresPerRow-len(p.Figures.Items))
	p.Figures.Items = append(p.Figures.Items, idle[:min(room, len(idle))]...)
	return nil
}

const (
	figuresPerRow = 5
	// maxFinishedInline finished visits stay in the list of patients. More are folded away below the tasks.
	maxFinishedInline = 3
)

type input struct {
	Page   int  `json:"page,omitzero"`
	Others bool `json:"others,omitzero"` // list the colleagues' tasks

	Queue string  `json:"queue,omitempty"` // of the task queue's pages: ownQueue or othersQueue
	Task  care.ID `json:"task,omitempty"`  // that is open there
}

func waiting(roster []care.Service, types care.TaskTypes) care.View {
	view := care.View{
		Name: "today.waiting", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations, Personal: true, NeverBulk: true,
		Shared: true,
	}
	return care.Show(view,
		func(l *care.Look, in input) (*Page, error) {
			if in.Queue != "" {
				return queuePage(l, types, in)
			}
			out := &Page{Counts: screen.Tiles{Label: "待办事项"}, Figures: screen.Tiles{Label: "今日概况"}, menu: menuCounts{}}
			err := out.addCounts(l, roster)
			if err != nil {
				return nil, err
			}
			out.Summaries, err = summaries(l)
			if err != nil {
				return nil, err
			}
			unknown, err := l.Section(func() (err error) {
				if err := out.addTasks(l, types, in); err != nil {
					return err
				}
				out.Vacancies, err = vacancies(l)
				return err
			})
			if unknown {
				out.Incomplete, out.Tasks, out.List = true, screen.Table{}, TaskList{}
			}
			lists := care.Contributions[chart.DayPatients](roster)
			if err == nil && len(lists) > 0 && slices.Contains(care.Reception, l.Actor.Role) && l.Site() != protocol.County {
				err = out.addReception(l, lists[0])
			}
			return out, err
		})
}
