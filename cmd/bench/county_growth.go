package main

import (
	"fmt"
	"slices"

	"xiangyi/cmd/bench/workday"
)

// namedGrowth is the ratio from which a page is named as growing. It lies below the target, and above the noise of
// medians that are taken side by side.
const namedGrowth = 1.25

// countyGrowth compares the daily pages of two counties with the same residents, after one day and after ten. Requests
// alternate between them, so that other load on the machine affects both alike.
func countyGrowth(r *run, o workday.Options) error {
	o.Residents = sized(r, 1, 3, 3) * r.visitsADay() // who come back after so many days
	var counties []*workday.County
	days := []int{1, sized(r, 2, 10, 10)}
	for _, last := range days {
		c, err := r.openWorkday(o)
		if err != nil {
			return err
		}
		defer c.Close()
		if err := r.playDays(c, last); err != nil {
			return err
		}
		counties = append(counties, c)
	}
	var pages [2][]*dailyPage
	for i, c := range counties {
		if err := c.Start(r.ctx, days[i], opensAt+2); err != nil {
			return err
		}
		if err := c.LeaveWaiting(r.ctx, visitsLeftWaiting); err != nil {
			return err
		}
		var err error
		if pages[i], err = dailyPages(r.ctx, c); err != nil {
			return err
		}
	}
	if err := r.comparePages(pages[0], pages[1]); err != nil {
		return err
	}
	return counties[1].CheckLogs()
}

// playDays leaves the county stopped.
func (r *run) playDays(c *workday.County, days int) error {
	for day := 1; day <= days; day++ {
		if err := c.Start(r.ctx, day, opensAt); err != nil {
			return fmt.Errorf("start day %d: %w", day, err)
		}
		if _, err := c.PlayDay(r.ctx, r.visitsADay(), workday.ShortRest); err != nil {
			return fmt.Errorf("play day %d: %w", day, err)
		}
		if err := c.Stop(); err != nil {
			return err
		}
	}
	_, err := c.Audit()
	return err
}

func (r *run) comparePages(young, old []*dailyPage) error {
	var pairs [][2]*dailyPage
	for _, p := range old {
		if i := slices.IndexFunc(young, func(y *dailyPage) bool { return y.name == p.name }); i >= 0 {
			pairs = append(pairs, [2]*dailyPage{young[i], p})
		}
	}
	for round := range sized(r, 1, 31, 101) {
		for _, pair := range pairs {
			for turn := range pair {
				if err := pair[(round+turn)%2].sample(r.ctx); err != nil {
					return err
				}
			}
		}
	}
	worst, slowest := 0.0, Figure{Bench: "county.page", Unit: "ms"}
	for _, pair := range pairs {
		median := percentile(pair[1].times, 0.5)
		growth := median / percentile(pair[0].times, 0.5)
		worst = max(worst, growth)
		if p95 := percentile(pair[1].times, 0.95); p95 > slowest.Value {
			slowest.Metric, slowest.Value = pair[1].name+" slowest_p95_ms", p95
		}
		if growth >= namedGrowth {
			r.emit(Figure{
				Bench:   "county.page",
				Metric:  pair[1].name + " grows_to_ms",
				Value:   median,
				Unit:    "ms",
				Ratio:   growth,
				RatioTo: fmt.Sprintf("one day; %d rows then, %d now", pair[0].rows, pair[1].rows),
			})
		}
	}
	r.emit(slowest)
	r.emit(Figure{Bench: "county.page", Metric: "growth", Value: worst})
	return nil
}
