package setup

import (
	"fmt"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// content is material that only the county can supply. Patients can be seen without it, but docs/conformance.md
// counts its clauses as met only with it.
type content struct {
	step  // without done
	count counter
}

type counter func(protocol.Reader) (supply, error)

// supply is how much of one content the county has.
type supply struct {
	have int
	of   int // how many records need it; zero: it has no natural end, and one is the least
}

func (s supply) complete() bool { return s.have >= max(s.of, 1) }

func (s supply) String() string {
	if s.of == 0 {
		return strconv.Itoa(s.have)
	}
	return fmt.Sprintf("%d / %d", s.have, s.of)
}

func (count counter) complete(r protocol.Reader) (bool, error) {
	s, err := count(r)
	return s.complete(), err
}

type contents []content

func allContents(from Sources) contents {
	return contents{
		{count: countedBy(from.ReviewedLectures), step: step{
			title: "健康讲座视频",
			how:   "批量上传本县认可的专业讲座，由另一人审核发布；内置示例不计",
			who:   "县乡医生、质控督导",
			path:  "/lecture/folder",
		}},
		{count: packageInserts(from.BuiltInLeaflet), step: step{
			title: "药品说明书",
			how:   "按说明书导入每种药的禁忌和患者用药说明，由另一名药师启用；仍用内置说明的不计，饮片不需要",
			who:   "药师",
			path:  "/roll/inserts",
			only:  care.Pharmacist,
		}},
		{count: directions, step: step{
			title: "院内路线",
			how:   "为每家医院和卫生院填写门诊、收费、检验、影像、药房和取报告的路线；没有的环节写明去处",
			who:   "排班员",
			path:  "/triage/routes",
		}},
		{count: countedBy(from.ReviewedArticles), step: step{
			title: "健康咨询文章",
			how:   "导入本县的文章，或在“健康知识库”里审核内置文章；未经审核的不计",
			who:   "县乡医生、药师",
			path:  "/advice/upload",
		}},
		{count: offerings, step: step{
			title: "检查体检项目和注意事项",
			how:   "录入可以自助申请的检查和体检套餐，写明检查前的准备",
			who:   "县乡医生",
			path:  "/order/catalogue",
		}},
	}
}

func (all contents) table(l *care.Look) (table screen.Table, missing int, _ error) {
	table = screen.Table{Caption: "本县提供的内容", Columns: []screen.Column{
		{Label: "所需内容"}, {Label: "办理方法"}, {Label: "负责角色"}, {Label: "已有数量", Numeric: true}, {Label: "完成情况"},
	}}
	for _, c := range all {
		supplied, err := c.count(l)
		if err != nil {
			return table, 0, fmt.Errorf("count the content of %s: %w", c.path, err)
		}
		mark := screen.Mark{Kind: screen.Good, Text: "已有内容"}
		if !supplied.complete() {
			mark = screen.Mark{Kind: screen.Warn, Text: "尚缺内容"}
			missing++
		}
		cells := []screen.Cell{c.link(l), {Text: c.how}, {Text: c.who}, {Text: supplied.String()}, {Mark: &mark}}
		table.Rows = append(table.Rows, screen.Row{Cells: cells})
	}
	return table, missing, nil
}

func countMatching[T any](c care.Collection[T], q protocol.Query, match func(T) bool) counter {
	return func(r protocol.Reader) (s supply, _ error) {
		found, err := care.All(r, c, q)
		for _, f := range found {
			if match(f.Value) {
				s.have++
			}
		}
		return s, err
	}
}

var offerings = countMatching(
	servicerequest.OfferingKind, servicerequest.AllOfferings,
	func(o servicerequest.Offering) bool { return !o.Stopped },
)

// countedBy takes the count from the service that owns the content.
func countedBy(count func(protocol.Reader) (int, error)) counter {
	return func(r protocol.Reader) (s supply, err error) {
		if count != nil {
			s.have, err = count(r)
		}
		return s, err
	}
}

// packageInserts leaves out herbs, which have none.
func packageInserts(builtIn func(chart.Leaflet) bool) counter {
	return func(r protocol.Reader) (s supply, _ error) {
		_, err := search(r, chart.MedicineKind, func(_ care.ID, m chart.Medicine) (bool, error) {
			if m.Herb() || !m.Usable(r.Now()) {
				return false, nil
			}
			s.of++
			if builtIn != nil && !builtIn(m.Leaflet) {
				s.have++
			}
			return false, nil
		})
		return s, err
	}
}

// stagesWithAPlace are those of a care path that a patient has to find in a hospital.
var stagesWithAPlace = []parts.CareStage{
	parts.StageClinic, parts.StageCashier, parts.StageLaboratory, parts.StageImaging, parts.StagePharmacy, parts.StageReports,
}

func directions(r protocol.Reader) (s supply, _ error) {
	_, err := search(r, care.OrganisationKind, func(id care.ID, o care.Organisation) (bool, error) {
		if !o.IsCampus() {
			return false, nil
		}
		for _, stage := range stagesWithAPlace {
			way, err := care.ReadOrNone(r, wayfinding.RouteKind, wayfinding.RouteRef(id, stage).ID)
			if err != nil {
				return false, err
			}
			s.of++
			if way.Route != "" {
				s.have++
			}
		}
		return false, nil
	})
	return s, err
}
