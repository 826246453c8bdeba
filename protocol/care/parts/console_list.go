package parts

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// ConsoleList is a service's list on the integration console, for operators and supervisors. It needs its own Name.
type ConsoleList func(*care.Look, list.Query) (screen.Table, error)

func (ConsoleList) IsContribution() {}
