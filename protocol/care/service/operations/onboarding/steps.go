package onboarding

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// Step is one role's part of a batch.
type Step string

// The steps.
const (
	Accounts     Step = "accounts"
	Roles        Step = "roles"
	Papers       Step = "papers"
	Quotas       Step = "quotas"
	Codes        Step = "codes"
	Certificates Step = "certificates"
)

type stepRule struct {
	Step
	Role             care.Role
	who, title, hint string // zh-CN
	task             string // of a step that ends with one decision; the others last while work is left
}

var steps = []stepRule{
	{Accounts, care.Operator, "系统管理员", "建立卫生站、终端和账号", "初始密码只显示一次，请准备好打印", ""},
	{Roles, care.Security, "安全管理员", "批准角色", declineHint, "有一批新人员等待分配角色"},
	{Papers, care.Supervisor, "质控督导", "批准资质证件", declineHint, "有一批新卫生站的资质证件等待核对"},
	{Quotas, care.Scheduler, "排班员", "批准号源份额", declineHint, "有一批新卫生站的号源份额等待批准"},
	{Codes, care.Operator, "系统管理员", "生成登记码清单", "登记码 72 小时内有效。重新生成后，该站原来的登记码作废", ""},
	{Certificates, care.Security, "安全管理员", "核准签名证书", "只勾选已经当面核对过工作证和身份证的人", ""},
}

const declineHint = "只审批一次。没有勾选的不予批准，以后可以单独办理"

// Role is who does a step.
func (s Step) Role() care.Role {
	for _, rule := range steps {
		if rule.Step == s {
			return rule.Role
		}
	}
	return ""
}

// Call is an action of another service, as its form would be filled in.
type Call struct {
	Action  protocol.ActionName
	Form    map[string][]string
	Columns map[string]string // the column behind each field of the form
}

// Actions whose secret the host fills in or shows.
const (
	EnrolStaff  protocol.ActionName = "identity.enrol-staff"
	AssignRoles protocol.ActionName = "identity.assign-roles"
	Invite      protocol.ActionName = "stations.invite"
)

// call fills fields from columns, which are given in pairs.
func (r *Row) call(action protocol.ActionName, pairs ...string) Call {
	c := Call{action, map[string][]string{}, map[string]string{}}
	for i := 0; i < len(pairs); i += 2 {
		field, column := pairs[i], pairs[i+1]
		if c.Columns[field] = column; r.Cells[column] != "" {
			c.Form[field] = []string{r.Cells[column]}
		}
	}
	return c
}

func (c Call) with(field string, values ...string) Call {
	c.Form[field] = values
	return c
}

// terminalID keeps within the 16 characters of an ID.
func (r *Row) terminalID() string {
	if id := r.Cells["site"] + "-kiosk"; len(id) <= 16 {
		return id
	}
	return r.Cells["site"]
}

// The county keeps two slots of a session, and takes a station's back an hour before it starts.
const (
	quotaReserve = "2"
	quotaCutoff  = "60"
)

// Calls lists what a row asks for in one of the first four steps.
func (r *Row) Calls(step Step) (out []Call) {
	switch step {
	case Accounts:
		if r.Cells["township-new"] != "" {
			out = append(out, r.call("catalogue.organisation", "id", "township-id", "name", "township").with("type", "township"))
		}
		if !r.More {
			place := r.call("catalogue.organisation",
				"id", "site", "site", "site", "name", "station", "address", "address", "phone", "telephone", "code", "code",
				"township", "township-id")
			place.Columns["township"] = "township"
			terminal := r.call("catalogue.terminal",
				"id", "site", "site", "site", "organisation", "site", "name", "station", "owner", "owner", "capabilities", "capabilities")
			terminal.with("id", r.terminalID()).with("theme", "xiangyi").with("capabilities", strings.Fields(r.Cells["capabilities"])...)
			out = append(out, place.with("type", "village"), terminal)
		}
		return append(out, r.call(EnrolStaff, "id", "staff", "name", "doctor", "login", "login", "organisation", "site", "title", "title",
			"department", "department", "expertise", "expertise", "phone", "phone"))
	case Roles:
		if r.Cells["role"] == "" {
			return nil
		}
		c := r.call(AssignRoles, "id", "staff", "roles", "role", "phone", "phone")
		if r.hasAlarmPhone() {
			c = r.call(c.Action, "id", "staff", "roles", "role", "phone", "contact")
		}
		return []Call{c}
	case Papers:
		return r.papers()
	case Quotas:
		for _, department := range strings.Fields(r.Cells["departments"]) {
			c := r.call("appointment.allot", "site", "site", "share", "share", "department", "departments")
			out = append(out, c.with("department", department).with("reserve", quotaReserve).with("before", quotaCutoff))
		}
	}
	return out
}

var paperNames = map[care.PaperSort]string{
	care.Qualification: "医师资格证书", care.Pharmacy: "药师资格证书", care.Registration: "执业注册", care.Training: "培训考核",
	care.Licence: "医疗机构执业许可证", care.Verification: "年度校验",
}

func (r *Row) papers() (out []Call) {
	for _, sort := range []care.PaperSort{care.Qualification, care.Registration, care.Training, care.Licence, care.Verification} {
		s := string(sort)
		c := r.call("dossier.add", "number", s, "from", s+"-from", "until", s+"-until", "subjects", s+"-subjects")
		ofStation := sort == care.Licence || sort == care.Verification
		if len(c.Form) == 0 || ofStation && r.More {
			continue
		}
		c.with("sort", s).with("of", "staff").with("id", r.Cells["staff"])
		switch {
		case ofStation:
			c.with("of", "organisation").with("id", r.Cells["site"])
		case sort == care.Registration:
			c.with("organisation", r.Cells["site"])
		case sort == care.Qualification && r.Cells["role"] == string(care.Pharmacist):
			c.with("sort", string(care.Pharmacy))
		}
		out = append(out, c)
	}
	return out
}

// hasAlarmPhone reports whether the row is of a village doctor with a mobile number.
func (r *Row) hasAlarmPhone() bool {
	number, err := normal.Phone(r.Cells["contact"])
	if err != nil {
		return false
	}
	return number.Mobile && r.Cells["role"] == string(care.Doctor)
}

// Credentials is the number of those that the row enters.
func (r *Row) Credentials() int { return len(r.papers()) }

func (c *Call) value(field string) string { return strings.Join(c.Form[field], " ") }

// notInForce says why the credential that a call enters does not hold today; nil if it does. That is only a warning: a
// licence may begin with the opening, and an expired credential on file stops its holder, where a missing one may not.
func (c *Call) notInForce(now time.Time) *protocol.Refusal {
	today := now.In(care.Zone).Format(time.DateOnly)
	switch paper := (care.Paper{From: c.value("from"), Until: c.value("until")}); {
	case paper.Holds(today):
		return nil
	case paper.From > today:
		return protocol.Refuse("paper-early", "这份证件尚未生效").OnField("from")
	}
	return protocol.Refuse("paper-expired", "这份证件已到期").OnField("until")
}
