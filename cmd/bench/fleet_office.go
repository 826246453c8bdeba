package main

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/codec/table"
)

// countyOffice is the county's staff at the portal. It counts the forms that they send, sign-ins included.
type countyOffice struct {
	ctx    context.Context
	portal string
	staff  map[string]*formclient.Browser
	forms  int
}

func (o *countyOffice) close() {
	for _, b := range o.staff {
		b.Close()
	}
}

// signIn also changes the first password.
func (o *countyOffice) signIn(login string) error {
	b, err := formclient.NewBrowser(o.portal)
	if err != nil {
		return err
	}
	o.staff[login], o.forms = b, o.forms+2
	return b.EnterStaff(o.ctx, login, pass, ownPass)
}

// awaitSeeds returns when the leader has written the demonstration's first records.
func awaitSeeds(ctx context.Context, g *testcluster.Group) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for {
		leader, err := g.Leader(ctx)
		if err != nil {
			return err
		}
		if s, err := formclient.Ask[nodeapi.Status](ctx, leader.Door, "/status"); err == nil && s.Leader && !s.Seeding {
			return protocol.Pause(ctx, time.Second) // for the followers
		}
		if err := protocol.Pause(ctx, 500*time.Millisecond); err != nil {
			return fmt.Errorf("the county's first records are not all written: %w", err)
		}
	}
}

// send submits a form as the page fills it in.
func (o *countyOffice) send(login string, p *formclient.Page, action, want string) (*formclient.Page, error) {
	f, err := p.Form(action)
	if err != nil {
		return nil, err
	}
	o.forms++
	if p, err = o.staff[login].Submit(o.ctx, f, nil); err == nil && (p.OK() != nil || !p.Says(want)) {
		err = fmt.Errorf("%s: want %q, got %s", action, want, p.Short())
	}
	return p, err
}

func (o *countyOffice) press(login, address, action, want string) (*formclient.Page, error) {
	p, err := o.staff[login].Open(o.ctx, address)
	if err != nil {
		return nil, err
	}
	return o.send(login, p, action, want)
}

func stationWorkbook(sites []protocol.Site) ([]byte, error) {
	departments := []string{"c1-03", "c1-03.04", "c1-04", "c1-05.01", "c2-02", "c2-50"}
	rows := []table.Row{{Cells: strings.Fields("站点编号 卫生站名称 工号 姓名 联系电话 资格证号 资格取得日期 执业证号 执业注册日期 份额科室 份额")}}
	for i, site := range sites {
		s := string(site)
		cells := []string{s, "示例卫生站" + s, "d" + s, "示例村医", "13800000911", "Z-" + s, "2015-09-01", "R-" + s, "2016-03-01"}
		if i < 30*len(departments) { // a department gives out 80 %, and the demonstration's stations have 50
			cells = append(cells, departments[i%len(departments)], "1")
		}
		rows = append(rows, table.Row{Cells: cells})
	}
	return table.Encode(table.Sheet{Name: "开站名册", Rows: rows})
}

var joinCommand = regexp.MustCompile(`xyctl join "([^"]+)"`)

// rollOut takes a workbook through every approval, and gives the enrolment codes.
func (o *countyOffice) rollOut(sites []protocol.Site) (codes []string, err error) {
	workbook, err := stationWorkbook(sites)
	if err != nil {
		return nil, err
	}
	operator := o.staff["operator"]
	p, err := operator.Open(o.ctx, onboarding.Path)
	if err != nil {
		return nil, err
	}
	f, err := p.Form("/roll/stations")
	if err != nil {
		return nil, err
	}
	o.forms++
	if p, err = operator.SubmitFile(o.ctx, f, nil, "list", workbook); err != nil {
		return nil, err
	}
	all := fmt.Sprintf("已办好 %d 项", len(sites))
	if p, err = o.send("operator", p, "/roll/stations/open", all); err != nil {
		return nil, err
	}
	link, err := p.Link(onboarding.Path + "/")
	if err != nil {
		return nil, err
	}
	batch := strings.TrimPrefix(link.Href, onboarding.Path+"/")
	for _, step := range [][3]string{
		{"security", "roles", all}, {"supervisor", "papers", all}, {"scheduler", "quotas", "已办好"}, {"operator", "codes", all},
	} {
		if p, err = o.press(step[0], link.Href, "/roll/stations/"+batch+"/"+step[1], step[2]); err != nil {
			return nil, err
		}
	}
	for _, m := range joinCommand.FindAllStringSubmatch(p.Text, -1) {
		codes = append(codes, m[1])
	}
	if len(codes) != len(sites) {
		return nil, fmt.Errorf("the sheet has %d codes for %d stations", len(codes), len(sites))
	}
	return codes, nil
}

// register gives each site the records that the fleet page reads: an organisation, and an admission, which needs a terminal.
func (o *countyOffice) register(sites []protocol.Site) error {
	operator := o.staff["operator"]
	var forms []*formclient.Form
	for _, at := range [][2]string{
		{"/catalogue/places/new", "/do/catalogue.organisation"},
		{"/catalogue/terminals/new", "/do/catalogue.terminal"},
		{"/stations/v01", "/stations/code"},
	} {
		p, err := operator.Open(o.ctx, at[0])
		if err != nil {
			return err
		}
		f, err := p.Form(at[1])
		if err != nil {
			return err
		}
		forms = append(forms, f)
	}
	const cheapPage = "/stations/v01" // the lists that these forms lead to grow with every station
	return inParallel(len(sites), 16, func(i int) error {
		s := string(sites[i])
		for n, values := range []map[string]string{
			{"id": s, "name": "示例卫生站" + s, "type": "village", "site": s, "next": cheapPage},
			{"id": s, "name": s, "site": s, "organisation": s, "owner": care.OwnerPrimaryCare, "theme": "xiangyi", "next": cheapPage},
			{"site": s},
		} {
			p, err := operator.Submit(o.ctx, forms[n], values)
			if err == nil {
				err = p.OK()
			}
			if err != nil {
				return fmt.Errorf("register %s: %w", s, err)
			}
		}
		return nil
	})
}
