// Package wayfinding reads the directions within a hospital, so that the to-do list, a payment's result and a slip
// give the same ones.
package wayfinding

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// KindRoute is the kind of the directions to one stage's place. The triage service declares and edits it.
const KindRoute protocol.Kind = "care-route"

// RouteRef names the directions to a stage's place in an organisation.
func RouteRef(org care.ID, s parts.CareStage) protocol.Ref {
	return RouteKind.Ref(org + "." + care.ID(s))
}

// To gives the way to a step's place inside its organisation, as staff wrote it. It may be empty.
func To(r protocol.Reader, step parts.CareStep) (out []string, err error) {
	if !step.Org.Valid() {
		return nil, nil
	}
	route, err := care.ReadOrNone(r, RouteKind, RouteRef(step.Org, step.Stage).ID)
	if err != nil {
		return nil, err
	}
	if route.Route != "" {
		out = append(out, route.Route)
	}
	if step.Stage != parts.StageClinic || !step.Department.Valid() {
		return out, nil
	}
	department, err := care.ReadOrNone(r, care.DepartmentKind, step.Department)
	if err != nil {
		return nil, err
	}
	if department.Route != "" {
		out = append(out, department.Route)
	}
	return out, nil
}
