package medicine

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/pinyin"
)

// Entry is a medicine as a pharmacist writes it, in a form or a line of a spreadsheet. Entering one that is there corrects it.
type Entry struct {
	ID          care.ID          `json:"id"` // empty: derived from name, strength, pack and maker
	Generic     string           `json:"generic"`
	Trade       string           `json:"trade,omitzero"`
	Form        string           `json:"form"`
	Strength    string           `json:"strength"`
	Unit        string           `json:"unit"`
	Piece       string           `json:"piece"`
	Each        protocol.Decimal `json:"each"`
	Pack        int              `json:"pack"`
	Approval    string           `json:"approval"`
	Maker       string           `json:"maker,omitzero"`
	Ingredients string           `json:"ingredients"` // their names, with a mark between
	Group       string           `json:"group,omitzero" form:"code"`
	Special     string           `json:"special,omitzero"`
	Antibiotic  string           `json:"antibiotic,omitzero"`
	SkinTest    bool             `json:"skinTest,omitzero"`
	Routes      []string         `json:"routes"`
	Usual       protocol.Decimal `json:"usual"`
	Often       string           `json:"often"`
	Most        protocol.Decimal `json:"most,omitzero"`
	Price       string           `json:"price"` // in yuan; of a herb for a gram, unless it ends in /10g or /kg
	For         string           `json:"for"`
	How         string           `json:"how"`
	Heed        string           `json:"heed"`
	Split       string           `json:"split,omitzero"`
	Supply      string           `json:"supply,omitzero"`
	Loosened    string           `json:"loosened,omitzero"`
	Handling    string           `json:"handling,omitzero"`
	Counted     string           `json:"counted,omitzero"` // the weight of a herb's piece: 3g/片
	PackUnit    string           `json:"packUnit,omitzero"`

	InsuranceCode string `json:"-"` // only a list sets it; empty keeps the entry's

	UsualConfirmed protocol.Decimal `json:"usualConfirmed,omitzero"` // see care.NeedsConfirmation
}

var (
	approval = regexp.MustCompile(`^\x{56fd}\x{836f}\x{51c6}\x{5b57}[HZSJTBF][CJ]?\d{8}$`) // 国药准字
	class    = regexp.MustCompile(`^[A-V]\d{2}([A-Z]([A-Z](\d{2})?)?)?$`)
	marks    = regexp.MustCompile(`[\n,，、;；+＋/]+`)
	counted  = regexp.MustCompile(`^([1-9]\d?(?:\.\d)?|0\.[1-9])[g\x{514b}]/(\p{Han})$`) // U+514B is 克
	plainID  = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]{1,31}$`)
)

// Check implements care.Checked.
func (in Entry) Check() error {
	in.fillHerb()
	for _, must := range []struct{ field, text, words string }{
		{"generic", in.Generic, "请填写通用名"}, {"strength", in.Strength, "请填写规格，例如 0.5g"}, {"unit", in.Unit, "请填写剂量单位，例如 mg"}, {"piece", in.Piece, "请填写服用的单位，例如 片"},
		{"for", in.For, "请写一句这种药治什么"}, {"how", in.How, "请写一句怎么用"}, {"heed", in.Heed, "请写一句要注意什么"},
	} {
		if strings.TrimSpace(must.text) == "" {
			return protocol.Refuse("part-missing", must.words).OnField(must.field)
		}
	}
	known := func(list []care.Coded, code string) bool {
		return slices.ContainsFunc(list, func(c care.Coded) bool { return c.Code == code })
	}
	often := slices.ContainsFunc(chart.Frequencies, func(f chart.Frequency) bool { return f.Code == in.Often })
	_, _, priced := in.price()
	positive := func(d protocol.Decimal) bool { n, ok := d.Float(); return ok && n > 0 }
	switch {
	case in.id() != "" && !plainID.MatchString(string(in.id())):
		return protocol.Refuse("id-form", "编号由 2 到 32 个小写字母、数字、点或短横线组成").OnField("id")
	case in.Form == chart.FormHerb && !in.byTheGram():
		return protocol.Refuse("herb-unit", "饮片按克计：包装、单位和含量请留空").OnField("pack")
	case in.approval() == "" && in.Form != chart.FormHerb && !in.mayOmitApproval():
		return protocol.Refuse("approval-missing", "这种注射剂可能是中药注射剂，请填写批准文号").OnField("approval")
	case !approval.MatchString(in.approval()) && !in.mayOmitApproval():
		return protocol.Refuse("approval-form", "批准文号是“国药准字”、一个字母和 8 位数字").OnField("approval")
	case !known(chart.Forms, in.Form):
		return protocol.Refuse("form-unknown", "请选择剂型").OnField("form")
	case !positive(in.Each) || in.Pack < 1:
		return protocol.Refuse("pack-missing", "请写清每片（粒、袋）含多少、一盒有几片").OnField("each")
	case in.PackUnit != "" && !slices.Contains(chart.PackUnits(), in.PackUnit):
		return protocol.Refuse("pack-unit", "包装单位请写盒、瓶、袋、支、包、管或罐").OnField("packUnit")
	case in.Pack > 1 && in.PackUnit == strings.TrimSpace(in.Piece):
		return protocol.Refuse("pack-unit", "包装数量大于 1 时，包装单位不能与服用的单位相同").OnField("packUnit")
	case len(in.Routes) == 0 && in.Usual != "" || slices.ContainsFunc(in.Routes, func(r string) bool { return !known(chart.Routes, r) }):
		return protocol.Refuse("route-unknown", "请选择怎么给药").OnField("routes")
	case in.Usual != "" && !positive(in.Usual), in.Often != "" && !often:
		return protocol.Refuse("usual-missing", "请填写常用单次剂量和用药频次").OnField("usual")
	case in.Most != "" && !positive(in.Most):
		return protocol.Refuse("most-form", "每日最大剂量请填一个数").OnField("most")
	case in.Special != "" && !known(chart.SpecialMedicines, in.Special):
		return protocol.Refuse("special-unknown", "没有这种特殊管理类别").OnField("special")
	case in.Antibiotic != "" && !known(chart.AntibioticLevels, in.Antibiotic):
		return protocol.Refuse("antibiotic-unknown", "没有这个抗菌药级别").OnField("antibiotic")
	case !priced && in.Form == chart.FormHerb:
		return badHerbPrice()
	case !priced:
		return badPrice()
	case in.Supply != "" && !known(chart.SupplyClasses, in.Supply):
		return protocol.Refuse("supply-unknown", "请选择处方药或非处方药").OnField("supply")
	case in.Split != "" && !known(splitChoices, in.Split):
		return protocol.Refuse("split-unknown", "请选择能否拆零").OnField("split")
	case in.Handling != "" && (in.Form != chart.FormHerb || !known(handlingChoices, in.Handling)):
		return protocol.Refuse("handling-unknown", "只有饮片填写特殊煎法，请从列表中选择").OnField("handling")
	case in.Counted != "" && (in.Form != chart.FormHerb || !counted.MatchString(chart.ProductKey(in.Counted))):
		return protocol.Refuse("counted-form", "只有饮片填写，例如 3g/片").OnField("counted")
	}
	return in.substances()
}

func badPrice() error {
	return protocol.Refuse("price-form", "价格写成几元几角几分，例如 12.50").OnField("price")
}

func badHerbPrice() error {
	return protocol.Refuse("price-form", "饮片的价格请写成 16/kg、0.16/10g，或每克的价格 0.016").OnField("price")
}

// price gives Medicine.Fen and, for a herb that costs a fraction of a fen a gram, Medicine.PerKg.
func (in *Entry) price() (fen, perKg care.Fen, ok bool) {
	if in.Form != chart.FormHerb {
		fen, ok = care.ParseYuan(in.Price)
		return fen, 0, ok
	}
	perKg, ok = chart.ParseHerbPrice(in.Price, 1)
	if perKg%gramsPerKg == 0 {
		return perKg / gramsPerKg, 0, ok
	}
	return perKg / gramsPerKg, perKg, ok
}

// mayOmitApproval is false for an injection of herbs: the rules recognise it by the Z in its approval number.
func (in *Entry) mayOmitApproval() bool {
	if in.Form == chart.FormHerb {
		return in.approval() == noApproval
	}
	unclassified := func(s clinical.Substance) bool { return len(s.ATC) == 0 }
	herbal := slices.ContainsFunc(tables().Resolve(in.Generic, in.names(), ""), unclassified)
	return in.approval() == "" && (!herbal || !in.injectable())
}

func (in *Entry) injectable() bool {
	return (&chart.Medicine{Form: in.Form, Routes: in.Routes}).Injectable()
}

func injected(routes []string) bool {
	return slices.ContainsFunc(routes, func(route string) bool { return strings.HasPrefix(route, "4") })
}

var (
	splitChoices    = []care.Coded{{Code: chart.SplitYes, Label: "可以拆零"}, {Code: chart.SplitNo, Label: "不能拆零"}}
	handlingChoices = []care.Coded{
		{Code: "先煎", Label: "先煎"}, {Code: "后下", Label: "后下"}, {Code: "包煎", Label: "包煎"}, {Code: "另煎", Label: "另煎"},
		{Code: "烊化", Label: "烊化"}, {Code: "冲服", Label: "冲服"}, {Code: "无", Label: "无"},
	}
)

const (
	approvalPrefix = "国药准字"
	gramsPerKg     = 1000
)

// noApproval stands for the approval number of decoction pieces, most of which have none.
const noApproval = "无"

// fillHerb completes what is the same for all decoction pieces. The herb is its own ingredient.
func (in *Entry) fillHerb() {
	if in.Form != chart.FormHerb {
		return
	}
	or := func(text, otherwise string) string { return cmp.Or(strings.TrimSpace(text), otherwise) }
	in.Unit, in.Piece = strings.ReplaceAll(or(in.Unit, "g"), "克", "g"), strings.ReplaceAll(or(in.Piece, "g"), "克", "g")
	in.PackUnit = ""
	in.Each, in.Pack, in.Often = cmp.Or(in.Each, "1"), cmp.Or(in.Pack, 1), or(in.Often, "qd")
	in.Strength, in.Approval, in.Ingredients = or(in.Strength, "饮片"), or(in.Approval, noApproval), or(in.Ingredients, in.Generic)
	in.How, in.Heed = or(in.How, "按处方和其他药一起煎服，不要单独服用。"), or(in.Heed, "服药后不舒服，请先停药，再问医生。")
	if len(in.Routes) == 0 {
		in.Routes = []string{"1"}
	}
}

func (in *Entry) byTheGram() bool {
	each, _ := in.Each.Float()
	return in.Unit == "g" && in.Piece == "g" && each == 1 && in.Pack == 1
}

func (in *Entry) id() care.ID { return care.ID(strings.ToLower(strings.TrimSpace(string(in.ID)))) }

func (in *Entry) approval() string {
	return strings.ToUpper(strings.Join(strings.Fields(in.Approval), ""))
}

func (in *Entry) group() string { return strings.ToUpper(strings.TrimSpace(in.Group)) }

// substances refuses an ingredient that nothing would be known of: a slip of the pen would go unjudged for ever. Herbs have no class.
func (in *Entry) substances() error {
	names := in.names()
	herbal := strings.Contains(in.approval(), "Z") || in.Form == chart.FormHerb
	switch {
	case len(names) == 0:
		return protocol.Refuse("ingredients-missing", "请填写有效成分，几种之间用顿号隔开").OnField("ingredients")
	case in.group() != "" && !class.MatchString(in.group()):
		return protocol.Refuse("group-form", "ATC 编码例如 C08CA01").OnField("group")
	}
	for _, name := range names {
		if len(tables().Ingredient(name)) == 0 && in.group() == "" && !herbal {
			return protocol.Refuse("ingredient-unknown", "系统不认识成分“%s”。请检查写法；写法没错就填上 ATC 编码", name).OnField("ingredients")
		}
	}
	return nil
}

func (in *Entry) names() (out []string) {
	for _, name := range marks.Split(in.Ingredients, -1) {
		if len(tables().Lookup(name)) > 0 { // warfarin sodium is one name
			out = append(out, name)
		} else {
			out = append(out, strings.Fields(name)...)
		}
	}
	return out
}

// medicine is the record to store: the entry's content with its search keys, which take about a millisecond to derive.
func (in *Entry) medicine(m chart.Medicine) chart.Medicine {
	m = in.content(m)
	m.Keys = keys(&m)
	return m
}

// content is what the entry says, on top of what the record may hold beside.
func (in *Entry) content(m chart.Medicine) chart.Medicine {
	in.fillHerb()
	m.Generic, m.Trade, m.Form, m.Strength = strings.TrimSpace(in.Generic), strings.TrimSpace(in.Trade), in.Form, strings.TrimSpace(in.Strength)
	m.Unit, m.Piece, m.Each, m.Pack = strings.TrimSpace(in.Unit), strings.TrimSpace(in.Piece), in.Each, in.Pack
	m.Approval, m.Maker, m.Group, m.Special, m.Antibiotic, m.SkinTest = in.approval(), strings.TrimSpace(in.Maker), in.group(), in.Special, in.Antibiotic, in.SkinTest
	m.Routes, m.Usual, m.Often, m.Most = in.Routes, in.Usual, in.Often, in.Most
	m.Fen, m.PerKg, _ = in.price()
	m.PackUnit, m.Split, m.Loosened, m.Handling = in.PackUnit, in.Split, strings.TrimSpace(in.Loosened), in.Handling
	m.Supply, m.InsuranceCode = in.Supply, cmp.Or(in.InsuranceCode, m.InsuranceCode)
	m.Counted, m.CountedGrams = "", ""
	if piece := counted.FindStringSubmatch(chart.ProductKey(in.Counted)); piece != nil {
		m.Counted, m.CountedGrams = piece[2], protocol.Decimal(piece[1])
	}
	m.Leaflet = chart.Leaflet{For: strings.TrimSpace(in.For), How: strings.TrimSpace(in.How), Heed: strings.TrimSpace(in.Heed)}
	m.Ingredients = nil
	for _, name := range in.names() {
		codes := tables().Lookup(name)
		if len(codes) == 0 {
			codes = []string{name}
		}
		for _, code := range codes {
			if !slices.Contains(m.Ingredients, code) {
				m.Ingredients = append(m.Ingredients, code)
			}
		}
	}
	return m
}

// entryOf is the medicine as its form shows it.
func entryOf(id care.ID, m *chart.Medicine) Entry {
	return Entry{ID: id, Generic: m.Generic, Trade: m.Trade, Form: m.Form, Strength: m.Strength, Unit: m.Unit, Piece: m.Piece, Each: m.Each, Pack: m.Pack, Approval: m.Approval, Maker: m.Maker,
		Ingredients: substanceNames(m.Ingredients), Group: m.Group, Special: m.Special, Antibiotic: m.Antibiotic, SkinTest: m.SkinTest, Routes: m.Routes, Usual: m.Usual, Often: m.Often, Most: m.Most,
		PackUnit: m.PackUnit, Split: m.Split, Supply: m.Supply, Loosened: m.Loosened, Handling: m.Handling, Counted: pieceWeight(m),
		InsuranceCode: m.InsuranceCode, Price: price(m), For: m.Leaflet.For, How: m.Leaflet.How, Heed: m.Leaflet.Heed}
}

// mostKeys bounds the rows that one medicine has in the index of names.
const mostKeys = 300

// keys are what a medicine is found by: its substances too, since nobody types the salt that a generic name begins with.
func keys(m *chart.Medicine) (out []string) {
	names := []string{m.Generic, m.Trade}
	for _, code := range m.Ingredients {
		names = append(names, tables().Substance(code).Names...)
	}
	rows := map[string]bool{}
	for _, name := range names {
		for _, key := range pinyin.Index(name) {
			if slices.Contains(out, key) {
				continue
			}
			for end := range key + " " {
				rows[key[:end]] = true
			}
			if len(rows) > mostKeys {
				return out
			}
			out = append(out, key)
		}
	}
	return out
}
