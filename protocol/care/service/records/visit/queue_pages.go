package visit

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const roomPath = "/visit/room/"

func queuePages() []care.Page {
	live := []protocol.Kind{reception.KindArrival, care.KindTask}
	return []care.Page{
		{
			Path: "/visit/ticket/{person}", Channels: "kiosk,desk", View: "visit.ticket", Template: "visit/ticket", Title: "候诊号",
			Back: "/", NamesPatient: true,
		},
		{Path: "/visit/called/{arrival}", Channels: "desk", View: "visit.called", Template: "visit/called", Title: "门诊接诊"},
		{Path: roomPath + "{person}", Channels: "desk", View: "visit.room", Template: "visit/room", Title: "仪器测量", Back: "/", Live: live},
		{Path: "/visit/board", Channels: "desk", View: "visit.board", Template: "visit/board", Title: "候诊叫号屏", Live: live},
	}
}

func (ports Ports) queueViews() []care.View {
	view := func(name protocol.ActionName, personal bool, roles ...care.Role) care.View {
		return care.View{Name: name, Roles: roles, Place: care.AtStation, Purpose: care.ForBooking, Personal: personal}
	}
	ticket := view("visit.ticket", true, care.Roles(care.Reception, care.Resident)...)
	open := view("visit.queue-open", false, care.Resident)
	room := view("visit.room", true, care.Doctor, care.Nurse)
	board := view("visit.board", false, care.Roles(care.Reception, care.Visitor)...)
	ticket.Errand, open.Errand, room.Purpose, board.Reads = care.ErrandBooking, care.ErrandBooking, care.ForCare, care.LabelOf(reception.ArrivalKind.Kind().Class)
	return []care.View{
		care.Show(ticket, showTicket), care.Show(room, ports.room), care.Show(board, showBoard),
		care.Show(view("visit.called", true, care.Doctor), showCalled),
		care.Show(open, func(l *care.Look, _ struct{}) (bool, error) {
			desk, err := reception.DeskOf(l)
			return desk.Team, err
		}),
	}
}

type ticketPage struct {
	Number  int
	Name    string
	Consent *screen.Button // if it is missing
}

func showTicket(l *care.Look, in care.AboutPerson) (p ticketPage, _ error) {
	a, err := reception.Of(l, in.Person)
	if err != nil {
		return p, err
	}
	if a.Number == 0 {
		return p, protocol.Refuse("not-found", "今天还没有取号").Offer("/")
	}
	who, err := reception.Patient(l, in.Person)
	if err != nil {
		return p, err
	}
	l.Saw(in.Person, 1)
	p.Number, p.Name = a.Number, who.Name
	consented, err := care.Consented(l, in.Person, care.ConsentHealth)
	if !consented && l.Actor.Role == care.Resident {
		p.Consent = &screen.Button{Label: "看告知书", Href: "/identity/consent/health?back=/visit/ticket/" + string(in.Person)}
	} else if !consented {
		p.Consent = consentButton(in.Person, "/")
	}
	return p, err
}

// calledPatient leads from visit.call-next to the visit's one address, under which its draft is kept.
type calledPatient care.ID

func (p calledPatient) RedirectPath() string { return "/visit/new/" + string(p) }

type calledInput struct {
	Arrival care.ID `json:"arrival"`
}

func showCalled(l *care.Look, in calledInput) (calledPatient, error) {
	a, _, err := care.Read(l, reception.ArrivalKind, in.Arrival)
	l.Saw(a.Person, 0)
	return calledPatient(a.Person), err
}

// boardPage is for the waiting room, and names nobody.
type boardPage struct {
	Calls           []boardCall // one for each room, the newest first
	Waiting, Passed []int
}

type boardCall struct {
	Number, Room int
	At           time.Time
}

// Frame leaves out the staff's alarms.
func (boardPage) Frame(c *screen.Chrome) { c.Alarms = nil }

func showBoard(l *care.Look, _ struct{}) (p boardPage, _ error) {
	arrivals, err := reception.Today(l)
	for _, a := range arrivals {
		switch a.State {
		case reception.Waiting:
			p.Waiting = append(p.Waiting, a.Number)
		case reception.Passed:
			p.Passed = append(p.Passed, a.Number)
		}
	}
	sorting.SortFunc(arrivals, func(a, b reception.Arrival) int {
		return cmp.Or(b.Announced, b.Claimed).Compare(cmp.Or(a.Announced, a.Claimed))
	})
	superseded := map[int]bool{} // by room
	for _, a := range arrivals {
		if a.State == reception.Called && !a.Announced.IsZero() && !superseded[a.Room] {
			p.Calls = append(p.Calls, boardCall{a.Number, a.Room, a.Announced})
		}
		superseded[a.Room] = true
	}
	care.RepaintAt(l, care.Midnight(l).AddDate(0, 0, 1))
	return p, err
}
