package signature

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason: "signing",
		Label:  "签名证书到期",
		For:    care.Signers,
		Paths:  []string{"/signature/mine"},
	},
}
