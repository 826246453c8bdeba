package medicine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// FormPage is a medicine to fill in.
type FormPage struct{ Form *Form }

// typed is what was filled in so far.
type typed Entry

var keepers = []care.Role{care.Pharmacist}

func form() care.View {
	return care.Show(care.View{Name: "medicine.form", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty},
		func(_ *care.Look, in typed) (FormPage, error) { return FormPage{Entry(in).form()}, nil })
}

// edit is the form with what stands there: a draft that was returned or waits comes before what is in use.
func edit() care.View {
	return care.Show(care.View{Name: "medicine.edit", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in Named) (FormPage, error) {
		m, found, err := chart.FindMedicine(l, in.Medicine)
		if err != nil {
			return FormPage{}, err
		}
		draft, err := findDraft(l, in.Medicine)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return FormPage{}, err
		}
		if err == nil && draft.State != accepted && draft.By == l.Actor.ID {
			m, found = draft.Medicine, true
		}
		if !found {
			return FormPage{}, noMedicine()
		}
		m = m.Controlled()
		return FormPage{entryOf(in.Medicine, &m).ownForm()}, nil
	})
}

// staffRoutes is chart.Routes as prescribers and pharmacists name them.
var staffRoutes = func() []care.Coded {
	routes := slices.Clone(chart.Routes)
	routes[slices.IndexFunc(routes, func(c care.Coded) bool { return c.Code == "612" })].Label = "外用"
	return routes
}()

func options(list []care.Coded, chosen ...string) (out []screen.Option) {
	for _, c := range list {
		out = append(out, screen.Option{Value: c.Code, Label: c.Label, Checked: slices.Contains(chosen, c.Code)})
	}
	return out
}

// ownForm is form for a stored entry: without the fields of herbs, unless it is one. A new entry may become either.
func (in Entry) ownForm() *Form {
	f := in.form()
	if in.Form != chart.FormHerb {
		ofHerbs := func(field screen.Field) bool { return field.Name == "handling" || field.Name == "counted" }
		f.Fields = slices.DeleteFunc(f.Fields, ofHerbs)
	}
	return f
}

func (in Entry) form() *Form {
	text := func(name, label, hint, value string, width int) screen.Field {
		return screen.Field{Name: name, Label: label, Hint: hint, Value: value, Width: width, MaxLength: 100}
	}
	number := func(name, label, hint, value string) screen.Field {
		return screen.Field{Name: name, Label: label, Hint: hint, Value: value, Type: "number", Width: 8, MaxLength: 8}
	}
	maybe := func(f screen.Field) screen.Field { f.Optional = true; return f }
	choose := func(name, label, value string, list []care.Coded) screen.Field {
		return screen.Field{Name: name, Label: label, Type: "select", Value: value, Width: 20, Options: append([]screen.Option{{Label: "请选择"}}, options(list)...)}
	}
	words := func(name, label, hint, value string) screen.Field {
		return screen.Field{Name: name, Label: label, Hint: hint, Value: value, Type: "textarea", MaxLength: 300}
	}
	pieces := ""
	if in.Pack > 0 {
		pieces = strconv.Itoa(in.Pack)
	}
	var times []care.Coded
	for _, f := range chart.Frequencies {
		times = append(times, care.Coded{Code: f.Code, Label: f.Label})
	}
	form := choose("form", "剂型", in.Form, chart.Forms)
	form.Hint = "中药饮片按克计，只需再填常用量、价格和适应证"
	packUnit := choose("packUnit", "包装单位", in.PackUnit, nil)
	packUnit.Hint = "不选则按盒计；单支、单袋、单瓶的按服用的单位计"
	for _, unit := range chart.PackUnits() {
		packUnit.Options = append(packUnit.Options, screen.Option{Value: unit, Label: unit})
	}
	split := choose("split", "能否拆零", in.Split, splitChoices)
	split.Hint = "不选则按剂型：片、粒、袋、安瓿可以拆零，吸入剂、滴剂、软膏和瓶装液体不能"
	return &Form{Action: "/do/medicine.enter", Hidden: []screen.Hidden{{Name: "next", Value: "/medicine/draft/{about}"}}, Submit: screen.Button{Label: "提交审核", Look: screen.Primary, Icon: "send", Key: "F2"},
		Fields: []screen.Field{
			maybe(text("id", "编号", "写已有的编号就是更正它；新药品、新规格或新包装请留空", string(in.ID), 24)), text("generic", "通用名", "带剂型，例如 盐酸二甲双胍片", in.Generic, 0), maybe(text("trade", "商品名", "", in.Trade, 20)),
			form, text("strength", "规格", "照包装写，例如 0.5g", in.Strength, 12), number("pack", "包装数量", "每盒的片（粒、袋）数", pieces), text("piece", "服用的单位", "例如 片、粒、袋、ml", in.Piece, 8),
			maybe(packUnit),
			number("each", "单位含量", "每片（粒、袋）的含量，按剂量单位", string(in.Each)), text("unit", "剂量单位", "例如 mg、g、ml", in.Unit, 8), maybe(text("approval", "批准文号", "例如 国药准字H12345678", in.Approval, 20)), maybe(text("maker", "生产企业", "", in.Maker, 0)),
			text("ingredients", "有效成分", "几种之间用顿号隔开，例如 对乙酰氨基酚、金刚烷胺", in.Ingredients, 0), maybe(text("group", "ATC 编码", "系统认识成分时可以不填", in.Group, 12)),
			maybe(choose("special", "特殊管理", in.Special, chart.SpecialMedicines)), maybe(choose("antibiotic", "抗菌药级别", in.Antibiotic, chart.AntibioticLevels)),
			maybe(number("usual", "常用单次剂量", "成人剂量，按剂量单位", string(in.Usual))), maybe(choose("often", "用药频次", in.Often, times)),
			maybe(number("most", "每日最大剂量", "成人剂量，按剂量单位", string(in.Most))),
			text("price", "价格（元）", "每盒单价；饮片写 16/kg 或 0.16/10g，不写单位是每克", in.Price, 12),
			maybe(choose("supply", "处方分类", in.Supply, chart.SupplyClasses)),
			maybe(split), maybe(choose("handling", "特殊煎法", in.Handling, handlingChoices)),
			maybe(text("counted", "按个数开方时的重量", "只有饮片填写，例如 3g/片", in.Counted, 12)),
			maybe(text("loosened", "放宽理由", "皮试、特殊管理、饮片上限和煎法按成分自动从严；确需放宽才填写", in.Loosened, 0)),
			words("for", "适应证", "一两句大白话，本人会读到", in.For), words("how", "用法说明", "饭前还是饭后，忘了一次怎么办", in.How), words("heed", "注意事项", "哪些不舒服要马上找医生", in.Heed),
		},
		Choices: []screen.Choices{{Name: "routes", Legend: "给药途径", Many: true, Options: options(staffRoutes, in.Routes...)},
			{Name: "skinTest", Legend: "皮试", Options: []screen.Option{{Value: "false", Label: "不用做", Checked: !in.SkinTest}, {Value: "true", Label: "用之前要做皮试", Checked: in.SkinTest}}}}}
}

// DraftsPage is what waits for a second pharmacist.
type DraftsPage struct {
	Table screen.Table
	Form  *Form          // to accept several at once: those that others wrote
	All   *screen.Button // accepts all on this page that need no second look
}

func drafts() care.View {
	return care.Show(care.View{Name: "medicine.drafts", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in Search) (DraftsPage, error) {
		out := DraftsPage{Table: screen.Table{Caption: "待审核药品", Columns: []screen.Column{{Label: "药名"}, {Label: "规格"}, {Label: "常规用法"}, {Label: "患者用药说明"},
			{Label: "价格（元）", Numeric: true}, {Label: "录入人"}, {Label: "状态"}},
			Empty: &screen.Empty{Icon: "check-check", Title: "没有等审核的药品"}}}
		found, err := care.All(l, DraftKind, DraftsByState.Where(waiting))
		if err != nil {
			return out, err
		}
		back, err := care.All(l, DraftKind, DraftsByState.Where(returned))
		if err != nil {
			return out, err
		}
		found = append(found, slices.DeleteFunc(back, func(f care.Found[Draft]) bool { return f.Value.By != l.Actor.ID })...)
		pages, err := draftPages(found)
		if err != nil {
			return out, err
		}
		pages, out.Table.Pager = screen.Window(pages, 1, in.Page, func(n int) string { return fmt.Sprintf("/medicine/drafts?page=%d", n) })
		found = pages[0]
		ready := screen.Choices{Name: "drafts", Legend: "一起启用", Hint: "请先查看药品详情，再勾选", Many: true}
		var plain []screen.Hidden
		for i := range found {
			d, id := &found[i].Value, found[i].Ref.ID
			mark := &screen.Mark{Kind: screen.Calm, Text: "待审核"}
			if d.State == returned {
				mark = &screen.Mark{Kind: screen.Warn, Text: "退回了"}
			} else if d.By != l.Actor.ID {
				ready.Options = append(ready.Options, screen.Option{Value: d.name(id), Label: d.Medicine.Generic, Note: strings.TrimSpace(pack(&d.Medicine) + " " + d.Medicine.Maker)})
				now, _, err := chart.FindMedicine(l, id)
				if err != nil {
					return out, err
				}
				if d.routine(&now) {
					plain = append(plain, screen.Hidden{Name: "drafts", Value: d.name(id)})
				} else {
					mark = &screen.Mark{Kind: screen.Warn, Text: "请查看详情"}
				}
			}
			m := &d.Medicine
			out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: m.Generic, Note: m.Maker, Href: draftPath(id)},
				{Text: pack(m)},
				{Text: usualDose(m), Note: often(m.Often)},
				{Text: m.Leaflet.For, Note: m.Leaflet.How + " " + m.Leaflet.Heed, Recorded: true, NoteRecorded: true},
				{Text: price(m)},
				{Text: care.StaffLabel(l, d.By), Note: screen.Stamp(d.At)},
				{Mark: mark, Text: d.Why, Recorded: d.State == returned}, // otherwise it is the import's doubt
			}})
		}
		if len(plain) > 1 {
			out.All = &screen.Button{Label: "启用本页所有“待审核”的药品", Action: "/do/medicine.accept", Icon: "check-check"}
			out.All.Fields = append(plain, screen.Hidden{Name: "next", Value: "/medicine/drafts"})
		}
		if len(ready.Options) > 0 {
			out.Form = &Form{Action: "/do/medicine.accept", Hidden: []screen.Hidden{{Name: "next", Value: "/medicine/drafts"}}, Choices: []screen.Choices{ready}, Submit: screen.Button{Label: "审核通过并启用", Look: screen.Primary, Icon: "check"}}
		}
		return out, nil
	})
}

// routine reports whether the list shows enough to review a draft: a new entry that raised no doubt, or a new price.
func (d *Draft) routine(now *chart.Medicine) bool {
	if d.Why != "" || d.Medicine.Loosened != "" || !known(&d.Medicine) {
		return false
	}
	repriced := *now
	repriced.Fen, repriced.PerKg = d.Medicine.Fen, d.Medicine.PerKg
	return now.Version == 0 || len(difference(&repriced, &d.Medicine).Rows) == 0
}

// name is how a review says which draft it read.
func (d *Draft) name(id care.ID) string { return fmt.Sprintf("%s/%d", id, d.Edit) }

// DraftPage is one draft beside what is in use.
type DraftPage struct {
	Generic  string
	Notice   *screen.Notice
	Changes  screen.Table
	Loosened screen.Summary // what the substance demands, and the draft gives up
	Edit     *screen.Button // its writer's
	Accept   *screen.Button // anybody else's
	Form     *Form          // likewise, to return it
}

// PageTitle implements the host's wish for a better title.
func (p DraftPage) PageTitle() string { return p.Generic }

func draft() care.View {
	return care.Show(care.View{Name: "medicine.draft", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in Named) (DraftPage, error) {
		d, err := findDraft(l, in.Medicine)
		if err != nil {
			return DraftPage{}, err
		}
		now, _, err := chart.FindMedicine(l, in.Medicine)
		out := DraftPage{Generic: d.Medicine.Generic, Changes: difference(&now, &d.Medicine)}
		if d.Medicine.Loosened != "" {
			out.Loosened.Rows = looserThanSubstance(&d.Medicine)
		}
		if !known(&d.Medicine) {
			out.Notice = unjudged
		}
		if d.State == waiting && d.Why != "" {
			out.Notice = &screen.Notice{Kind: screen.Warn, Title: d.Why}
		}
		here := []screen.Hidden{{Name: "next", Value: path(in.Medicine)}}
		switch {
		case d.State == accepted:
			out.Notice = &screen.Notice{Kind: screen.Good, Title: "已启用"}
		case d.By == l.Actor.ID:
			out.Edit = &screen.Button{Label: "继续编辑", Href: "/medicine/edit/" + string(in.Medicine), Icon: "pencil"}
			out.Notice = &screen.Notice{Kind: screen.Calm, Title: "待另一位药师审核", Text: "审核通过前沿用原版本"}
			if d.Why == keptStrictWords {
				out.Notice.Kind, out.Notice.Text = screen.Warn, d.Why
			}
			if d.State == returned {
				out.Notice = &screen.Notice{Kind: screen.Warn, Title: "退回了", Text: d.Why, Recorded: true}
			}
		case d.State == waiting:
			out.Accept = &screen.Button{Label: "审核通过并启用", Action: "/do/medicine.accept", Icon: "check", Look: screen.Primary, Key: "F2", Fields: append(here, screen.Hidden{Name: "drafts", Value: d.name(in.Medicine)})}
			out.Form = &Form{Action: "/do/medicine.return", Hidden: []screen.Hidden{{Name: "medicine", Value: string(in.Medicine)}, {Name: "next", Value: "/medicine/drafts"}},
				Fields: []screen.Field{{Name: "why", Label: "退回原因", MaxLength: 200}}, Submit: screen.Button{Label: "退回修改"}}
		}
		return out, err
	})
}
