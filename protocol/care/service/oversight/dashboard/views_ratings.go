package dashboard

import (
	"maps"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const (
	ratingsPath = "/feedback/figures"
	ratedMonths = 3 // before the present one
)

// showRatings is what residents said of their visits, by site.
func showRatings(l *care.Look, in list.Query) (screen.Table, error) {
	bySite, err := recentSurveys(l)
	if err != nil {
		return screen.Table{}, err
	}
	counted, err := care.ReadOrNone(l, checkpointKind, checkpointID)
	if err != nil {
		return screen.Table{}, err
	}
	type column = list.Column[protocol.Site]
	count := func(label string, topic Topic) column {
		return column{Label: label, Total: true, Value: func(site *protocol.Site) any {
			return int(bySite[*site].sum(topic).Count)
		}}
	}
	ratings := list.List[protocol.Site]{
		Title: "本月和前三个月",
		Empty: "暂无评价",
		Hint:  "医生写好病历以后，居民在自助机上评价",
		Path:  ratingsPath,
		File:  "满意度",
		Rows:  list.Of(sorting.Sorted(maps.Keys(bySite))),
		Columns: []column{
			{Label: "地点", Value: func(site *protocol.Site) any { return list.Word(care.SiteLabel(l, *site)) }},
			count("邀请评价数", Survey),
			{Label: "评价数", Total: true, Value: func(site *protocol.Site) any {
				return int(bySite[*site].sum(Survey).Success)
			}},
			count("不满意", Dissatisfied),
			count("没听明白", Unclear),
			count("等得太长", LongWait),
		},
	}
	if counted.incomplete() {
		ratings.Warnings = []screen.Notice{{Kind: screen.Warn, Title: "正在统计已有记录，数字还不完整"}}
	}
	return ratings.Show(l, in)
}

// recentSurveys joins the monthly totals of each site within reach that has surveys.
func recentSurveys(r protocol.Reader) (map[protocol.Site]*total, error) {
	bySite := map[protocol.Site]*total{}
	year, month, _ := r.Now().In(care.Zone).Date()
	for back := range ratedMonths + 1 {
		start := time.Date(year, month-time.Month(back), 1, 0, 0, 0, 0, care.Zone)
		for f, err := range care.Each(r, totalKind, totalsByMonth.Where(monthOf(start))) {
			if err != nil {
				return nil, err
			}
			_, name, _ := strings.Cut(string(f.Ref.ID), ".")
			site := protocol.Site(name)
			if site == "" || f.Value.sum(Survey).Count == 0 {
				continue
			}
			if bySite[site] == nil {
				bySite[site] = &total{}
			}
			bySite[site].Tallies = append(bySite[site].Tallies, f.Value.Tallies...)
		}
	}
	return bySite, nil
}
