package triage

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

const maxRouteText = 200 // characters

// stage describes a stage of the care path.
type stage struct {
	id         parts.CareStage
	name, note string
	path       string // where it leads before it has a step; without one, it appears only with a step
}

var stages = []stage{
	{parts.StageBooking, "预约挂号", "", "/appointment/departments/"},
	{parts.StageClinic, "到科室看病", "带身份证、医保卡和正在吃的药，提前 15 分钟到。", "/appointment/mine"},
	{parts.StageCashier, "缴纳费用", "带医保卡，留好收据。", "/payment"},
	{parts.StageLaboratory, "抽血化验", "要求空腹的，8 小时内不吃东西。降糖药怎么用，先问医生。", ""},
	{parts.StageImaging, "拍片或彩超", "取下金属物品。可能怀孕的，先告诉医生。", ""},
	{parts.StagePharmacy, "到药房取药", "带上取药码，核对姓名和用法。", "/prescription"},
	{parts.StageReports, "看报告、打印", "村卫生站的自助机也能打印。", "/report"},
}

func stageOf(id parts.CareStage) stage {
	if i := slices.IndexFunc(stages, func(s stage) bool { return s.id == id }); i >= 0 {
		return stages[i]
	}
	return stage{}
}

// hasPlace is false for booking, which is done online.
func (s stage) hasPlace() bool { return s.note != "" }

// RouteInput sets a route.
type RouteInput struct {
	Org   care.ID         `json:"org"`
	Stage parts.CareStage `json:"stage"`
	Route string          `json:"route,omitempty"`
	Note  string          `json:"note,omitempty"`
}

// Check implements care.Checked.
func (in RouteInput) Check() error {
	for _, f := range hidden("route", in.Route, "note", in.Note) {
		if utf8.RuneCountInString(f.Value) > maxRouteText {
			return protocol.Refuse("text-long", "请写在 200 字以内").OnField(f.Name)
		}
	}
	return nil
}

func (in RouteInput) read(r protocol.Reader) (route wayfinding.Route, org care.Organisation, err error) {
	org, err = care.ReadOrNone(r, care.OrganisationKind, in.Org)
	if err == nil && (org.Name == "" || !stageOf(in.Stage).hasPlace()) {
		err = protocol.Refuse("not-found", "没有这个机构或环节").Offer("/triage/routes")
	}
	if err == nil {
		route, err = care.ReadOrNone(r, wayfinding.RouteKind, wayfinding.RouteRef(in.Org, in.Stage).ID)
	}
	return route, org, err
}

func setRoute(d *care.Deed, in RouteInput) error {
	route, _, err := in.read(d)
	if err != nil {
		return err
	}
	route.Route, route.Note = strings.TrimSpace(in.Route), strings.TrimSpace(in.Note)
	draft := protocol.Draft{Ref: wayfinding.RouteRef(in.Org, in.Stage), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err = care.Write(d, wayfinding.RouteKind, draft, &route)
	return err
}

// routesPage lists the routes of the hospitals and township centres within the user's reach.
func routesPage(l *care.Look, _ struct{}) (out []screen.Summary, err error) {
	orgs, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	for i := range orgs {
		if !orgs[i].Value.IsCampus() || !care.ReachHere(l).Has(orgs[i].Ref.ID) {
			continue
		}
		summary, org := screen.Summary{Title: orgs[i].Value.Name}, orgs[i].Ref.ID
		for _, s := range stages {
			route, err := care.ReadOrNone(l, wayfinding.RouteKind, wayfinding.RouteRef(org, s.id).ID)
			if err != nil {
				return nil, err
			}
			if s.hasPlace() {
				summary.Rows = append(summary.Rows, screen.SummaryRow{
					Key: s.name, Value: cmp.Or(route.Route, "尚未填写路线"), Href: "/triage/routes/" + string(org) + "/" + string(s.id),
				})
			}
		}
		out = append(out, summary)
	}
	return out, err
}

// RoutePage is the form for one route.
type RoutePage struct {
	Org, Stage string
	Hidden     []screen.Hidden
	Fields     []screen.Field
}

func routePage(l *care.Look, in RouteInput) (RoutePage, error) {
	route, org, err := in.read(l)
	s := stageOf(in.Stage)
	return RoutePage{
		Org:    org.Name,
		Stage:  s.name,
		Hidden: hidden("org", string(in.Org), "stage", string(in.Stage), "next", "/triage/routes"),
		Fields: []screen.Field{
			{Name: "route", Type: "textarea", Label: "怎么走", Hint: "一行写一步。各科室的位置在科室设置里填写。", Value: route.Route, Optional: true},
			{Name: "note", Type: "textarea", Label: "注意事项，不填则用下面这句", Hint: s.note, Value: route.Note, Optional: true},
		},
	}, err
}

// SampleRoutes are those of the demonstration's hospital.
func SampleRoutes() []RouteInput {
	return []RouteInput{
		{Org: "c1", Stage: parts.StageClinic, Route: "进正门直走到门诊楼，电梯在右手边"},
		{Org: "c1", Stage: parts.StageCashier, Route: "门诊楼一楼大厅左侧"},
		{Org: "c1", Stage: parts.StageLaboratory, Route: "门诊楼二楼，出电梯左转"},
		{Org: "c1", Stage: parts.StageImaging, Route: "穿过门诊楼后门，医技楼一楼"},
		{Org: "c1", Stage: parts.StagePharmacy, Route: "门诊楼一楼，收费处对面"},
		{Org: "c1", Stage: parts.StageReports, Route: "门诊楼一楼，服务台旁的自助机"},
	}
}
