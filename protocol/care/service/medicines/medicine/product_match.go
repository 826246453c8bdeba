package medicine

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

const (
	box          = "盒"
	compound     = "复方" // the strength of a product whose list states none
	unrestricted = "1"  // see chart.AntibioticLevels
)

const noUsualDose = "清单和内置内容都没有常用量。开方时不带出用量，没有上限规则的会提示剂量未核对"

// generalLeaflet is for a product that the starter formulary lacks, until its package insert is imported.
var generalLeaflet = chart.Leaflet{For: "请问开药的医生。", How: "按处方上写的用。", Heed: "服药后不舒服，请先停药，再问医生。"}

func (p *productReading) readPack() error {
	if strings.TrimSpace(p.Specification) == "" {
		return protocol.Refuse("part-missing", "请填写规格和包装数量，例如 0.25g*24粒").OnField("specification")
	}
	p.spec = drugspec.Parse(p.Specification)
	if p.Pack != "" {
		pack := drugspec.Parse("*" + p.Pack)
		if pack.Count == 0 || p.spec.Count > 1 && p.spec.Count != pack.Count {
			return protocol.Refuse("pack-missing", "包装数量读不出，或与规格不一致").OnField("pack")
		}
		p.spec.Count, p.spec.Piece = pack.Count, cmp.Or(p.spec.Piece, pack.Piece)
	}
	if p.spec.Count == 0 && starter.FormOf(p.Name).Container() {
		p.spec.Count, p.packAssumed = 1, p.PriceUnit == box
	}
	if p.spec.Count == 1 && starter.FormOf(p.Name).Container() {
		p.spec.Piece = cmp.Or(p.spec.Piece, p.statedContainer(""))
	}
	if p.spec.Count == 0 {
		return protocol.Refuse("pack-missing", "请填写规格和包装数量，例如 0.25g*24粒").OnField("specification")
	}
	if !starter.ConcentrationsAgree(p.Name, p.spec.Strength) {
		return protocol.Refuse("strength-differs", "规格的浓度与名称里的不一致").OnField("specification")
	}
	p.spec.Strength = cmp.Or(p.spec.Strength, compound)
	return nil
}

// statedContainer is the bottle, bag or tube that the row names as its whole pack: in 100片/瓶, or as the unit of its
// price. It is empty for a box. piece is what the pack holds.
func (p *productReading) statedContainer(piece string) string {
	several := p.spec.Count > 1
	for _, cell := range []string{p.Specification, p.Pack, p.Price, p.PriceUnit} {
		cell = normal.Text(cell)
		unit := strings.TrimSpace(cell[strings.LastIndex(cell, "/")+1:])
		inner := several && (starter.SamePiece(unit, piece) || drugspec.PiecesIn(p.Specification, unit) > 0)
		switch {
		case several && unit == box:
			return ""
		case chart.IsContainer(unit) && !inner:
			return unit
		}
	}
	return ""
}

// readPackUnit changes an existing entry only if the row names another container.
func (p *productReading) readPackUnit() error {
	e := &p.entry
	stated, now := p.statedContainer(e.Piece), chart.PackUnitOf(e.PackUnit, false, e.Pack, e.Piece)
	if unit := cmp.Or(stated, now); p.before == nil || unit != now {
		e.PackUnit = unit
	}
	return nil
}

func (p *productReading) describeMedicine() error {
	if !starter.StatesForm(p.Name, p.Form) {
		p.unsure("form", "剂型与名称不一致，按名称取剂型和用法。名称不全的，请把剂型写进名称")
	}
	found, err := p.startFromExisting(p.spec.Strength, p.spec.Count)
	if err != nil {
		return err
	}
	if found {
		return nil
	}
	if p.packAssumed {
		p.unsure("specification", "没有写每盒数量，按每盒 1 支（瓶）计，请核对")
	}
	if err := p.match(); err != nil {
		return err
	}
	g, form := p.generic, starter.FormOf(p.Name)
	if g == nil {
		if g, err = p.ownGeneric(form); err != nil {
			return err
		}
	} else if form.Code == "" {
		form = starter.FormOf(g.Names[0])
	}
	p.describe(g, form.Code)
	e := &p.entry
	if p.Usual != "" {
		if e.Usual, e.Unit = starter.ParseDose(p.Usual); e.Unit == "" {
			return protocol.Refuse("usual-unit", "一次用量请带上单位，例如 0.5g 或 2片").OnField("usual")
		}
	}
	if e.Unit == "" {
		e.Unit = p.unitOfStrength(form)
	}
	if antibiotic(g.Ingredients) && len(g.Routes) == 0 && !e.injectable() { // the skin test depends on it
		return protocol.Refuse("route-unknown", "这是抗菌药，请加一列“给药途径”并填写").OnField("routes")
	}
	if antibiotic(g.Ingredients) && (len(g.Routes) == 0 || !slices.Contains(localRoutes, g.Routes[0])) {
		if e.Antibiotic = unrestricted; p.generic == nil && p.Antibiotic == "" {
			return protocol.Refuse("antibiotic-unknown", "这是抗菌药，请加一列“抗菌药级别”并填写").OnField("antibiotic")
		}
	}
	return p.measure(g, form)
}

func antibiotic(name string) bool {
	return clinical.DrugSet{"J01", "J02"}.Contains(tables().Resolve(name, nil, "")...)
}

func (p *productReading) describe(g *starter.Generic, form string) {
	e := &p.entry
	e.Generic, e.Form, e.Ingredients, e.Counted = p.Name, form, g.Ingredients, g.Counted
	e.Usual, e.Unit, e.Often, e.Routes = g.Dose, g.Unit, g.Often, g.Routes
	e.For, e.How, e.Heed = g.Leaflet.For, g.Leaflet.How, g.Leaflet.Heed
}

// ownGeneric stands in for the starter formulary where the name gives the substances. Without the row's dose it has none.
func (p *productReading) ownGeneric(form starter.Form) (*starter.Generic, error) {
	name := starter.Stem(p.Name)
	codes := tables().Lookup(name)
	unknownPatent := len(codes) == 0 && strings.Contains(p.Approval, "Z")
	switch {
	case form.Code == "":
		return nil, protocol.Refuse("form-unknown", "名称里看不出剂型。请写带剂型的通用名；饮片请用饮片清单导入").OnField("name")
	case unknownPatent:
		p.unsure("name", "系统不知道这种中成药的成分，过敏和相互作用不能核对")
	case len(codes) == 0:
		return nil, protocol.Refuse("ingredient-unknown", "从名称认不出成分。请检查写法；写法没错，请在药品目录里单独登记").OnField("name")
	}
	if p.Usual == "" {
		p.unsure("name", noUsualDose)
	}
	routes := p.Routes
	if routes == nil && form.Swallowed(p.Name) {
		routes = []string{"1"}
	}
	return &starter.Generic{Usage: starter.Usage{Routes: routes}, Ingredients: name, Leaflet: generalLeaflet}, nil
}

// unitOfStrength is what a product without a usual dose is dosed in: the weight or units of its one substance, else its
// volume, else its pieces.
func (p *productReading) unitOfStrength(form starter.Form) string {
	units := []string{"ml"}
	if len(tables().Lookup(p.entry.Ingredients)) == 1 && !strings.Contains(p.Approval, "Z") {
		units = []string{"mg", "IU", "ml"}
	}
	for _, unit := range units {
		if each, _, _ := starter.Content(form, p.spec, unit); each != "" {
			return unit
		}
	}
	return cmp.Or(p.spec.Piece, form.Piece)
}

// measure works out what a piece holds, and whether the generic's dose suits this strength.
func (p *productReading) measure(g *starter.Generic, form starter.Form) error {
	e, sure := &p.entry, false
	e.Strength, e.Pack = p.spec.Strength, p.spec.Count
	if e.injectable() && largeVolume(e.Strength) { // no ampoule: the formulary knows a bag from a bottle
		form.Piece = cmp.Or(drugspec.Parse(g.Specification).Piece, "瓶")
	}
	if e.Each, e.Piece, sure = starter.Content(form, p.spec, e.Unit); e.Each == "" {
		if e.Usual == "" {
			return protocol.Refuse("content-unknown", "从规格读不出每片（支、袋）的含量，请写明，例如 0.25g*24粒").OnField("specification")
		}
		const words = "从规格算不出一次 %s%s 是多少。请写明每片（支、袋）的含量，或在“一次用量”列另填用量"
		return protocol.Refuse("content-unknown", words, string(e.Usual), e.Unit).OnField("specification")
	}
	m := chart.Medicine{Form: e.Form, Strength: e.Strength, Each: e.Each, Unit: e.Unit, Piece: e.Piece}
	borrowed := p.Usual == "" && e.Usual != ""
	otherStrength := borrowed && !g.HoldsFor(p.Name, e.Strength)
	strongerAmpoule := borrowed && injected(e.Routes) && g.Concentrated(p.Name, e.Strength)
	switch {
	case otherStrength && injected(e.Routes):
		e.Usual, e.Most = "", "" // they are those of another concentration
		p.unsure("specification", "浓度与基础目录不同或没有写，导入后没有常用量，开方时不核对剂量")
	case otherStrength, strongerAmpoule:
		p.unsure("specification", "规格与基础目录不同，常用量可能不适用，请核对")
	case borrowed && !g.Suits(&m):
		p.unsure("specification", "规格与成人常用量不相称，可能是儿童或其他用途的规格。用量不对的，请加一列“一次用量”并填写")
	case e.Usual != "" && !starter.Measurable(&m, e.Usual):
		p.unsure("specification", "常用量不是这个规格的几个整片（支），请核对规格和用量")
	case !sure:
		p.unsure("specification", "规格有不止一种读法，请核对每片（支、瓶）的含量")
	}
	return nil
}

func largeVolume(strength string) bool {
	const minInfusionMl = 100
	amounts, _ := drugspec.Amounts(strength)
	return slices.ContainsFunc(amounts, func(a drugspec.Amount) bool { return a.Unit == "ml" && a.Value >= minInfusionMl })
}

func (p *productReading) describeHerb() error {
	found, err := p.startFromExisting("", 0)
	if err != nil {
		return err
	}
	if found {
		return nil
	}
	if err := p.match(); err != nil {
		return err
	}
	g := p.generic
	if g == nil {
		if p.Usual == "" {
			p.unsure("name", noUsualDose)
		}
		if len(tables().Ingredient(p.Name)) == 0 {
			p.unsure("name", "系统不认识这味饮片，配伍禁忌和用量上限不能核对")
		}
		g = &starter.Generic{Usage: starter.Usage{Unit: "g"}, Leaflet: chart.Leaflet{For: generalLeaflet.For}}
	}
	p.describe(g, chart.FormHerb)
	return nil
}
