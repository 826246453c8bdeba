package chart

import (
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// MentionLabel marks a summary.Statement.BareMention for staff.
const MentionLabel = "医院记录提到，是否在用待核实"

// StopReason is why a medicine was stopped, with the hospital's advice if the stop adopts that. It is in zh-CN.
func StopReason(s *summary.Statement) string {
	if s.Advised.IsZero() {
		return s.Detail
	}
	source := "按上级医院 " + s.Advised.In(care.Zone).Format(time.DateOnly) + " 的意见"
	return strings.TrimSuffix(source+"："+s.Detail, "：")
}

// StopWords is a stop as a note states it.
func StopWords(s *summary.Statement) string {
	if reason := StopReason(s); reason != "" {
		return "停用" + s.Title() + "（" + reason + "）。"
	}
	return "停用" + s.Title() + "。"
}

// MedicineLines words a summary's medicines for another doctor: name and strength, dose, frequency, a course's last
// day and, as Usual, any doubt about the order.
func MedicineLines(s *summary.Summary) (out []care.ToldLine) {
	for i := range s.Medicines {
		for _, o := range s.Medicines[i].Orders() {
			line := care.ToldLine{Name: o.Title(), Value: o.Order.Amount, Note: DosageOf(o.Order).FrequencyLabel()}
			line.LastDay = o.CourseEnd()
			switch {
			case s.Medicines[i].Disputed:
				line.Usual = "医嘱不一致，待核实"
			case s.Medicines[i].ReportedStop != nil:
				line.Usual = "医院让停用，待核实"
			case o.BareMention():
				line.Usual = MentionLabel
			case o.Reported():
				line.Usual = ReporterLabel(o.Reporter)
			case s.Medicines[i].Questioned != nil:
				line.Usual = "医院可能有调整，待核实"
			case o.RanOut(s.Today):
				line.Usual = "可能已用完"
			}
			out = append(out, line)
		}
	}
	return out
}
