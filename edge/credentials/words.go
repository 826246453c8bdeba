package credentials

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
	"xiangyi/replication/link"
)

// inWords says to the person at the box why it was not let in, and what to do.
func inWords(err error) *protocol.Refusal {
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused:
		return refusal
	case errors.Is(err, ErrNoCounty):
		return protocol.Refuse("no-county", "还不知道县中心在哪里。请扫描二维码，或在登记码后面加上县中心的地址，例如 n1.county.example:4222")
	case errors.Is(err, enrol.ErrForged):
		return protocol.Refuse("line-watched", "本机连到的不是县中心，可能有人在中间截取。请检查县中心地址和网络，不要继续登记")
	case errors.Is(err, link.ErrDown), errors.Is(err, link.ErrNoAnswer):
		return protocol.Refuse("no-line", "无法连接县中心。请检查网线和县中心地址，再试一次；登记码仍然有效")
	}
	return protocol.Refuse("failed", "这一步没有办成，请再试一次；还不行请联系县里的运维人员")
}
