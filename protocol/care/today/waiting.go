package today

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Page is the staff home page.
type Page struct {
	Counts  screen.Tiles // queues that hold work
	Tasks   screen.Table // urgent first, then the oldest
	Figures screen.Tiles // today's statistics; empty queues fill the first row
	All     screen.Tiles // shortcuts: the first entry of the leading menu groups

	Incomplete bool // storage damage hides some counts, the tasks or the patients

	Patients *screen.Table // of the day, for a doctor at a station; without columns if they cannot be read
}

// Urgent reports whether the first task is.
func (p *Page) Urgent() bool { return len(p.Tasks.Rows) > 0 && p.Tasks.Rows[0].Cells[0].Mark != nil }

func (p *Page) addPatients(l *care.Look, list care.DayPatients) error {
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

// Frame takes the shortcuts from the side bar, which the host knows.
func (p *Page) Frame(c *screen.Chrome) {
	p.All = screen.Tiles{Label: "快捷入口"}
	for _, group := range (screen.Page{Chrome: *c}).Menu() {
		if n := group.Items[0]; n.Href != "/" && len(p.All.Items) < maxShortcuts {
			p.All.Items = append(p.All.Items, screen.Tile{Label: n.Label, Note: n.Detail, Icon: n.Icon, Href: n.Href})
		}
	}
}

const (
	figuresPerRow = 5
	maxShortcuts  = 4
	rowsShown     = 12
	// leftAlone is how long an emergency of a village may wait before the county's doctors see it on their first page.
	leftAlone = 15 * time.Minute
)

type input struct {
	Page int `json:"page,omitzero"`
}

func waiting(roster []care.Service) care.View {
	view := care.View{
		Name: "today.waiting", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations, Personal: true, NeverBulk: true,
	}
	return care.Show(view,
		func(l *care.Look, in input) (*Page, error) {
			leads := func(path string) bool { return path != "" && l.MayOpen(path) }
			out := &Page{Counts: screen.Tiles{Label: "待办事项"}, Figures: screen.Tiles{Label: "今日概况"}}
			var idle []screen.Tile
			for _, source := range care.Contributions[care.WorkCounts](roster) {
				var counts []care.Count
				unknown, err := l.Section(func() (err error) {
					counts, err = source.Count(l)
					return err
				})
				if err != nil {
					return nil, fmt.Errorf("count waiting work: %w", err)
				}
				if unknown {
					out.Incomplete = true
					continue
				}
				for _, c := range counts {
					tile := screen.Tile{Label: c.Label, Icon: c.Icon, Href: c.Path, Count: c.Count}
					switch {
					case !leads(c.Path):
					case c.Figure:
						out.Figures.Items = append(out.Figures.Items, tile)
					case c.Count == 0:
						idle = append(idle, tile)
					default:
						out.Counts.Items = append(out.Counts.Items, tile)
					}
				}
			}
			room := max(0, figuresPerRow-len(out.Figures.Items))
			out.Figures.Items = append(out.Figures.Items, idle[:min(room, len(idle))]...)
			unknown, err := l.Section(func() (err error) {
				out.Tasks, err = taskTable(l, in.Page, leads)
				return err
			})
			if unknown {
				out.Incomplete, out.Tasks = true, screen.Table{}
			}
			lists := care.Contributions[care.DayPatients](roster)
			if err == nil && len(lists) > 0 && l.Actor.Role == care.Doctor && l.Site() != protocol.County {
				err = out.addPatients(l, lists[0])
			}
			return out, err
		})
}

func taskTable(l *care.Look, page int, leads func(string) bool) (screen.Table, error) {
	tasks, capped, err := open(l)
	if err != nil {
		return screen.Table{}, err
	}
	tasks, pager := screen.Window(tasks, rowsShown, page, func(n int) string { return fmt.Sprintf("/?page=%d", n) })
	t, err := table(l, tasks, leads)
	if err != nil {
		return t, err
	}
	t.Pager, t.Capped = pager, capped
	named, err := nameAlarms(l, &t, tasks, leads)
	l.Saw("", len(tasks)-len(named))
	if len(named) > 0 {
		l.Listed(named...)
		l.LogPurpose(care.ForCare)
	}
	return t, err
}

// nameAlarms adds a column that says whose each alarm is, for a clinician who can open it and reads the name there
// anyway. Other tasks stay unnamed: their words can tell of a result or a treatment.
func nameAlarms(l *care.Look, t *screen.Table, tasks []care.Task, leads func(string) bool) (named []care.ID, _ error) {
	names := make([]string, len(tasks))
	for i := range tasks {
		task := &tasks[i]
		if !task.IsAlarm() || task.Person == "" || !slices.Contains(care.Clinicians, l.Actor.Role) || !leads(task.Path) {
			continue
		}
		var p care.Person
		unknown, err := l.Section(func() (err error) { // a lost name must not hide the alarm
			p, err = care.ReadOrNone[care.Person](l, care.ResidentRef(task.Person))
			return err
		})
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return nil, err
		}
		if !unknown && p.Name != "" {
			names[i], named = p.Name, append(named, task.Person)
		}
	}
	if len(named) > 0 {
		t.Columns = slices.Insert(t.Columns, 1, screen.Column{Label: "居民"})
		for i, name := range names {
			t.Rows[i].Cells = slices.Insert(t.Rows[i].Cells, 1, screen.Cell{Text: name})
		}
	}
	return named, nil
}

// maxRoutine is how many routine tasks of one index are listed, oldest first. Urgent ones are all listed.
const maxRoutine = 2500

// open lists the tasks of who looks, at their site, and reports whether routine ones were left out.
func open(l *care.Look) (out []care.Task, capped bool, err error) {
	role := string(l.Actor.Role)
	routine := []protocol.Query{{Index: "for", Match: []string{role, "open"}}}
	here := func(t *care.Task) bool { // what the county asks came to a station because somebody there is meant
		return l.Site() == protocol.County || t.Site == "" || t.Site == protocol.County || t.Site == l.Site()
	}
	if l.Site() == protocol.County && l.Actor.Role == care.Doctor { // who looks in from a village
		home, err := care.StationOf(l, l.Actor.ID)
		if err != nil {
			return nil, false, err
		}
		routine = []protocol.Query{
			{Index: "site", Match: []string{role, string(home), "open"}},
			{Index: "site", Match: []string{role, string(protocol.County), "open"}},
		}
		here = func(t *care.Task) bool { return t.Site != "" && t.Site == home || t.Site == protocol.County }
	}
	if out, err = urgent(l, l.Actor.Role, here); err != nil {
		return nil, false, err
	}
	if l.Actor.Role == care.CountyDoctor {
		alone, err := urgent(l, care.Doctor, func(t *care.Task) bool { return t.Remote || l.Now().Sub(t.Opened) > leftAlone })
		if err != nil {
			return nil, false, err
		}
		out = append(out, alone...)
	}
	for _, q := range routine {
		q.Kind = care.KindTask
		found, next, err := care.ListWhere(l, q, maxRoutine, "", func(t *care.Task) bool { return !t.Now && here(t) })
		if err != nil {
			return nil, false, err
		}
		for i := range found {
			out = append(out, found[i].Value)
		}
		capped = capped || next != ""
	}
	slices.SortStableFunc(out, func(a, b care.Task) int { return cmp.Or(cmp.Compare(rank(&a), rank(&b)), a.Opened.Compare(b.Opened)) })
	return out, capped, nil
}

func urgent(r protocol.Reader, role care.Role, keep func(*care.Task) bool) (out []care.Task, err error) {
	q := protocol.Query{Kind: care.KindTask, Index: "now", Match: []string{string(role), "true", "open"}}
	found, err := care.All[care.Task](r, q)
	for i := range found {
		if keep(&found[i].Value) {
			out = append(out, found[i].Value)
		}
	}
	return out, err
}

func rank(t *care.Task) int {
	if t.Now {
		return 0
	}
	return 1
}

func table(l *care.Look, tasks []care.Task, leads func(string) bool) (screen.Table, error) {
	county := l.Site() == protocol.County
	t := screen.Table{Columns: []screen.Column{{Label: "事项"}, {Label: "创建时间"}, {Label: "去处理", Hidden: true}},
		Empty: &screen.Empty{Icon: "check-check", Title: "暂无待办事项", Text: "新任务会自动显示"}}
	if county {
		t.Columns = slices.Insert(t.Columns, 1, screen.Column{Label: "站点"})
	}
	for _, task := range tasks {
		what := screen.Cell{Text: task.Words}
		if task.Now {
			what.Mark = &screen.Mark{Kind: screen.Bad, Text: "紧急"}
		}
		to := screen.Cell{}
		switch {
		case leads(task.Path):
			to.Buttons = []screen.Button{{Label: "去处理", Href: task.Path}}
		case !county:
			to.Text = "请到县平台上处理"
		}
		cells := []screen.Cell{what, {Text: screen.Stamp(task.Opened)}, to}
		if county {
			place := ""
			if task.Site != "" {
				var err error
				if place, err = care.PlaceName(l, task.Site); err != nil {
					return t, err
				}
			}
			cells = slices.Insert(cells, 1, screen.Cell{Text: place})
		}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t, nil
}
