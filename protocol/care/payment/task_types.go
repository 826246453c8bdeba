package payment

import (
	"time"

	"xiangyi/protocol/care"
)

// Neither follows a move: the money is in the drawer of the station that took it.
var taskTypes = care.TaskTypeList{
	{
		Reason:     "cash-refund",
		Label:      "待退款",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
	},
	{
		Reason:     "insurance",
		Label:      "医保结算跟进",
		For:        []care.Role{care.Doctor, care.Finance},
		Paths:      []string{care.OrderPath("{id}")},
		Within:     7 * 24 * time.Hour,
		OpensChart: true,
	},
}
