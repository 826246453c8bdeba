package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"html"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/bench/workday"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/menu"
)

// dailyPage is a page in one role's portal session.
type dailyPage struct {
	name    string
	browser *formclient.Browser
	path    string
	rows    int           // of tables and lists, when it was first opened
	first   time.Duration // of that opening, before anything was cached for it
	times   []time.Duration
}

// filledPages must have rows after a day of visits. Others may be empty: the day has no parcel or incident.
var filledPages = []string{
	"pharmacist /prescription/queue",
	"pharmacist /prescription/queue item",
	"county-doctor /consult/workbench",
	"county-doctor /appointment/my-day",
	"county-doctor /identity/find",
	"scheduler /appointment/bookings",
	"scheduler /appointment/requests",
	"doctor /exam",
	"doctor /prescription",
	"finance /payment/till",
	"finance /payment/orders",
	"operator /fleet/health",
}

// monthlyPages have a figure of their own: the month's table, the monthly report, the roster grid and a consultation.
var monthlyPages = []string{
	"finance /payment/month",
	"supervisor /dashboard",
	"scheduler /appointment/schedules",
	"county-doctor /consult/workbench item",
}

var (
	queueItem = regexp.MustCompile(`(?s)id="queue-list".*?<li.*?href="([^"]+)"`)
	pageRow   = regexp.MustCompile(`<tr[ >]|<li[ >]`)
)

// dailyPages lists each role's home page, daily menu entries and declared lists, with the first item of each work queue.
func dailyPages(ctx context.Context, c *workday.County) (pages []*dailyPage, err error) {
	// Without a query these show a week, a month that may be empty, or nobody.
	queries := map[string]string{
		"/appointment/schedules": "?span=month",
		"/payment/month":         "?month=" + c.Month(),
		"/identity/find":         "?q=wang",
	}
	for _, role := range care.Staff {
		if role == care.Director || !care.WorksAt(role, protocol.County) { // this county has no township team
			continue
		}
		b, err := c.SignIn(ctx, role)
		if err != nil {
			return nil, err
		}
		for _, entry := range withLists(append([]menu.Item{{Path: "/"}}, menu.For(serviceregistry.Services(), role, care.Portal).Daily...), role) {
			p := &dailyPage{name: string(role) + " " + entry.Path, browser: b, path: entry.Path + queries[entry.Path]}
			main, err := p.inspect(ctx)
			if err != nil {
				return nil, err
			}
			pages = append(pages, p)
			if p.name == "county-doctor /identity/find" {
				searches, err := otherSearches(ctx, p)
				if err != nil {
					return nil, err
				}
				pages = append(pages, searches...)
			}
			if link := queueItem.FindSubmatch(main); link != nil {
				item := &dailyPage{name: p.name + " item", browser: b, path: html.UnescapeString(string(link[1]))}
				if _, err := item.inspect(ctx); err != nil {
					return nil, err
				}
				pages = append(pages, item)
			}
		}
	}
	for _, name := range slices.Concat(filledPages, monthlyPages) {
		if !slices.ContainsFunc(pages, func(p *dailyPage) bool { return p.name == name && p.rows > 0 }) {
			return nil, fmt.Errorf("%s shows no data", name)
		}
	}
	return pages, nil
}

// otherSearches repeats the search for residents with each other kind of term.
func otherSearches(ctx context.Context, find *dailyPage) (pages []*dailyPage, _ error) {
	home := testcluster.Sites(1)[0]
	resident := workday.ListedResident(0, home)
	keys := pinyin.Keys(resident.Name)
	queries := map[string]url.Values{
		"name":      {"q": {resident.Name}},
		"pinyin":    {"q": {keys[1]}},
		"initials":  {"q": {keys[len(keys)-2]}},
		"last four": {"q": {resident.Number[len(resident.Number)-4:]}},
		"card":      {"q": {resident.Number}},
		"phone":     {"q": {resident.Phone}},
		"station":   {"home": {string(home)}},
	}
	for _, by := range slices.Sorted(maps.Keys(queries)) {
		p := &dailyPage{name: find.name + " by " + by, browser: find.browser, path: "/identity/find?" + queries[by].Encode()}
		if _, err := p.inspect(ctx); err != nil {
			return nil, err
		}
		pages = append(pages, p)
	}
	return pages, nil
}

// withLists adds a role's portal pages whose input embeds list.Query, unless their address names a record.
func withLists(entries []menu.Item, role care.Role) []menu.Item {
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			isList := slices.ContainsFunc(s.Views, func(v care.View) bool {
				return v.Name == p.View && slices.Contains(v.Roles, role) && takesListQuery(v.Input())
			})
			opens := p.Template != "" && strings.Contains(string(p.Channels), "portal") && !strings.Contains(p.Path, "{")
			onlyAtDesk := role == care.Doctor && (s.Name == "payment" || p.Path == "/prescription/transfers")
			if needsFigure := p.Path == "/payment/month/rows"; onlyAtDesk || needsFigure {
				continue
			}
			if isList && opens && !slices.ContainsFunc(entries, func(e menu.Item) bool { return e.Path == p.Path }) {
				entries = append(entries, menu.Item{Path: p.Path})
			}
		}
	}
	return entries
}

// takesListQuery goes by the type's name, since its package is internal to the services.
func takesListQuery(input reflect.Type) bool {
	if input.Kind() != reflect.Struct {
		return false
	}
	f, embeds := input.FieldByName("Query")
	return input.String() == "list.Query" || embeds && f.Type.String() == "list.Query"
}

// inspect opens the page for the first time, counts its rows and returns its main part.
func (p *dailyPage) inspect(ctx context.Context) ([]byte, error) {
	began := time.Now()
	page, err := p.browser.Open(ctx, p.path)
	p.first = time.Since(began)
	if err != nil {
		return nil, err
	}
	if err := page.OK(); err != nil {
		return nil, fmt.Errorf("%s: %w", p.name, err)
	}
	if page.URL.Path == "/identity/signin" {
		return nil, fmt.Errorf("%s leads to the sign-in page", p.name)
	}
	_, main, _ := bytes.Cut(page.Body, []byte("<main"))
	main, _, _ = bytes.Cut(main, []byte("</main>"))
	p.rows = len(pageRow.FindAllIndex(main, -1))
	return main, nil
}

// sample opens the page once more, and reads it to its end.
func (p *dailyPage) sample(ctx context.Context) error {
	began := time.Now()
	status, _, _, err := p.browser.Bytes(ctx, p.path)
	if err != nil {
		return err
	}
	p.times = append(p.times, time.Since(began))
	if status != http.StatusOK {
		return fmt.Errorf("%s answers %d", p.name, status)
	}
	return nil
}

// sampleInTurn opens all pages, round after round. Its pause leaves some dozen pages a second, which is more than a
// county's staff open.
func sampleInTurn(ctx context.Context, pages []*dailyPage, length time.Duration) error {
	for began := time.Now(); time.Since(began) < length; {
		for _, p := range pages {
			if err := p.sample(ctx); err != nil {
				return err
			}
			if err := protocol.Pause(ctx, 10*time.Millisecond); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *run) emitPages(pages []*dailyPage) {
	worst, worstMonthly, empty := 0.0, 0.0, 0
	slowestFirst := slices.MaxFunc(pages, func(a, b *dailyPage) int { return cmp.Compare(a.first, b.first) })
	for _, p := range pages {
		p95 := percentile(p.times, 0.95)
		worst = max(worst, p95)
		if slices.Contains(monthlyPages, p.name) {
			worstMonthly = max(worstMonthly, p95)
		}
		if p.rows == 0 {
			empty++
		}
		r.emit(Figure{
			Bench:   "county.page",
			Metric:  p.name + " p95_ms",
			Value:   p95,
			Unit:    "ms",
			Ratio:   p95 / percentile(p.times, 0.5),
			RatioTo: fmt.Sprintf("its median, with %d rows", p.rows),
		})
	}
	r.emit(Figure{Bench: "county.page", Metric: "pages", Value: float64(len(pages))})
	r.emit(Figure{Bench: "county.page", Metric: "pages_without_rows", Value: float64(empty)})
	r.emit(Figure{Bench: "county.page", Metric: "samples_a_page", Value: float64(len(pages[0].times))})
	r.emit(Figure{Bench: "county.page", Metric: slowestFirst.name + " first_ms", Value: slowestFirst.first.Seconds() * 1000, Unit: "ms"})
	r.emit(Figure{Bench: "county.page", Metric: "worst_p95_ms", Value: worst, Unit: "ms"})
	r.emit(Figure{Bench: "county.page", Metric: "monthly_worst_p95_ms", Value: worstMonthly, Unit: "ms"})
}
