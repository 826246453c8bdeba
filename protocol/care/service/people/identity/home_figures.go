package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Figures on the staff home page.
var (
	staffAccounts = parts.HomeFigure("员工账号数", "users", "/identity/staff", func(*care.Look) protocol.Query {
		return care.AllStaff
	})
)

// uncheckedEmergencies counts the emergency accesses that nobody has reviewed.
func uncheckedEmergencies(l *care.Look) ([]care.Count, error) {
	const path = "/identity/emergencies"
	if !l.MayOpen(path) {
		return nil, nil
	}
	n, err := care.Tally(l, care.EmergenciesByState.Where("open"))
	onlyReads := l.Actor.Role == care.Auditor
	return []care.Count{{Label: "紧急查阅核查", Icon: "eye", Path: path, Count: n, Figure: onlyReads}}, err
}

// accountsAwaitingRole reads every account, so only the home page runs it.
func accountsAwaitingRole(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Security {
		return nil, nil
	}
	all, err := everybodyAtWork(l)
	count := care.Count{Label: "待分配角色", Icon: "users", Path: "/identity/staff"}
	for _, f := range all {
		if awaitsRole(f) {
			count.Count++
		}
	}
	return []care.Count{count}, err
}
