package prescription

import (
	"time"

	"xiangyi/protocol/care"
)

// None follows a move: they are for the station that prescribed or dispensed.
var taskTypes = care.TaskTypeList{
	{
		Reason:     "prescription",
		Label:      "发药后联系患者",
		For:        []care.Role{care.Doctor},
		Paths:      []string{sheetPath("{id}")},
		OpensChart: true,
	},
	{
		Reason:     offlineReviewReason,
		Label:      "处方补审",
		For:        []care.Role{care.Pharmacist},
		Paths:      []string{sheetPath("{id}")},
		Within:     24 * time.Hour,
		OpensChart: true,
	},
	{
		Reason:     "bill-withdrawn",
		Label:      "作废就诊退费",
		For:        []care.Role{care.Doctor},
		Paths:      []string{salePath("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
	},
	{
		Reason: "drug-appraisal",
		Label:  "处方点评答复",
		For:    []care.Role{care.Doctor},
		Paths:  []string{findingsPath},
	},
}
