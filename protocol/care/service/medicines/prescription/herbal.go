package prescription

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

const (
	mostHerbs   = 40
	mostGrams   = 500 // of one herb in one 剂
	mostDoses   = 28
	maxHerbText = 2000 // characters
)

// The instructions of a formula are stored as the words that stand on the paper.
var (
	boilings     = []string{"水煎", "代煎"}
	decoctions   = slices.Concat(boilings, []string{"开水泡服", "研末"})
	herbalRoutes = map[string]string{"内服": "1", "外用": "699"}
)

// herbalField is the prefix of an OrderedFormula's fields within an Order.
const herbalField = "herbal."

// OrderedFormula is the herbal part of an Order, whose Terms it shares.
type OrderedFormula struct {
	Prescription care.ID `json:"prescription,omitempty"` // that is replaced; empty: a new one
	Revision     string  `json:"revision,omitempty"`     // that the doctor saw
	Herbs        string  `json:"herbs,omitempty"`        // each name with its grams in one 剂
	chart.HerbalFormula
}

// wanted is also true for a pattern or a number of 剂 without herbs, which is a mistake and must not be dropped.
func (o *OrderedFormula) wanted() bool {
	return strings.TrimSpace(o.Herbs+o.Pattern) != "" || o.Doses != 0 || o.Prescription != ""
}

func (o *OrderedFormula) check(terms chart.PrescriptionTerms) error {
	for _, f := range [][2]string{{"pattern", o.Pattern}, {"principle", o.Principle}, {"advice", o.Advice}} {
		if len([]rune(f[1])) > mostHeed {
			return forms.TooLong(f[0], mostHeed)
		}
	}
	switch {
	case strings.TrimSpace(o.Pattern) == "":
		return protocol.Refuse("pattern-missing", "请写中医病名和证型").OnField("pattern")
	case len([]rune(o.Herbs)) > maxHerbText:
		return forms.TooLong("herbs", maxHerbText)
	case o.Doses < 1 || o.Doses > mostDoses:
		return protocol.Refuse("doses-wrong", "剂数请写 1 到 28").OnField("doses")
	case o.Portions < 1 || o.Portions > 6:
		return protocol.Refuse("portions-wrong", "每剂请分 1 到 6 次用").OnField("portions")
	case !slices.Contains(decoctions, o.Decoction):
		return protocol.Refuse("decoction-missing", "请选择煎煮法").OnField("decoction")
	case herbalRoutes[o.Use] == "":
		return protocol.Refuse("use-missing", "请选择内服或外用").OnField("use")
	}
	return Settled{PrescriptionTerms: terms}.Check()
}

// write drafts a whole formula, and returns what its prescription said before.
func (o *OrderedFormula) write(d *care.Deed, note care.ID, terms chart.PrescriptionTerms) (before chart.Prescription, _ error) {
	if o.Prescription != "" && strings.TrimSpace(o.Herbs) == "" {
		no := protocol.Refuse("herbs-count", "已保存的饮片方不能清空。不再需要的，请在这张处方的“打印或作废”里作废")
		return before, no.OnField(herbalField + "herbs")
	}
	if terms.Why == safety.LongTermReason || terms.Why == safety.AdvisedReason { // it was filled in for other lines
		terms.Why = ""
	}
	err := o.check(terms)
	if err == nil {
		before, err = savedDraft{o.Prescription, o.Revision}.write(d, note, func(p *chart.Prescription) error { return o.apply(d, p, &terms) })
	}
	own := herbalFields(&rx.Case{Prescription: chart.Prescription{Formula: &o.HerbalFormula}})
	for _, no := range care.Refusals(err) {
		if slices.ContainsFunc(own, func(f screen.Field) bool { return f.Name == no.Field }) {
			no.Field = herbalField + no.Field
		}
	}
	return before, err
}

func herbsApart() *protocol.Refusal {
	return protocol.Refuse("herbs-apart", "中药饮片要单独开一张处方，请在接诊页的“中药”里开")
}

func (o *OrderedFormula) apply(d *care.Deed, p *chart.Prescription, terms *chart.PrescriptionTerms) (err error) {
	if o.Prescription != "" && p.Formula == nil {
		return herbsApart()
	}
	f := o.HerbalFormula
	f.Pattern, f.Principle, f.Advice = strings.TrimSpace(f.Pattern), strings.TrimSpace(f.Principle), strings.TrimSpace(f.Advice)
	p.Formula = &f
	if p.Lines, err = readHerbs(d, &f, o.Herbs); err != nil {
		return err
	}
	if err := setTerms(d, p, terms); err != nil {
		return err
	}
	if p.Why == "" && safety.OverLimits(p, nil) {
		return safety.ReasonMissing(p, nil)
	}
	return safety.NeedComplete((&rx.Case{Prescription: *p}))
}

// readHerbs never guesses: all of the text must be herbs, each by its whole name in the catalogue.
func readHerbs(r protocol.Reader, f *chart.HerbalFormula, text string) (lines []chart.PrescriptionLine, err error) {
	refuse := func(code protocol.Code, words string, args ...any) error {
		return protocol.Refuse(code, words, args...).OnField("herbs")
	}
	written, unread := readHerbText(text)
	if unread != "" {
		return nil, refuse("herbs-unread", "看不懂“%s”。每味药请写药名和克数，例如 黄芪 15g", unread)
	}
	herbs, err := usableHerbs(r)
	if err != nil {
		return nil, err
	}
	var unknown []string
	for _, w := range written {
		named := herbsNamed(herbs, w.name)
		if len(named) == 0 {
			unknown = append(unknown, w.name)
			continue
		}
		weight := w.weight(&named[0].Value)
		dose, wrong := normal.Number(weight)
		grams, _ := protocol.Decimal(dose).Float()
		switch {
		case len(named) > 1:
			return nil, refuse("herb-ambiguous", "目录里有几种%s，请药师先把药名区分开", w.name)
		case weight == "":
			return nil, refuse("grams-wrong", "目录里没有%s每%s的重量，请同时写克数，例如 生姜 3片（9g）", w.name, w.piece)
		case wrong != nil || grams <= 0 || grams > mostGrams:
			return nil, refuse("grams-wrong", "%s每剂的用量要大于 0，最多 500 克", w.name)
		case !boilingOf(f) && slices.ContainsFunc(w.handling, boiledFirst): // else aconite would pass as made safe
			return nil, refuse("handling-impossible", "%s写了先煎，但这张处方不经煎煮。请改煎煮法，或去掉先煎", w.name)
		case slices.ContainsFunc(lines, func(l chart.PrescriptionLine) bool { return l.Medicine == named[0].Ref.ID }):
			return nil, refuse("line-twice", "%s写了两次", w.name)
		default:
			lines = append(lines, herbLine(f, &named[0], protocol.Decimal(dose), w.remark()))
		}
	}
	switch {
	case len(unknown) > 0:
		return nil, refuse("herb-unknown", "饮片目录里没有：%s", strings.Join(unknown, "、"))
	case len(lines) == 0 || len(lines) > mostHerbs:
		return nil, refuse("herbs-count", "一张处方请写 1 到 40 味药")
	}
	return lines, nil
}

func boilingOf(f *chart.HerbalFormula) bool { return slices.Contains(boilings, f.Decoction) }

// herbsNamed finds the entries of a name or, if there are none, those of another name for the same herb: 北芪 is 黄芪.
func herbsNamed(herbs []care.Found[chart.Medicine], name string) (out []care.Found[chart.Medicine]) {
	standard := func(name string) string {
		return cmp.Or(clinical.Drugs().HerbName(rx.HerbName(name)), rx.HerbName(name))
	}
	for _, key := range []func(string) string{rx.HerbName, standard} {
		wanted := key(name)
		out = slices.DeleteFunc(slices.Clone(herbs), func(h care.Found[chart.Medicine]) bool { return key(h.Value.Generic) != wanted })
		if len(out) > 0 {
			break
		}
	}
	return out
}

func herbLine(f *chart.HerbalFormula, herb *care.Found[chart.Medicine], grams protocol.Decimal, prepare string) chart.PrescriptionLine {
	dosage := chart.Dosage{Medicine: herb.Ref.ID, Dose: grams, Route: herbalRoutes[f.Use], Often: "qd", Days: f.Doses}
	l := rx.NewLine(&herb.Value, dosage)
	l.Herb, l.Prepare = true, prepare
	l.Packs, _ = rx.PacksFor(&herb.Value, &dosage)
	// FHIR has one MedicationRequest for each herb, so each carries the formula's directions.
	l.Heed = strings.TrimSuffix(paper.HerbHeed(f)+"；"+prepare, "；")
	return l
}

func usableHerbs(r protocol.Reader) ([]care.Found[chart.Medicine], error) {
	all, err := care.All(r, chart.MedicineKind, chart.AllMedicines)
	all = slices.DeleteFunc(all, func(m care.Found[chart.Medicine]) bool { return !m.Value.Herb() || !m.Value.Usable(r.Now()) })
	sorting.SortStableFunc(all, func(a, b care.Found[chart.Medicine]) int { return cmp.Compare(a.Ref.ID, b.Ref.ID) })
	return all, err
}
