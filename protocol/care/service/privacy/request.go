package privacy

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// About is what somebody asks for.
type About string

// What can be asked (PIPL 44 to 49). A resident takes a copy at once; staff make one only on request.
const (
	Correct  About = "correct"
	Erase    About = "erase"
	Explain  About = "explain"
	GiveCopy About = "copy"
	Deceased About = "deceased" // a relative of somebody who died
	Leave    About = "leave"    // the account is closed; done at once
)

// topic is one thing that can be asked.
type topic struct {
	Code              About
	Label, Hint, Icon string
}

var abouts = []topic{
	{Correct, "有写错的，请改正", "请写清楚哪里错了、应该是什么", "pencil"},
	{Erase, "请删掉我的信息", "请写清楚想删掉什么", "x"},
	{Explain, "请给我讲清楚", "例如：为什么要用、谁看过", "info"},
	{GiveCopy, "请村医给我一份副本", "请写清楚做什么用，例如：转到外地看病", "file-text"},
	{Deceased, "替去世的家人提出", "请写您的姓名、和逝者的关系、想办什么；请带上证明", "users"},
	{Leave, "注销，不再用我的信息", "", "log-out"},
}

func labelOf(a About) string {
	for _, known := range abouts {
		if known.Code == a {
			return known.Label
		}
	}
	return ""
}

// State is how far a request is.
type State string

// The states.
const (
	Open    State = "open"
	Granted State = "granted"
	Denied  State = "denied"
)

// Request is one. ID: a position.
type Request struct {
	Person   care.ID       `json:"person"`
	About    About         `json:"about"`
	Words    string        `json:"words,omitempty"`
	Site     protocol.Site `json:"site"` // where it was made; its doctor answers
	Asked    time.Time     `json:"asked"`
	By       care.ID       `json:"by"`  // who wrote it down: the person, or the doctor for them
	Due      time.Time     `json:"due"` // 15 working days on
	State    State         `json:"state"`
	Answer   string        `json:"answer,omitempty"` // to the person, with the reason
	Kept     int           `json:"kept,omitzero"`    // the year until which the law keeps what care wrote down
	Answered time.Time     `json:"answered,omitzero"`
	Answerer care.ID       `json:"answerer,omitempty"`
	Rest     protocol.Rest `json:",unknown"`
}

// further merges two answers that crossed: the first one stands, the person has it.
func further(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Request
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil || x.Person != y.Person {
		return nil, false
	}
	switch {
	case x.State == Open:
		return b, true
	case y.State == Open || x.Answered.Before(y.Answered):
		return a, true
	case y.Answered.Before(x.Answered) || bytes.Compare(a, b) > 0:
		return b, true
	}
	return a, true
}

// daysToAnswer are the working days that the county gives itself (GB/T 35273, 8.5).
const daysToAnswer = 15

// answerBy is the end of the last of them.
func answerBy(asked time.Time) time.Time {
	y, m, d := care.AfterWorkdays(asked.In(care.Zone), daysToAnswer).Date()
	return time.Date(y, m, d, 18, 0, 0, 0, care.Zone)
}

func requestRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindRequest, ID: id} }
