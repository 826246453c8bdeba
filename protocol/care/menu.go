package care

import "xiangyi/protocol"

// MenuGroup is a heading of the staff menu, in zh-CN.
type MenuGroup string

// The set is closed, so no role has more than seven groups under 更多.
const (
	MenuClinical   MenuGroup = "诊疗服务" // queues, visits, consultations, orders, results, referrals
	MenuPatients   MenuGroup = "居民健康" // registers, follow-up, health education
	MenuPharmacy   MenuGroup = "药事管理"
	MenuOperations MenuGroup = "运营管理" // schedules, prices, payments, catalogues
	MenuQuality    MenuGroup = "质量管理" // dashboards, reviews, complaints, credentials
	MenuSecurity   MenuGroup = "安全合规" // access logs, privacy, compliance
	MenuSystem     MenuGroup = "系统管理" // accounts, stations, devices, interfaces
	MenuAccount    MenuGroup = "个人设置" // under the user's name, outside the side bar
)

// MenuGroups lists the side bar's groups in order.
var MenuGroups = []MenuGroup{
	MenuClinical, MenuPatients, MenuPharmacy, MenuOperations, MenuQuality, MenuSecurity, MenuSystem,
}

// MenuGroupFor is the group of an entry that declares none, by the purpose of its view.
func MenuGroupFor(purpose protocol.Purpose) MenuGroup {
	switch purpose {
	case ForCare, ForBooking, ForEmergency:
		return MenuClinical
	case ForIdentity, ForNotice:
		return MenuPatients
	case ForRights:
		return MenuSecurity
	}
	return MenuOperations
}
