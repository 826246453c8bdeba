package feedback

import (
	"strconv"
	"strings"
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

// watched counts answers by place and month, for those who watch over the county.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	out := care.NewAccount("satisfaction", satisfactionColumns)
	out.Summed = []int{2, 3, 4, 5, 6}
	by, err := tallies(r, from, to, func(s *Survey) string { return string(s.Site) + " " + s.At.In(care.Zone).Format("2006-01") })
	for key, t := range by {
		site, month, _ := strings.Cut(key, " ")
		row := []string{site, month}
		for _, n := range []int{t.asked, t.said, t.of["whole"][0], t.of["whole"][1], t.of["whole"][2]} {
			row = append(row, strconv.Itoa(n))
		}
		out.Rows = append(out.Rows, row)
	}
	return []care.Account{out}, err
}
