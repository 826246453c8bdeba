package demo

import (
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/neighbour"
)

// HostApp is the issuer of the sample host app.
const HostApp = "sample-app"

// With whom the county begins.
var (
	clinic  = privacy.NewUse{To: care.Hospital, Title: "示例县医院", Data: "预约人的姓名、证件号和电话", Why: "医院要认得来看病的人", Ground: care.Ground(care.ConsentBasic), Contract: "示例合同-医院"}
	archive = privacy.NewUse{To: care.HospitalRecords, Title: "示例县医院病案室", Data: "医生写的门诊病历", Why: "网上和线下的病历放在一起管理", Ground: care.ByDuty, Contract: "示例合同-病历"}
	carrier = privacy.NewUse{To: care.Messenger, Title: "示例短信公司", Data: "手机号和通知内容，没有诊断和结果", Why: "停诊、改期时告诉本人", Ground: care.Ground(care.ConsentNotice), Contract: "示例合同-短信"}

	officialAccount = privacy.NewUse{To: care.WeChatNotices, Title: "示例微信公众号", Data: "微信的用户编号、通知的类别和时间，没有内容",
		Why: "提醒绑定了微信的居民看通知", Ground: care.Ground(care.ConsentNotice), Contract: "示例合同-公众号"}

	hostApp = privacy.NewUse{
		To:       care.AppPartner(HostApp),
		Title:    "示例政务应用",
		Data:     "登录的居民本人的预约、待办和报告",
		Why:      "居民在常用的应用里办事",
		Ground:   care.Ground(care.ConsentBasic),
		Contract: "示例合同-应用",
	}
)

// officer is whom people ask about their data.
func officer() care.Request {
	in, err := protocol.Encode(&care.Officer{Name: "示例县医院信息保护办公室", Phone: "0000-000000"})
	if err != nil {
		panic(err) // a constant of this file is wrong
	}
	return care.Request{Actor: protocol.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword}, Name: "privacy.officer", Input: in, Key: "demo:officer"}
}

// Neighbours are the agreements of one of the demonstration's counties with the others, for when they are introduced.
func Neighbours(own neighbour.Name) (out []care.Request) {
	for _, name := range []neighbour.Name{"east", "west"} {
		if name != own {
			out = append(out, agreements(democlock.Now(), privacy.NewUse{To: care.NeighbourPartner(string(name)), Title: "示例邻县 " + string(name), Data: "病历摘要",
				Why: "居民在外县看病时，经本人同意查询", Ground: care.Ground(care.ConsentHealth), Contract: "示例协议-" + string(name)})...)
		}
	}
	return out
}

// Subscriber is the agreement with a system that hears of changes.
func Subscriber(name string) []care.Request {
	return agreements(democlock.Now(), privacy.NewUse{To: care.SubscriberPartner(name), Title: "示例平台 " + name, Data: "哪类记录有变化，没有姓名和内容",
		Why: "更新健康档案索引", Ground: care.ByDuty, Contract: "示例协议-" + name})
}

// agreements hold for a year.
func agreements(now time.Time, with ...privacy.NewUse) (out []care.Request) {
	for _, p := range with {
		p.Partner, p.Until = true, now.In(care.Zone).AddDate(1, 0, 0).Format(time.DateOnly)
		out = append(out, privacy.Agreed(p, "泄露后可能被骚扰或诈骗", "只给必需的内容；专线加密；每次给出都有记录", "q01", "e01")...)
	}
	return out
}
