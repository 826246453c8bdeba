package privacy

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// openRequests counts the unanswered requests for the supervisor, who may answer all of them.
func openRequests(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Supervisor {
		return nil, nil
	}
	n, err := care.Tally(l, datarequest.RequestsByState.Where(string(datarequest.Open)))
	return []care.Count{{Label: "个人信息请求", Icon: "shield-check", Path: "/privacy/requests", Count: n}}, err
}

// usesAwaitingApproval counts the assessed uses and partners that the security officer has not approved yet.
func usesAwaitingApproval(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Security {
		return nil, nil
	}
	all, err := care.All(l, care.UseKind, care.AllUses)
	count := care.Count{Label: "待批准的用途和合作方", Icon: "clipboard-list", Path: "/privacy/register"}
	for _, u := range all {
		if awaitsApproval(u.Value.Newest()) {
			count.Count++
		}
	}
	return []care.Count{count}, err
}
