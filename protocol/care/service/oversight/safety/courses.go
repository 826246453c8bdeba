package safety

import (
	"time"

	"xiangyi/protocol/care"
)

// Sort is what kind of matter it is.
type Sort string

// The sorts.
const (
	Breach    Sort = "breach"    // personal data leaked, or may have (R-62; PIPL art. 57)
	Adverse   Sort = "adverse"   // a medical adverse event (Q9.2)
	Complaint Sort = "complaint"
	Assessing Sort = "assessing" // a risk assessment (S8.2.3)
	Finding   Sort = "finding"   // of a risk assessment, an audit or a drill
	Check     Sort = "check"     // the weekly self-check (S8.3.2)
)

// Severity is how bad it is.
type Severity string

// The severities.
const (
	Minor   Severity = "minor"
	Major   Severity = "major"
	Extreme Severity = "extreme"
)

// step is one thing to be done about a matter.
type step struct {
	name, label, hint string
	within            map[Severity]time.Duration // from the report on
	workdays          int                        // instead of within
}

type course struct {
	sort      Sort
	label     string
	answers   care.Role // who answers for it
	reporters []care.Role
	steps     []step
}

func always(d time.Duration) map[Severity]time.Duration {
	return map[Severity]time.Duration{Minor: d, Major: d, Extreme: d}
}

const day = 24 * time.Hour

// courses is the table of what happens. The times of adverse events are those of
// 医疗质量安全事件报告暂行规定 (2011): 15 days, 12 hours, 2 hours; those of complaints are of
// 医疗机构投诉管理办法 (2019), art. 23: five working days. A leak is reported and told at once
// by law, which names no hours: ours are one hour and three days. The others are our own.
// A county checks them against its own rules.
var courses = []course{
	{Breach, "个人信息泄露", care.Security, reporters, []step{
		{"contain", "马上止损", "停用账号、断开机器或收回文件；不要删除痕迹", always(time.Hour), 0},
		{"authority", "报告县卫生健康主管部门", "写明时间、种类、人数、原因和已采取的措施", always(time.Hour), 0},
		{"people", "告知受影响的人", "写明泄露了什么、为什么、可能的危害、可以怎么防范、找谁问；写明怎么告知、告知了几人", always(3 * day), 0},
		{"cause", "查明原因并整改", "", always(30 * day), 0}}},
	{Adverse, "医疗不良事件", care.Supervisor, care.Roles(care.CareTeam, care.Supervisor), []step{
		{"treat", "先救治，封存有关物品和记录", "", always(time.Hour), 0},
		{"authority", "报告县卫生健康主管部门", "写明经过、伤害程度和处理情况", map[Severity]time.Duration{Minor: 15 * day, Major: 12 * time.Hour, Extreme: 2 * time.Hour}, 0},
		{"cause", "分析原因，改进流程", "", always(30 * day), 0}}},
	{Complaint, "投诉和建议", care.Supervisor, []care.Role{care.Doctor, care.Supervisor}, []step{
		{"contact", "联系本人，听清情况", "", nil, 1},
		{"answer", "答复本人", "本人在自助机上能看到这里写的话", nil, 5}}},
	{Assessing, "风险评估", care.Security, []care.Role{care.Security, care.Supervisor}, []step{
		{"assess", "评估风险", "写明范围、方法和结论；每一项发现另外登记为隐患", always(30 * day), 0},
		{"report", "报告评估结果", "写明报给了谁、什么时候", always(45 * day), 0},
		{"close", "核对整改", "评估开始以后登记的隐患都整改了，才能结束", always(120 * day), 0}}},
	{Finding, "隐患和整改", care.Security, []care.Role{care.Security, care.Supervisor, care.Operator}, []step{
		{"mend", "整改", "写明改了什么，怎么核实的", map[Severity]time.Duration{Minor: 30 * day, Major: 7 * day, Extreme: day}, 0}}},
	{Check, "每周自查", care.Security, nil, []step{
		{"look", "逐项看过，有问题的登记为隐患", "", always(7 * day), 0}}},
}

func courseOf(s Sort) (course, bool) {
	for _, c := range courses {
		if c.sort == s {
			return c, true
		}
	}
	return course{}, false
}

// due is when a step must be done.
func (s *step) due(reported time.Time, how Severity) time.Time {
	if s.workdays > 0 {
		return care.AfterWorkdays(reported, s.workdays)
	}
	return reported.Add(s.within[how])
}
