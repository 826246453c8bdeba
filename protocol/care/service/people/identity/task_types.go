package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var wrongNumberTask = care.TaskType{
	Reason:       "wrong-number",
	Label:        "通知更正证件号",
	For:          []care.Role{care.Doctor, care.Supervisor},
	Paths:        []string{"/identity/person/{id}"},
	Within:       3 * 24 * time.Hour,
	ClosedByHand: true,
}

var taskTypes = care.TaskTypeList{
	wrongNumberTask,
	{
		Reason:      cardDisputed,
		Label:       "身份证资料不符",
		For:         []care.Role{care.Doctor},
		Paths:       []string{"/identity/person/{id}/card"},
		Within:      3 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		ClosedBy:    []protocol.ActionName{"identity.check-card"},
	},
	{
		Reason:      "hospital-update",
		Label:       "医院资料变更",
		For:         care.Clinicians,
		Paths:       []string{hospitalUpdatesPath("{id}")},
		Within:      7 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		OpenWhile:   care.RuleOfAbout(HospitalUpdateKind, updateResult),
	},
	{
		Reason:      possibleDuplicate,
		Label:       "疑似重复档案",
		For:         []care.Role{care.Doctor},
		Paths:       []string{"/identity/person/{id}", "/identity/person/{id}/compare/{other}"},
		Within:      7 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		ClosedBy:    []protocol.ActionName{"identity.same", "identity.apart", "identity.decided", "identity.complete-review"},
	},
	{
		Reason:      separationReview,
		Label:       "档案拆分后核对",
		For:         []care.Role{care.Doctor},
		Paths:       []string{"/identity/person/{id}/separate/{other}"},
		Within:      3 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		ClosedBy:    []protocol.ActionName{"identity.review-separation"},
	},
	{
		Reason:   "unused",
		Label:    "账号长期未用",
		For:      []care.Role{care.Security},
		Paths:    []string{"/identity/staff/{id}"},
		Within:   toldFor,
		ClosedBy: []protocol.ActionName{"identity.unused"},
	},
}

// takeoverCloser lets the list of earlier changes take the place of a conflict about the same record.
var takeoverCloser = care.TaskCloser{Action: "identity.list-earlier", Reasons: []string{"conflict"}}

func updateResult(_ care.ID, _ care.Task, u *HospitalUpdate) string {
	if u.Open {
		return ""
	}
	return "decided"
}
