package setup

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

type step struct {
	title, how, who string // zh-CN
	path            string // of the portal page where it is done; empty: at a station or a node
	done            condition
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

var firstVisit = indexed(chart.AllVisitNotes)

// shortPath leads to the first patient with five people.
func shortPath(x Indexes) sequence { return slices.Concat(countySteps(x), stationSteps(x)) }

func countySteps(x Indexes) sequence {
	return sequence{
		{
			title: "导入开站名册",
			how:   "卫生站、所属卫生院、村医和证件，用现有的表格即可",
			who:   "系统管理员",
			path:  "/onboarding",
			done:  exists(care.OrganisationKind, func(o care.Organisation) bool { return o.Site != "" }),
		},
		{
			title: "导入工作人员名册",
			how:   "至少要有一名质控督导和一名药师；单位写名称，角色写岗位",
			who:   "系统管理员",
			path:  "/roll/staff",
			done:  rosterEntered,
			only:  care.Operator,
		},
		{
			title: "导入收费标准",
			how:   "用于全县村卫生站；没有现成的表，在“批量导入”里填写卫生站常用收费项目",
			who:   "系统管理员",
			path:  "/roll/prices",
			done:  pricesEntered,
			only:  care.Operator,
		},
		{
			title: "导入医院药品清单",
			how:   "名称、规格、生产企业、零售价、批准文号和医保编码，不需要用量",
			who:   "系统管理员或药师",
			path:  "/roll/products",
			done:  x.medicinesEntered,
		},
		{
			title: "批准角色",
			how:   "两份名册里的人一次批准",
			who:   "安全管理员",
			path:  "/onboarding",
			done:  staffed(care.Doctor, care.Supervisor, care.Pharmacist),
		},
		{
			title: "批准资质证件",
			how:   "核对开站名册里的医师资格和执业注册；名册里没有的，在“资质档案”里录入。开方要用到执业注册",
			who:   "质控督导",
			path:  "/onboarding",
			done:  credentialed,
		},
		{
			title: "启用药品",
			how:   "由没有参与导入的药师审核本县清单里的药品",
			who:   "药师",
			path:  "/medicine/drafts",
			done:  indexed(chart.AllMedicines),
		},
		{
			title: "决定无药师审核时能否先发药",
			how:   "没有默认答案。不允许的，卫生站断网时不能发药；允许的，核对建议的药品名单",
			who:   "质控督导",
			path:  "/prescription/offline-rules",
			done:  stored("drug-offline-policy", "county"),
		},
	}
}

func stationSteps(x Indexes) sequence {
	return sequence{
		{
			title: "接入卫生站主机",
			how:   "生成登记码，在卫生站主机上运行页面给出的命令",
			who:   "系统管理员",
			path:  "/onboarding",
			done:  exists(care.AdmissionKind, func(a care.Admission) bool { return a.Standing == care.Admitted }),
		},
		{
			title: "核准签名证书",
			how:   "村医和药师登录后各自在“电子签名”申请，安全管理员当面核实后一次核准",
			who:   "安全管理员",
			path:  "/onboarding",
			done:  x.signingKeyApproved,
		},
		{
			title: "导入期初库存",
			how:   "在医生工作台的“批量导入”里导入送货单或库存表：名称、批号、有效期、数量和生产日期",
			who:   "村医",
			done:  atAStation(x.StockByPlace),
		},
		{
			title: "导入居民名册",
			how:   "在“批量导入”里导入；没有名册的，接诊时逐个登记",
			who:   "村医",
			done:  indexed(care.ResidentsByRecent),
		},
		{
			title: "接诊首位患者",
			how:   "书写病历和处方并签名，药师在“审核处方”里审核；医保结算需要 ICD-10 编码",
			who:   "村医",
			done:  firstVisit,
		},
	}
}

// laterSteps are not needed to see patients.
func laterSteps(from Sources) sequence {
	return slices.Concat(officeSteps, insuranceSteps(from.Insurance), serviceSteps(from.Indexes))
}

var officeSteps = sequence{
	{
		title: "为三类管理员各增设一人",
		how:   "系统、安全和审计管理员各两名，一人忘记密码或离岗时由另一人接手",
		who:   "系统管理员、安全管理员",
		path:  "/identity/staff",
		done:  staffed(slices.Concat(care.Apart, care.Apart)...),
	},
	{
		title: "配齐县级业务人员",
		how:   "排班员、县乡医生、财务和第二名药师。把他们加进工作人员名册，再导入一次",
		who:   "系统管理员、安全管理员",
		path:  "/roll/staff",
		done:  staffed(care.Scheduler, care.CountyDoctor, care.Finance, care.Pharmacist, care.Pharmacist),
		only:  care.Operator,
	},
	{
		title: "规定没有证件不能执业",
		how:   "录全医生、药师和机构的证件后，按“改规定”填写开始日期。此前哪些人没有证件也能执业，见“资质档案”页首的说明",
		who:   "质控督导",
		path:  "/dossier",
		done:  credentialsRequired,
	},
	{
		title: "批准全县组套",
		how:   "核对内置的常见病处方组套，勾选本县要用的",
		who:   "药师",
		path:  "/medicine/starter",
		done:  stored("starter-formulary", "county"),
	},
	{
		title: "导入诊断目录",
		how:   "医保版 ICD-10；不导入则使用内置的常用诊断",
		who:   "质控督导",
		path:  "/visit/icd10",
		done:  stored("icd10-list", "icd10"),
	},
}

func insuranceSteps(insurance Insurance) sequence {
	return sequence{
		{
			title: "连接医保平台",
			how:   "把医保局提供的网关和账号写入 payment.nationalInsurance，在县中心节点上运行 xyctl settings apply",
			who:   "系统管理员",
			done:  insurance.connected,
		},
		{
			title: "批准医保为合作方",
			how:   "质控督导登记并填写影响评估，安全管理员批准",
			who:   "质控督导、安全管理员",
			path:  "/privacy/register",
			done:  approved("payment.insurance"),
		},
		{
			title: "医保对码",
			how:   "导入医保局的机构、人员、药品和服务项目编码；未对码的药品和项目按自费",
			who:   "财务人员或药师",
			path:  "/payment/codes",
			done:  insurance.mapped,
		},
	}
}

func serviceSteps(x Indexes) sequence {
	return sequence{
		{
			title: "建立科室",
			how:   "没有科室就不能预约挂号，也开不了转诊单（包括紧急转诊）；开站名册填了份额科室的，要先建好",
			who:   "排班员",
			path:  "/appointment/setup",
			done:  indexed(care.AllDepartments),
		},
		{
			title: "发布门诊排班",
			how:   "先批准或设置村站固定份额，再排班；没有份额的村站只能提交预约申请",
			who:   "排班员",
			path:  "/appointment/schedules",
			done:  indexed(x.Sessions),
		},
		{
			title: "上线所需服务",
			how:   "系统管理员提交，质控督导审核上线；医保结算需要“便捷支付”",
			who:   "系统管理员、质控督导",
			path:  "/setup/services",
			done:  serviceApproved,
		},
		{
			title: "完成首笔医保结算",
			how:   "在接诊页做医保试算，收取自付部分并发药",
			who:   "村医",
			done:  indexed(x.SettledClaims),
		},
	}
}
