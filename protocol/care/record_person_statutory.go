package care

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
)

// Occupations are the groups (人群分类) of the national 传染病报告卡, which the outpatient register uses too.
var Occupations = []string{
	"幼托儿童", "散居儿童", "学生", "教师", "保育员及保姆", "餐饮食品业", "商业服务", "医务人员", "工人", "民工", "农民", "牧民",
	"渔（船）民", "干部职员", "离退人员", "家务及待业", "其他", "不详",
}

// NeedsParentNamed reports whether the register and the report card name a parent: up to the age of 14 inclusive.
func (p *Person) NeedsParentNamed(at time.Time) bool {
	age := p.Age(at)
	return age >= 0 && age <= ChildAge
}

// GuardianAt is a child's first guardian at a time whom the reader may know, or the zero value. A guardian who was
// recorded later counts too, since a parent is often entered after the first visit.
func GuardianAt(r protocol.Reader, child ID, at time.Time) (Person, error) {
	child, err := Main(r, child) // relations are kept with the main record
	if err != nil {
		return Person{}, fmt.Errorf("list guardians: %w", err)
	}
	found, err := All(r, RelationKind, RelationsByWard.For(child))
	if err != nil {
		return Person{}, fmt.Errorf("list guardians: %w", err)
	}
	found = slices.DeleteFunc(found, func(f Found[Relation]) bool { return !f.Value.OnRecord(at) || !f.Value.Guards() })
	for i := range found {
		parent, err := ReadOrNone(r, ResidentKind, found[i].Value.Guardian)
		if !IsRefusal(err) {
			return parent, err
		}
	}
	return Person{}, nil
}

// DepartmentLabel is the 科别 on a doctor's notes and prescriptions. A village doctor has none, and practises 全科.
func DepartmentLabel(r protocol.Reader, doctor ID) (string, error) {
	member, err := ReadOrNone(r, StaffKind, doctor)
	if err != nil {
		return "", fmt.Errorf("read the doctor: %w", err)
	}
	if member.Department == "" {
		return "全科", nil
	}
	department, err := ReadOrNone(r, DepartmentKind, member.Department)
	if err != nil {
		return "", fmt.Errorf("read the department: %w", err)
	}
	return cmp.Or(department.Name, string(member.Department)), nil
}
