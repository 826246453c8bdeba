package appointment

import (
	"cmp"
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// names are the words for what an appointment or session refers to.
type names struct {
	Org, Department, Route, Doctor, Title string
}

// lookUp looks the names up. What is not here yet, because a station is new,
// shows its identifier rather than nothing.
func lookUp(r protocol.Reader, org, department, doctor care.ID) (names, error) {
	o, orgErr := care.ReadOrNone(r, care.OrganisationKind, org)
	dep, departmentErr := care.ReadOrNone(r, care.DepartmentKind, department)
	doc, doctorErr := care.ReadOrNone(r, care.StaffKind, doctor)
	return names{
		Org:        cmp.Or(o.Name, string(org)),
		Department: cmp.Or(dep.Name, string(department)),
		Route:      dep.Route,
		Doctor:     cmp.Or(doc.Name, string(doctor)),
		Title:      care.TitleWord(doc.Title),
	}, errors.Join(orgErr, departmentErr, doctorErr)
}

// turn is a number as it is called on the day: "07".
func turn(n int) string { return fmt.Sprintf("%02d", n) }
