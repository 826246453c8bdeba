package appointment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// office is who sees the schedules in the county.
var office = []care.Role{care.Scheduler, care.Supervisor, care.CountyDoctor}

// FormPart is a form of an office page.
type FormPart struct {
	Title   string
	Note    string
	Action  string // of the service: "appointment.grant"
	Next    string
	Hidden  []screen.Hidden
	Fields  []screen.Field
	Choices []screen.Choices
	Submit  screen.Button
}

func form(action, next, submit string, fields ...screen.Field) FormPart {
	return FormPart{Title: submit, Action: action, Next: next, Fields: fields, Submit: screen.Button{Label: submit}}
}

func (f FormPart) with(name string, value care.ID) FormPart {
	f.Hidden = append(f.Hidden, screen.Hidden{Name: name, Value: string(value)})
	return f
}

// TablePage is an office page of one table and the forms that change it.
type TablePage struct {
	Table screen.Table
	Links []screen.Button
	Forms []FormPart
}

// WeekPage is the period that the roster's grid shows, and the controls around it.
type WeekPage struct {
	From, To      time.Time
	Before, After string
	Planned       string // the last day that is open for booking
	Links         []screen.Button
	Forms         []FormPart
}

func (p *WeekPage) addControls(l *care.Look) error {
	horizon, err := care.ReadOrNone(l, PlanKind, planID)
	if p.Planned = horizon.Until; err != nil || l.Actor.Role != care.Scheduler {
		return err
	}
	p.Links = []screen.Button{
		{Label: "每周排班", Href: "/appointment/templates", Icon: "calendar-days"},
		{Label: "请假登记", Href: leavePath, Icon: "calendar-x"},
		{Label: "节假日设置", Href: "/appointment/holidays", Icon: "calendar-x"},
		{Label: "村站固定份额", Href: "/appointment/allotments", Icon: "building-2"},
		{Label: "科室设置", Href: "/appointment/setup", Icon: "settings"},
		{Label: "生成两周排班", Action: "/do/appointment.plan", Fields: []screen.Hidden{{Name: "next", Value: "/appointment/schedules"}}},
	}
	fields, err := doctorFields(l, "", "")
	fields[1].Apart = "-open" // from the grid's filter
	p.Forms = []FormPart{form("appointment.open", "/appointment/sessions/{about}", "临时开放一次出诊", append(fields, []screen.Field{
		{Name: "date", Label: "日期", Type: "date", Width: 12},
		{Name: "from", Label: "开始", Value: "08:00", Width: 6, Hint: "如 08:00"},
		{Name: "to", Label: "结束", Value: "11:30", Width: 6, Hint: "如 11:30"},
		{Name: "minutes", Label: "每号时长（分钟）", Type: "number", Value: "10", Width: 4},
		{Name: "places", Label: "每时段人数", Type: "number", Value: "1", Width: 4},
	}...)...)}
	return err
}

func figure(n int) screen.Cell { return screen.Cell{Text: strconv.Itoa(n)} }

// doctorFields choose who sees people, and where.
func doctorFields(r protocol.Reader, doctor, department care.ID) ([]screen.Field, error) {
	doctors, doctorsErr := staffOptions(r)
	departments, err := departmentOptions(r, "")
	return []screen.Field{
		{Name: "doctor", Label: "医生", Type: "select", Options: doctors, Value: string(doctor)},
		{Name: "department", Label: "科室", Type: "select", Options: departments, Value: string(department)},
	}, errors.Join(doctorsErr, err)
}

// staffOptions are the doctors of the county who may see people, the user's own first.
func staffOptions(r protocol.Reader) ([]screen.Option, error) {
	all, err := care.All(r, care.StaffKind, care.AllStaff)
	var own, others []screen.Option
	for _, s := range all {
		option := screen.Option{Value: string(s.Ref.ID), Label: s.Value.Name}
		switch {
		case !slices.Contains(s.Value.Roles, care.CountyDoctor) || s.Value.Suspended:
		case reaches(r, s.Value.Organisation):
			own = append(own, option)
		default:
			others = append(others, option)
		}
	}
	return append(own, others...), err
}

// reaches reports whether the user may change what belongs to a campus. Without one, it belongs to the whole county.
func reaches(r protocol.Reader, campus care.ID) bool {
	return care.ReachHere(r).Has(cmp.Or(campus, care.WholeCounty.ID))
}

// departmentOptions are the open departments within the user's reach, without those of one organisation.
func departmentOptions(r protocol.Reader, not care.ID) ([]screen.Option, error) {
	all, err := care.All(r, care.DepartmentKind, care.AllDepartments)
	var out []screen.Option
	for _, d := range all {
		n, err := lookUp(r, d.Value.Org, d.Ref.ID, "")
		if err != nil {
			return nil, err
		}
		if !d.Value.Closed && d.Value.Org != not && reaches(r, d.Value.Org) {
			out = append(out, screen.Option{Value: string(d.Ref.ID), Label: n.Department + " · " + n.Org})
		}
	}
	return out, err
}

// stationOptions are the stations that may get slots.
func stationOptions(r protocol.Reader) ([]screen.Option, error) {
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	var out []screen.Option
	for _, o := range all {
		if o.Value.Site != "" && o.Value.Site != protocol.County {
			out = append(out, screen.Option{Value: string(o.Value.Site), Label: fmt.Sprintf("%s（%s）", o.Value.Name, o.Value.Site)})
		}
	}
	return out, err
}
