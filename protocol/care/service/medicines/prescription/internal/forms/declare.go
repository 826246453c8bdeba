package forms

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// WholeKind declares a kind of the pharmacy. Goods are never merged by field.
func WholeKind(name protocol.Kind, record any, class protocol.Class, indexes ...protocol.Index) care.Kind {
	return care.Kind{Record: record, Edits: care.MergeRules{Whole: true}, Decider: care.Pharmacist, KindSpec: protocol.KindSpec{
		Kind: name, Class: class, Retention: protocol.RetainClinical, Indexes: indexes,
	}}
}

// IndexBy declares an index in the order of the field "at".
func IndexBy(name string, fields ...string) protocol.Index {
	return protocol.Index{Name: name, Fields: fields, Time: "at"}
}

// AdminAction declares an action without a patient, in the lane of hand-outs.
func AdminAction(name protocol.ActionName, title string, place care.Place, roles ...care.Role) care.Action {
	return care.Action{
		Name: name, Title: title, Place: place, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
}

// ClinicalAction declares an action for care in the clinical lane.
func ClinicalAction(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
}
