package signature

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:    "signing",
		Label:     "签名证书到期",
		For:       care.Signers,
		Paths:     []string{"/signature/mine"},
		OpenWhile: care.RuleOfAbout(KeyKind, renewalResult),
	},
}

// renewalResult also covers a renewal, which ends the holder's earlier keys.
func renewalResult(_ care.ID, _ care.Task, k *Key) string {
	if k.State != Ended {
		return ""
	}
	return "ended"
}
