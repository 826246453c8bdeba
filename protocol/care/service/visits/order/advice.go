package order

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// proposedAdvice fills the form of a doctor who orders despite a yes to one of these questions. It is recalled general
// practice, not clinician-reviewed, so the doctor confirms or rewrites it.
var proposedAdvice = map[string]string{
	askFasting:  "检查当天早上，降糖药和餐时胰岛素等查完、吃饭时再用，长效胰岛素不要自己停。带上药和早饭，心慌、出冷汗就马上吃糖。",
	askBleeding: "抗凝药不要自己停。抽血后按压 5 分钟以上。",
}

// advisable reports a yes that calls for an instruction and is no contraindication. A bleeding risk is that only for a
// blood sample.
func (a *Application) advisable(q Answer) bool {
	return q.Reply == "yes" && (q.Question == askFasting || q.Question == askBleeding && a.Category == servicerequest.Laboratory)
}

// acceptAdvice gives the advice that an order keeps, or "".
func (a *Application) acceptAdvice(who care.Actor, advice string) (string, error) {
	advice = strings.TrimSpace(advice)
	if advice == "" || who.Role == care.Resident || !slices.ContainsFunc(a.Answers, a.advisable) {
		return "", nil
	}
	return advice, needText("advice", advice, maxText)
}

// adviceField is on a doctor's last step of the form. It is nil if no answer calls for advice.
func (a *Application) adviceField() *screen.Field {
	var proposal string
	for _, q := range a.Answers {
		if a.advisable(q) {
			proposal += proposedAdvice[q.Question]
		}
	}
	if proposal == "" {
		return nil
	}
	return &screen.Field{
		Name:      "advice",
		Label:     "空腹和用药嘱咐（居民会看到）",
		Hint:      "预填的内容未经临床审定，请按病情核对。清空的，须等审签医师核实后才能缴费",
		Type:      "textarea",
		Value:     proposal,
		MaxLength: maxText,
		Optional:  true,
	}
}
