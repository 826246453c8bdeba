package onboarding

import (
	"maps"

	"xiangyi/protocol/care"
)

// Column is one column of the workbook.
type Column struct {
	Head, Field string
	Also        []string // other headings for it
	Note        string   // zh-CN
	Must        bool
	Day         bool              // it holds dates
	Station     bool              // it describes the station, so the station's rows must agree on it
	Words       map[string]string // texts that stand for codes
	Many        bool              // a cell may list several of Words
	Mobile      bool              // the first mobile number of all such columns is kept
	Lenient     bool              // a text that is none of Words is left out with a warning
}

// roles are those that a workbook of stations can ask for.
var roles = map[string]string{
	"村医": string(care.Doctor), "乡村医生": string(care.Doctor), "药师": string(care.Pharmacist),
	"护士": string(care.Nurse), "收费员": string(care.Cashier),
}

func titles() map[string]string {
	out := map[string]string{}
	for _, t := range care.Titles {
		out[t.Label] = t.Code
	}
	return out
}

// Columns are in the template's order. A row is one member of staff with their station.
var Columns = []Column{
	{Head: "站点编号", Field: "site", Also: []string{"站点"}, Must: true, Note: "小写字母、数字或短横线，例如 v01。一站多人时每人一行"},
	{Head: "卫生站名称", Field: "station", Also: []string{"卫生站", "卫生室名称", "站点名称", "机构名称"}, Must: true, Station: true},
	{Head: "地址", Field: "address", Station: true},
	{Head: "电话", Field: "telephone", Station: true},
	{Head: "统一社会信用代码", Field: "code", Station: true},
	{Head: "所属卫生院", Field: "township", Also: []string{"卫生院", "乡镇卫生院", "上级卫生院", "所属乡镇卫生院"}, Station: true,
		Note: "名称或编号。尚未登记的卫生院按这个名称新建"},
	{Head: "终端归属", Field: "owner", Station: true, Note: "不填是基层医疗机构", Words: map[string]string{
		"基层医疗机构": care.OwnerPrimaryCare, "政务服务": care.OwnerGovernment, "银行": care.OwnerBank, "网络运营商": care.OwnerCarrier,
	}},
	{Head: "终端能力", Field: "capabilities", Station: true, Many: true,
		Note: "读身份证、打印报告、打印小票、测量指标、视频会诊；不填是前四项", Words: map[string]string{
			"读身份证": care.CanReadCard, "打印报告": care.CanPrintA4, "打印小票": care.CanPrintSlip,
			"测量指标": care.CanMeasure, "视频会诊": care.CanConsult,
		}},
	{Head: "工号", Field: "staff", Must: true, Note: "小写字母、数字或短横线"},
	{Head: "姓名", Field: "doctor", Also: []string{"村医姓名", "医生姓名"}, Must: true},
	{Head: "联系电话", Field: "contact", Also: []string{"手机", "手机号", "手机号码"}, Note: "本人的手机，用于接收急症警报"},
	{Head: "登录名", Field: "login", Note: "不填就用工号"},
	{Head: "角色", Field: "role", Also: []string{"身份", "岗位"}, Words: roles, Note: "村医、药师、护士或收费员；不填是村医"},
	{Head: "职称", Field: "title", Words: titles(), Note: "例如 主治医师"},
	{Head: "资格证号", Field: "qualification", Also: []string{"医师资格证号"}},
	{Head: "资格取得日期", Field: "qualification-from", Day: true, Note: "例如 2015-09-01"},
	{Head: "执业证号", Field: "registration"},
	{Head: "执业注册日期", Field: "registration-from", Day: true},
	{Head: "执业有效期至", Field: "registration-until", Day: true},
	{Head: "培训合格证号", Field: "training"},
	{Head: "培训合格日期", Field: "training-from", Day: true},
	{Head: "培训有效期至", Field: "training-until", Day: true},
	{Head: "机构许可证号", Field: "licence", Station: true},
	{Head: "诊疗科目", Field: "licence-subjects", Station: true, Note: "名称或代码，例如 全科医疗科 或 02"},
	{Head: "许可起始日期", Field: "licence-from", Day: true, Station: true},
	{Head: "许可有效期至", Field: "licence-until", Day: true, Station: true},
	{Head: "校验记录号", Field: "verification", Station: true},
	{Head: "校验日期", Field: "verification-from", Day: true, Station: true},
	{Head: "校验有效期至", Field: "verification-until", Day: true, Station: true},
	{Head: "份额科室", Field: "departments", Note: "科室的名称或编号，几个科室用顿号隔开"},
	{Head: "份额", Field: "share", Also: []string{"号源份额"}, Note: "该站在每个科室分到的号源百分比，写整数，例如 2"},
}

// staffRoles leaves out the three administrators, whom a security officer appoints one by one.
var staffRoles = func() map[string]string {
	out := maps.Clone(roles)
	for role, posts := range map[care.Role][]string{
		care.CountyDoctor: {"县乡医生", "医生", "医师"},
		care.Pharmacist:   {"药剂师", "审方药师", "临床药师"},
		care.Supervisor:   {"质控督导", "质控员"},
		care.Scheduler:    {"排班员"},
		care.Finance:      {"财务人员", "财务", "会计"},
		care.Director:     {"院长"},
	} {
		for _, post := range posts {
			out[post] = string(role)
		}
	}
	return out
}()

// StaffColumns are those of a staff roster. Its "site" is the employer.
var StaffColumns = []Column{
	{Head: "工号", Field: "staff", Also: []string{"员工编号", "职工号", "职工编号"}, Must: true, Note: "小写字母、数字或短横线"},
	{Head: "姓名", Field: "doctor", Must: true},
	{Head: "机构", Field: "site", Also: []string{"单位", "工作单位", "所在单位", "所在机构", "机构名称", "单位名称"}, Must: true,
		Note: "已登记机构的名称或编号"},
	{Head: "角色", Field: "role", Also: []string{"岗位", "身份"}, Words: staffRoles, Lenient: true,
		Note: "医生、药师、质控督导、排班员、财务、护士、收费员或院长，由安全管理员批准"},
	{Head: "手机号", Field: "phone", Also: []string{"手机", "手机号码", "联系电话", "电话号码"}, Mobile: true, Note: "医生必填，用于接收急症警报"},
	{Head: "登录名", Field: "login", Note: "不填就用工号"},
	{Head: "科室", Field: "department", Note: "已建科室的名称或编号"},
	{Head: "职称", Field: "title", Words: titles(), Lenient: true, Note: "例如 主治医师"},
	{Head: "专长", Field: "expertise"},
}
