package onboarding

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// Item is what one tick of a step's form stands for.
type Item struct {
	Pick    string // the tick's value
	Ticked  bool
	Row     Row
	Details [][2]string // a label in zh-CN, and a value
	Calls   []Call      // those that are not in effect yet, so an interrupted step can be repeated
	Blocked *protocol.Refusal
}

// planner works out from the records what is left of a batch.
type planner struct {
	protocol.Reader
	ports       Ports
	departments map[string]string // names by ID
	asked       map[care.ID]bool  // signing keys that wait for approval
}

func newPlanner(r protocol.Reader, ports Ports) (*planner, error) {
	p := &planner{r, ports, map[string]string{}, map[care.ID]bool{}}
	departments, err := ports.Departments(r)
	if err != nil {
		return nil, err
	}
	for _, d := range departments {
		p.departments[string(d.ID)] = d.Name
	}
	keys, err := p.keys(ports.SigningKeysByState.Where("asked"))
	for _, k := range keys {
		p.asked[k.Ref.ID] = true
	}
	return p, err
}

// keys reads an index of signing keys. They stay encrypted.
func (p *planner) keys(q protocol.Query) (out []protocol.Record, err error) {
	for rec, err := range care.Every(p, q.Unopened()) {
		if err != nil {
			return nil, err
		}
		out = append(out, rec)
	}
	return out, nil
}

// items lists a row's open work in a step.
func (p *planner) items(step Step, row Row) ([]Item, error) {
	item := Item{Pick: strconv.Itoa(row.Line), Ticked: true, Row: row}
	switch step {
	case Codes:
		return p.code(item)
	case Certificates:
		return p.certificates(item)
	}
	calls := row.Calls(step)
	for _, c := range calls {
		done, err := p.inEffect(&c)
		if err != nil {
			return nil, err
		}
		if !done {
			item.Calls = append(item.Calls, c)
		}
		item.Details = append(item.Details, p.describe(&c)...)
	}
	if len(calls) == 0 || step == Accounts && len(item.Calls) == 0 {
		return nil, nil
	}
	var err error
	if step != Accounts {
		item.Blocked, err = p.mismatch(&row)
	}
	return []Item{item}, err
}

// mismatch stops an approval from reaching an account that is not the one that the row shows.
func (p *planner) mismatch(row *Row) (*protocol.Refusal, error) {
	s, err := care.ReadOrNone(p, care.StaffKind, care.ID(row.Cells["staff"]))
	otherRole := slices.ContainsFunc(s.Roles, func(r care.Role) bool { return string(r) != row.Cells["role"] })
	switch {
	case s.Name == "":
		return protocol.Refuse("no-account", "账号尚未建立，请等系统管理员办完"), err
	case string(s.Organisation) != row.Cells["site"] || s.Login != row.Cells["login"] || otherRole ||
		squeezed(s.Name) != squeezed(row.Cells["doctor"]):
		return protocol.Refuse("account-differs", "账号与名册不符，请取消勾选，单独办理"), err
	}
	return nil, err
}

func (p *planner) inEffect(c *Call) (bool, error) {
	id := care.ID(c.value("id"))
	switch c.Action {
	case "catalogue.organisation":
		return care.Exists(p, care.OrganisationKind.Ref(id))
	case "catalogue.terminal":
		return care.Exists(p, care.TerminalKind.Ref(id))
	case EnrolStaff:
		return care.Exists(p, care.StaffKind.Ref(id))
	case "dossier.add":
		ref := care.OrganisationDossier(id)
		if c.value("of") == "staff" {
			ref = care.StaffDossier(id)
		}
		d, err := care.ReadOrNone(p, care.DossierKind, ref.ID)
		return slices.ContainsFunc(d.Papers, func(paper care.Paper) bool {
			return string(paper.Sort) == c.value("sort") && paper.Number == c.value("number")
		}), err
	}
	return false, nil // repeating it changes nothing
}

// RoleWord names a role that a workbook can ask for, in zh-CN.
func RoleWord(role string) string {
	if role == "" {
		return "不申请角色"
	}
	return care.RoleLabel(care.Role(role))
}

func (p *planner) describe(c *Call) [][2]string {
	switch c.Action {
	case AssignRoles:
		lines := [][2]string{{RoleWord(c.value("roles")), ""}}
		if phone := c.value("phone"); phone != "" {
			lines = append(lines, [2]string{"联系电话", mask.Phone(phone)})
		}
		return lines
	case "dossier.add":
		text := c.value("number") + " " + c.value("subjects") + " (" + c.value("from") + " ~ " + c.value("until") + ")"
		lines := [][2]string{{paperNames[care.PaperSort(c.value("sort"))], text}}
		if why := c.notInForce(p.Now()); why != nil {
			lines = append(lines, [2]string{why.Words, "(" + c.value("number") + ")"})
		}
		return lines
	case "appointment.allot":
		return [][2]string{{p.departments[c.value("department")], c.value("department") + " " + c.value("share") + "%"}}
	}
	return nil
}

// code offers one to a station that has never had a machine.
func (p *planner) code(item Item) ([]Item, error) {
	site := protocol.Site(item.Row.Cells["site"])
	a, err := care.ReadOrNone(p, care.AdmissionKind, care.AdmissionRef(site).ID)
	if err != nil || item.Row.More || a.Standing != "" && a.Standing != care.Invited {
		return nil, err
	}
	if p.Now().Before(a.Code.Until) {
		item.Ticked, item.Details = false, [][2]string{{"登记码有效到", screen.Stamp(a.Code.Until)}}
	}
	item.Calls = []Call{item.Row.call(Invite, "site", "site")}
	return []Item{item}, nil
}

func (p *planner) certificates(item Item) (out []Item, err error) {
	if len(p.asked) == 0 {
		return nil, nil
	}
	keys, err := p.keys(p.ports.SigningKeysByHolder.Where(item.Row.Cells["staff"]))
	if err != nil {
		return nil, err
	}
	for _, k := range keys {
		if !p.asked[k.Ref.ID] {
			continue
		}
		item.Pick, item.Ticked, item.Details = string(k.Ref.ID), false, [][2]string{{"申请时间", screen.Stamp(k.Indexed)}}
		item.Calls = []Call{item.Row.call("signature.approve").with("id", item.Pick)}
		if item.Blocked, err = p.mismatch(&item.Row); err != nil {
			return nil, err
		}
		out = append(out, item)
	}
	return out, nil
}
