package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// outward lists the visits that somebody made, for a doctor of another county. What is booked and what was cancelled says
// nothing about their health.
func outward(r protocol.Reader, person care.ID) ([]care.Told, error) {
	visits, err := visitsOf(r, person)
	var out []care.Told
	for i := range visits {
		if v := &visits[i]; v.State == Seen {
			out = append(out, care.Told{At: v.Start, Title: "就诊", Where: v.Org,
				Lines: []care.ToldLine{{Name: "科室", Value: v.Department}, {Name: "医生", Value: v.Doctor}}})
		}
	}
	return out, err
}
