package privacy

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// openRequests counts the unanswered requests for the supervisor, who may answer all of them.
func openRequests(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Supervisor {
		return nil, nil
	}
	n, err := care.Tally(l, protocol.Query{Kind: KindRequest, Index: "state", Match: []string{string(Open)}})
	return []care.Count{{Label: "个人信息请求", Icon: "shield-check", Path: "/privacy/requests", Count: n}}, err
}
