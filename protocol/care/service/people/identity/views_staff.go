package identity

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// StaffList is everybody who works here.
type StaffList struct {
	Table screen.Table
	Can   bool // may enrol somebody
	Codes bool // may see the enrolment codes
}

func staffList() care.View {
	return care.Show(care.View{
		Name: "identity.staff", Roles: care.Roles(care.Operator, care.Security, care.Auditor, care.Supervisor), Purpose: care.ForOperations,
	}, func(l *care.Look, in struct{ list.Query }) (StaffList, error) {
		found, err := care.All(l, care.StaffKind, care.AllStaff)
		if err != nil {
			return StaffList{}, err
		}
		if l.Actor.Role == care.Security { // the home page's count leads here
			first := slices.DeleteFunc(slices.Clone(found), func(f care.Found[care.StaffMember]) bool { return !awaitsRole(f) })
			found = append(first, slices.DeleteFunc(found, awaitsRole)...)
		}
		t, err := list.List[list.Values]{
			Title: "工作人员", Empty: "暂无工作人员", Path: "/identity/staff",
			Columns: list.Positional([]string{"工号", "姓名", "身份", "机构", "职称", "登录名", "账号"}),
			Rows: list.Mapped(list.Of(found), func(f care.Found[care.StaffMember]) (list.Values, error) {
				s, roles := &f.Value, screen.Cell{}
				for _, r := range s.Roles {
					roles.More = append(roles.More, screen.Cell{Text: RoleWord(r)})
				}
				title := list.Word(care.CodedLabel(care.Titles, s.Title))
				place, err := placeName(l, s.Organisation)
				return list.Values{Cells: []any{staffNumber(l, f.Ref.ID), s.Name, roles, place, title, s.Login, accountMark(s)}}, err
			}),
		}.Show(l, in.Query)
		if err != nil {
			return StaffList{}, err
		}
		return StaffList{Table: t, Can: l.Actor.Role == care.Operator, Codes: l.Actor.Role == care.Security}, nil
	})
}

// keepsAccounts tells the two who share an account's page: the operator has its
// work and password, the security officer its roles and whether it is open.
func keepsAccounts(r care.Role) bool { return r == care.Operator || r == care.Security }

func staffNumber(l *care.Look, id care.ID) screen.Cell {
	if keepsAccounts(l.Actor.Role) {
		return screen.Cell{Text: string(id), Href: "/identity/staff/" + string(id)}
	}
	return screen.Cell{Text: string(id)}
}

// awaitsRole leaves out a suspended account, so that one made by mistake can be taken off the count.
func awaitsRole(f care.Found[care.StaffMember]) bool {
	return len(f.Value.Roles) == 0 && !f.Value.Suspended
}

func accountMark(s *care.StaffMember) *screen.Mark {
	if len(s.Roles) == 0 {
		return &screen.Mark{Kind: screen.Calm, Text: "待分配角色"}
	}
	if s.Departed() {
		return &screen.Mark{Kind: screen.Calm, Text: "已离岗"}
	}
	if s.Suspended {
		return &screen.Mark{Kind: screen.Warn, Text: "已停用"}
	}
	return &screen.Mark{Kind: screen.Good, Text: "可以登录"}
}

func placeName(r protocol.Reader, id care.ID) (string, error) {
	if !id.Valid() {
		return "", nil
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, id)
	return cmp.Or(o.Name, string(id)), err
}

// StaffPage is one member's account, or with an empty ID a new one.
type StaffPage struct {
	ID      care.ID
	Name    string
	Work    *Form // the operator's
	Rights  *Form // the security officer's
	Mark    *screen.Mark
	Close   *Form
	Left    bool // a departure is recorded
	Reset   *Form
	Outside *Form // the operator's, where the hospital has accounts of its own
	Buttons []screen.Button

	Login         string
	PasswordReset bool   // the page follows a reset
	EnrolmentCode string // only for the security officer
}

// Forms are those of them that the looker has.
func (p StaffPage) Forms() []*Form {
	return slices.DeleteFunc([]*Form{p.Work, p.Rights}, func(f *Form) bool { return f == nil })
}

// PageTitle implements the host's wish for a better title.
func (p StaffPage) PageTitle() string { return p.Name }

type staffInput struct {
	ID           care.ID `json:"id,omitzero"`
	Name         string  `json:"name,omitzero"`
	Organisation care.ID `json:"organisation,omitzero"`
	Department   care.ID `json:"department,omitzero"`
	Title        string  `json:"title,omitzero"`
	Expertise    string  `json:"expertise,omitzero"`
	Profile      string  `json:"profile,omitzero"`
	Since        string  `json:"since,omitzero"`
	Login        string  `json:"login,omitzero"`
}

func newStaff() care.View {
	return care.Show(care.View{
		Name: "identity.staff-new", Roles: []care.Role{care.Operator}, Purpose: care.ForOperations,
	}, func(l *care.Look, in staffInput) (StaffPage, error) {
		fields, err := in.fields(l)
		fields = append([]screen.Field{
			{Name: "id", Label: "工号", Hint: "小写字母、数字或短横线，以后不能改", Value: string(in.ID), Width: 12, MaxLength: 16},
			{Name: "login", Label: "登录名", Value: in.Login, Width: 12, MaxLength: 16}}, fields...)
		fields = append(fields, alarmPhoneField("村医和县乡医生都要填，否则收不到急症警报的短信"))
		return StaffPage{Work: &Form{
			Action: "/do/identity.enrol-staff", Hidden: []screen.Hidden{{Name: "next", Value: "/identity/staff/{about}"}},
			Fields: append(fields, passwordFields("初始密码")...),
			Note:   &screen.Notice{Kind: screen.Info, Text: "第一个密码请当面告诉本人，本人第一次登录时要换掉。安全管理员分配身份以后才能登录。"},
			Submit: screen.Button{Label: "新增", Look: screen.Primary, Icon: "user-plus", Key: "F2"},
		}}, err
	})
}

func (in staffInput) fields(r protocol.Reader) ([]screen.Field, error) {
	orgs, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	places := []screen.Option{{Label: "请选择"}}
	for _, o := range orgs {
		places = append(places, screen.Option{Value: string(o.Ref.ID), Label: o.Value.Name})
	}
	department, err := departmentField(r, in.Department)
	return []screen.Field{
		{Name: "name", Label: "姓名", Value: in.Name, Width: 20, MaxLength: 50},
		{Name: "organisation", Label: "所在机构", Type: "select", Value: string(in.Organisation), Options: places, Width: 20},
		department,
		{Name: "title", Label: "职称", Type: "select", Value: in.Title, Options: append([]screen.Option{{Label: "请选择"}}, optionsOf(care.Titles)...), Optional: true, Width: 12},
		{Name: "since", Label: "执业起始年份", Type: "number", Value: in.Since, Optional: true, Width: 8, MaxLength: 4},
		{Name: "expertise", Label: "擅长", Value: in.Expertise, Optional: true, MaxLength: 100},
		{Name: "profile", Label: "简介", Type: "textarea", Value: in.Profile, Optional: true, MaxLength: 500},
	}, err
}

// departmentField lists the appointment service's departments. A stored value that names none stays selected, so that
// saving another field does not clear it.
func departmentField(r protocol.Reader, current care.ID) (screen.Field, error) {
	f := screen.Field{Name: "department", Label: "科室", Type: "select", Value: string(current), Optional: true, Width: 20}
	f.Hint, f.Options = "出诊的医生要选。科室由排班员在“科室设置”里建立", []screen.Option{{Label: "请选择"}}
	found, err := care.All(r, care.DepartmentKind, care.AllDepartments)
	for _, d := range found {
		place, err := placeName(r, d.Value.Org)
		if err != nil {
			return f, err
		}
		f.Options = append(f.Options, screen.Option{Value: string(d.Ref.ID), Label: place + " " + d.Value.Name})
	}
	if !slices.ContainsFunc(f.Options, func(o screen.Option) bool { return o.Value == f.Value }) {
		f.Hint, f.Options = "没有这个科室，请重新选择", append(f.Options, screen.Option{Value: f.Value, Label: f.Value})
	}
	return f, err
}

func roleChoices(have []care.Role) []screen.Choices {
	return []screen.Choices{{Name: "roles", Legend: "身份", Hint: "三种管理员各自独立，不能同时有其他身份", Many: true, Options: roleOptions(have)}}
}

type staffID struct {
	ID care.ID `json:"id"`
}

type staffPageInput struct {
	ID    care.ID `json:"id"`
	Reset bool    `json:"reset,omitzero"`
}

func staffPage() care.View {
	return care.Show(care.View{
		Name: "identity.staff-page", Reads: 5, Roles: care.Roles(care.Operator, care.Security), Purpose: care.ForOperations,
	}, func(l *care.Look, in staffPageInput) (StaffPage, error) {
		s, _, err := care.Read(l, care.StaffKind, in.ID)
		if errors.Is(err, protocol.ErrNotFound) {
			return StaffPage{}, protocol.Refuse("no-such-staff", "没有这位工作人员").Offer("/identity/staff")
		}
		if err != nil {
			return StaffPage{}, err
		}
		out := StaffPage{ID: in.ID, Name: s.Name, Mark: accountMark(&s), Left: s.Departed(), Login: s.Login, PasswordReset: in.Reset}
		here := []screen.Hidden{{Name: "id", Value: string(in.ID)}, {Name: "next", Value: "/identity/staff/" + string(in.ID)}}
		if l.Actor.Role == care.Security {
			out.rights(&s, here)
			out.EnrolmentCode, err = enrolmentCodeOf(l, &s)
			return out, err
		}
		return out, out.work(l, &s, here)
	})
}

// work is the operator's part of the page.
func (p *StaffPage) work(r protocol.Reader, s *care.StaffMember, here []screen.Hidden) error {
	typed := staffInput{ID: p.ID, Name: s.Name, Organisation: s.Organisation, Department: s.Department, Title: s.Title,
		Expertise: s.Expertise, Profile: s.Profile}
	if s.Since > 0 {
		typed.Since = strconv.Itoa(s.Since)
	}
	fields, err := typed.fields(r)
	p.Work = &Form{Action: "/do/identity.edit-staff", Hidden: here, Fields: fields,
		Submit: screen.Button{Label: "保存", Look: screen.Primary, Icon: "check", Key: "F2"}}
	confirm := []screen.Hidden{here[0], {Name: "next", Value: "/identity/staff/" + string(p.ID) + "?reset=true"}}
	p.Reset = &Form{Action: "/do/identity.reset-password", Hidden: confirm, Fields: passwordFields("新的初始密码"),
		Submit: screen.Button{Label: "重设密码"}}
	if apart(s.Roles) {
		p.Reset.Note = &screen.Notice{Kind: screen.Info, Text: "管理员的密码重设以后，账号先停用，由安全管理员核对本人后恢复。"}
	}
	if err != nil {
		return err
	}
	p.Outside, err = outsideForm(r, p.ID, here)
	return err
}

// outsideForm binds an account of the hospital's; nil where there are none.
func outsideForm(r protocol.Reader, id care.ID, here []screen.Hidden) (*Form, error) {
	county, err := offered(r)
	if err != nil || county.Issuer == "" {
		return nil, err
	}
	bound, err := outsideOf(r, id)
	subject := ""
	for _, b := range bound {
		subject = b.Value.Subject
	}
	return &Form{Action: "/do/identity.bind-account", Hidden: here, Submit: screen.Button{Label: "保存医院账号"}, Fields: []screen.Field{{Name: "subject", Label: "医院账号编号", Value: subject,
		Optional: true, Width: 20, MaxLength: 255, Hint: "本人用医院账号登录一次，屏幕上会显示编号。空着就是不能用医院账号登录"}}}, err
}

func alarmPhoneField(hint string) screen.Field {
	return screen.Field{Name: "phone", Label: "接收警报的手机号", Hint: hint, Type: "tel", Width: 16, Optional: true}
}

// rights is the security officer's part: roles, stopping an account, forgetting
// wrong tries.
func (p *StaffPage) rights(s *care.StaffMember, here []screen.Hidden) {
	p.Rights = &Form{Action: "/do/identity.assign-roles", Hidden: here, Choices: roleChoices(s.Roles),
		Submit: screen.Button{Label: "保存身份", Look: screen.Primary, Icon: "check", Key: "F2"}}
	if !care.HasClinicianRole(s.Roles) {
		p.Rights.Fields = []screen.Field{alarmPhoneField("分配村医或县乡医生时必须有；新增账号时填过的不用再填")}
	}
	to, label, hint := "true", "停用账号", "停用只禁止登录，出诊和预约照常"
	if s.Suspended {
		to, label, hint = "false", "恢复账号", ""
	}
	p.Close = &Form{Action: "/do/identity.suspend-staff", Hidden: append(here[:2:2], screen.Hidden{Name: "suspend", Value: to}),
		Fields: []screen.Field{{Name: "reason", Label: "理由", Hint: hint, Width: 20, MaxLength: 100}}, Submit: screen.Button{Label: label, Look: screen.Danger}}
	p.Buttons = []screen.Button{{Label: "解除登录锁定", Action: "/do/identity.unlock-staff", Icon: "key-round", Fields: here, Look: screen.Quiet},
		{Label: "保留账号，再等 90 天", Action: "/do/identity.keep-staff", Icon: "user-round", Fields: here, Look: screen.Quiet},
		{Label: "手机或开通码丢了：取消动态口令，换发开通码", Action: "/do/identity.free-factor", Icon: "smartphone", Fields: here, Look: screen.Quiet}}
}
