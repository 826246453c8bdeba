package catalogue

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	maxHours     = 60     // characters
	queueForTeam = "team" // the default
)

var queueOptions = []screen.Option{
	{Value: queueForTeam, Label: "有两名以上工作人员时取号"},
	{Value: care.QueueAlways, Label: "只有一位医生也取号"},
}

// setReception applies the opening hours and the queue setting.
func (in OrganisationInput) setReception(o *care.Organisation) error {
	switch hours := strings.TrimSpace(in.Hours); {
	case utf8.RuneCountInString(hours) > maxHours:
		return protocol.Refuse("hours-long", "开诊时间最多 %d 个字", maxHours).OnField("hours")
	case hours == "-":
		o.Hours = ""
	case hours != "":
		o.Hours = hours
	}
	switch in.Queue {
	case "":
	case queueForTeam:
		o.Queue = ""
	case care.QueueAlways:
		o.Queue = in.Queue
	default:
		return protocol.Refuse("queue-unknown", "请选择何时取号").OnField("queue")
	}
	return nil
}
