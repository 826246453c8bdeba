package privacy

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// purpose is one row of the register of purposes (PIPL 13, 17): what data is used for, and by
// which right. The notice that people read and the table that officers read come of it.
type purpose struct {
	Code      protocol.Purpose
	name, why string
	told      string // to people: by which right, in a few words
	Grounds   []ground
}

// ground is one right to use data for a purpose, and what of it rests on that.
type ground struct {
	care.Ground
	what string
}

const (
	withConsent = "您同意了才用"
	byLaw       = "法律要求的"
	forRescue   = "只在救命时用"
)

// Purposes has every purpose of the data ledger and of the access table, in the order in which people meet them.
var Purposes = []purpose{
	{care.ForIdentity, "认人", "姓名、身份证号、电话和住址：在自助机或手机上认准是您本人，有事找得到您", withConsent, []ground{
		{basic, "在自助机上登记，在自助机或手机上登录和办理"}, {care.Ground(care.ConsentFinger), "用指纹登录"}, {care.Ground(care.ConsentFace), "刷脸登录"},
		{care.ByDuty, "看病要实名（互联网诊疗监管细则）"}}},
	{care.ForBooking, "预约看病", "约了哪个医生、什么时间、看病前填的问卷：留住您的号，让医生先了解情况", withConsent, []ground{{basic, "挂号、改期和候诊"}}},
	{care.ForCare, "看病", "测量结果、检查报告、照片、医生写的病历和处方：让您和给您看病的医生看到变化，危险时马上找到您。病历和处方县医院也存一份，别的科室的医生会抽查写得好不好。也用来给您推荐健康讲座，您可以关掉", withConsent, []ground{
		{health, "测量、查看报告，给医生看；按记录推荐健康讲座（本人可以关闭）"}, {care.ByDuty, "写下来的病历必须保存、抽查质量，并和县医院共享（医疗机构病历管理规定、互联网诊疗监管细则）"}}},
	{care.ForPayment, "收费退费", "交了多少钱、怎么交的、银行卡后四位：收费、退款和对账。用医保或信用就医时，姓名和证件号会交给对方", "您缴费时才用", []ground{
		{care.ByContract, "办理本人要求的缴费和退款"}, {care.ByDuty, "收费记录必须保存"}}},
	{care.ForPrint, "打印", "打印了哪些报告、几份：补打和核对真伪", withConsent, []ground{{basic, "预约单"}, {health, "报告的打印件"}}},
	{care.ForNotice, "通知您", "手机号：停诊、改期、有新报告时告诉您", withConsent, []ground{
		{care.Ground(care.ConsentNotice), "发短信"}, {basic, "在自助机或手机上显示"}}},
	{care.ForEmergency, "急救", "您说不了话时，医生可以先看资料救人；每次都有人核查，您也查得到", forRescue, []ground{{care.ByRescue, "来不及问本人时查看"}}},
	{care.ForRights, "答复您的请求", "您提了什么、怎么答复的：保证按时给您答复", byLaw, []ground{{care.ByDuty, "居民有权查阅、更正和删除（个人信息保护法）"}}},
	{care.ForOperations, "维持系统运行", "设备、号源和工作人员的记录：这里没有您的健康信息", byLaw, []ground{
		{care.ByDuty, "操作要留下记录（网络安全法）"}, {care.ByContract, "工作人员的账号和资格"}}},
}

const (
	basic  = care.Ground(care.ConsentBasic)
	health = care.Ground(care.ConsentHealth)
)

// groundNames says for officers which right it is, and for people what it means to them.
var groundNames = []struct {
	ground     care.Ground
	name, told string
}{
	{basic, "本人同意：基本资料", withConsent}, {health, "本人同意：健康信息", withConsent}, {care.Ground(care.ConsentNotice), "本人同意：短信通知", withConsent},
	{care.Ground(care.ConsentFinger), "本人同意：指纹登录", withConsent}, {care.Ground(care.ConsentFace), "本人同意：刷脸登录", withConsent},
	{care.ByContract, "办理所必需", "您来办理时才用"}, {care.ByDuty, "法定职责或义务", byLaw}, {care.ByRescue, "紧急情况下保护生命健康", forRescue},
}

// articles are the items of PIPL's article 13.
func article(g care.Ground) string {
	switch g {
	case care.ByContract:
		return "个人信息保护法第十三条第二项"
	case care.ByDuty:
		return "个人信息保护法第十三条第三项"
	case care.ByRescue:
		return "个人信息保护法第十三条第四项"
	}
	return "个人信息保护法第十三条第一项"
}

func groundName(g care.Ground) (name, told string) {
	for _, n := range groundNames {
		if n.ground == g {
			return n.name, n.told
		}
	}
	return "没有写明", ""
}

// PurposeName puts a purpose into words; empty when nobody is told of it.
func PurposeName(p protocol.Purpose) string {
	for i := range Purposes {
		if Purposes[i].Code == p {
			return Purposes[i].name
		}
	}
	return ""
}

// purposesPage is the register as officers and auditors read it, with what the county added.
func purposesPage() care.View {
	return care.Show(care.View{Name: "privacy.purposes", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, _ struct{}) (TablePage, error) {
			out := TablePage{Table: screen.Table{Caption: "用途和法律依据", Columns: []screen.Column{{Label: "用途"}, {Label: "法律依据"}, {Label: "适用范围"}, {Label: "数据类别数", Numeric: true}}}}
			for i := range Purposes {
				p := &Purposes[i]
				held := 0
				for _, h := range care.Holdings() {
					if h.Purpose == p.Code {
						held++
					}
				}
				for n, g := range p.Grounds {
					first, kinds := screen.Cell{Text: p.name, Note: p.why}, count(held)
					if n > 0 {
						first.Note, kinds = "", ""
					}
					out.Table.Rows = append(out.Table.Rows, groundRow(first, g.Ground, g.what, kinds))
				}
			}
			uses, err := usesInForce(l)
			for _, u := range uses {
				out.Table.Rows = append(out.Table.Rows, groundRow(screen.Cell{Text: u.Title, Note: u.Why, NoteRecorded: true}, u.Ground, u.Data, ""))
			}
			return out, err
		})
}

func groundRow(first screen.Cell, g care.Ground, what, held string) screen.Row {
	name, _ := groundName(g)
	by := screen.Cell{Text: name}
	if g != "" {
		by.Note = article(g)
	}
	return screen.Row{Cells: []screen.Cell{first, by, {Text: what}, {Text: held}}}
}

// usesInForce are the purposes and partners that the county added and that hold now.
func usesInForce(r protocol.Reader) (out []care.Use, err error) {
	all, err := care.All(r, care.UseKind, care.AllUses)
	for i := range all {
		if all[i].Value.InForce(r.Now()) != nil {
			out = append(out, all[i].Value)
		}
	}
	return slices.Clip(out), err
}
