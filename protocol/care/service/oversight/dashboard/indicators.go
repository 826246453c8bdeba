package dashboard

import (
	"math"
	"slices"
	"strconv"
)

const noData = "无数据"

// figure is a value that may be missing. A rate or mean of nothing is missing, and so is any figure without a total.
type figure struct {
	value   float64 // to one decimal; money to the fen
	known   bool
	percent bool
	sample  int64 // of a rate or mean
}

func (f figure) String() string {
	if !f.known {
		return noData
	}
	text := strconv.FormatFloat(f.value, 'f', -1, 64)
	if f.percent {
		text += "%"
	}
	return text
}

func (t *total) count(n int64) figure { return figure{value: float64(n), known: t.Month != ""} }

func mean(sum float64, n int64) figure {
	return figure{value: math.Round(10*sum/float64(max(n, 1))) / 10, known: n > 0, sample: n}
}

func ratio(part, whole int64) figure {
	f := mean(100*float64(part), whole)
	f.percent = true
	return f
}

type indicator struct {
	label string
	of    func(*total) figure
}

func volume(label string, topics ...Topic) indicator {
	return indicator{label, func(t *total) figure { return t.count(t.sum(topics...).Count) }}
}

func backlog(label string, topics ...Topic) indicator {
	return indicator{label, func(t *total) figure { return t.count(t.sum(topics...).Open) }}
}

// rate is the share of successes among what has an outcome.
func rate(label string, topics ...Topic) indicator {
	return indicator{label, func(t *total) figure {
		s := t.sum(topics...)
		return ratio(s.Success, s.Count-s.Open)
	}}
}

// The units of a wait, in seconds.
const minutes, hours = 60, 3600

func wait(label string, unit float64, topics ...Topic) indicator {
	return indicator{label, func(t *total) figure {
		s := t.sum(topics...)
		return mean(float64(s.Seconds)/unit, s.Waits)
	}}
}

var (
	functions = []Topic{
		Triage, Appointment, Payment, Question, Report, Interpretation, Renewal, Advice, Order, Teleconsult, Checkup, Lecture,
	}
	functionLabels = map[Topic]string{
		Triage: "智能导诊", Appointment: "预约挂号", Payment: "便捷支付", Question: "图文问诊",
		Report: "报告查询及打印", Interpretation: "报告解读", Renewal: "复诊续方", Advice: "健康咨询",
		Order: "自助开单", Teleconsult: "基层医院会诊", Checkup: "健康体检", Lecture: "健康讲堂",
	}

	// headline indicators have a chart, and a column in the tables by month and by station.
	headline = []indicator{
		volume("服务量", functions...),
		rate("完成率", functions...),
		wait("候诊（分钟）", minutes, Appointment, Queue),
		wait("线上候诊（分钟）", minutes, Question, Interpretation, Renewal, Teleconsult),
		rate("满意率", Rating),
		volume("投诉量", Complaint),
		rate("处方合格率", Prescription),
		{"上传及时率", func(t *total) figure {
			dated := int64(t.Active - t.Undated)
			return ratio(dated-int64(t.Delayed), dated)
		}},
	}
	faults  = volume("设备故障数", Repair)
	visits  = volume("诊疗人次", Visit)
	revenue = indicator{"门诊收入（元）", func(t *total) figure {
		return figure{value: float64(t.sum(Sale).Fen) / 100, known: t.Month != ""}
	}}
	referred     = volume("转出人次", Referral)
	referredBack = indicator{"其中已转回", func(t *total) figure { return t.count(t.sum(Referral).Success) }}
	details      = []indicator{
		volume("评价数", Rating),
		backlog("未答复投诉", Complaint),
		rate("投诉按时答复率", Complaint),
		volume("送审处方数", Prescription),
		backlog("未审核处方", Prescription),
		wait("审方等待（分钟）", minutes, Prescription),
		faults,
		backlog("未修复故障", Repair),
		rate("按时修复率", Repair),
		wait("修复用时（小时）", hours, Repair),
		{"站点有记录天数", func(t *total) figure { return t.count(int64(t.Active)) }},
		visits,
		revenue,
		volume("警报数", Alarm),
		wait("警报接手用时（分钟）", minutes, Alarm),
		rate("警报属实率", AlarmOutcome),
		backlog("未核实警报", AlarmOutcome),
		rate("筛查漏判率", ScreeningMiss),
		referred,
		referredBack,
		volume("无法统计的记录", Unreadable),
	}
	allIndicators = slices.Concat(headline, details)
)

func functionIndicators(topic Topic) []indicator {
	return []indicator{
		volume("服务量", topic), backlog("未办结", topic), rate("完成率", topic), wait("平均等待（分钟）", minutes, topic),
	}
}
