package care

import "xiangyi/protocol"

// KindDepartment is the kind of departments that people book at.
const KindDepartment protocol.Kind = "department"

// DepartmentKind declares departments.
var (
	DepartmentKind = Declare[Department](KindDepartment, protocol.ClassPublic, protocol.RetainOperational,
		Kind{Decider: Scheduler})
	AllDepartments   = DepartmentKind.Index(protocol.Index{Name: "all"})
	DepartmentsByOrg = DepartmentKind.Index(protocol.Index{Name: "org", Fields: []string{"org"}})
)

// Department is one department of one organisation. ID: organisation "-" code
// ("c1-03.04").
type Department struct {
	Org      ID            `json:"org"`
	Code     string        `json:"code"` // 医疗机构诊疗科目名录: "03.04"
	Name     string        `json:"name"` // zh-CN
	Route    string        `json:"route,omitempty"`
	Form     ID            `json:"form,omitempty"`    // what to ask before the visit
	Charge   string        `json:"charge,omitempty"`  // the code of what visits cost here; none: by the doctor's title
	Hospital bool          `json:"hospital,omitzero"` // the organisation's own system must keep each slot for us first
	Prompt   bool          `json:"prompt,omitzero"`   // a request for a free slot is accepted without a person
	Closed   bool          `json:"closed,omitzero"`   // not offered any more
	Rest     protocol.Rest `json:",unknown"`
}

func (d *Department) BelongsTo(ID) Owner { return Owner{Place: d.Org} }
