package order

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

type browseInput struct {
	Category   string `json:"category,omitempty"`
	Population string `json:"population,omitempty"`
	Type       string `json:"type,omitempty"`
	Place      string `json:"place,omitempty"`
	Price      string `json:"price,omitempty"`  // the most, in yuan
	Choose     string `json:"choose,omitempty"` // the filter whose options are shown
	Page       int    `json:"page,omitzero"`

	Ticked string `json:"ticked,omitempty"` // offerings, separated by commas
}

// filter narrows a list of offerings.
type filter struct {
	name, label, value string
	options            []care.Coded
	admits             func(o *servicerequest.Offering, value string) bool
}

// Browse is a list of tests or packages, or of one filter's options.
type Browse struct {
	Filters, Links []screen.Button
	Tiles          []screen.Tile
	Ticked         []screen.Button // each opens a test's description
	Total          care.Fen
	Start          screen.Button
	prices         []care.Fen // of Tiles
	path           string
	query          url.Values
	page           int
}

// with is the address of the list with one parameter set, or removed.
func (b Browse) with(name, value string) string {
	q := maps.Clone(b.query)
	if q.Del(name); value != "" {
		q.Set(name, value)
	}
	return (&url.URL{Path: b.path, RawQuery: q.Encode()}).String()
}

// Shown is the tiles of this page.
func (b Browse) Shown(size int) (out screen.Tiles) {
	out.Items, out.Pager = screen.Window(b.Tiles, size, b.page, func(n int) string { return b.with("page", strconv.Itoa(n)) })
	return out
}

func testList(l *care.Look, in browseInput) (Browse, error) {
	return browse(l, in, servicerequest.Laboratory,
		filter{"category", "按类别选", in.Category, categories, func(o *servicerequest.Offering, v string) bool { return string(o.Category) == v }})
}

var priceLimits = coded("0", "免费", "200", "200 元以内", "500", "500 元以内", "1000", "1000 元以内")

func packageList(l *care.Look, in browseInput) (Browse, error) {
	return browse(l, in, servicerequest.Checkup,
		filter{"population", "按人群选", in.Population, populations, func(o *servicerequest.Offering, v string) bool { return o.Population == v }},
		filter{"type", "按类型选", in.Type, packageTypes, func(o *servicerequest.Offering, v string) bool { return o.Type == v }},
		filter{"price", "按价格选", in.Price, priceLimits, func(o *servicerequest.Offering, v string) bool {
			limit, ok := care.ParseYuan(v)
			return ok && o.Fen <= limit
		}})
}

// hospitals lists the organisations that can have an allow-list.
func hospitals(r protocol.Reader) (out []care.Coded, err error) {
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	for _, f := range all {
		if f.Value.IsCampus() {
			out = append(out, care.Coded{Code: string(f.Ref.ID), Label: f.Value.Name})
		}
	}
	return out, err
}

// browse lists the offerings of the function that category c belongs to.
func browse(l *care.Look, in browseInput, c servicerequest.Category, filters ...filter) (Browse, error) {
	b := Browse{path: c.Home(), query: url.Values{}, page: in.Page}
	places, readErr := hospitals(l)
	all, err := offerings(l)
	if err := cmp.Or(readErr, err); err != nil {
		return b, err
	}
	all = slices.DeleteFunc(all, func(f care.Found[servicerequest.Offering]) bool {
		return f.Value.Stopped || catalogueItem(f.Value.Category) != catalogueItem(c)
	})
	filters = append(filters, filter{"place", "按地点选", in.Place, places, func(o *servicerequest.Offering, v string) bool { return string(o.Org) == v }})
	for _, f := range filters {
		if f.value != "" {
			b.query.Set(f.name, f.value)
		}
	}
	if in.Ticked != "" {
		b.query.Set("ticked", in.Ticked)
	}
	if i := slices.IndexFunc(filters, func(f filter) bool { return f.name == in.Choose }); i >= 0 {
		b.listOptions(filters[i], all)
		return b, nil
	}
	for _, f := range filters {
		button := screen.Button{Label: f.label, Href: b.with("choose", f.name)}
		if f.value != "" {
			button.Label, button.Icon = cmp.Or(care.CodedLabel(f.options, f.value), f.label), "check"
			all = slices.DeleteFunc(all, func(o care.Found[servicerequest.Offering]) bool { return !f.admits(&o.Value, f.value) })
		}
		b.Filters = append(b.Filters, button)
	}
	done, err := doneBefore(l)
	if err != nil {
		return b, err
	}
	sorting.SortStableFunc(all, func(x, y care.Found[servicerequest.Offering]) int { return done[y.Ref.ID].Compare(done[x.Ref.ID]) })
	for _, f := range all {
		b.prices = append(b.prices, f.Value.Fen)
		note := care.CodedLabel(places, string(f.Value.Org))
		b.Tiles = append(b.Tiles, screen.Tile{Label: f.Value.Name, Note: note, Href: "/order/item/" + string(f.Ref.ID)})
		if !done[f.Ref.ID].IsZero() {
			b.Tiles[len(b.Tiles)-1].Icon = "history"
		}
	}
	if c != servicerequest.Checkup {
		b.tick(l, all, splitAt(in.Ticked, ","))
	}
	b.Links = []screen.Button{{Label: "我的检查和体检", Href: "/order/mine"}, {Label: "处方和用药提醒", Href: "/prescription"}}
	if c == servicerequest.Checkup {
		b.Links[1] = screen.Button{Label: "体检报告", Href: "/report?category=exam"}
	}
	return b, nil
}

// tick makes each tile add its test to the order, or take it off. The choice travels in the address, across pages.
func (b *Browse) tick(l *care.Look, all []care.Found[servicerequest.Offering], ticked []string) {
	var tests []servicerequest.Test
	for _, f := range all {
		if slices.Contains(ticked, string(f.Ref.ID)) {
			tests, b.Total = append(tests, f.Value.Test), b.Total+f.Value.Fen
			href := "/order/item/" + string(f.Ref.ID) + tickedQuery(strings.Join(ticked, ","))
			b.Ticked = append(b.Ticked, screen.Button{Label: f.Value.Name, Href: href})
		}
	}
	if b.page > 0 {
		b.query.Set("page", strconv.Itoa(b.page))
	}
	for i, f := range all {
		tile, next := &b.Tiles[i], append(slices.Clone(ticked), string(f.Ref.ID))
		if at := slices.Index(ticked, string(f.Ref.ID)); at >= 0 {
			tile.Icon, tile.Note, tile.Main = "circle-check", "已选，再按一下取消", true
			next = slices.Delete(slices.Clone(ticked), at, at+1)
		} else if len(tests) > 0 && !tests[0].SharesSlot(&f.Value.Test) {
			tile.Note, tile.Closed = "", "不在一处做，请另外约"
		}
		tile.Href = b.with("ticked", strings.Join(next, ","))
	}
	if len(tests) > 0 {
		b.Start = startButton("选好了，下一步", care.Self(l.Actor), "", tests...)
		b.Start.Look = screen.Primary
	}
}

func tickedQuery(ticked string) string {
	if ticked == "" {
		return ""
	}
	return "?ticked=" + url.QueryEscape(ticked)
}

// doneBefore gives when the viewer last had each offering, so that a list can begin with what they repeat. It leaves
// out tests that point to a protected condition, and says nothing to visitors and relatives.
func doneBefore(l *care.Look) (map[care.ID]time.Time, error) {
	if l.Actor.Role != care.Resident || care.Self(l.Actor) != l.Actor.ID {
		return nil, nil
	}
	all, err := ordersOf(l, l.Actor.ID)
	l.Saw(l.Actor.ID, len(all))
	last := map[care.ID]time.Time{}
	for i := range all {
		if s := &all[i].Value; s.Delivered() && care.Nameable(s.Name) != "" && s.Start.After(last[offeringIDOf(&s.Test)]) {
			last[offeringIDOf(&s.Test)] = s.Start
		}
	}
	return last, err
}

func (b *Browse) listOptions(f filter, all []care.Found[servicerequest.Offering]) {
	b.Tiles = []screen.Tile{{Label: "不限", Href: b.with(f.name, "")}}
	for _, option := range f.options {
		if slices.ContainsFunc(all, func(o care.Found[servicerequest.Offering]) bool { return f.admits(&o.Value, option.Code) }) {
			b.Tiles = append(b.Tiles, screen.Tile{Label: option.Label, Href: b.with(f.name, option.Code)})
		}
	}
	b.query.Set("choose", f.name)
}

// summaryOf builds rows from pairs of label and value, without the empty ones.
func summaryOf(pairs ...string) (out screen.Summary) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			out.Rows = append(out.Rows, screen.SummaryRow{Key: pairs[i], Value: pairs[i+1]})
		}
	}
	return out
}

// facts has a row for each test, and their total.
func facts(r protocol.Reader, tests []servicerequest.Test, start time.Time) (screen.Summary, error) {
	org, err := care.ReadOrNone(r, care.OrganisationKind, tests[0].Org)
	var rows []string
	var total care.Fen
	for _, t := range tests {
		rows, total = append(rows, factTest, t.Name), total+t.Fen
	}
	return summaryOf(append(rows, factTime, screen.Stamp(start), "医院", org.Name, factPrice, total.Yuan())...), err
}

// post is a button that runs an action with pairs of field name and value, then opens next.
func post(label, action, next string, fields ...string) screen.Button {
	b := screen.Button{Label: label, Action: "/do/order." + action, Fields: []screen.Hidden{{Name: "next", Value: next}}}
	for i := 0; i < len(fields); i += 2 {
		b.Fields = append(b.Fields, screen.Hidden{Name: fields[i], Value: fields[i+1]})
	}
	return b
}

func startButton(label string, person, decision care.ID, tests ...servicerequest.Test) screen.Button {
	fields := []string{"person", string(person), "offering", string(offeringIDOf(&tests[0])), "decision", string(decision)}
	for _, t := range tests[1:] {
		fields = append(fields, "more", string(offeringIDOf(&t)))
	}
	return post(label, "start", sheetPath+"{about}", fields...)
}

// OfferingPage describes one test or package.
type OfferingPage struct {
	*servicerequest.Offering
	Hospital       care.Organisation
	DepartmentName string
	Tags           []string
	Start          screen.Button
	Last           time.Time // when the viewer last had it
	Open           string    // the address of their open order for it
	ticked         string
}

type offeringInput struct {
	ID     care.ID `json:"id"`
	Ticked string  `json:"ticked,omitempty"` // the list's choice, for the way back
}

// fillHistory says what a resident's own record knows of the offering, within the limits of doneBefore.
func (p *OfferingPage) fillHistory(l *care.Look, id care.ID) error {
	if l.Actor.Role != care.Resident || care.Self(l.Actor) != l.Actor.ID || care.Nameable(p.Name) == "" {
		return nil
	}
	all, err := ordersOf(l, l.Actor.ID)
	if err != nil {
		return err
	}
	l.Saw(l.Actor.ID, len(all))
	for i := range all {
		s := &all[i].Value
		if offeringIDOf(&s.Test) != id {
			continue
		}
		if err := showWithdrawal(l, s); err != nil {
			return err
		}
		if s.Cancellable() {
			p.Open = requestPath(s)
		} else if s.Delivered() && s.Start.After(p.Last) {
			p.Last = s.Start
		}
	}
	return nil
}

// Picture names the drawing beside the preparation.
func (p OfferingPage) Picture() string { return p.Category.Picture() }

// Notes are the paragraphs of the preparation.
func (p OfferingPage) Notes() []string { return splitAt(p.Preparation, "\n") }

// PageTitle is the offering's name.
func (p OfferingPage) PageTitle() string { return p.Name }

// Frame leads back to the list.
func (p OfferingPage) Frame(f *screen.Chrome) { f.Back = p.Category.Home() + tickedQuery(p.ticked) }

func (ports Ports) offeringPage(l *care.Look, in offeringInput) (p OfferingPage, err error) {
	p.ticked = in.Ticked
	if p.Offering, err = offered(l, in.ID); err != nil {
		return p, err
	}
	if p.Category == servicerequest.Checkup {
		p.Tags = []string{care.WordOf(populations, p.Population), care.WordOf(packageTypes, p.Type)}
	}
	p.Start = startButton("预约这一项", care.Self(l.Actor), "", p.Test)
	p.Start.Look = screen.Primary
	if err = p.fillHistory(l, in.ID); err != nil {
		return p, err
	}
	if p.DepartmentName, err = ports.Department(l, p.Department); err != nil {
		return p, err
	}
	p.Hospital, err = care.ReadOrNone(l, care.OrganisationKind, p.Org)
	return p, err
}

type pageInput struct {
	Page int `json:"page,omitzero"`
}

func myOrders(l *care.Look, in pageInput) (screen.Pick, error) {
	out := screen.Pick{Path: "/order/mine", Page: in.Page, None: screen.Empty{Icon: "flask-conical", Title: "没有检查申请"}}
	me := care.Self(l.Actor)
	all, err := ordersOf(l, me)
	if err != nil {
		return out, err
	}
	l.Saw(me, len(all))
	orders, err := requisitions(l, all)
	for _, members := range orders {
		s := leading(members)
		tile := screen.Tile{Label: cmp.Or(s.Name, "检查申请"), Note: s.Mark().Text, Href: requestPath(s)}
		if len(members) > 1 {
			tile.Count = len(members)
		}
		out.All = append(out.All, tile)
	}
	return out, err
}
