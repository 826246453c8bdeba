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

const kindDepartment protocol.Kind = "department"

// RouteRef names the directions to a stage's place in an organisation.
func RouteRef(org care.ID, s parts.CareStage) protocol.Ref {
	return protocol.Ref{Kind: KindRoute, ID: org + "." + care.ID(s)}
}

// place is what a route and a department have in common.
type place struct {
	Route string `json:"route"`
}

// To gives the way to a step's place inside its organisation, as staff wrote it. It may be empty.
func To(r protocol.Reader, step parts.CareStep) (out []string, err error) {
	if !step.Org.Valid() {
		return nil, nil
	}
	refs := []protocol.Ref{RouteRef(step.Org, step.Stage)}
	if step.Stage == parts.StageClinic && step.Department.Valid() {
		refs = append(refs, protocol.Ref{Kind: kindDepartment, ID: step.Department})
	}
	for _, ref := range refs {
		p, err := care.ReadOrNone[place](r, ref)
		if err != nil {
			return nil, err
		}
		if p.Route != "" {
			out = append(out, p.Route)
		}
	}
	return out, nil
}
