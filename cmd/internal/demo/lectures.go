package demo

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
)

// LectureHall puts the lecture hall's catalogue item online.
func LectureHall() []care.Request {
	step := func(name protocol.ActionName, who care.ID, role care.Role) care.Request {
		return care.Request{
			Actor: protocol.Actor{ID: who, Role: role, Method: care.ByPassword},
			Name:  name,
			Input: []byte(`{"id":"` + lecture.Name + `"}`),
			Key:   "demo:lecture:" + string(name),
		}
	}
	return []care.Request{step("catalogue.submit", "o01", care.Operator), step("catalogue.online", "q01", care.Supervisor)}
}
