package privacy

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// topic is one thing that can be asked.
type topic struct {
	Code              datarequest.About
	Label, Hint, Icon string
}

var abouts = []topic{
	{datarequest.Correct, "有写错的，请改正", "请写清楚哪里错了、应该是什么", "pencil"},
	{datarequest.Erase, "请删掉我的信息", "请写清楚想删掉什么", "x"},
	{datarequest.Explain, "请给我讲清楚", "例如：为什么要用、谁看过", "info"},
	{datarequest.GiveCopy, "请村医给我一份副本", "请写清楚做什么用，例如：转到外地看病", "file-text"},
	{datarequest.Deceased, "替去世的家人提出", "请写您的姓名、和逝者的关系、想办什么；请带上证明", "users"},
	{datarequest.Leave, "注销，不再用我的信息", "", "log-out"},
}

func labelOf(a datarequest.About) string {
	for _, known := range abouts {
		if known.Code == a {
			return known.Label
		}
	}
	return ""
}

// daysToAnswer are the working days that the county gives itself (GB/T 35273, 8.5).
const daysToAnswer = 15

// answerBy is the end of the last of them.
func answerBy(asked time.Time) time.Time {
	y, m, d := care.AfterWorkdays(asked.In(care.Zone), daysToAnswer).Date()
	return time.Date(y, m, d, 18, 0, 0, 0, care.Zone)
}
