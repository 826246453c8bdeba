package triage

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	rules "xiangyi/protocol/triage"
)

const maxOffered = 3

func readDepartment(r protocol.Reader, id care.ID) (care.Department, error) {
	if !id.Valid() {
		return care.Department{}, nil
	}
	return care.ReadOrNone(r, care.DepartmentKind, id)
}

// localDepartments maps suggested codes to this county's open departments. Where a specialty is missing its parent or
// a subspecialty stands in. Each code gets one department before any gets a second.
func localDepartments(r protocol.Reader, codes []string) ([]care.Found[care.Department], error) {
	open, err := care.All(r, care.DepartmentKind, care.AllDepartments)
	open = slices.DeleteFunc(open, func(f care.Found[care.Department]) bool {
		return f.Value.Closed || f.Value.Code == rules.EmergencyDepartment
	})
	var out []care.Found[care.Department]
	take := func(fits func(string) bool) bool {
		i := slices.IndexFunc(open, func(f care.Found[care.Department]) bool { return fits(f.Value.Code) })
		if i >= 0 {
			out = append(out, open[i])
			open = slices.Delete(open, i, i+1)
		}
		return i >= 0
	}
	for _, code := range slices.Repeat(codes, maxOffered) {
		if !take(func(c string) bool { return c == code }) {
			take(func(c string) bool { return strings.HasPrefix(code, c+".") || strings.HasPrefix(c, code+".") })
		}
	}
	return out[:min(len(out), maxOffered)], err
}

// Choice picks the department, which starts the care path.
type Choice struct {
	ID         care.ID `json:"id"`
	Department care.ID `json:"department"`
}

func choose(d *care.Deed, in Choice) error {
	a, err := resume(d, in.ID)
	if err != nil {
		return err
	}
	chosen, err := readDepartment(d, in.Department)
	if err != nil {
		return err
	}
	if chosen.Code == "" || chosen.Closed || a.Pending.Question != "" {
		return unknownChoice()
	}
	a.Department = in.Department
	_, err = care.Write(d, riskassessment.AssessmentKind, protocol.Draft{Ref: riskassessment.AssessmentKind.Ref(in.ID)}, &a)
	return err
}
