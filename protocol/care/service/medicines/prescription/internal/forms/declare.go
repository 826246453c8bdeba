package forms

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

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
