package paper

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// infusionPapers holds what the infusion sheet (输液单) and the bag labels (瓶签) of a prescription share.
type infusionPapers struct {
	*rx.Case
	now       time.Time
	place     string
	staff     map[care.ID]string // the names of the prescriber, and of those who gave doses
	header    parts.PaperHeader
	allergies string
	groups    []infusionGroup
}

// infusionGroup is one bag or injection, in words.
type infusionGroup struct {
	administration.Regimen
	name      string
	usage     string
	medicines []string // each with its dose, skin test and instructions
	warning   string
	due       []int // the doses that get a label now
}

func readInfusionPapers(l *care.Look, k *safety.Checker, c *rx.Case, groups []infusionGroup) (p infusionPapers, err error) {
	p = infusionPapers{Case: c, now: l.Now(), groups: groups, staff: map[care.ID]string{c.By: care.StaffLabel(l, c.By)}}
	if p.place, err = InstitutionOf(l, c); err != nil {
		return p, err
	}
	if p.header, err = paperHeader(l, c); err != nil {
		return p, err
	}
	if p.allergies, err = allergyText(l, k.Roster, c.Person); err != nil {
		return p, err
	}
	for i := range p.groups {
		g := &p.groups[i]
		for _, dose := range g.Doses {
			p.staff[dose.Value.By] = care.StaffLabel(l, dose.Value.By)
		}
		alerts, err := administration.DoseAlerts(l, k, c, &g.Regimen)
		if err != nil {
			return p, err
		}
		if len(alerts) > 0 {
			g.warning = cmp.Or(g.warning, "有新的用药警示，经医师核实后才能配药")
		}
	}
	return p, nil
}

func allergyText(l *care.Look, roster []care.Service, person care.ID) (string, error) {
	known, err := chart.KnownAllergies(l, roster, person)
	if err != nil {
		return "", fmt.Errorf("read the allergies: %w", err)
	}
	var words []string
	for _, a := range known {
		if !a.None {
			words = append(words, cmp.Or(a.Words, "不详"))
		}
	}
	if len(known) == 0 || care.RecordsMissing(l) {
		words = append(words, "记录不全，请询问")
	}
	return cmp.Or(strings.Join(words, "；"), "无已知过敏"), nil
}

// readInfusionGroups gives nothing if none of the lines is intravenous.
func readInfusionGroups(r protocol.Reader, c *rx.Case) ([]infusionGroup, error) {
	if !slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return l.Route == rx.Intravenous }) {
		return nil, nil
	}
	o, err := administration.ReadOrder(r, c)
	if err != nil {
		return nil, err
	}
	return infusionGroups(&o, r.Now()), nil
}

// infusionGroups lists all that staff inject.
func infusionGroups(o *administration.Order, now time.Time) (out []infusionGroup) {
	c, all := o.Case, o.Regimens
	for i := range all {
		first := &all[i].Lines[0]
		if !rx.GivenByStaff(first) {
			continue
		}
		g := infusionGroup{Regimen: all[i], name: first.Name, usage: rx.RouteLabel(first) + "，" + first.FrequencyLabel()}
		if first.Group > 0 {
			g.name = fmt.Sprintf("第 %d 组", first.Group)
		}
		if first.Rate > 0 {
			g.usage += fmt.Sprintf("，每分钟 %d 滴", first.Rate)
		}
		inHand := slices.DeleteFunc(slices.Clone(o.Balance.Lines), func(l rx.LineBalance) bool { return !g.Has(l.Medicine) })
		for _, l := range inHand {
			name := fmt.Sprintf("%s（%s）", l.Name, l.Strength)
			parts := []string{name, "每次 " + rx.DoseWords(&l.PrescriptionLine, &l.Entry), skinTestWords(c, g.Tests, &l.PrescriptionLine), rx.OwnInstructions(&l.PrescriptionLine)}
			if g.Hold == rx.HoldUntested && rx.DecisiveTest(c, g.Tests, l.Medicine).Result == "" {
				parts[2] = "" // a prescriber's claim of a negative test does not lift the hold
			}
			parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
			g.medicines = append(g.medicines, strings.Join(parts, "\n　· "))
		}
		if g.warning = g.obstacle(c, now); g.warning == "" && first.Route == rx.Intravenous {
			g.due = g.dosesDue(inHand, now)
		}
		out = append(out, g)
	}
	return out
}

// obstacle says why the next dose cannot be given; empty if it can.
func (g *infusionGroup) obstacle(c *rx.Case, now time.Time) string {
	// A label is printed ahead of its dose, and a remark waives only the checks of timing.
	no, refused := protocol.AsRefusal(g.MayGive(c, &medicationadministration.Administration{Started: now, Remark: "label"}))
	switch {
	case g.Hold != rx.NoHold:
		return g.Hold.Words()
	case g.Dispensed.IsZero():
		return "未发药"
	case g.Next() == 0:
		return "各次给药已记录"
	case refused:
		return fmt.Sprintf(no.Words, no.Args...)
	case !g.Running(c, now):
		return "疗程已结束，不能再给药"
	}
	return ""
}

// dose is the record of a dose, or the zero value.
func (g *infusionGroup) dose(number int) medicationadministration.Administration {
	for i := range g.Doses {
		if g.Doses[i].Value.Number == number {
			return g.Doses[i].Value
		}
	}
	return medicationadministration.Administration{}
}

// dosesDue lists today's doses that have no record, as far as their medicines are in hand.
func (g *infusionGroup) dosesDue(inHand []rx.LineBalance, now time.Time) (numbers []int) {
	const day = 24 * time.Hour
	left := 1
	if every := g.Interval(); every > 0 && every <= day {
		left = int(day / every)
	} else if now.Before(care.StartOfDay(g.NextDue())) {
		return nil
	}
	for i := range g.Doses {
		// An omission that is entered today can be of an earlier day's dose.
		if a := &g.Doses[i].Value; a.Outcome != medicationadministration.DoseOmitted && rx.DayOf(a.Started) == rx.DayOf(now) {
			left--
		}
	}
	short := func(l rx.LineBalance) bool {
		l.Given += len(numbers)
		return !l.CoversDose()
	}
	for n := 1; n <= chart.DoseCount(&g.Lines[0]) && len(numbers) < left; n++ {
		if g.dose(n).Outcome == "" && !slices.ContainsFunc(inHand, short) {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

func (p *infusionPapers) labels(copyNumber int) (out []parts.Slip) {
	for _, g := range p.groups {
		for _, n := range g.due {
			out = append(out, parts.Slip{
				Title:  p.header.Title("瓶签"),
				Number: fmt.Sprintf("%s 第 %d 次", g.name, n),
				Facts:  p.header.Facts([2]string{"过敏史", p.allergies}, [2]string{"用药日期", rx.DayOf(p.now)}),
				Level:  g.warning,
				Notes:  slices.Concat(g.medicines, []string{g.usage, "配药 ________ 时间 ________", "核对 ________"}),
				Copy:   copyNumber,
			})
		}
	}
	return out
}

func (p *infusionPapers) sheet(copyNumber int) parts.Sheet {
	out := parts.Sheet{
		Title:        p.header.Title("输液单"),
		Organisation: p.place,
		Facts: p.header.Facts([][2]string{
			{"过敏史", p.allergies}, {"医生", p.staff[p.By]}, {"开具日期", rx.DayOf(p.At)},
		}...),
		Columns: []parts.SheetColumn{
			{Label: "组", Width: 1}, {Label: "药品、用法和次数", Width: 4.6}, {Label: "开始时间", Width: 2},
			{Label: "结束时间", Width: 1.2}, {Label: "执行签名", Width: 1.2}, {Label: "核对签名", Width: 1.2},
		},
		Footer:   p.header.Patient.Name + " " + p.header.Number + "　打印于 " + screen.Stamp(p.now) + "，给药前请核对最新医嘱",
		FileName: "infusion.pdf",
		Created:  p.now,
	}
	out.MarkCopy(copyNumber)
	for i := range p.groups {
		out.Rows = append(out.Rows, p.rows(&p.groups[i])...)
	}
	return out
}

// rows are the order and a line for each dose. A group that is stopped or held has no line to sign.
func (p *infusionPapers) rows(g *infusionGroup) [][]string {
	const blank = "\n________"
	order := fmt.Sprintf("%s\n%s，%d 天", strings.Join(g.medicines, "\n"), g.usage, g.Lines[0].Days)
	if g.warning != "" {
		order = "【" + g.warning + "】\n" + order
	}
	rows := [][]string{{g.name, order, "", "", "", ""}}
	goesOn := g.Running(p.Case, p.now) && p.Review.State != medicationrequest.Returned
	open := g.Hold == rx.NoHold && (goesOn || safety.AwaitsHandout(p.Case))
	for n := 1; n <= chart.DoseCount(&g.Lines[0]); n++ {
		dose := fmt.Sprintf("%s，第 %d 次", g.name, n)
		if a := g.dose(n); a.Outcome != "" {
			dose += "：" + care.WordOf(rx.DoseOutcomes, a.Outcome)
			rows = append(rows, []string{"", dose, screen.Stamp(a.Started), "", p.staff[a.By], ""})
		} else if open {
			rows = append(rows, []string{"", dose, blank + "______", blank, blank, blank})
		}
	}
	return rows
}
