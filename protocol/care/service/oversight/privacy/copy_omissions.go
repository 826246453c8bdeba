package privacy

import (
	"slices"

	"xiangyi/protocol"
)

const kindMessage protocol.Kind = "interface-message"

// What a copy says of data that cannot be handed out unread, and how the resident gets it.
const (
	messagesOmitted = "和医院等单位往来的消息只列了清单，因为原文里可能有别人的信息。想看其中您的部分，请选“请给我讲清楚”。"
	draftsOmitted   = "医生没写完的草稿只在写它的地方存 7 天。想看村医的草稿，请选“请村医给我一份副本”。"
)

func omissions(c *Copy) []string {
	var out []string
	if slices.ContainsFunc(c.Parts, func(p Part) bool { return p.Kind == kindMessage }) {
		out = append(out, messagesOmitted)
	}
	return append(out, draftsOmitted)
}
