package medicine

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/pinyin"
)

// Product is a row of a hospital's drug list or herb list. The starter formulary supplies what the row leaves out.
type Product struct {
	Herb          bool   `json:"herb,omitzero"`
	Name          string `json:"name"`
	Specification string `json:"specification,omitempty"`
	Form          string `json:"form,omitempty"` // only compared with the name
	Pack          string `json:"pack,omitempty"` // 24 or 24粒/盒, where the specification lacks it
	Maker         string `json:"maker,omitempty"`
	Price         string `json:"price"`               // yuan
	PriceUnit     string `json:"priceUnit,omitempty"` // 盒, 支, 10g; empty: a pack
	Approval      string `json:"approval,omitempty"`
	Trade         string `json:"trade,omitempty"`
	InsuranceCode string `json:"insuranceCode,omitempty"`

	Usual      string   `json:"usual,omitempty"` // with its unit
	Often      string   `json:"often,omitempty"`
	Routes     []string `json:"routes,omitempty"`
	Antibiotic string   `json:"antibiotic,omitempty"`
	Supply     string   `json:"supply,omitempty"`
	For        string   `json:"for,omitempty"`
}

// productReading is a Product while it becomes an Entry.
type productReading struct {
	Product
	reader      protocol.Reader
	spec        drugspec.Spec
	packAssumed bool             // the row prices a box, and does not say how many it holds
	generic     *starter.Generic // nil: the starter formulary has none
	approximate bool             // generic has another name, salt or form
	entry       Entry
	before      *chart.Medicine     // the entry or draft that it changes; nil: it is new
	doubts      []*protocol.Refusal // the gravest first
}

func keeperView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty}
}

// importers include the operator, who brings the county's other files. A row is only a draft until a pharmacist who did
// not import it has accepted it.
var importers = []care.Role{care.Pharmacist, care.Operator}

func importProduct() care.Action {
	a := care.Action{
		Name: "medicine.import-product", Title: "导入药品清单", Roles: importers,
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}
	return care.Do(a, func(d *care.Deed, in Product) error {
		if d.Actor.Role == care.Pharmacist {
			if err := care.QualifiedPharmacist(d, d.Actor.ID, d.Now()); err != nil {
				return err
			}
		}
		p, err := readProduct(d, in)
		if err != nil {
			return err
		}
		if p.unchanged() {
			return nil
		}
		note := ""
		if p.doubts != nil {
			note = p.doubts[0].Words
		}
		return propose(d, &p.entry, note)
	})
}

func previewProduct() care.View {
	v := keeperView("medicine.preview-product")
	v.Roles = importers
	return care.Show(v, func(l *care.Look, in Product) (chart.RowPreview, error) {
		p, err := readProduct(l, in)
		if err != nil {
			return chart.RowPreview{}, err
		}
		m := p.entry.content(chart.Medicine{})
		out := chart.RowPreview{Unchanged: p.unchanged(), Reading: outline(&m)}
		if p.generic != nil && p.generic.Names[0] != m.Generic {
			out.Reading = append([]string{"≈ " + p.generic.Names[0]}, out.Reading...)
		}
		if m.InsuranceCode != "" {
			out.Reading = append(out.Reading, m.InsuranceCode)
		}
		if p.before != nil {
			out.Reading = append(out.Reading, "更正已有药品，原价", price(p.before))
		}
		if p.doubts != nil {
			out.Doubt = p.doubts[0]
			for _, doubt := range p.doubts[1:] { // one tick confirms them all
				out.Reading = append(out.Reading, doubt.Words)
			}
		}
		return out, nil
	})
}

func readProduct(r protocol.Reader, in Product) (*productReading, error) {
	if in.Name = drugspec.CleanName(in.Name); pinyin.Normal(starter.Bare(in.Name)) == "" {
		return nil, protocol.Refuse("part-missing", "请填写通用名").OnField("name")
	}
	p := &productReading{Product: in, reader: r}
	steps := []func() error{p.readPack, p.describeMedicine, p.readPackUnit, p.readPrice, p.applyCells, p.check}
	if in.Herb {
		steps = []func() error{p.describeHerb, p.readHerbPrice, p.applyCells, p.check}
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return nil, err
		}
	}
	p.compareWithUsualPrice()
	p.readInsuranceCode()
	p.doubtName()
	return p, nil
}

// unsure adds a doubt. The steps raise those about the medicine and its dose before those about the price.
func (p *productReading) unsure(field, words string) {
	p.doubts = append(p.doubts, protocol.Refuse("unsure", words).OnField(field))
}

// existing finds the catalogue's entry or waiting draft for the product, whatever ID its writer gave it.
func (p *productReading) existing(strength string, pack int) (care.ID, *chart.Medicine, error) {
	id := productID(p.Name, strength, pack, p.Maker)
	found, err := care.All(p.reader, chart.MedicineKind, chart.MedicineQuery(starter.Bare(p.Name)))
	if err != nil {
		return "", nil, err
	}
	same := func(m *chart.Medicine) bool {
		if chart.ProductKey(drugspec.CleanName(m.Generic)) != chart.ProductKey(p.Name) || m.Herb() != p.Herb {
			return false
		}
		// A formula names a herb without its maker, so a second maker would make the name ambiguous.
		sameMaker := p.Herb || chart.ProductKey(m.Maker) == chart.ProductKey(p.Maker)
		return sameMaker && m.HasSpecification(strength+"*"+strconv.Itoa(pack))
	}
	for i := range found {
		if m := &found[i].Value; same(m) {
			if id = found[i].Ref.ID; m.Withdrawn == nil {
				break
			}
		}
	}
	m, err := latest(p.reader, id)
	return id, m, err
}

// latest is an entry's waiting draft, else the entry, else nil. An import never brings a withdrawn entry back.
func latest(r protocol.Reader, id care.ID) (*chart.Medicine, error) {
	draft, err := care.ReadOrNone(r, DraftKind, id)
	if err != nil {
		return nil, err
	}
	m, found, err := chart.FindMedicine(r, id)
	switch {
	case err != nil:
		return nil, err
	case m.Withdrawn != nil:
		return nil, protocol.Refuse("withdrawn", "这种药已停用。要重新启用，请在药品详情里更正").OnField("name")
	case draft.State == waiting:
		return &draft.Medicine, nil
	case found:
		return &m, nil
	}
	return nil, nil
}

// startFromExisting reports whether the catalogue has the product. A list then leaves its clinical content alone.
func (p *productReading) startFromExisting(strength string, pack int) (found bool, err error) {
	p.entry.ID, p.before, err = p.existing(strength, pack)
	if p.before != nil {
		p.entry = entryOf(p.entry.ID, p.before)
	}
	return p.before != nil, err
}

// applyCells lays the row's own cells over the entry.
func (p *productReading) applyCells() error {
	e := &p.entry
	e.Maker, e.Trade, e.For = cmp.Or(p.Maker, e.Maker), cmp.Or(p.Trade, e.Trade), cmp.Or(p.For, e.For)
	e.Often, e.Antibiotic = cmp.Or(p.Often, e.Often), cmp.Or(p.Antibiotic, e.Antibiotic)
	e.Supply = cmp.Or(p.Supply, e.Supply)
	if p.Approval != "" {
		e.Approval = approvalPrefix + strings.TrimPrefix(p.Approval, approvalPrefix)
	}
	if p.Routes != nil {
		e.Routes = p.Routes
	}
	if p.Usual == "" {
		return nil
	}
	dose, unit := starter.ParseDose(p.Usual)
	if p.Herb {
		unit = cmp.Or(unit, "g")
	}
	if dose == "" || unit != e.Unit {
		return protocol.Refuse("usual-unit", "一次用量请写一个数，带上单位 %s", e.Unit).OnField("usual")
	}
	e.Usual = dose
	return nil
}

func (p *productReading) readInsuranceCode() {
	code := strings.ToUpper(strings.Join(strings.Fields(p.InsuranceCode), ""))
	switch {
	case chart.InsuranceCodeShape.MatchString(code):
		p.entry.InsuranceCode = code
	case code != "":
		p.unsure("insuranceCode", "这不是国家医保药品编码的格式，编码不保存，以后在“医保对码”里补")
	}
}

// productColumns are the list's columns behind the fields of an Entry.
var productColumns = map[string]string{
	"generic": "name", "form": "name", "ingredients": "name", "strength": "specification", "each": "specification",
}

func (p *productReading) check() error {
	err := p.entry.Check()
	if no, refused := protocol.AsRefusal(err); refused {
		return no.OnField(cmp.Or(productColumns[no.Field], no.Field))
	}
	return err
}

func (p *productReading) unchanged() bool {
	if p.before == nil {
		return false
	}
	after := p.entry.content(*p.before)
	return !slices.ContainsFunc(facts, func(f fact) bool { return f.of(p.before) != f.of(&after) })
}

// match finds the starter generic, which the reviewer of the draft checks.
func (p *productReading) match() error {
	g, exact := starter.Match(p.Name, p.Trade, p.spec.Strength)
	if g == nil || g.Herb != p.Herb {
		return nil
	}
	a, err := care.ReadOrNone(p.reader, starterKind, starterRef.ID)
	if err != nil {
		return err
	}
	if a.declined(g) && p.Usual == "" {
		p.unsure("name", "本县以前没有批准这个品种的内置用法，请核对")
	}
	p.generic, p.approximate = g, !exact
	return nil
}

// doubtName comes after all other doubts. It is the commonest, and would hide them.
func (p *productReading) doubtName() {
	if p.approximate {
		p.unsure("name", "名称与基础目录不完全相同，按相近品种取用法，请核对")
	}
}
