package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Figures on the staff home page.
var (
	staffAccounts = care.HomeFigure("员工账号数", "users", "/identity/staff", func(*care.Look) protocol.Query {
		return protocol.Query{Kind: care.KindStaff, Index: "all"}
	})
)
