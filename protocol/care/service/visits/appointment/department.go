package appointment

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// DepartmentID is the identifier of a department.
func DepartmentID(org care.ID, code string) care.ID { return org + "-" + care.ID(code) }

// DepartmentInput adds a department or changes it.
type DepartmentInput struct {
	Org      care.ID `json:"org"`
	Code     string  `json:"code" form:"code"`
	Name     string  `json:"name"`
	Route    string  `json:"route"`
	Form     care.ID `json:"form"`
	Charge   string  `json:"charge,omitzero"`
	Hospital bool    `json:"hospital"`
	Prompt   bool    `json:"prompt"`
	Closed   bool    `json:"closed"`
}

// Check implements care.Checked.
func (in DepartmentInput) Check() error {
	switch {
	case !in.Org.Valid():
		return protocol.Refuse("org-missing", "请选择院区").OnField("org")
	case !validCode(in.Code):
		return protocol.Refuse("code-wrong", "科目代码由两位数字组成，细分科目再加一点和两位数字，例如 03 或 03.04").OnField("code")
	case in.Name == "":
		return protocol.Refuse("name-missing", "请填写科室名称").OnField("name")
	}
	return nil
}

// validCode reports whether a text looks like a code of the licence list.
func validCode(s string) bool {
	if len(s) != 2 && len(s) != 5 {
		return false
	}
	for i := range len(s) {
		if i == 2 && s[i] != '.' || i != 2 && (s[i] < '0' || s[i] > '9') {
			return false
		}
	}
	return true
}

var setDepartment = care.Do(care.Action{
	Name: "appointment.set-department", Title: "设置科室", Roles: planners,
	Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in DepartmentInput) error {
	if in.Form != "" {
		if _, err := readForm(d, in.Form); err != nil {
			return err
		}
	}
	charge := strings.ToUpper(strings.TrimSpace(in.Charge))
	if charge != "" {
		_, _, err := find(d, billing.PriceKind, billing.PriceRef(in.Org, charge).ID,
			"no-such-price", "这个院区的收费标准里没有这个编码", "/catalogue/prices")
		if err != nil {
			return err
		}
	}
	dep := care.Department{Org: in.Org, Code: in.Code, Name: in.Name, Route: in.Route, Form: in.Form, Charge: charge,
		Hospital: in.Hospital, Prompt: in.Prompt, Closed: in.Closed}
	draft := protocol.Draft{Ref: care.DepartmentKind.Ref(DepartmentID(in.Org, in.Code)), Scopes: catalogue}
	_, err := care.Write(d, care.DepartmentKind, draft, &dep)
	return err
})

func readDepartment(r protocol.Reader, id care.ID) (care.Department, error) {
	dep, _, err := find(r, care.DepartmentKind, id, "no-department", "没有找到这个科室，请重新选择", "/appointment/departments")
	return dep, err
}
