package appointment

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// schedulers set up what is planned.
var schedulers = []care.Role{care.Scheduler, care.Supervisor}

// weeklyTable lists the undated weekly schedules of one doctor, or of all.
func weeklyTable(r protocol.Reader, doctor care.ID) (screen.Table, error) {
	out := screen.Table{Caption: "不限日期的每周排班", Columns: []screen.Column{{Label: "星期"}, {Label: "时间"}, {Label: "院区"}, {Label: "科室"}, {Label: "医生"},
		{Label: "每号分钟", Numeric: true}, {Label: "每段人数", Numeric: true}, {Label: "操作", Hidden: true}}}
	all, err := templates(r)
	for _, t := range all {
		if doctor != "" && t.Value.Doctor != doctor {
			continue
		}
		n, err := lookUp(r, t.Value.Org, t.Value.Department, t.Value.Doctor)
		if err != nil {
			return out, err
		}
		stop := screen.Button{Label: "结束", Look: screen.Quiet, Action: "/do/appointment.end-template",
			Fields: []screen.Hidden{{Name: "id", Value: string(t.Ref.ID)}, {Name: "next", Value: "/appointment/templates"}}}
		controls := either(reaches(r, t.Value.Org), []screen.Button{stop}, nil)
		out.Rows = append(out.Rows, screen.Row{Cells: []screen.Cell{{Text: weekWords[t.Value.Weekday-1]}, {Text: t.Value.From + "–" + t.Value.To}, {Text: n.Org}, {Text: n.Department},
			{Text: n.Doctor}, figure(t.Value.Minutes), figure(t.Value.Places), {Buttons: controls}}})
	}
	return out, err
}

var holidayPage = care.Show(care.View{
	Name: "appointment.holidays", Roles: schedulers, Purpose: care.ForOperations,
}, func(l *care.Look, _ nobody) (TablePage, error) {
	here := "/appointment/holidays"
	out := TablePage{Table: screen.Table{Caption: "节假日设置", Columns: []screen.Column{{Label: "放假名称"}, {Label: "第一天"}, {Label: "最后一天"}, {Label: "院区"}, {Label: "操作", Hidden: true}},
		Empty: &screen.Empty{Title: "没有放假安排"}}}
	all, err := holidays(l)
	if err != nil {
		return out, err
	}
	for _, h := range all {
		row := screen.Row{Cells: []screen.Cell{{Text: h.Value.Name}, {Text: h.Value.From}, {Text: h.Value.To}, {Text: "全部院区"}, {}}}
		if h.Value.Org != "" {
			n, err := lookUp(l, h.Value.Org, "", "")
			if err != nil {
				return out, err
			}
			row.Cells[3].Text = n.Org
		}
		if h.Value.Ended {
			row.Cells[4].Text = "已取消"
		} else if reaches(l, h.Value.Org) {
			row.Cells[4] = screen.Cell{Buttons: []screen.Button{{Label: "取消放假", Look: screen.Quiet, Action: "/do/appointment.end-holiday",
				Fields: []screen.Hidden{{Name: "id", Value: string(h.Ref.ID)}, {Name: "next", Value: here}}}}}
		}
		out.Table.Rows = append(out.Table.Rows, row)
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
	all, err := care.All[care.Organisation](r, protocol.Query{Kind: care.KindOrganisation, Index: "all"})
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
}, func(l *care.Look, _ nobody) (TablePage, error) {
	here := "/appointment/allotments"
	out := TablePage{Table: screen.Table{Caption: "村站固定份额", Columns: []screen.Column{{Label: "科室"}, {Label: "院区"}, {Label: "村站"}, {Label: "份额 %", Numeric: true},
		{Label: "县里保留", Numeric: true}, {Label: "截止（开始前分钟）", Numeric: true}}, Empty: &screen.Empty{Title: "暂无固定份额", Text: "每次出诊开放时，按份额把号分给村站"}}}
	all, err := care.All[Allotment](l, protocol.Query{Kind: KindAllotment, Index: "all"})
	if err != nil {
		return out, err
	}
	for _, a := range all {
		dep, _, err := optional[Department](l, DepartmentRef(a.Value.Department))
		if err != nil {
			return out, err
		}
		n, err := lookUp(l, dep.Org, a.Value.Department, "")
		if err != nil {
			return out, err
		}
		out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: n.Department}, {Text: n.Org}, {Text: care.SiteLabel(l, a.Value.Site)},
			figure(a.Value.Share), figure(a.Value.Reserve), figure(a.Value.Before)}})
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
}, func(l *care.Look, _ nobody) (TablePage, error) {
	here := "/appointment/setup"
	out := TablePage{Table: screen.Table{Caption: "科室设置", Columns: []screen.Column{{Label: "代码"}, {Label: "科室"}, {Label: "院区"}, {Label: "位置"}, {Label: "就诊前问答"}, {Label: "挂号收费"}, {Label: "号源"}, {Label: "申请"}, {Label: "状态"}}}}
	all, err := care.All[Department](l, protocol.Query{Kind: KindDepartment, Index: "all"})
	if err != nil {
		return out, err
	}
	forms, err := care.All[Form](l, protocol.Query{Kind: KindForm, Index: "all"})
	if err != nil {
		return out, err
	}
	titles := map[care.ID]string{}
	choice := []screen.Option{{Label: "不用问答"}}
	for _, f := range forms {
		titles[f.Ref.ID] = f.Value.Title
		choice = append(choice, screen.Option{Value: string(f.Ref.ID), Label: f.Value.Title})
	}
	for _, d := range all {
		n, err := lookUp(l, d.Value.Org, d.Ref.ID, "")
		if err != nil {
			return out, err
		}
		out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: d.Value.Code}, {Text: n.Department}, {Text: n.Org}, {Text: d.Value.Route}, {Text: titles[d.Value.Form]}, {Text: cmp.Or(d.Value.Charge, "按职称")},
			{Text: either(d.Value.Hospital, "医院确认后放号", "直接放号")}, {Text: either(d.Value.Prompt, "有空号自动同意", "人工答复")}, {Text: either(d.Value.Closed, "停用", "开放")}}})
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
