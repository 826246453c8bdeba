package demo

import (
	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
)

// Platform registers and approves a regional platform as a recipient.
func Platform(partner care.ID) []care.Request {
	return agreements(democlock.Now(), privacy.NewUse{
		To: partner, Title: "示例区域平台", Data: "居民基本信息和诊疗文档", Why: "建立区域健康档案", Ground: care.ByDuty, Contract: "示例合同-平台",
	})
}
