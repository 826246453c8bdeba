package staffhome

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/contact"
	"xiangyi/protocol/care/internal/outcome"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// taskRows draws one page of tasks.
type taskRows struct {
	*care.Look
	types care.TaskTypes
	back  string // where a button returns to
}

// Positions in taskColumns.
const (
	whatColumn   = 0
	nameColumn   = 1
	takerColumn  = 6
	buttonColumn = 7
)

func taskColumns() []screen.Column {
	return []screen.Column{
		{Label: "事项"}, {Label: "居民"}, {Label: "站点"}, {Label: "金额（元）", Numeric: true},
		{Label: "创建时间"}, {Label: "办理期限"}, {Label: "认领人"}, {Label: "去处理", Hidden: true},
	}
}

// table links each patient's further steps from their row: see foldByPatient.
func (r taskRows) table(tasks []care.Found[care.Task], further map[care.ID][]care.Task) (screen.Table, error) {
	t, err := r.fullTable(tasks)
	for i, row := range t.Rows {
		if !foldable(r.types, &tasks[i]) {
			continue
		}
		for _, step := range further[tasks[i].Value.Person] {
			link := screen.Cell{Label: "另有", Text: listedWords(step), Href: step.Path}
			row.Cells[whatColumn].More = append(row.Cells[whatColumn].More, link)
		}
	}
	dropEmptyColumns(&t)
	return t, err
}

// fullTable has all of taskColumns.
func (r taskRows) fullTable(tasks []care.Found[care.Task]) (screen.Table, error) {
	t := screen.Table{
		Columns: taskColumns(),
		Empty:   &screen.Empty{Icon: "check-check", Title: "暂无待办事项", Text: "新任务会自动显示"},
	}
	var named []care.ID
	for i := range tasks {
		task := tasks[i].Value
		shown, err := r.detailsOrNone(task)
		if err != nil {
			return t, err
		}
		if shown.name != "" {
			named = append(named, task.Person)
		}
		row, err := r.row(tasks[i].Ref.ID, task, shown)
		if err != nil {
			return t, err
		}
		t.Rows = append(t.Rows, row)
	}
	r.Saw("", len(tasks)-len(named))
	if len(named) > 0 {
		r.Listed(named...)
		r.logCarePurpose()
	}
	return t, nil
}

// logCarePurpose audits a clinician's read of a patient's name as one for care.
func (r taskRows) logCarePurpose() {
	if slices.Contains(care.CareTeam, r.Actor.Role) {
		r.LogPurpose(care.ForCare)
	}
}

func (r taskRows) row(id care.ID, t care.Task, shown details) (_ screen.Row, err error) {
	var place, taker screen.Cell
	if r.Site() == protocol.County && t.Site != "" {
		if place.Text, err = care.PlaceName(r.Look, t.Site); err != nil {
			return screen.Row{}, err
		}
	}
	if id := cmp.Or(t.TakenBy, t.Attended.By); id != "" {
		taker.Text = care.StaffLabel(r.Look, id)
	}
	if r.types.NeedsDoctor(t) && taker.Text != "" && t.AlarmAt(r.Now()).Pages {
		taker.Mark = &screen.Mark{Kind: screen.Bad, Text: "仍在呼叫医生"}
	}
	what := screen.Cell{Text: listedWords(t), Note: care.Nameable(shown.subject), NoteIsSign: t.Now && id != ""}
	// A queue's row quotes what staff typed, such as a diagnosis. Only a case's row gives its status.
	what.NoteRecorded = id == "" && t.About.Kind != consultation.KindCase
	switch callBack := r.types.Grade(t) == care.GradeCallBack; {
	case t.IsDoubt(), callBack && !t.Now && t.Person != "":
		what.Mark = &screen.Mark{Kind: screen.Warn, Text: "待回访"}
	case t.Now, callBack:
		what.Mark = &screen.Mark{Kind: screen.Bad, Text: "紧急"}
	}
	due := screen.Cell{Text: screen.Stamp(r.types.Due(t))}
	if r.types.Overdue(t, r.Now()) {
		due.Mark = &screen.Mark{Kind: screen.Bad, Text: "已逾期"}
	}
	raised := screen.Cell{Text: screen.Stamp(t.LastRaised())}
	patient := screen.Cell{Text: shown.name}
	if shown.name != "" && atWindow(r.Look) {
		if patient, err = reception.Identify(r.Look, t.Person); err != nil {
			return screen.Row{}, err
		}
	}
	buttons := r.buttons(id, t)
	if shown.contact != "" {
		buttons.Buttons = append(buttons.Buttons, screen.Button{Label: "联系电话", Href: shown.contact, Look: screen.Quiet})
	}
	cells := []screen.Cell{what, patient, place, {Text: shown.amount}, raised, due, taker, buttons}
	return screen.Row{Cells: cells}, nil
}

// listedWords does not say that a patient has a protected record. It goes by the stored words.
func listedWords(t care.Task) string {
	telling := strings.Contains(t.Words, "特别保护") || care.Nameable(t.Words) != t.Words
	if t.Person != "" && telling {
		return care.NeutralTaskWords
	}
	return t.Words
}

func (r taskRows) leads(t care.Task) bool { return t.Path != "" && r.MayOpen(t.Path) }

func (r taskRows) nurseAnswers(t care.Task) bool {
	return r.Actor.Role == care.Nurse && t.For == care.Doctor
}

// mustTake reports whether the page of an untaken alarm opens to the viewer only once they have taken it.
func (r taskRows) mustTake(t care.Task) bool {
	addressee := r.Actor.Role == care.CountyDoctor && t.For == care.CountyDoctor
	if addressee || t.Person == "" || !t.Untaken() {
		return false
	}
	t.TakenBy = r.Actor.ID
	if !r.types.OpensChartToTaker(t, r.Actor) {
		return false
	}
	attends, _ := r.Attends(t.Person) // a failed read must not hide the alarm, and taking it works either way
	return !attends
}

func (r taskRows) buttons(id care.ID, t care.Task) (c screen.Cell) {
	add := func(label string, action protocol.ActionName, fields ...screen.Hidden) {
		fields = append(fields, screen.Hidden{Name: "task", Value: string(id)}, screen.Hidden{Name: "next", Value: r.back})
		c.Buttons = append(c.Buttons, screen.Button{Label: label, Action: "/do/" + string(action), Fields: fields, Look: screen.Quiet})
	}
	switch {
	case id != "" && r.leads(t) && r.mustTake(t):
		fields := []screen.Hidden{{Name: "task", Value: string(id)}, {Name: "next", Value: t.Path}}
		return screen.Cell{Buttons: []screen.Button{{Label: "我来接手", Action: "/do/today.take", Fields: fields}}}
	case r.leads(t):
		c.Buttons = []screen.Button{{Label: "去处理", Href: t.Path}}
	case t.Path == "":
	case r.nurseAnswers(t):
		c.Text = "请先查看患者，并叫医生来处理"
	case r.Site() == protocol.County:
		c.Text = "请到卫生站处理"
	default:
		c.Text = "请到县平台上处理"
	}
	if id == "" { // a row of a care.HomeQueue cannot be taken
		return c
	}
	if r.types.OnlyAttends(t, r.Actor.Role) {
		switch state := t.AlarmAt(r.Now()); {
		case state.Sounds():
			add("认领", "today.take")
		case state.Quiet && t.Attended.By == r.Actor.ID:
			add("取消认领", "today.give-back")
		}
		return c
	}
	switch t.TakenBy {
	case "":
		add("认领", "today.take")
	case r.Actor.ID:
		add("取消认领", "today.give-back")
	default:
		add("接手", "today.take", screen.Hidden{Name: "from", Value: string(t.TakenBy)})
		return c
	}
	switch {
	case r.types.ClosesByHand(t):
		add("标记办结", "today.close")
	case len(r.types.Outcomes(t)) > 0:
		c.Buttons = append(c.Buttons, outcome.Button(id))
	}
	return c
}

// details is what a row tells only to somebody who may open the task.
type details struct {
	name, subject, amount string
	contact               string // the page with the patient's number, if the task's own page may not open
}

// detailsOrNone leaves out what is lost or refused, which must not hide the task.
func (r taskRows) detailsOrNone(t care.Task) (shown details, _ error) {
	unknown, err := r.Section(func() (err error) {
		shown, err = r.details(t)
		return err
	})
	if _, refused := protocol.AsRefusal(err); unknown || refused {
		return details{}, nil
	}
	return shown, err
}

func (r taskRows) details(t care.Task) (shown details, _ error) {
	handles := r.leads(t) || r.nurseAnswers(t)
	if !handles || t.Person != "" && slices.Contains(care.Apart, r.Actor.Role) {
		return shown, nil
	}
	if t.Fen != 0 {
		shown.amount = t.Fen.Yuan()
	}
	if t.Person == "" {
		shown.subject = t.Subject
		return shown, nil
	}
	clinical, inTeam := care.PurposeOf(t.About.Kind) == care.ForCare, slices.Contains(care.CareTeam, r.Actor.Role)
	needsConsent := clinical && inTeam && !t.Now // beside a name, the task's words tell of a result or a treatment
	callsBack, consented := r.callsBack(t), true
	if needsConsent || callsBack {
		var err error
		consented, err = r.MayShow(t.Person, care.ConsentHealth)
		if err != nil {
			return details{}, err
		}
	}
	withheld := needsConsent && !consented
	if withheld && !callsBack {
		return details{}, nil
	}
	if callsBack && !consented {
		shown.contact = contact.Path(t.Person)
	}
	p, err := care.ReadOrNone(r.Look, care.ResidentKind, t.Person)
	if err != nil {
		return details{}, err
	}
	shown.name = p.Name
	switch {
	case withheld:
	case !clinical || t.IsAlarm() || t.Subject == "":
		shown.subject = t.Subject
	case inTeam:
		shown.subject, err = r.clinicalSubject(t)
	}
	return shown, err
}

// callsBack reports a task for which the viewer contacts the patient and records an outcome. It stays open after a
// withdrawal of consent, so its row must say whom to call. A county doctor must be named in it or have taken it.
func (r taskRows) callsBack(t care.Task) bool {
	if r.types.Grade(t) == care.GradeAlarm || len(r.types.Outcomes(t)) == 0 {
		return false
	}
	assigned := t.Staff == r.Actor.ID || t.TakenBy == r.Actor.ID
	return r.Actor.Role == care.Doctor || r.Actor.Role == care.CountyDoctor && assigned
}

// clinicalSubject withholds the subject of a protected record even after an opening, since the list is left on screen.
func (r taskRows) clinicalSubject(t care.Task) (string, error) {
	locked, err := care.LockedRef(r.Look, t.About)
	if err != nil {
		return "", err
	}
	if locked {
		return "", nil
	}
	return t.Subject, nil
}

// dropEmptyColumns keeps the first column, the buttons, and those between in which some row has a text.
func dropEmptyColumns(t *screen.Table) {
	for i := len(t.Columns) - 2; i > 0; i-- {
		if slices.ContainsFunc(t.Rows, func(row screen.Row) bool { return row.Cells[i].Text != "" }) {
			continue
		}
		t.Columns = slices.Delete(t.Columns, i, i+1)
		for n := range t.Rows {
			t.Rows[n].Cells = slices.Delete(t.Rows[n].Cells, i, i+1)
		}
	}
}
