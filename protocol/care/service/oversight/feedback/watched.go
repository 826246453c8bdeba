package feedback

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// watched counts answers by place and month, for those who watch over the county.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	out := care.Account{Name: "satisfaction", Columns: []string{"站点", "月份", "就诊人次", "评价人次", "满意", "一般", "不满意"}, Summed: []int{2, 3, 4, 5, 6}}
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
