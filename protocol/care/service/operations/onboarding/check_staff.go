package onboarding

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// roster checks a staff roster. It leaves out who has an account, so that an office can bring its whole file again.
func (c *checker) roster() error {
	var newcomers []Row
	for i := range c.Rows {
		r := &c.Rows[i]
		c.cells(r, StaffColumns)
		has, err := c.hasAccount(r)
		if err != nil {
			return err
		}
		if has {
			c.warn(r, "staff", protocol.Refuse("has-account", "这个人已有账号，这一行不改动"))
			continue
		}
		c.employ(r)
		newcomers = append(newcomers, *r)
	}
	if newcomers == nil && len(c.Rows) > 0 {
		return protocol.Refuse("nobody-new", "名册里的人都已有账号").OnField("list")
	}
	c.Rows = newcomers
	return nil
}

func (c *checker) hasAccount(r *Row) (bool, error) {
	id := care.ID(r.Cells["staff"])
	if !id.Valid() {
		return false, nil
	}
	s, err := care.ReadOrNone(c.reader, care.StaffKind, id)
	return s.Name != "" && squeezed(s.Name) == squeezed(r.Cells["doctor"]), err
}

// employ makes the row one more person of an organisation that exists.
func (c *checker) employ(r *Row) {
	r.More = true
	if r.Cells["site"] == "" {
		return
	}
	employer, why := c.organisation(r.Cells["site"])
	if employer == nil && why == nil {
		why = protocol.Refuse("no-employer", "没有这个机构。请按“机构”里的名称填写；新的卫生院和卫生站，请先导入开站名册")
	}
	if why != nil {
		c.refuse(r, "site", why)
		return
	}
	r.Cells["site"], r.Cells["station"] = string(employer.Ref.ID), employer.Value.Name
	c.fitRole(r, &employer.Value)
	c.findDepartment(r)
}

// fitRole drops a role that could not be given. The account is still made.
func (c *checker) fitRole(r *Row, employer *care.Organisation) {
	role := care.Role(r.Cells["role"])
	if role == care.CountyDoctor && !employer.IsCampus() {
		role, r.Cells["role"] = care.Doctor, string(care.Doctor)
	}
	atDesk := role == care.Nurse || role == care.Cashier || role == care.Doctor
	switch {
	case atDesk && employer.Site == "":
		c.warn(r, "role", protocol.Refuse("no-role", "这个角色在卫生站的工作台办公，而该机构没有站点。只建账号，不申请角色"))
	case care.HasClinicianRole([]care.Role{role}) && r.Cells["phone"] == "":
		c.warn(r, "phone", protocol.Refuse("no-role", "医生没有接收警报的手机号。只建账号，不申请角色"))
	default:
		return
	}
	delete(r.Cells, "role")
}

func (c *checker) findDepartment(r *Row) {
	name, prefix := r.Cells["department"], r.Cells["site"]+"-"
	if name == "" || strings.HasPrefix(name, prefix) { // the ID of one that may be set up later
		return
	}
	at := slices.IndexFunc(c.departments, func(d Department) bool { return d.Name == name && strings.HasPrefix(string(d.ID), prefix) })
	if at < 0 {
		delete(r.Cells, "department")
		c.warn(r, "department", protocol.Refuse("not-kept", "该机构尚未设置这个科室，科室留空。出诊的医生以后在“工作人员”里补选"))
		return
	}
	r.Cells["department"] = string(c.departments[at].ID)
}
