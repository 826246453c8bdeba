package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// Entry is a row of the order form: one medicine, as the doctor wants it taken.
type Entry struct {
	chart.Dosage
	Test  string `json:"test,omitempty"`
	Heed  string `json:"heed,omitempty"`
	Group int    `json:"group,omitzero"`
	Rate  int    `json:"rate,omitzero"`

	Quantity string `json:"quantity,omitempty"` // 6片 or 1盒; empty: as much as the course takes

	DoseText string `json:"doseText,omitempty" form:"words=dose"` // 2片, 5mg or 适量, in place of Dose

	SkinTest bool `json:"skinTest,omitzero"` // orders one although the medicine needs none

	from  care.ID // the earlier prescription whose line it renews
	packs int     // of that line, if they are to be kept
}

const mostHeed = 60 // characters of the doctor's words about a line

// Check implements care.Checked.
func (in Entry) Check() error {
	dose, ok := in.Dose.Float()
	_, often := in.Choose()
	route := slices.ContainsFunc(chart.Routes, func(c care.Coded) bool { return c.Code == in.Route })
	switch {
	case in.Medicine == "":
		return protocol.Refuse("medicine-missing", "请先选药").OnField("medicine")
	case (!ok || dose <= 0) && in.DoseText == "":
		return protocol.Refuse("dose-missing", "请写每次用多少").OnField("dose")
	case in.DoseText != "" && !isDose(in.DoseText):
		return protocol.Refuse("dose-unit", "剂量请写一个确定的数和单位，例如 2片 或 5mg").OnField("dose")
	case !route:
		return protocol.Refuse("route-missing", "请选怎么用").OnField("route")
	case !often:
		return protocol.Refuse("often-missing", "请选多久用一次").OnField("often")
	case !rx.SingleDose(in.Often) && (in.Days < 1 || in.Days > rx.MaxDays):
		return protocol.Refuse("days-wrong", "请写用几天，最多 84 天").OnField("days")
	case len([]rune(in.Heed)) > mostHeed:
		return protocol.Refuse("heed-long", "给本人的话请写在 60 字以内").OnField("heed")
	}
	return in.checkInjection()
}

func addLine(r protocol.Reader, p *chart.Prescription, in *Entry) error {
	m, err := rx.UsableMedicine(r, in.Medicine)
	if err != nil {
		return err
	}
	l, err := lineOfEntry(in, &m)
	switch {
	case err != nil:
		return err
	case m.Herb() || p.Formula != nil:
		return herbsApart().OnField("medicine")
	case slices.ContainsFunc(p.Lines, func(l chart.PrescriptionLine) bool { return l.Medicine == in.Medicine }):
		return protocol.Refuse("line-twice", "处方上已经有这种药，要改请先删去那一行").OnField("medicine")
	case len(p.Lines) >= rx.MaxLines:
		return safety.TooManyLines()
	}
	if err := rx.JoinGroup(p, &l); err != nil {
		return err
	}
	p.Lines = append(p.Lines, l)
	return nil
}

// lineOfEntry is what an entry says of a medicine as it is listed today.
func lineOfEntry(in *Entry, m *chart.Medicine) (chart.PrescriptionLine, error) {
	dosage, _ := in.Choose()
	if rx.SingleDose(dosage.Often) {
		dosage.Days = 1
	}
	l := rx.NewLine(m, dosage)
	l.Heed, l.From, l.Group, l.Rate = strings.TrimSpace(in.Heed), in.from, in.Group, in.Rate
	if err := setDose(&l, m, in.DoseText); err != nil {
		return l, err
	}
	if err := in.setQuantity(&l, m); err != nil {
		return l, err
	}
	if err := limitUnmeasured(&l, m); err != nil {
		return l, err
	}
	switch {
	case !m.Controlled().SkinTest && !in.SkinTest && !rx.OrdersSkinTest(in.Route, in.Heed):
	case in.Test != "" && care.CodedLabel(rx.SkinTestChoices, in.Test) == "":
		return l, protocol.Refuse("test-missing", "这种药要做皮试，请写明结果").OnField("test")
	case in.Test == rx.TestSpared && rx.Injected(in.Route):
		return l, protocol.Refuse("test-needed", "这种药注射前必须做皮试，不能免试").OnField("test")
	case in.Test == rx.TestSpared:
		l.Test = rx.TestSpared
	default: // a result is a record of its own, with time and reader
		l.Test = rx.TestBefore
	}
	return l, nil
}

// setQuantity takes the typed quantity, or a renewed line's packs unless the course needs fewer, or else what it needs.
func (in *Entry) setQuantity(l *chart.PrescriptionLine, m *chart.Medicine) error {
	if in.packs == 0 && strings.TrimSpace(in.Quantity) != "" {
		return setQuantity(l, m, in.Quantity)
	}
	needs, known := rx.PacksFor(m, &l.Dosage)
	keepsPacks := in.packs > 0 && (!known || in.packs <= needs)
	l.Packs = needs
	if keepsPacks {
		l.Packs = in.packs
	}
	if l.Packs == 0 {
		return protocol.Refuse("packs-wrong", "请写一共给多少").OnField(quantityField)
	}
	rx.SplitPack(l, m, keepsPacks)
	return nil
}

// checkInjection checks the group and rate of one entry.
func (in *Entry) checkInjection() error {
	switch {
	case in.Group < 0 || in.Group > rx.MaxLines:
		return protocol.Refuse("group-wrong", "组号请写 1 到 5").OnField("group")
	case in.Group > 0 && !rx.Injected(in.Route):
		return protocol.Refuse("group-wrong", "只有注射和输液才分组").OnField("group")
	case in.Rate < 0 || in.Rate > rx.MaxRate:
		return protocol.Refuse("rate-wrong", "滴速请写每分钟 1 到 120 滴").OnField("rate")
	case in.Rate > 0 && in.Route != rx.Intravenous:
		return protocol.Refuse("rate-wrong", "只有静脉滴注才写滴速").OnField("rate")
	}
	return nil
}
