package identity

import (
	"embed"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

// Service is who people are.
func Service() care.Service {
	return withLinking(withHospitalUpdates(withPhone(withNodeSignIn(withLocums(withCovers(care.Service{
		Name: "identity", Title: "身份与同意", Screens: screens, Kinds: kinds(), Pages: pages(), Chores: chores,
		Contributes: []care.Contribution{editForms, taskTypes, takeoverCloser, staffAccounts, callTask, care.WorkCounts{Count: uncheckedEmergencies},
			care.CallBeside(callsBeside),
			care.WorkCounts{Count: accountsAwaitingRole, HomeOnly: true}, care.NumbersRevealed(revealed),
			chart.SummarySection(pregnancySection), chart.SummaryQuestions(pregnancyQuestion), care.SMSOffers(offerSMS),
			care.LaunchCheck(checkSMSRoute)},
		Actions: []care.Action{
			readCard(), signedIn(), failed(), askCode(), tryCode(), offer(), bindAccount(), setPIN(), dropPIN(), setPassword(), unlock(), unlockStaff(), keepStaff(), unused(),
			register(), edit(), contact(), wishes(), turnOnSMS(), advice(), visit(), lookUp(), reveal(), breakGlass(), reviewEmergency(),
			unite(), part(), decided(), hold(), vouch(), openKiosk(), closeKiosk(), ring(), answer(), takeOver(), closeCall(),
			agree(), agreeToChosen(), withdraw(), publishForm(), rewrite(), relate(), entrust(), endRelation(), actFor(), fetchWard(),
			enrol(), found(), editStaff(), resetPassword(), resetAdministrator(), assignRoles(), suspend(),
			beginFactor(), confirmFactor(), freeFactor(), bindComputer(), endComputer(), again(),
			sense(), enrolTrait(), traitKept(), dropTrait(), traitGone(), known(),
			followCall(),
			recordDeath(), retractDeath(), move(), transfer(), recordPregnancy(),
		},
		Reactions: []care.Reaction{followCallTasks(), settleHome(), alsoHere(), tellOthers(), releaseSeparated(), followMoves()}, Accounts: accounts,
		Views: []care.View{
			check(), session(), terminal(), ringing(),
			ways(), reading(), traitEntry(), myTraits(), traitErrands(), phoneEntry(), codeWish(), codeEntry(), codePeople(), staffEntry(), passwordForm(), factorForm(), computerForm(), calling(),
			me(), looks(), phoneForm(), wishForm(), pinForm(), wards(), helpers(), helperForm(), consents(), consentCheck(),
			consentPage(), consentForms(), formPage(),
			findView(), lookupPage(), registerForm(), personView(), registrationView(), personConsentsView(), endingsView(),
			portrait(), editForm(), guardianForm(), entrustPage(), calls(),
			dateForm(), enrolmentCodes(), staffList(), newStaff(), staffPage(), orphans(), glassForm(), glassList(), glassOne(),
			deathForm(), moveForm(), pregnancyForm(), residentsView(),
		},
	}))))))
}

const office care.Channels = "desk,portal"

func pages() []care.Page {
	return slices.Concat(kioskPages(), officePages(), factPages(), staffPages())
}

func kioskPages() []care.Page {
	mine := &care.Entry{Icon: "user-round", Label: "我的资料", Detail: "电话、接收消息、同意书", Order: 80,
		Roles: []care.Role{care.Visitor, care.Resident}}
	return []care.Page{
		{Path: "/identity/signin", Channels: "kiosk", View: "identity.ways", Template: "identity/signin", Title: "请先登录，选一种方式"},
		{Path: "/identity/signin/card", Channels: "kiosk", View: "identity.reading", Template: "identity/reading", Title: "刷身份证", Back: "/identity/signin"},
		{Path: "/identity/signin/phone", Channels: "kiosk", View: "identity.phone-entry", Template: "identity/enter", Title: "用手机号和密码登录", Back: "/identity/signin"},
		{Path: "/identity/signin/sms", Channels: "kiosk", View: "identity.code-wish", Template: "identity/enter", Title: "用短信验证码登录", Back: "/identity/signin"},
		{Path: "/identity/signin/code", Channels: "kiosk", View: "identity.code-entry", Template: "identity/enter", Title: "输入短信验证码", Back: "/identity/signin/sms"},
		{Path: "/identity/signin/by/{method}", Channels: "kiosk", View: "identity.trait-entry", Template: "identity/reading", Title: "请先登录", Back: "/identity/signin"},
		{Path: "/identity/calling", Channels: "kiosk", View: "identity.calling", Template: "identity/calling", Title: "呼叫村医", Live: []protocol.Kind{KindBell}},
		{Path: "/identity/me", Channels: "kiosk", View: "identity.mine", Template: "identity/me", Title: "我的资料", Entry: mine},
		{Path: "/identity/me/phone", Channels: "kiosk", View: "identity.my-phone", Template: "identity/form", Title: "修改手机号", Back: "/identity/me"},
		{Path: "/identity/me/wishes", Channels: "kiosk", View: "identity.my-wishes", Template: "identity/wishes", Title: "想收到哪些消息", Back: "/identity/me"},
		{Path: "/identity/me/pin", Channels: "kiosk", View: "identity.my-pin", Template: "identity/form", Title: "设置登录密码", Back: "/identity/me"},
		{Path: "/identity/me/traits", Channels: "kiosk", View: "identity.my-traits", Template: "identity/traits", Title: "指纹和刷脸登录", Back: "/identity/me", Live: []protocol.Kind{KindTrait}},
		{Path: "/identity/me/looks", Channels: "kiosk", View: "identity.my-looks", Template: "identity/looks", Title: "谁看过我的资料", Back: "/identity/me"},
		{Path: "/identity/wards", Channels: "kiosk", View: "identity.wards", Template: "identity/wards", Title: "替家人办理", Back: "/identity/me", Live: []protocol.Kind{care.KindResident}},
		{Path: "/identity/me/helpers", Channels: "kiosk", View: "identity.helpers", Template: "identity/helpers", Title: "谁可以替我办事", Back: "/identity/me"},
		{Path: "/identity/me/helper", Channels: "kiosk", View: "identity.helper-form", Template: "identity/helper", Title: "请一位家人代办", Back: "/identity/me/helpers",
			Entry: &care.Entry{Icon: "user-plus", Label: "请一位家人代办", Order: 82}},
		{Path: "/identity/consent", Channels: "kiosk", View: "identity.consents", Template: "identity/consents", Title: "同意书", Back: "/identity/me"},
		{Path: "/identity/consent/{purpose}", Channels: "kiosk", View: "identity.consent-page", Template: "identity/consent", Title: "同意书", Back: "/identity/consent"},
	}
}

func officePages() []care.Page {
	search := &care.Entry{Icon: "search", Label: "居民档案", Order: 10}
	search.Detail = "健康档案。检查和老年人年度体检：村医在居民档案的“检查申请”里开单，县级医生在本院系统开单"
	word := &care.Entry{Icon: "key-round", Label: "修改密码", Order: 95}
	factor := &care.Entry{Icon: "smartphone", Label: "动态口令", Order: 96}
	computer := &care.Entry{Icon: "shield-check", Label: "本机口令", Order: 97}
	bells := &care.Entry{Icon: "bell-ring", Label: "呼叫", Order: 5}
	return []care.Page{
		{Path: "/identity/signin", Channels: office, View: "identity.staff-entry", Template: "identity/enter", Title: "工作人员登录"},
		{Path: "/identity/password", Channels: office, View: "identity.password-form", Template: "identity/staff-password", Title: "修改密码", Entry: word},
		{Path: FactorPath, Channels: office, View: "identity.factor-form", Template: "identity/factor", Title: "动态口令", Entry: factor},
		{Path: DatePath, Channels: "desk", View: "identity.date-form", Template: "identity/date", Title: "核对日期"},
		{Path: "/identity/computer", Channels: office, View: "identity.computer-form", Template: "identity/computer", Title: "本机口令", Entry: computer},
		{Path: "/identity/find", Channels: office, View: "identity.find", Template: "identity/find", Title: "居民档案", Entry: search},
		{Path: residentsPath, Channels: office, View: "identity.residents", Template: "identity/residents", Title: "居民名册",
			Entry: &care.Entry{Icon: "users", Label: "村居民名册", Order: 11}},
		{Path: "/identity/lookup", Channels: "desk", View: "identity.lookup-form", Template: "identity/lookup", Title: "跨站调档", Back: "/identity/find"},
		{Path: "/identity/emergency", Channels: office, View: "identity.emergency-form", Template: "identity/emergency", Title: "紧急查阅", Back: "/identity/find"},
		{Path: "/identity/register", Channels: office, View: "identity.register-form", Template: "identity/register", Title: "登记新居民", Back: "/identity/find"},
		{Path: "/identity/person/{person}", Channels: office, View: "identity.person", Template: "identity/person", Title: "居民资料", Back: "/identity/find"},
		{Path: "/identity/person/{person}" + registrationTab, Channels: office, View: "identity.person-registration",
			Template: "identity/person-registration", Title: "登记信息", Back: "/identity/find"},
		{Path: "/identity/person/{person}" + consentsTab, Channels: office, View: "identity.person-consents",
			Template: "identity/person-consents", Title: "同意与代办", Back: "/identity/find"},
		{Path: "/identity/person/{person}" + endingsTab, Channels: office, View: "identity.person-endings",
			Template: "identity/person-endings", Title: "迁居与死亡", Back: "/identity/find"},
		{Path: "/identity/portrait/{person}", Channels: office, View: "identity.portrait", Title: "证件照片"},
		{Path: "/identity/person/{person}/edit", Channels: office, View: "identity.edit-form", Template: "identity/person-form", Title: "更正资料"},
		{Path: "/identity/person/{person}/guardian", Channels: office, View: "identity.guardian-form", Template: "identity/person-form", Title: "登记监护人"},
		{Path: "/identity/person/{person}/helper", Channels: office, View: "identity.entrust-form", Template: "identity/person-form", Title: "登记代办人"},
		{Path: "/identity/person/{person}/consent/{purpose}", Channels: office, View: "identity.consent-page", Template: "identity/consent", Title: "同意书"},
		{Path: "/identity/calls", Channels: "desk", View: "identity.calls", Template: "identity/calls", Title: "呼叫", Entry: bells, Live: []protocol.Kind{KindBell}},
	}
}

func staffPages() []care.Page {
	alarms := &care.Entry{Icon: "triangle-alert", Label: "紧急查阅", Order: 8}
	texts := &care.Entry{Icon: "book-open", Label: "告知书", Order: 87}
	people := &care.Entry{Icon: "users", Label: "工作人员", Order: 70}
	return []care.Page{
		{Path: "/identity/emergencies", Channels: "portal", View: "identity.emergencies", Template: "identity/emergencies", Title: "紧急查阅核查", Entry: alarms, Live: []protocol.Kind{care.KindEmergency}},
		{Path: "/identity/emergencies/{emergency}", Channels: "portal", View: "identity.emergency", Template: "identity/emergency-one", Title: "核查紧急查阅", Back: "/identity/emergencies"},
		{Path: "/identity/forms", Channels: "portal", View: "identity.forms", Template: "identity/table", Title: "告知书", Entry: texts},
		{Path: "/identity/forms/{purpose}", Channels: "portal", View: "identity.form-page", Template: "identity/person-form", Title: "告知书", Back: "/identity/forms"},
		{Path: "/identity/staff", Channels: "portal", View: "identity.staff", Template: "identity/staff", Title: "工作人员", Entry: people},
		{Path: "/identity/staff/new", Channels: "portal", View: "identity.staff-new", Template: "identity/staff-page", Title: "新增工作人员", Back: "/identity/staff"},
		{Path: "/identity/staff/orphans", Channels: "portal", View: "identity.orphans", Template: "identity/table", Title: "待清理账号", Back: "/identity/staff"},
		{Path: enrolmentCodesPath, Channels: "portal", View: "identity.enrolment-codes", Template: "identity/table",
			Title: "动态口令开通码", Back: "/identity/staff"},
		{Path: "/identity/staff/{id}", Channels: "portal", View: "identity.staff-page", Template: "identity/staff-page", Title: "工作人员", Back: "/identity/staff"},
	}
}

var editForms = care.EditForms{
	{Action: "identity.edit", Kind: care.KindResident},
	{Action: "identity.wishes", Kind: care.KindResident},
	{Action: "identity.edit-staff", Kind: care.KindStaff},
	{Action: "identity.assign-roles", Kind: care.KindStaff},
	{Action: "identity.rewrite-form", Kind: care.KindConsentForm, Counter: "was"},
}
