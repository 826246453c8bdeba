package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// Parts of pages that stand where there is nothing to show.

// None stands where nothing was measured yet.
func (Mine) None() screen.Empty {
	return screen.Empty{
		Icon: "heart-pulse", Title: "还没有测量记录", Text: "测过以后，这里会显示最近一次的结果。",
		Action: &screen.Button{Label: "去测量", Href: "/exam", Look: screen.Primary},
	}
}

// None stands where the thing was not measured yet.
func (History) None() screen.Empty {
	return screen.Empty{Icon: "chart-line", Title: "还没有这一项的记录"}
}

// None stands where the list is empty.
func (r Readings) None() screen.Empty {
	return screen.Empty{Icon: "heart-pulse", Title: "暂无测量读数"}
}

// Filter is the portal's choice of a station.
func (r Readings) Filter() screen.Field {
	options := append([]screen.Option{{Label: "全部站点"}}, r.Stations...)
	return screen.Field{Name: "site", Label: "站点", Value: string(r.Site), Type: "select", Options: options, Optional: true}
}

// None stands where the person was not measured yet.
func (PersonPage) None() screen.Empty {
	return screen.Empty{Icon: "heart-pulse", Title: "暂无测量记录"}
}

// None stands where every reading has its person.
func (HeldList) None() screen.Empty {
	return screen.Empty{Icon: "check-check", Title: "所有读数都对上了人"}
}

// Nobody stands where a search found no one.
func (AssignPage) Nobody() screen.Empty { return nobody() }

// Nobody stands where a search found no one.
func (ReadingPage) Nobody() screen.Empty { return nobody() }

func nobody() screen.Empty {
	return screen.Empty{
		Icon: "search", Title: "没有找到这个人", Text: "请调整检索条件，或先为居民建档。",
		Action: &screen.Button{Label: "登记居民", Href: "/identity/register"},
	}
}

// Source is where the reading came from.
func (p ReadingPage) Source() screen.Summary { return screen.Summary{Title: "来源", Rows: p.Facts} }

// To leads to the observation that stands in this one's place, or stood there.
func (ReadingPage) To(id care.ID) screen.Button {
	return screen.Button{Label: "查看关联记录", Href: "/exam/reading/" + string(id)}
}

// Late says that no reading came in time.
func (Wait) Late() screen.Notice {
	return screen.Notice{Kind: screen.Warn, Title: "没有等到读数", Text: "时间到了。请检查仪器有没有开，再测一次；还不行请按“呼叫村医”。"}
}

// Unsure tells somebody whose reading was held what to do.
func (w Wait) Unsure() *screen.Notice {
	if w.Held == nil || w.Result != nil {
		return nil
	}
	if w.Held.Alarming() {
		return &screen.Notice{Kind: screen.Bad, Title: "收到一个危险的读数，可能是您的", Text: "正在呼叫医生。请坐着别走，再测一次。不舒服请立即打 120。"}
	}
	if w.Offer != nil {
		return nil
	}
	return &screen.Notice{Kind: screen.Warn, Title: "收到一个读数，还不能确定是您的", Text: "请再测一次，或请医生确认。"}
}

// NoResult is advice for a thermometer that reports nothing. One that streams may take a very cold person for the
// empty room, and does not measure again until the person has stepped away.
func (w Wait) NoResult() *screen.Notice {
	if w.What != observation.Temperature || w.Result != nil {
		return nil
	}
	return &screen.Notice{
		Kind:  screen.Warn,
		Title: "量完了还不出结果？",
		Text:  "身上冰凉、很怕冷或者犯迷糊，可能是体温太低，请马上按“呼叫村医”。没有这些情况，先离开体温计，过半分钟再量。",
	}
}

// Gone says that a result no longer counts.
func (Result) Gone() screen.Notice {
	return screen.Notice{Kind: screen.Warn, Title: "这条记录已作废", Text: "它不再算您的测量结果。"}
}

// AdviceTitle is empty where it would only repeat the verdict.
func (r Result) AdviceTitle() string {
	if slices.Contains([]string{fine.Title, noted.Title, onTarget.Title, high[r.What].Title, low[r.What].Title}, r.Advice.Title) {
		return ""
	}
	return r.Advice.Title
}

// Rows tells whether the values are worth a table beside the big figure.
func (r Result) Rows() bool { return len(r.Figures) > 1 || r.Name == "" }

// PageTitle says at once what matters.
func (r Result) PageTitle() string {
	if r.Alarm != nil {
		return "请马上找医生"
	}
	return "测量结果"
}

// Frame leads back to the person.
func (p ReadingPage) Frame(c *screen.Chrome) { c.Back = "/exam/person/" + string(p.Person) }

// Frame leads back to the person.
func (p EnterPage) Frame(c *screen.Chrome) { c.Back = "/exam/person/" + string(p.Person) }

// PageTitle tells an unreadable message from a reading.
func (p AssignPage) PageTitle() string {
	if p.Reading.Problem != "" {
		return heldWhy[heldUnreadable]
	}
	return "匹配患者"
}

// restTimes are how long the instructions or the advice ask a resident to wait. The kiosk stays signed in meanwhile.
var restTimes = map[observation.What]time.Duration{
	observation.Pressure: 5 * time.Minute, observation.Pulse: 10 * time.Minute, observation.Breath: 10 * time.Minute, observation.Temperature: 10 * time.Minute,
}

// Frame allows for the rest before measuring.
func (i Instructions) Frame(c *screen.Chrome) { c.Rest = restTimes[i.What] }

// Frame allows for the measurement, and for the rest that its result may advise: that appears without a new page.
func (w Wait) Frame(c *screen.Chrome) {
	if w.Result != nil {
		w.Result.Frame(c)
	} else if w.Open {
		c.Rest = SessionLasts + restTimes[w.What]
	}
}

// Frame allows for the rest before measuring again.
func (r Result) Frame(c *screen.Chrome) {
	if r.Advice.Title == doubtful.Title {
		c.Rest = restTimes[observation.Pressure]
	} else if r.Mark.Kind == screen.Warn {
		c.Rest = restTimes[r.What]
	}
}
