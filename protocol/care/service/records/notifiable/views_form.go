package notifiable

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// facts are the items of the national card, in its order. The doctor's appear once the card is saved.
func (p *report) facts(r protocol.Reader, who *care.Person) (screen.Summary, error) {
	place, err := care.PlaceName(r, p.site)
	if err != nil {
		return screen.Summary{}, err
	}
	header, err := parts.ReadPaperHeader(r, p.person, p.id, p.diagnosed)
	if err != nil {
		return screen.Summary{}, err
	}
	number := who.Document.Masked()
	if p.opened {
		number = who.Document.Number
	}
	var d Details
	var category, before, due, excluded string
	if p.completed() {
		d, category = p.card.Details, "初次报告"
		onCard := func(name string) bool { return slices.Contains(p.card.Diseases, name) }
		excluded = strings.Join(slices.DeleteFunc(namesOf(p.suggested), onCard), "、")
	}
	if p.amends() {
		category, before = "订正报告", strings.Join(p.filing.Diseases, "、")
	}
	if len(p.diseases) > 0 {
		due = screen.Stamp(p.diagnosed.Add(p.deadline()))
	}
	rows := []screen.SummaryRow{
		{Key: "报卡类别", Value: category},
		{Key: "姓名", Value: who.Name, Recorded: true},
		{Key: "患儿家长姓名", Value: d.Guardian, Recorded: true},
		{Key: "证件号", Value: number},
		{Key: "性别", Value: care.SexWord(who.Sex)},
		{Key: "出生日期", Value: who.BirthText()},
		{Key: "工作单位或学校", Value: d.Workplace, Recorded: true},
		{Key: "联系电话", Value: d.Phone, Recorded: true},
		{Key: "病人属于", Value: d.Residence},
		{Key: "现住址", Value: d.Address, Recorded: true},
		{Key: "人群分类", Value: d.Occupation},
		{Key: "病例分类", Value: d.Certainty},
		{Key: "发病日期", Value: d.Onset},
		{Key: "诊断时间", Value: screen.Stamp(p.diagnosed)},
		{Key: "死亡日期", Value: who.Died},
	}
	for _, name := range p.diseaseNames() {
		rows = append(rows, screen.SummaryRow{Key: "疾病名称", Value: name})
	}
	if len(p.diseases) > 0 { // the table has the strictest class first
		rows = append(rows, screen.SummaryRow{Key: "传染病类别", Value: p.diseases[0].class})
	}
	rows = append(rows, []screen.SummaryRow{
		{Key: "订正前病名", Value: before},
		{Key: "已排除的提示", Value: excluded},
		{Key: "报告时限", Value: due},
		{Key: "报告单位", Value: place},
		{Key: "填卡医生", Value: care.StaffLabel(r, cmp.Or(p.card.By, p.doctor))},
		{Key: "填卡时间", Value: screen.Stamp(p.card.At)},
		{Key: "备注", Value: d.Remark, Recorded: true},
		{Key: "病历号", Value: header.Number}, // the national card has no place for the rest of the header
	}...)
	if f := &p.filing; !f.At.IsZero() {
		rows = append(rows,
			screen.SummaryRow{Key: "卫生院处理", Value: screen.Stamp(f.At) + " " + care.StaffLabel(r, f.By)},
			screen.SummaryRow{Key: "直报系统的卡片编号", Value: f.Number, Recorded: true},
			screen.SummaryRow{Key: "说明", Value: f.Remark, Recorded: true})
	}
	return screen.Summary{Rows: slices.DeleteFunc(rows, func(row screen.SummaryRow) bool { return row.Value == "" })}, nil
}

// prefilled completes what the card lacks from the note, the patient and a child's guardian.
func (p *report) prefilled(r protocol.Reader, who *care.Person) (Details, error) {
	d := p.card.Details
	d.Onset = cmp.Or(d.Onset, p.note.Onset)
	d.Occupation = cmp.Or(d.Occupation, who.Occupation)
	d.Phone = cmp.Or(d.Phone, who.Phone)
	d.Address = cmp.Or(d.Address, who.Address, who.CardAddress)
	if who.Home != "" {
		d.Residence = cmp.Or(d.Residence, inCounty)
	}
	if d.Guardian != "" || !who.NeedsParentNamed(p.diagnosed) {
		return d, nil
	}
	parent, err := care.GuardianAt(r, p.person, p.diagnosed)
	d.Guardian, d.Phone = parent.Name, cmp.Or(d.Phone, parent.Phone)
	return d, err
}

func (p *report) fields(r protocol.Reader, who *care.Person) ([]screen.Field, error) {
	d, err := p.prefilled(r, who)
	if err != nil {
		return nil, err
	}
	out := append(p.diseaseFields(),
		selectField("certainty", "病例分类", d.Certainty, certainties),
		screen.Field{Name: "onset", Label: "发病日期", Hint: "病原携带者填初检日期或就诊日期", Type: "date", Value: d.Onset, Width: 12},
		selectField("occupation", "人群分类", d.Occupation, care.Occupations),
		textField("workplace", "工作单位或学校", "学生、幼托儿童、教师、保育员和医务人员必填", d.Workplace))
	if ageUnknown := who.Age(p.diagnosed) < 0; ageUnknown || who.NeedsParentNamed(p.diagnosed) {
		guardian := textField("guardian", "患儿家长姓名", "", d.Guardian)
		guardian.Optional = ageUnknown
		out = append(out, guardian)
	}
	return append(out,
		screen.Field{Name: "phone", Label: "联系电话", Value: d.Phone, Width: 20, MaxLength: maxText},
		selectField("residence", "病人属于", d.Residence, residences),
		textField("address", "现住址", "", d.Address),
		textField("remark", "备注", "排除时写原因；其他或不明原因的传染病写病名或表现；聚集性疫情写地点和人数", d.Remark),
	), nil
}

// diseaseFields has a list for each disease of the report, and a blank one for another.
func (p *report) diseaseFields() (out []screen.Field) {
	values := make([]string, max(len(p.diseases), 1)+1)
	for i := range p.diseases {
		values[i] = p.card.choiceOf(&p.diseases[i])
	}
	options := diseaseOptions()
	for i, value := range values {
		f := screen.Field{Name: "diseases", Label: "疾病名称", Type: "select", Value: value, Options: options}
		if i == 0 {
			f.Hint = "不明原因、新发和其他传染病在列表末尾"
		} else {
			f.Apart, f.Label, f.Optional = "-"+strconv.Itoa(i), "另一种疾病，或聚集性疫情", true
		}
		out = append(out, f)
	}
	return out
}

// diseaseOptions lists each disease followed by its subtypes, under the heading of its class.
func diseaseOptions() []screen.Option {
	out, class := []screen.Option{{}}, ""
	for _, d := range diseases().diseases {
		if d.class != class {
			class = d.class
			out = append(out, screen.Option{Value: class, Label: class, Closed: class})
		}
		out = append(out, screen.Option{Value: d.name, Label: d.name})
		for _, subtype := range d.subtypes {
			out = append(out, screen.Option{Value: d.withSubtype(subtype), Label: d.withSubtype(subtype)})
		}
	}
	return out
}

func selectField(name, label, value string, words []string) screen.Field {
	f := screen.Field{Name: name, Label: label, Type: "select", Value: value, Width: 20, Options: []screen.Option{{}}}
	for _, w := range words {
		f.Options = append(f.Options, screen.Option{Value: w, Label: w})
	}
	return f
}

func textField(name, label, hint, value string) screen.Field {
	return screen.Field{Name: name, Label: label, Hint: hint, Value: value, MaxLength: maxText}
}
