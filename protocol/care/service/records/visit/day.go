package visit

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// Entry is one visit, in the outpatient register and on the home page.
type Entry struct {
	Note, Person care.ID
	At           time.Time
	Name         string
	Sex, Age     string
	Address      string
	Occupation   string
	Parent       string // of a child; filled in for the register only
	Child        bool   // the register names a parent
	Doctor       string
	First        bool

	Complaint, Diagnosis, Code string
	Onset                      string // yyyy-mm-dd
	Medicines                  string // of signed prescriptions
	Withheld                   string // care.NotListed if the five fields above are left out
	noConsent                  bool

	Treatments string // and bedside tests, each with done/ordered; filled in for the register only

	Charged bool
	Fen     care.Fen // net of returns

	Status screen.Mark
	Next   string // zh-CN: what the doctor can do now; empty: nothing

	progress      Progress
	feeOnOtherRow bool
}

// Progress is a visit's state and next step.
type Progress struct {
	Status    screen.Mark
	Next      string   // zh-CN
	Medicines []string // signed, and not returned, cancelled, protected or brought back in full
	Fen       care.Fen // the amount that Status speaks of
	ForAuthor bool     // a colleague cannot take the next step
	Dispenses bool     // that step is a checkout with medicines

	Charged bool     // it has a sale
	Revenue care.Fen // at this site, net of returns

	Due       care.Fen // what the checkout proposes
	VisitFee  care.Fen // its part of Due, until any of the patient's visits of the day is charged
	AlsoOwed  bool     // a debt or refund is open, although Status is about something more pressing
	Uncharged bool     // it waits for a checkout, whatever Status says
}

// Arrival is somebody who came to the station today.
type Arrival struct {
	Person care.ID
	At     time.Time
}

// entries lists this station's visits of a period, oldest first. Withdrawn notes are left out by the engine.
func (ports Ports) entries(l *care.Look, from, to time.Time) (out []Entry, _ error) {
	notes, err := care.All(l, chart.VisitNoteKind, chart.AllVisitNotes.Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	return ports.entriesOf(l, notes)
}

func (ports Ports) entriesOf(l *care.Look, notes []care.Found[chart.Note]) (out []Entry, err error) {
	for i := 0; i < len(notes) && err == nil; i++ {
		if notes[i].Value.Site == l.Site() {
			var e Entry
			e, err = ports.entry(l, &notes[i])
			out = append(out, e)
		}
	}
	return out, err
}

func (ports Ports) entry(l *care.Look, note *care.Found[chart.Note]) (Entry, error) {
	n := &note.Value
	e := Entry{Note: note.Ref.ID, Person: note.Head().Subject, At: n.At, First: n.First}
	if err := e.identify(l); err != nil {
		return e, err
	}
	doctor, err := care.ReadOrNone(l, care.StaffKind, n.By)
	if err != nil {
		return e, err
	}
	e.Doctor = cmp.Or(doctor.Name, string(n.By))
	locked, err := care.LockedRef(l, note.Ref)
	if err != nil {
		return e, err
	}
	consented, err := l.MayShow(e.Person, care.ConsentHealth)
	if err != nil {
		return e, err
	}
	if locked || !consented { // the two look alike, since lists are printed and left open
		e.Withheld, e.noConsent, e.Status = care.NotListed, !consented, screen.Mark{Kind: screen.Calm, Text: "已接诊"}
		err = e.addRevenue(l)
		return e, err
	}
	e.Complaint, e.Diagnosis, e.Code, e.Onset = n.Complaint, n.Diagnosis, n.Code, n.Onset
	p, err := ports.Progress(l, e.Person, e.Note)
	e.Status, e.Next, e.Medicines = p.Status, p.Next, strings.Join(p.Medicines, "、")
	e.progress, e.Charged, e.Fen = p, p.Charged, p.Revenue
	if _, refused := protocol.AsRefusal(err); refused { // an order of the visit is protected
		e.Status, e.Next, err = screen.Mark{Kind: screen.Warn, Text: "进度请打开查看"}, "", e.addRevenue(l)
	}
	if p.ForAuthor && n.By != l.Actor.ID {
		e.Next = ""
	}
	return e, err
}

// addRevenue is for a visit whose Progress is not read.
func (e *Entry) addRevenue(l *care.Look) error {
	account, err := billing.ReadAccount(care.Unmasked(l), l.Roster(), e.Note) // for amounts only
	if err != nil {
		return err
	}
	e.Charged, e.Fen = len(account.Sales) > 0, account.RevenueAt(l.Site())
	return nil
}

func (e *Entry) identify(l *care.Look) error {
	p, err := reception.Patient(l, e.Person)
	e.Name, e.Sex, e.Address = p.Name, care.SexWord(p.Sex), p.Address
	e.Occupation, e.Child = p.Occupation, p.NeedsParentNamed(e.At)
	if !strings.HasSuffix(p.Address, p.Group) {
		e.Address = strings.TrimSpace(p.Address + " " + p.Group)
	}
	if age := p.Age(e.At); age >= 0 {
		e.Age = strconv.Itoa(age)
	}
	l.Listed(e.Person)
	return err
}

// dayPatients is the home page's list: first the visits with something to do, then who waits, then the rest, newest first.
func (ports Ports) dayPatients(l *care.Look) (screen.Table, error) {
	t := screen.Table{
		Columns: []screen.Column{
			{Label: "时间"}, {Label: "患者"}, {Label: "状态"}, {Label: "诊断"}, {Label: "金额（元）", Numeric: true}, {Label: "下一步"},
		},
		Empty: &screen.Empty{Icon: "stethoscope", Title: "今日暂无患者", Text: "检索到患者即可接诊；没有档案的按“新患者”"},
	}
	desk, err := reception.DeskOf(l)
	if err != nil {
		return t, err
	}
	queue, capped, err := ports.waiting(l)
	if err != nil {
		return t, err
	}
	t.Capped = capped
	for i := range queue {
		row, err := ports.waitingRow(l, &queue[i], desk)
		if err != nil {
			return t, err
		}
		if l.Actor.Role != care.Doctor {
			row.Cells = slices.Delete(row.Cells, 3, 5)
		}
		t.Rows = append(t.Rows, row)
	}
	if l.Actor.Role != care.Doctor { // no visits, diagnosis or amount
		t.Columns, t.Empty = slices.Delete(t.Columns, 3, 5), &screen.Empty{Icon: "ticket", Title: "现在没有候诊的患者"}
		return t, nil
	}
	err = ports.addVisits(l, &t, desk.Team)
	return t, err
}

// maxSharedVisits is the busiest day on which a doctor's list has the colleagues' visits too. Each repaint of each
// doctor's page checks the access to every row.
const maxSharedVisits = 60

// addVisits puts today's visits around those who wait. In a team, only the author's own work stands before the queue.
func (ports Ports) addVisits(l *care.Look, t *screen.Table, team bool) error {
	notes, err := care.All(l, chart.VisitNoteKind, care.QueryToday(l, chart.AllVisitNotes))
	if err != nil {
		return err
	}
	notes = slices.DeleteFunc(notes, func(n care.Found[chart.Note]) bool { return n.Value.Site != l.Site() })
	if team && len(notes) > maxSharedVisits {
		notes = slices.DeleteFunc(notes, func(n care.Found[chart.Note]) bool { return n.Value.By != l.Actor.ID })
		t.Caption = "今天就诊较多，同事已接诊的患者请看门诊日志"
	}
	seen, err := ports.entriesOf(l, notes)
	if err != nil {
		return err
	}
	var before, after []screen.Row
	slices.Reverse(seen)
	countFeesOnce(seen) // before the sort, which differs between doctors
	sorting.SortStableFunc(seen, func(a, b Entry) int { return a.rank() - b.rank() })
	for i := range seen {
		e := &seen[i]
		row := e.row(cmp.Or(e.Amount(), e.unpaid()))
		if team {
			if err := e.addQueue(l, &row); err != nil {
				return err
			}
		}
		if e.Next != "" && (e.progress.ForAuthor || !team) {
			before = append(before, row)
		} else {
			after = append(after, row)
		}
	}
	t.Rows = slices.Concat(before, t.Rows, after)
	return nil
}

// countFeesOnce leaves the visit fee on the first of a patient's rows. Each of their checkouts proposes it, since it goes
// on whichever is charged first.
func countFeesOnce(day []Entry) {
	counted := map[care.ID]bool{}
	for i := range day {
		e := &day[i]
		if e.progress.VisitFee == 0 {
			continue
		}
		if counted[e.Person] {
			e.progress.Due, e.feeOnOtherRow = e.progress.Due-e.progress.VisitFee, true
		}
		counted[e.Person] = true
	}
}

// unpaid is the checkout's total in yuan for an open visit that has not been charged, and otherwise empty.
func (e *Entry) unpaid() string {
	open := e.Note != "" && e.Withheld == "" && e.rank() != rankFinished
	if !open || e.Charged || e.progress.Due == 0 {
		return ""
	}
	return e.progress.Due.Yuan()
}

// countUncharged counts protected visits too, since it names none. It cannot read those without health consent.
func (ports Ports) countUncharged(l *care.Look) (n int, _ error) {
	notes, err := care.All(l, chart.VisitNoteKind, care.QueryToday(l, chart.AllVisitNotes))
	if err != nil {
		return 0, err
	}
	for i := range notes {
		if notes[i].Value.Site != l.Site() {
			continue
		}
		p, err := ports.Progress(l, notes[i].Head().Subject, notes[i].Ref.ID)
		if err != nil && !care.IsRefusal(err) { // a refused visit has no Progress
			return 0, err
		}
		if p.Uncharged {
			n++
		}
	}
	return n, nil
}

const rankFinished = 2

func (e *Entry) rank() int {
	switch {
	case e.Next == bedside.ReadResult:
		return -1
	case e.Next != "":
		return 0
	case e.Status.Kind != screen.Good:
		return 1
	}
	return rankFinished
}

// correctOrder is the Progress.Next of a prescription that the pharmacist returned.
const correctOrder = "修改处方"

func (e *Entry) row(amount string) screen.Row {
	next := screen.Button{Label: e.Next, Look: screen.Primary, Href: "/visit/note/" + string(e.Note)}
	switch {
	case e.Note == "":
		next = screen.Button{Label: "接诊", Href: "/visit/new/" + string(e.Person)}
	case e.noConsent: // the note would be refused, and consent is given on the resident's page
		next = screen.Button{Label: "查看", Look: screen.Quiet, Href: "/identity/person/" + string(e.Person)}
	case e.Next == "":
		next.Label, next.Look = "查看", screen.Quiet
	case e.Next == correctOrder:
		next.Href += "?open=true"
	case e.progress.Dispenses && e.progress.chargedInFull():
		next.Label = "发药（已收费）"
	}
	status := screen.Cell{Mark: &e.Status}
	if e.progress.Fen > 0 {
		status.Note = e.progress.Fen.Yuan()
	} else if e.Charged && e.progress.Uncharged && e.progress.Due > 0 { // the amount's column has what is charged already
		status.Note = e.progress.Due.Yuan()
	}
	money := screen.Cell{Text: amount}
	if e.feeOnOtherRow {
		money.Note = "诊疗费随先收的一次"
	}
	if e.progress.AlsoOwed {
		money.Mark = &screen.Mark{Kind: screen.Warn, Text: "另有欠费或待退款"}
	}
	return screen.Row{Finished: e.rank() == rankFinished, Cells: []screen.Cell{
		{Text: e.At.In(care.Zone).Format("15:04")},
		// NoteIsSign translates word by word.
		{Text: e.Name, Note: strings.TrimSpace(e.Sex + " " + e.Age), NoteIsSign: true, Href: "/identity/person/" + string(e.Person)},
		status, {Text: care.Abridge(e.Diagnosis), Recorded: true, Note: e.Withheld}, money, {Buttons: []screen.Button{next}},
	}}
}

func (p *Progress) chargedInFull() bool {
	return p.Charged && !p.Uncharged && p.Due == 0 && !p.AlsoOwed
}

// Amount is in yuan, and empty until the visit is charged.
func (e *Entry) Amount() string {
	if !e.Charged {
		return ""
	}
	return e.Fen.Yuan()
}
