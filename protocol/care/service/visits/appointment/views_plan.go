package appointment

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// schedulers set up what is planned.
var schedulers = []care.Role{care.Scheduler, care.Supervisor}

// weeklyTable lists the undated weekly schedules of one doctor, or of all. Without any there is no table.
func weeklyTable(l *care.Look, doctor care.ID, q list.Query) (screen.Table, error) {
	const here = "/appointment/templates"
	all, err := templates(l)
	if err != nil {
		return screen.Table{}, err
	}
	all = slices.DeleteFunc(all, func(t care.Found[Template]) bool { return doctor != "" && t.Value.Doctor != doctor })
	if len(all) == 0 {
		return screen.Table{}, nil
	}
	row := func(f care.Found[Template]) (list.Values, error) {
		t := &f.Value
		n, err := lookUp(l, t.Org, t.Department, t.Doctor)
		stop := screen.Button{Label: "结束", Look: screen.Quiet, Action: "/do/appointment.end-template",
			Fields: []screen.Hidden{{Name: "id", Value: string(f.Ref.ID)}, {Name: "next", Value: here}}}
		return list.Values{Cells: []any{
			list.Word(weekWords[t.Weekday-1]), t.From + "–" + t.To, list.Word(n.Org), list.Word(n.Department), n.Doctor,
			t.Minutes, t.Places, screen.Cell{Buttons: either(reaches(l, t.Org), []screen.Button{stop}, nil)},
		}}, err
	}
	return list.List[list.Values]{
		Title: "不限日期的每周排班", Path: here,
		Filters: []screen.Field{{Name: "doctor", Value: string(doctor)}},
		Columns: list.Headed([]screen.Column{
			{Label: "星期"}, {Label: "时间"}, {Label: "院区"}, {Label: "科室"}, {Label: "医生"},
			{Label: "每号分钟", Numeric: true}, {Label: "每段人数", Numeric: true}, {Label: "操作", Hidden: true},
		}),
		Rows: list.Mapped(list.Of(all), row),
	}.Show(l, q)
}

var holidayPage = care.Show(care.View{
	Name: "appointment.holidays", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, in list.Query) (out TablePage, _ error) {
	here := "/appointment/holidays"
	all, err := holidays(l)
	if err != nil {
		return out, err
	}
	row := func(h care.Found[Holiday]) (_ list.Values, err error) {
		cells := []screen.Cell{{Text: h.Value.Name}, {Text: h.Value.From}, {Text: h.Value.To}, {Text: "全部院区"}, {}}
		if h.Value.Org != "" {
			var n names
			n, err = lookUp(l, h.Value.Org, "", "")
			cells[3].Text = n.Org
		}
		if h.Value.Ended { // beside the name, since print and export lack the last column
			cells[0].Mark = &screen.Mark{Kind: screen.Info, Text: "已取消"}
		} else if reaches(l, h.Value.Org) {
			cells[4].Buttons = []screen.Button{{Label: "取消放假", Look: screen.Quiet, Action: "/do/appointment.end-holiday",
				Fields: []screen.Hidden{{Name: "id", Value: string(h.Ref.ID)}, {Name: "next", Value: here}}}}
		}
		return list.Row("", cells), err
	}
	out.Table, err = list.List[list.Values]{
		Title: "节假日设置", Empty: "没有放假安排", Path: here,
		Columns: list.Headed([]screen.Column{
			{Label: "放假名称"}, {Label: "第一天"}, {Label: "最后一天"}, {Label: "院区"}, {Label: "操作", Hidden: true},
		}),
		Rows: list.Mapped(list.Of(all), row),
	}.Show(l, in)
	if err != nil {
		return out, err
	}
	campuses, err := campusOptions(l)
	if reaches(l, "") {
		campuses = slices.Insert(campuses, 0, screen.Option{Label: "全部院区"})
	}
	add := form("appointment.holiday", here, "保存放假安排",
		screen.Field{Name: "name", Label: "放假名称", Width: 16, MaxLength: 40}, screen.Field{Name: "from", Label: "第一天", Type: "date", Width: 12}, screen.Field{Name: "to", Label: "最后一天", Type: "date", Width: 12},
		screen.Field{Name: "org", Label: "院区", Type: "select", Options: campuses})
	add.Note = "已经开放的出诊会停诊。请到「需要改约」查看哪些患者还未通知到"
	out.Forms = []FormPart{add}
	return out, err
})

// campusOptions are the organisations within the user's reach.
func campusOptions(r protocol.Reader) ([]screen.Option, error) {
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	var out []screen.Option
	for _, o := range all {
		if reaches(r, o.Ref.ID) {
			out = append(out, screen.Option{Value: string(o.Ref.ID), Label: o.Value.Name})
		}
	}
	return out, err
}

var allotmentPage = care.Show(care.View{
	Name: "appointment.allotments", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, in list.Query) (out TablePage, err error) {
	here := "/appointment/allotments"
	row := func(f care.Found[Allotment]) (list.Values, error) {
		a := &f.Value
		dep, err := care.ReadOrNone(l, care.DepartmentKind, a.Department)
		if err != nil {
			return list.Values{}, err
		}
		n, err := lookUp(l, dep.Org, a.Department, "")
		return list.Values{Cells: []any{
			list.Word(n.Department), list.Word(n.Org), list.Word(care.SiteLabel(l, a.Site)), a.Share, a.Reserve, a.Before,
		}}, err
	}
	out.Table, err = list.List[list.Values]{
		Title: "村站固定份额", Empty: "暂无固定份额", Hint: "每次出诊开放时，按份额把号分给村站", Path: here,
		Columns: list.Headed([]screen.Column{
			{Label: "科室"}, {Label: "院区"}, {Label: "村站"}, {Label: "份额 %", Numeric: true},
			{Label: "县里保留", Numeric: true}, {Label: "截止（开始前分钟）", Numeric: true},
		}),
		Rows: list.Mapped(care.Each(l, AllotmentKind, AllAllotments), row),
	}.Show(l, in)
	if err != nil {
		return out, err
	}
	departments, err := departmentOptions(l, "")
	if err != nil {
		return out, err
	}
	stations, err := stationOptions(l)
	add := form("appointment.allot", here, "保存份额", screen.Field{Name: "department", Label: "科室", Type: "select", Options: departments},
		screen.Field{Name: "site", Label: "村站", Type: "select", Options: stations}, screen.Field{Name: "share", Label: "份额", Type: "number", Unit: "%", Value: "25", Width: 4},
		screen.Field{Name: "reserve", Label: "县级最少保留号数", Type: "number", Value: "2", Width: 4},
		screen.Field{Name: "before", Label: "开诊前截止（分钟）", Type: "number", Value: fmt.Sprint(usualCutoff), Width: 5})
	add.Note = "份额填 0 表示不再分"
	out.Forms = []FormPart{add}
	return out, err
})

var setupPage = care.Show(care.View{
	Name: "appointment.setup", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, in list.Query) (out TablePage, _ error) {
	here := "/appointment/setup"
	forms, err := care.All(l, FormKind, AllForms)
	if err != nil {
		return out, err
	}
	titles := map[care.ID]string{}
	choice := []screen.Option{{Label: "不用问答"}}
	for _, f := range forms {
		titles[f.Ref.ID] = f.Value.Title
		choice = append(choice, screen.Option{Value: string(f.Ref.ID), Label: f.Value.Title})
	}
	row := func(f care.Found[care.Department]) (list.Values, error) {
		d := &f.Value
		n, err := lookUp(l, d.Org, f.Ref.ID, "")
		return list.Row("", []screen.Cell{
			{Text: d.Code}, {Text: n.Department}, {Text: n.Org}, {Text: d.Route}, {Text: titles[d.Form]},
			{Text: cmp.Or(d.Charge, "按职称")}, {Text: either(d.Hospital, "医院确认后放号", "直接放号")},
			{Text: either(d.Prompt, "有空号自动同意", "人工答复")}, {Text: either(d.Closed, "停用", "开放")},
		}), err
	}
	out.Table, err = list.List[list.Values]{
		Title: "科室设置", Path: here,
		Columns: list.Positional([]string{"代码", "科室", "院区", "位置", "就诊前问答", "挂号收费", "号源", "申请", "状态"}),
		Rows:    list.Mapped(care.Each(l, care.DepartmentKind, care.AllDepartments), row),
	}.Show(l, in)
	if err != nil {
		return out, err
	}
	if !slices.Contains(planners, l.Actor.Role) {
		return out, nil
	}
	campuses, err := campusOptions(l)
	add := form("appointment.set-department", here, "保存科室", screen.Field{Name: "org", Label: "院区", Type: "select", Options: campuses},
		screen.Field{Name: "code", Label: "代码", Hint: "诊疗科目代码，如 03.04", Width: 6, MaxLength: 5}, screen.Field{Name: "name", Label: "科室名称", Width: 12, MaxLength: 20},
		screen.Field{Name: "route", Label: "位置", Width: 16, MaxLength: 40, Optional: true}, screen.Field{Name: "form", Label: "就诊前问答", Type: "select", Options: choice},
		screen.Field{Name: "charge", Label: "挂号收费", Hint: "收费标准里的编码；空着就按医生的职称收", Width: 12, MaxLength: 16, Optional: true})
	add.Choices = []screen.Choices{
		{Name: "hospital", Legend: "号源由医院系统确认后才放出吗？", Options: yesNo},
		{Name: "prompt", Legend: "有空号的申请自动同意吗？", Options: yesNo},
		{Name: "closed", Legend: "停用这个科室吗？", Options: yesNo},
	}
	add.Note = "院区和代码相同就是修改"
	out.Forms = []FormPart{add}
	return out, err
})

var yesNo = []screen.Option{{Value: "no", Label: "否", Checked: true}, {Value: "yes", Label: "是"}}

func either[T any](b bool, yes, no T) T {
	if b {
		return yes
	}
	return no
}
