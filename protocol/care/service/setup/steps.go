package setup

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

type step struct {
	title, how, who string // zh-CN
	path            string // of the portal page where it is done; empty: at a station or a node
	done            condition
	optional        bool      // a county can see patients without it
	only            care.Role // if the page refuses the other roles of its view
}

// link is the step's title, which leads to its page for a reader who can do it.
func (s *step) link(l *care.Look) screen.Cell {
	cell := screen.Cell{Text: s.title}
	forAnotherRole := s.only != "" && s.only != l.Actor.Role
	if !forAnotherRole && s.path != "" && l.MayOpen(s.path) {
		cell.Href = s.path
	}
	return cell
}

type condition func(protocol.Reader) (bool, error)

var firstVisit = indexed(care.KindVisitNote, "all")

func allSteps(insurance Insurance) []step {
	return slices.Concat(staffSteps, pharmacySteps, billingSteps(insurance), openingSteps)
}

// The roll-out workbook needs county staff to approve it, and departments for its quotas.
var staffSteps = []step{
	{
		title: "开设县级业务账号",
		how:   "质控督导、排班员、县乡医生和财务各一名，药师两名。可在“批量导入”里导入工作人员名册，再由安全管理员分配角色",
		who:   "系统管理员、安全管理员",
		path:  "/identity/staff",
		done:  staffed(care.Supervisor, care.Scheduler, care.CountyDoctor, care.Finance, care.Pharmacist, care.Pharmacist),
	},
	{
		title: "为三类管理员各增设一人",
		how:   "系统、安全和审计管理员各两名，一人忘记密码或离岗时由另一人接手",
		who:   "系统管理员、安全管理员",
		path:  "/identity/staff",
		done:  staffed(slices.Concat(care.Apart, care.Apart)...),
	},
	{
		title: "建立科室",
		how:   "开站名册里的份额科室要先建好",
		who:   "排班员",
		path:  "/appointment/setup",
		done:  indexed("department", "all"),
	},
	{
		title: "登记村卫生站",
		how:   "在“批量开站”导入开站名册，一并建立终端、村医账号、资质和号源份额；也可以在“机构”里逐个登记",
		who:   "系统管理员",
		path:  "/onboarding",
		done:  exists(care.KindOrganisation, func(o care.Organisation) bool { return o.Site != "" }),
	},
	{
		title: "登记站内自助终端",
		how:   "开站名册已包含；逐个登记的，请在接入主机之前办理",
		who:   "系统管理员",
		path:  "/catalogue/terminals/new",
		done:  exists(care.KindTerminal, func(t care.Terminal) bool { return !t.Retired }),
	},
	{
		title: "开设村医账号",
		how:   "安全管理员在“批量开站”里批准角色；也可以逐个新增人员、分配角色",
		who:   "系统管理员、安全管理员",
		path:  "/identity/staff",
		done:  staffed(care.Doctor),
	},
	{
		title: "录入医师资质",
		how:   "在“批量开站”里批准资质证件；也可以逐个录入医师资格和执业注册",
		who:   "质控督导",
		path:  "/dossier",
		done:  credentialed,
	},
	{
		title: "接入卫生站主机",
		how:   "生成登记码，在卫生站主机上运行页面给出的命令",
		who:   "系统管理员",
		path:  "/stations",
		done:  exists(care.KindAdmission, func(a care.Admission) bool { return a.Standing == care.Admitted }),
	},
	{
		title: "核准首张签名证书",
		how:   "村医和审方药师登录后各自在“电子签名”申请，安全管理员逐个核准",
		who:   "安全管理员",
		path:  "/signature/keys",
		done:  indexed("signing-key", "state", "good"),
	},
}

var pharmacySteps = []step{
	{
		title:    "批准基础药品目录",
		how:      "核对内置的通用名、常用量和组套，一次批准",
		who:      "药师",
		path:     "/medicine/starter",
		done:     stored("starter-formulary", "county"),
		optional: true,
	},
	{
		title: "导入医院药品清单",
		how:   "名称、规格、生产企业、零售价和批准文号；饮片和说明书在“批量导入”里另有模板",
		who:   "药师",
		path:  "/roll/products",
		only:  care.Pharmacist,
		done:  medicinesEntered,
	},
	{
		title: "启用药品",
		how:   "由没有参与导入的另一名药师审核",
		who:   "药师",
		path:  "/medicine/drafts",
		done:  indexed(chart.KindMedicine, "all"),
	},
	{
		title: "决定无药师审核时能否先发药",
		how:   "断网或药师未按时审核时，可允许村医先发指定的药、事后补审；默认不允许，保存任一选择即完成",
		who:   "质控督导",
		path:  "/prescription/offline-rules",
		done:  stored("drug-offline-policy", "county"),
	},
	{
		title:    "导入期初库存",
		how:      "在医生工作台的“批量导入”里导入送货单或库存表：名称、批号、有效期、数量和生产日期",
		who:      "村医",
		done:     atAStation("drug-stock"),
		optional: true,
	},
}

func billingSteps(insurance Insurance) []step {
	return []step{
		{
			title: "填写卫生站收费标准",
			how:   "一般诊疗费、注射费和材料费，一次用于所有卫生站",
			who:   "系统管理员",
			path:  "/roll/fees",
			done:  atAStation(billing.KindPrice),
		},
		{
			title:    "导入诊断目录",
			how:      "医保版 ICD-10；不导入则使用内置的常用诊断",
			who:      "质控督导",
			path:     "/visit/icd10",
			done:     stored("icd10-list", "icd10"),
			optional: true,
		},
		{
			title:    "连接医保平台",
			how:      "把医保局提供的网关和账号写入 payment.nationalInsurance，在县中心节点上运行 xyctl settings apply",
			who:      "系统管理员",
			done:     insurance.connected,
			optional: true,
		},
		{
			title:    "批准医保为合作方",
			how:      "质控督导登记并填写影响评估，安全管理员批准",
			who:      "质控督导、安全管理员",
			path:     "/privacy/register",
			done:     approved("payment.insurance"),
			optional: true,
		},
		{
			title:    "医保对码",
			how:      "导入医保局的机构、人员、药品和服务项目编码；未对码的药品和项目按自费",
			who:      "财务人员或药师",
			path:     "/payment/codes",
			done:     insurance.mapped,
			optional: true,
		},
	}
}

var openingSteps = []step{
	{
		title: "发布门诊排班",
		how:   "先批准或设置村站固定份额，再排班；没有份额的村站只能提交预约申请",
		who:   "排班员",
		path:  "/appointment/schedules",
		done:  indexed("session", "all"),
	},
	{
		title: "上线所需服务",
		how:   "系统管理员提交，质控督导审核上线；医保结算需要“便捷支付”",
		who:   "系统管理员、质控督导",
		path:  "/setup/services",
		done:  serviceApproved,
	},
	{
		title: "登记首位居民",
		how:   "在医生工作台登记，并记录健康信息授权；医保结算需要身份证号",
		who:   "村医",
		done:  indexed(care.KindResident, "recent"),
	},
	{
		title: "接诊首位患者",
		how:   "书写病历和处方并签名，药师在“审核处方”里审核；医保结算需要 ICD-10 编码",
		who:   "村医",
		done:  firstVisit,
	},
	{
		title:    "完成首笔医保结算",
		how:      "在接诊页做医保试算，收取自付部分并发药",
		who:      "村医",
		done:     indexed("insurance-claim", "settled"),
		optional: true,
	},
}

// search stops at the first record of a kind that matches.
func search[T any](r protocol.Reader, kind protocol.Kind, match func(care.ID, T) (bool, error)) (bool, error) {
	for f, err := range care.Each[T](r, protocol.Query{Kind: kind, Index: "all"}) {
		if err != nil {
			return false, err
		}
		if found, err := match(f.Ref.ID, f.Value); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

func exists[T any](kind protocol.Kind, match func(T) bool) condition {
	return func(r protocol.Reader) (bool, error) {
		return search(r, kind, func(_ care.ID, v T) (bool, error) { return match(v), nil })
	}
}

// indexed holds when an index has an entry. The record stays encrypted, so this needs no clearance.
func indexed(kind protocol.Kind, index string, match ...string) condition {
	return func(r protocol.Reader) (bool, error) {
		return care.Any(r, protocol.Query{Kind: kind, Index: index, Match: match})
	}
}

// staffed holds when each role has an active account. A role that is listed twice needs two.
func staffed(roles ...care.Role) condition {
	return func(r protocol.Reader) (bool, error) {
		open := slices.Clone(roles)
		return search(r, care.KindStaff, func(_ care.ID, s care.StaffMember) (bool, error) {
			for _, role := range s.Roles {
				if i := slices.Index(open, role); i >= 0 && !s.Suspended {
					open = slices.Delete(open, i, i+1)
				}
			}
			return len(open) == 0, nil
		})
	}
}

func credentialed(r protocol.Reader) (bool, error) {
	return search(r, care.KindStaff, func(id care.ID, _ care.StaffMember) (bool, error) {
		dossier, err := care.ReadOrNone[care.Dossier](r, care.StaffDossier(id))
		has := func(sort care.PaperSort) bool {
			return slices.ContainsFunc(dossier.Papers, func(p care.Paper) bool { return p.Sort == sort })
		}
		return has(care.Qualification) && (has(care.Registration) || has(care.Filing)), err
	})
}

// serviceApproved does not count the two items that every county starts with.
func serviceApproved(r protocol.Reader) (bool, error) {
	return search(r, care.KindItem, func(id care.ID, item care.Item) (bool, error) {
		return item.State == care.ItemOnline && id != "appointment" && id != "report", nil
	})
}

func stored(kind protocol.Kind, id care.ID) condition {
	return func(r protocol.Reader) (bool, error) { return care.Exists(r, protocol.Ref{Kind: kind, ID: id}) }
}

func allOf(conditions ...condition) condition {
	return func(r protocol.Reader) (bool, error) {
		for _, holds := range conditions {
			if ok, err := holds(r); !ok {
				return false, err
			}
		}
		return true, nil
	}
}

func medicinesEntered(r protocol.Reader) (bool, error) {
	drafted, err := indexed("medicine-draft", "state", "review")(r)
	if err != nil {
		return false, err
	}
	approved, err := indexed(chart.KindMedicine, "all")(r)
	return drafted || approved, err
}
