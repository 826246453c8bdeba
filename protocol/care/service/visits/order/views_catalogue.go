package order

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

func cataloguePage(l *care.Look, in list.Query) (p Office, err error) {
	places, readErr := hospitals(l)
	all, err := offerings(l)
	var rows []list.Values
	for _, place := range places {
		org, edit := care.ID(place.Code), "/order/edit/"+place.Code
		if needStaffOf(l, l.Actor, org) != nil {
			continue
		}
		hours := table(place.Label, "", "项目类别", "时段", "每时段名额", "操作")
		for _, c := range categories {
			s, readErr := care.ReadOrNone(l, ScheduleKind, scheduleID(org, servicerequest.Category(c.Code)))
			err = cmp.Or(err, readErr)
			hours.Rows = append(hours.Rows, screen.Row{Cells: []screen.Cell{
				{Text: c.Label}, {Text: strings.Join(s.Times, " ")}, {Text: strconv.Itoa(s.Capacity)},
				{Buttons: []screen.Button{
					{Label: "设置检查时段", Href: "/order/schedule/" + place.Code + "/" + c.Code},
					{Label: "新增项目", Href: edit + "?category=" + c.Code},
				}},
			}})
		}
		p.Tables = append(p.Tables, hours)
		for _, f := range all {
			if o := &f.Value; o.Org == org {
				name := screen.Cell{Text: o.Name, Href: edit + "?code=" + o.Code}
				rows = append(rows, list.Values{Cells: []any{
					name, o.Code, list.Word(place.Label), list.Word(categoryLabel(o.Category)), o.Fen, o.Mark(),
				}})
			}
		}
	}
	if err := cmp.Or(readErr, err); err != nil {
		return p, err
	}
	offered, err := list.List[list.Values]{
		Title: "可申请的项目", Empty: "暂无项目", Path: cataloguePath, Rows: list.Of(rows),
		Columns: list.Positional([]string{"检查项目", "项目编码", "医院", "项目类别", "金额（元）", "状态"}),
	}.Show(l, in)
	p.Tables = append(p.Tables, offered)
	return p, err
}

func options(list []care.Coded, checked ...string) (out []screen.Option) {
	for _, c := range list {
		out = append(out, screen.Option{Value: c.Code, Label: c.Label, Checked: slices.Contains(checked, c.Code)})
	}
	return out
}

func selectField(name, label, value string, list []care.Coded) screen.Field {
	return screen.Field{Name: name, Label: label, Type: "select", Value: value, Options: options(list)}
}

func switchField(name, label string, value bool, off, on string) screen.Field {
	return selectField(name, label, strconv.FormatBool(value), coded("false", off, "true", on))
}

func numberField(name, label string, value int) screen.Field {
	return screen.Field{Name: name, Label: label, Type: "number", Value: strconv.Itoa(value), Width: 6}
}

type editInput struct {
	Org      care.ID                 `json:"org"`
	Category servicerequest.Category `json:"category,omitempty"`
	Code     string                  `json:"code,omitempty"`
}

func doctorsOf(r protocol.Reader, org care.ID) (out []care.Coded, err error) {
	all, err := care.All(r, care.StaffKind, care.AllStaff)
	for _, f := range all {
		if practisesAt(&f.Value, org) {
			out = append(out, care.Coded{Code: string(f.Ref.ID), Label: f.Value.Name})
		}
	}
	return out, err
}

func offeringForm(l *care.Look, in editInput) (Office, error) {
	o, readErr := care.ReadOrNone(l, servicerequest.OfferingKind, OfferingID(in.Org, in.Code))
	doctors, err := doctorsOf(l, in.Org)
	category, price := cmp.Or(o.Category, in.Category, servicerequest.Laboratory), ""
	hidden := []string{"org", string(in.Org), "category", string(category)}
	var f Form
	if o.Code == "" {
		f.Fields = []screen.Field{{Name: "code", Label: "项目编码", Hint: "医院系统里的编码，随申请发送", Width: 20}}
	} else {
		hidden, price = append(hidden, "code", o.Code, "replace", "true"), o.Fen.Yuan()
	}
	f.Fields = append(f.Fields,
		switchField("loinc", "编码体系", o.LOINC, "院内编码", "LOINC"),
		screen.Field{Name: "name", Label: "项目名称", Value: o.Name, MaxLength: maxName},
		screen.Field{Name: "price", Label: "金额（元）", Value: price, Type: "number", Width: 10},
		selectField("doctor", "责任医师", string(o.Doctor), append(coded("", "请选择"), doctors...)),
		screen.Field{Name: "description", Label: "项目说明", Value: o.Description, Type: "textarea", MaxLength: maxText},
		screen.Field{Name: "preparation", Label: "注意事项", Value: o.Preparation, Type: "textarea", MaxLength: maxText})
	if category == servicerequest.Checkup {
		f.Fields = append(f.Fields,
			screen.Field{Name: "items", Label: "包含项目", Hint: "每行写一项", Value: strings.Join(o.Items, "\n"), Type: "textarea"},
			selectField("population", "适用人群", o.Population, populations), selectField("type", "体检类型", o.Type, packageTypes))
	}
	f.Fields = append(f.Fields, selectField("sex", "性别", o.Sex, sexes),
		numberField("minAge", "最小年龄", o.MinAge), numberField("maxAge", "最大年龄（0 为不限）", o.MaxAge),
		numberField("interval", "复查间隔（天）", o.Interval),
		switchField("signFirst", "审签方式", o.SignFirst, "先开单，当天补签", "先审签，再缴费"),
		switchField("stopped", "状态", o.Stopped, "开放申请", "已停用"))
	if l.Actor.Role == care.CountyDoctor {
		f.Fields = append(f.Fields, switchField("approve", "内容审定", false, "说明未经医生审定", "医生已审定"))
	}
	f.Choices = []screen.Choices{{
		Name: "questions", Legend: "适用性问题", Hint: "急症总是要问；含放射检查的总是问妊娠", Many: true,
		Options: options(questions[1:], o.Questions...),
	}}
	f.Submit = post("保存", "set-offering", cataloguePath, hidden...)
	return Office{Facts: summaryOf("项目类别", categoryLabel(category), "项目编码", o.Code), Forms: []Form{f}},
		cmp.Or(needStaffOf(l, l.Actor, in.Org), needCode("category", categories, string(category)), readErr, err)
}

func scheduleForm(l *care.Look, in editInput) (Office, error) {
	s, err := care.ReadOrNone(l, ScheduleKind, scheduleID(in.Org, in.Category))
	f := Form{
		Fields: []screen.Field{
			{Name: "times", Label: "时段", Hint: "开始时间，用空格分开，例如 08:00 09:30", Value: strings.Join(s.Times, " ")},
			numberField("capacity", "每时段名额", s.Capacity),
			{
				Name: "closed", Label: "停检日期", Hint: "用空格分开。已约的申请仍然有效，不能做的请医生退回",
				Value: strings.Join(s.Closed, " "), Optional: true,
			},
			switchField("interfaced", "执行方式", s.Interfaced, "在本系统登记", "发送到医院系统（HL7）"),
		},
		Choices: []screen.Choices{{Name: "weekdays", Legend: "每周开放日", Many: true, Options: options(weekdays, s.Weekdays...)}},
		Submit:  post("保存", "set-schedule", cataloguePath, "org", string(in.Org), "category", string(in.Category)),
	}
	return Office{Facts: summaryOf("项目类别", categoryLabel(in.Category)), Forms: []Form{f}},
		cmp.Or(needStaffOf(l, l.Actor, in.Org), needCode("category", categories, string(in.Category)), err)
}
