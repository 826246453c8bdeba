package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const leavePath = "/appointment/leave"

var leaveList = care.Show(care.View{
	Name: "appointment.leaves", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, in list.Query) (out TablePage, _ error) {
	all, err := currentLeaves(l)
	if err != nil {
		return out, err
	}
	row := func(v care.Found[doctorLeave]) (list.Values, error) {
		own, err := employedWithinReach(l, v.Value.Doctor)
		if !own {
			return list.Values{}, err
		}
		doctor := screen.Cell{Text: care.StaffLabel(l, v.Value.Doctor), Href: leavePath + "/" + string(v.Ref.ID)}
		state := either[list.Word](v.Value.Cancelled, "已销假", "已登记||leave")
		return list.Values{Cells: []any{doctor, v.Value.From, v.Value.To, v.Value.Reason, state}}, err
	}
	out.Table, err = list.List[list.Values]{
		Title: "医生请假", Empty: "目前没有医生请假", Path: leavePath,
		Columns: list.Positional([]string{"医生", "第一天", "最后一天", "请假事由", "状态"}),
		Rows:    list.Mapped(list.Of(all), row),
	}.Show(l, in)
	if err != nil {
		return out, err
	}
	if l.Actor.Role != care.Scheduler {
		return out, nil
	}
	add, err := leaveForm(l)
	out.Forms = []FormPart{add}
	return out, err
})

func employedWithinReach(r protocol.Reader, doctor care.ID) (bool, error) {
	member, err := care.ReadOrNone(r, care.StaffKind, doctor)
	return reaches(r, member.Organisation), err
}

func leaveForm(r protocol.Reader) (FormPart, error) {
	all, err := staffOptions(r)
	if err != nil {
		return FormPart{}, err
	}
	doctors := []screen.Option{{Label: "请选择"}}
	for _, o := range all {
		own, err := employedWithinReach(r, care.ID(o.Value))
		if err != nil {
			return FormPart{}, err
		}
		if own {
			doctors = append(doctors, o)
		}
	}
	add := form("appointment.add-leave", leavePath+"/{about}", "登记请假",
		screen.Field{Name: "doctor", Label: "医生", Type: "select", Options: doctors},
		screen.Field{Name: "from", Label: "第一天", Type: "date", Width: 12},
		screen.Field{Name: "to", Label: "最后一天", Type: "date", Width: 12},
		screen.Field{Name: "reason", Label: "请假事由", Hint: "患者看不到事由", Width: 20, MaxLength: 60})
	add.Note = "这段时间的出诊全部停诊，随后列出需要改约的患者。有人替诊的，请先登记替诊"
	add.Submit.Look = screen.Primary
	return add, nil
}

// leavePage is one leave with the patients to move, of all its sessions.
type leavePage struct {
	doctorLeave
	Name    string
	Pending int // bookings that the reactions have yet to displace
	Told    toldList
	Forms   []FormPart
}

var leaveView = care.Show(care.View{
	Name: "appointment.leave", Roles: schedulers, Purpose: care.ForBooking, Personal: true,
}, func(l *care.Look, in ByID) (out leavePage, err error) {
	if out.doctorLeave, err = readLeave(l, in.ID); err != nil {
		return out, err
	}
	own, err := employedWithinReach(l, out.Doctor)
	if err != nil {
		return out, err
	}
	if !own {
		return leavePage{}, protocol.Refuse("no-leave", "没有找到这条请假记录").Offer(leavePath)
	}
	here := leavePath + "/" + string(in.ID)
	out.Name = care.StaffLabel(l, out.Doctor)
	if l.Actor.Role == care.Scheduler && !out.Cancelled {
		end := form("appointment.cancel-leave", here, "销假").with("id", in.ID)
		end.Note = "排班里的出诊随即恢复。已经转为需要改约的患者仍须改约"
		out.Forms = []FormPart{end}
	}
	booked, err := out.bookings(l)
	if err != nil {
		return out, err
	}
	for _, a := range booked {
		if a.Value.awaitsVisit() && !out.Cancelled {
			out.Pending++
		}
	}
	toMove, err := toContact(l, booked)
	if err != nil {
		return out, err
	}
	out.Told, err = toldListOf(l, toMove, here)
	return out, err
})

// bookings goes by the sessions, since a session names its substitute before the bookings do.
func (v *doctorLeave) bookings(r protocol.Reader) (out []care.Found[Appointment], _ error) {
	from, to := v.period()
	sessions, err := sessionsIn(r, SessionsByDoctor.For(v.Doctor).Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	for _, s := range sessions {
		if over := !r.Now().Before(s.Value.To); over && s.Value.State != SessionStopped {
			continue
		}
		booked, err := bookedIn(r, s.Ref.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, booked...)
	}
	return out, nil
}
