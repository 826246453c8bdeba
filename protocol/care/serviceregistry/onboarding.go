package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/appointment"
)

// stationRollout connects the roll-out from a workbook to departments and their quotas.
func stationRollout() care.Service {
	return onboarding.Service(onboarding.Ports{
		Departments:         departmentShares,
		MaxShare:            appointment.MaxShare,
		SigningKeysByState:  signature.KeysByState,
		SigningKeysByHolder: signature.KeysByHolder,
	})
}

func departmentShares(r protocol.Reader) (out []onboarding.Department, err error) {
	departments, err := care.All(r, care.DepartmentKind, care.AllDepartments)
	if err != nil {
		return nil, err
	}
	allotments, err := care.All(r, appointment.AllotmentKind, appointment.AllAllotments)
	for _, d := range departments {
		shares := map[protocol.Site]int{}
		for i := range allotments {
			if a := &allotments[i].Value; a.Department == d.Ref.ID {
				shares[a.Site] = a.Share
			}
		}
		if !d.Value.Closed {
			out = append(out, onboarding.Department{ID: d.Ref.ID, Name: d.Value.Name, Shares: shares})
		}
	}
	return out, err
}
