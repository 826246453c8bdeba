package visit

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// Page is a visit, before or after it is saved.
type Page struct {
	Person care.ID
	Orders Orders

	Templates []Template
	Preset    string // the Values of the template that is already filled in
	Fields    []screen.Field
	Choices   map[string]screen.Choices

	Note    care.ID
	Content screen.Summary
	Warning *screen.Notice
	Prompts []screen.Prompt
	Signing any
	Editing bool   // the link asked for the order form
	Uncoded bool   // the viewer's own note has no ICD-10 code, which the insurer requires
	Author  string // named to a colleague, who can charge, dispense and treat, but not write or sign

	Referral care.ID // that Signing includes
	redirect string

	Conclusion *conclusion     // of the viewer's own saved note
	Triage     *screen.Summary // the own words of a patient who is called from a county clinic's queue

	Vitals   []screen.Field
	Attest   bool // a renewal in the county, where one button also says that the patient is present
	Sets     []SetOffer
	Sections Sections
	Progress Progress
	History  *History
	Held     screen.Table
	room     roomPanel

	Fee   string // 一般诊疗费 in yuan; empty: none is charged here
	Child bool   // or of unknown age: no usual dose is filled in

	paediatric bool // known to be under paediatricAge
}

// Frame leads back to today's patients. The banner links to the chart.
func (p Page) Frame(c *screen.Chrome) {
	c.Back = "/"
	if p.Room() != nil { // only the panel is live, so a repaint neither reads the chart nor touches the form
		c.Live = "/live/0" + roomPath + string(p.Person)
	}
}

// Room is the body of the template "visit/room". It is nil without a queue, a monitor and a history to wait for.
func (p Page) Room() any {
	if p.room.Call.Label == "" && len(p.room.Turns) == 0 && !p.room.AwaitsHistory {
		return nil
	}
	return p.room
}

// InTeam reports whether others do the tests and take the money.
func (p Page) InTeam() bool { return p.room.Cashier }

// inline are the fields of a medicine's row, in the order in which they are typed. Any others stand below it.
var inline = []string{"medicine", "dose", "often", "days", "quantity", "route", "heed"}

// Columns are the headings of the rows.
func (Page) Columns() []string {
	return []string{"药品", "单次剂量", "频次", "天数", "数量", "给药途径", "用药嘱托||column", "库存 / 金额"}
}

// BagColumns are the headings of a bag's rows.
func (Page) BagColumns() []string {
	return []string{"药品", "单次剂量", "数量", "用药嘱托||column", "库存 / 金额"}
}

// Row is the dot of the template "visit/line".
type Row struct {
	Number        int
	Inline, Below []screen.Field
}

// Row is the line of an index, with the page's errors.
func (p Page) Row(page screen.Page, i int, line []screen.Field) Row {
	row := Row{i + 1, p.Inline(line), p.Below(line)}
	for _, fields := range [][]screen.Field{row.Inline, row.Below} {
		for n := range fields {
			fields[n] = page.Fill(fields[n])
		}
	}
	return row
}

// SetLines is the dot of the template "visit/set-lines".
type SetLines struct {
	Sets  []SetOffer
	Child bool
}

// SetLines are the lines that the order sets offer.
func (p Page) SetLines() SetLines { return SetLines{p.Sets, p.Child} }

func columnOf(f screen.Field) int { return slices.Index(inline, path.Ext(f.Name)[1:]) }

// Inline picks the fields of a line's row.
func (Page) Inline(line []screen.Field) []screen.Field {
	row := slices.DeleteFunc(slices.Clone(line), func(f screen.Field) bool { return columnOf(f) < 0 })
	sorting.SortFunc(row, func(a, b screen.Field) int { return columnOf(a) - columnOf(b) })
	row[0].Hint = "药名的任意部分、拼音或首字母"
	return row
}

// Below picks the fields that only some medicines need.
func (Page) Below(line []screen.Field) []screen.Field {
	return slices.DeleteFunc(slices.Clone(line), func(f screen.Field) bool { return columnOf(f) >= 0 })
}

// Wrong reports whether one of the fields has an error, so that its section is opened.
func (Page) Wrong(page screen.Page, fields ...string) bool {
	return slices.ContainsFunc(page.Errors, func(e screen.FieldError) bool { return slices.Contains(fields, e.Field) })
}

// VisitType asks for 初诊 or 复诊, which record.write works out unless the doctor says it.
func (p Page) VisitType() screen.Field {
	f := screen.Field{Name: "visitType", Label: "初复诊", Type: "select", Options: []screen.Option{
		{Value: "auto", Label: "按诊断"}, {Value: "first", Label: "初诊"}, {Value: "return", Label: "复诊"},
	}}
	if first := p.Choices["first"].Options; len(first) > 0 && first[0].Checked {
		f.Value = "first"
	}
	return f
}

// Collector asks who came for the medicines of a patient who is absent.
func (Page) Collector() screen.Field {
	return screen.Field{Name: "collector", Label: "代取药人", Hint: "本人未到时填：姓名、关系", Optional: true}
}

// SetName asks for the name of a new order set.
func (Page) SetName() screen.Field {
	return screen.Field{Name: "name", Label: "组套名称", Hint: "只保存药品和用法。同名的组套会被替换", MaxLength: maxSetName}
}

// Embed returns the page with another body, for another service's template.
func (Page) Embed(page screen.Page, body any) screen.Page {
	page.Body = body
	return page
}

// Say words a refusal in the page's language.
func (Page) Say(page screen.Page, no *protocol.Refusal) string { return page.T(no.Words, no.Args...) }

// Returning makes a link to a consent form lead back to this visit.
func (p Page) Returning(link string) string {
	if !strings.Contains(link, "/consent/") {
		return link
	}
	return link + "?back=/visit/note/" + string(p.Note)
}

// Unchecked warns that the order form shows no alerts. Its button leads back to the page, whose draft is then restored.
func (p Page) Unchecked(page screen.Page) screen.Notice {
	return screen.Notice{
		Kind:   screen.Warn,
		Text:   "尚未同意使用健康信息：保存后才核对过敏史和用药。发药、做治疗或检查前要先登记同意，已填的内容会保留。",
		Action: consentButton(p.Person, page.Path),
	}
}

// form needs no consent, like record.write, but without it nothing is filled in from earlier records.
func (ports Ports) form(name protocol.ActionName, renewal bool) care.View {
	v := care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in formInput) (Page, error) {
		p := Page{Person: in.Person, Vitals: ports.Vitals, Choices: map[string]screen.Choices{}}
		if there, err := care.Exists(l, care.ResidentKind.Ref(in.Person)); !there {
			return p, cmp.Or(err, error(protocol.Refuse("no-such-person", "没有找到这位居民，请先登记")))
		}
		if err := needRegisteredName(l, in.Person); err != nil {
			return p, err
		}
		l.Saw(in.Person, 1)
		fields, choices, err := ports.NoteForm(l, in.Person)
		if err != nil {
			return p, err
		}
		if p.Orders, err = ports.Orders(l, in.Person, "", FormStart{}); err != nil {
			return p, err
		}
		if err := ports.addPrescribing(l, &p); err != nil {
			return p, err
		}
		values := map[string]string{}
		p.Templates = templatesFor(p.paediatric)
		if renewal {
			p.Preset, values = p.Templates[0].Values(), maps.Clone(p.Templates[0].fields)
			values["diagnosis"], values["code"] = p.Orders.Renewal()
			p.Attest = l.Site() == protocol.County
		}
		if p.room, err = ports.room(l, in.AboutPerson); err != nil {
			return p, err
		}
		consented, err := l.MayShow(in.Person, care.ConsentHealth)
		if err != nil {
			return p, err
		}
		if consented {
			values["findings"] = p.room.Readings
			if p.Held, err = ports.Held(l, in.Person); err != nil {
				return p, err
			}
			if p.History, err = historyOf(l, in.Person); err != nil {
				return p, err
			}
			if err := p.History.addMedicines(l); err != nil {
				return p, err
			}
		}
		if err := p.addCall(l); err != nil {
			return p, err
		}
		if err := p.adopt(l, in.Adopt, values); err != nil {
			return p, err
		}
		for _, f := range fields {
			f.Value, f.Hint, f.Label = cmp.Or(values[f.Name], f.Value), hints[f.Name], cmp.Or(labels[f.Name], f.Label)
			p.Fields = append(p.Fields, f)
		}
		sorting.SortStableFunc(p.Fields, func(a, b screen.Field) int { return noteRows[a.Name] - noteRows[b.Name] })
		for _, c := range choices {
			p.Choices[c.Name] = c
		}
		if renewal {
			return p, nil
		}
		return p, p.markFirstVisit(l)
	})
}

type formInput struct {
	care.AboutPerson
	Adopt care.ID `json:"adopt,omitempty"` // a discharge, from which note and order are filled
}

// adopt fills the order form, and the values of the note that are still empty.
func (p *Page) adopt(l *care.Look, advice care.ID, values map[string]string) error {
	orders, adopts := p.Orders.(interface {
		AdoptPending(l *care.Look, person, advice care.ID) (chart.NoteText, error)
	})
	if !adopts || advice == "" {
		return nil
	}
	note, err := orders.AdoptPending(l, p.Person, advice)
	for _, s := range chart.NoteSections {
		values[s.Name] = cmp.Or(values[s.Name], *s.Text(&note))
	}
	return err
}

// The page has room for short labels, and for hints inside the fields.
var (
	noteRows = map[string]int{"past": 1, "allergies": 1, "results": 1, "findings": 2, "diagnosis": 2, "code": 2, "plan": 3}

	labels = map[string]string{"past": "既往史", "results": "辅助检查", "code": "ICD-10", "plan": "医嘱"}
	hints  = map[string]string{
		"onset":     "年-月-日",
		"past":      "初诊必填；无特殊填“无”",
		"allergies": "没有就写“无”",
		"findings":  "体征自动写入；代取药不填",
		"results":   "可不填",
		"diagnosis": "名称、拼音或编码；多个用分号隔开",
		"code":      "自动补上",
		"plan":      "本人可见；只开检查可不填",
	}
)

// markFirstVisit ticks 初诊 for somebody who was registered today and has no note.
func (p *Page) markFirstVisit(l *care.Look) error {
	who, err := care.ReadOrNone(l, care.ResidentKind, p.Person)
	first := p.Choices["first"].Options
	if err != nil || len(first) == 0 || who.Registered.Before(care.Midnight(l)) {
		return err
	}
	noted, err := care.Any(l, chart.VisitNotesByPerson.For(p.Person))
	first[0].Checked = !noted
	return err
}

// addPrescribing adds the doctor's order sets, the visit fee, and whether the patient is a child.
func (ports Ports) addPrescribing(l *care.Look, p *Page) (err error) {
	if p.Sets, err = ports.offerSets(l); err != nil {
		return err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, p.Person)
	age := who.Age(l.Now())
	p.Child, p.paediatric = age < adultAge, age >= 0 && age < paediatricAge
	if err != nil || l.Site() == protocol.County {
		return err
	}
	doctor, err := care.ReadOrNone(l, care.StaffKind, l.Actor.ID)
	if err != nil {
		return err
	}
	station, _, err := care.OrganisationAt(l, l.Site())
	if err != nil {
		return err
	}
	fee, err := billing.VisitFee(l, station, "", doctor.Title)
	if fee != nil {
		p.Fee = fee.Yuan()
	}
	return err
}

// patients answers the home page's search field.
func (ports Ports) patients() care.View {
	v := care.View{Name: "visit.patients", Roles: care.Reception, Place: care.AtStation, Purpose: care.ForIdentity, Personal: true}
	return care.Show(v, func(l *care.Look, in care.SearchText) (care.File, error) {
		found, err := ports.Patients(l, in.Q)
		if err != nil {
			return care.File{}, err
		}
		return care.Suggestions(found)
	})
}
