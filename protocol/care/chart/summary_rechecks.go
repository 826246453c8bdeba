package chart

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// RecheckInput is the optional recheck of a form, under the name "recheck". AddTo states it in the plan, so that it is
// signed, printed, sent and refiled with that text, and RecordRecheck reads it from there.
type RecheckInput struct {
	After string `json:"after,omitempty"` // a key of recheckIntervals, or "day"
	Day   string `json:"day,omitempty" form:"day"`
	What  string `json:"what,omitempty"` // empty: a return visit
}

const (
	maxRecheckWhat  = 40 // characters
	maxRecheckYears = 2
)

var (
	recheckIntervals = map[string]int{"3d": 3, "1w": 7, "2w": 14, "1m": 30, "3m": 90} // days
	recheckSentence  = regexp.MustCompile(`\s*复查安排[:：] *(\d{4}-\d\d?-\d\d?) *([^。\r\n]*)。?`)
)

// RecheckFields are the fields of a RecheckInput.
func RecheckFields() []screen.Field {
	return []screen.Field{
		{Name: "recheck.after", Label: "复查", Type: "select", Optional: true, Options: []screen.Option{
			{Label: "不安排"}, {Value: "3d", Label: "3 天后"}, {Value: "1w", Label: "1 周后"}, {Value: "2w", Label: "2 周后"},
			{Value: "1m", Label: "1 月后"}, {Value: "3m", Label: "3 月后"}, {Value: "day", Label: "指定日期"},
		}},
		{Name: "recheck.what", Label: "复查项目", Hint: "如：血压、血钾；不填即复诊", MaxLength: maxRecheckWhat, Optional: true},
		{Name: "recheck.day", Label: "复查日期", Hint: "年-月-日", Type: "date", Optional: true},
	}
}

// AddTo ends a plan with the recheck, in place of any that it stated. An empty input leaves the plan alone.
func (in RecheckInput) AddTo(plan *string, r protocol.Reader) error {
	in.What = strings.Trim(strings.Join(strings.Fields(strings.ReplaceAll(in.What, "。", "；")), " "), "；")
	if in == (RecheckInput{}) {
		return nil
	}
	if len([]rune(in.What)) > maxRecheckWhat {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxRecheckWhat).OnField("recheck.what")
	}
	day, err := in.Due(r)
	if err != nil {
		return err
	}
	*plan = strings.TrimSpace(WithoutRecheck(*plan) + "\n复查安排：" + day + " " + cmp.Or(in.What, "复诊") + "。")
	return nil
}

// Due is the chosen day, as yyyy-mm-dd.
func (in RecheckInput) Due(r protocol.Reader) (string, error) {
	days, interval := recheckIntervals[in.After]
	if interval == (in.Day != "") {
		return "", protocol.Refuse("recheck-when", "请选择复查时间或填写复查日期，两者只填一个").OnField("recheck.after")
	}
	today := care.Today(r)
	day := cmp.Or(in.Day, today.AddDate(0, 0, days).Format(time.DateOnly))
	due, _ := time.ParseInLocation(time.DateOnly, day, care.Zone) // a malformed day is the zero time
	if !due.After(today) || due.After(today.AddDate(maxRecheckYears, 0, 0)) {
		return "", protocol.Refuse("recheck-day", "复查日期应在明天至 %d 年内", maxRecheckYears).OnField("recheck.day")
	}
	return day, nil
}

// WithoutRecheck is a plan without the sentence of AddTo, for copying it into a later note.
func WithoutRecheck(plan string) string { return recheckSentence.ReplaceAllString(plan, "") }

// RecordRecheck makes the recheck of a new or corrected record agree with its plan. A correction that deletes the
// sentence cancels the recheck; one that rewords it beyond recognition leaves it. source may be zero.
func RecordRecheck(d *care.Deed, person care.ID, source protocol.Ref, plan string) error {
	all, err := storedStatements(d, person, []summary.Fact{summary.Recheck})
	if err != nil {
		return err
	}
	s := summary.Statement{Person: person, Fact: summary.Recheck, Key: string(source.ID), Source: source}
	var last summary.Statement
	for _, old := range all {
		if old.Key != s.Key {
			continue
		}
		s.Replaces = append(s.Replaces, old.ID)
		if old.Source == source && len(old.Replaces) >= len(last.Replaces) {
			last = old
		}
	}
	s.Status, s.Until, s.Name = recheckIn(plan)
	unchanged := last.Until == s.Until && last.Name == s.Name
	reworded := !s.Holds() && strings.Contains(plan, "复查")
	if unchanged || reworded {
		return nil
	}
	if source.IsZero() {
		s.Key = string(d.NewID())
	} else if s.Protected, err = care.LockedRef(d, source); err != nil {
		return err
	}
	_, err = RecordStatement(d, s)
	return err
}

func recheckIn(plan string) (status summary.Status, day, what string) {
	m := recheckSentence.FindStringSubmatch(plan)
	if m == nil {
		return summary.Stopped, "", ""
	}
	due, err := time.Parse("2006-1-2", m[1])
	if err != nil {
		return summary.Stopped, "", ""
	}
	return summary.Active, due.Format(time.DateOnly), m[2]
}

// RechecksSince tells a StatementAdapter from when a record can answer a recheck. It is zero if rechecks are not
// wanted, or the person never had one.
func RechecksSince(r protocol.Reader, person care.ID, wanted []summary.Fact) (since time.Time, _ error) {
	if !slices.Contains(wanted, summary.Recheck) {
		return since, nil
	}
	found, err := care.RecordsOf(r, StatementKind, person)
	for i := range found {
		s := &found[i].Value
		if s.Fact == summary.Recheck && s.Holds() && (since.IsZero() || s.AnswerableFrom().Before(since)) {
			since = s.AnswerableFrom()
		}
	}
	return since, err
}
