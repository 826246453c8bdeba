package feedback

import (
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var satisfactionColumns = []care.ClassColumn{
	{Key: "site", Heading: "站点"},
	{Key: "month", Heading: "月份"},
	{Key: "visit_count", Heading: "就诊人次"},
	{Key: "response_count", Heading: "评价人次"},
	{Key: "satisfied", Heading: "满意"},
	{Key: "neutral", Heading: "一般"},
	{Key: "dissatisfied", Heading: "不满意"},
}

// tally counts the surveys of one site and month.
type tally struct {
	asked, said int
	whole       map[string]int // by answer
}

// watched counts answers by place and month, for those who watch over the county.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	type siteMonth struct{ site, month string }
	by := map[siteMonth]*tally{}
	for f, err := range care.Each(r, SurveyKind, AllSurveys.Since(from).Before(to)) {
		if err != nil {
			return nil, err
		}
		key := siteMonth{string(f.Value.Site), f.Value.At.In(care.Zone).Format("2006-01")}
		if by[key] == nil {
			by[key] = &tally{whole: map[string]int{}}
		}
		t := by[key]
		t.asked++
		t.whole[f.Value.Whole]++
		if !f.Value.Done.IsZero() {
			t.said++
		}
	}
	out := care.NewAccount("satisfaction", satisfactionColumns)
	out.Summed = []int{2, 3, 4, 5, 6}
	for key, t := range by {
		row := []string{key.site, key.month}
		for _, n := range []int{t.asked, t.said, t.whole[good], t.whole[fair], t.whole[poor]} {
			row = append(row, strconv.Itoa(n))
		}
		out.Rows = append(out.Rows, row)
	}
	return []care.Account{out}, nil
}
