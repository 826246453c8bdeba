package identity

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Rewritten is a consent form as a supervisor writes it: a line for each point, "label：text", and one for each thing that
// stops or stays.
type Rewritten struct {
	Purpose care.ConsentPurpose `json:"purpose"`
	Was     string              `json:"was"` // the version that they had before them
	Lead    Text                `json:"lead"`
	Points  Text                `json:"points"`
	Refuse  Text                `json:"refuse"`
	Stops   Text                `json:"stops"`
	Stays   Text                `json:"stays"`
	Source  string              `json:"source"`
	Anew    bool                `json:"anew"` // it asks for more than before
}

// nextVersion is the day, and from the day's second version on also a number. Versions compare as texts.
func nextVersion(day, last string) string {
	number, sameDay := strings.CutPrefix(last, day)
	if !sameDay {
		return day
	}
	n, _ := strconv.Atoi(strings.TrimPrefix(number, ".")) // the first has none
	return fmt.Sprintf("%s.%02d", day, max(n, 1)+1)
}

// rewrite publishes the next version of a text.
func rewrite() care.Action {
	return care.Do(care.Action{
		Name: "identity.rewrite-form", Title: "修改告知书", Roles: []care.Role{care.Supervisor},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Rewritten) error {
		was, err := currentForm(d, in.Purpose)
		if err != nil {
			return err
		}
		if in.Was != was.Version {
			return protocol.Refuse("form-changed", "这份告知书刚刚有了新的一版，请重新打开再改").Offer("/identity/forms/" + string(in.Purpose))
		}
		next := was
		today := d.Now().In(care.Zone)
		next.Reviewed, next.Review = today.Format(time.DateOnly), today.AddDate(1, 0, 0).Format(time.DateOnly)
		next.Version = nextVersion(next.Reviewed, was.Version)
		if next.Version <= was.Version {
			return protocol.Refuse("version-old", "版本号要比现在的新")
		}
		if in.Anew {
			next.Since = next.Version
		}
		next.Lead, next.Refuse, next.Source = in.Lead, in.Refuse, in.Source
		if next.Points, err = pointsOf(in.Points); err != nil {
			return err
		}
		if next.Stops, err = linesOf("stops", in.Stops); err != nil {
			return err
		}
		if next.Stays, err = linesOf("stays", in.Stays); err != nil {
			return err
		}
		if err := next.Check(); err != nil {
			return err
		}
		draft := protocol.Draft{Ref: formRef(in.Purpose), Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, consentFormKind, draft, &next)
		return err
	})
}

// linesOf pairs the lines of both languages. Without English all of it is read in Chinese.
func linesOf(field string, t Text) ([]Text, error) {
	zh, en := lines(t.Zh), lines(t.En)
	if len(en) > 0 && len(en) != len(zh) {
		return nil, protocol.Refuse("lines-differ", "中文有 %d 行，英文有 %d 行，要一行对一行", len(zh), len(en)).OnField(field + ".en")
	}
	out := make([]Text, len(zh))
	for i := range zh {
		out[i].Zh = zh[i]
		if len(en) > 0 {
			out[i].En = en[i]
		}
	}
	return out, nil
}

func lines(text string) []string {
	out := strings.Split(text, "\n")
	for i := range out {
		out[i] = strings.TrimSpace(out[i])
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

func pointsOf(t Text) ([]Point, error) {
	both, err := linesOf("points", t)
	out := make([]Point, len(both))
	for i, line := range both {
		zh, what, found := strings.Cut(line.Zh, "：")
		if !found {
			zh, what, found = strings.Cut(line.Zh, ":")
		}
		if !found || zh == "" || what == "" {
			return nil, protocol.Refuse("point-form", "第 %d 行要写成“标题：内容”", i+1).OnField("points.zh")
		}
		en, text, _ := strings.Cut(line.En, ":")
		out[i] = Point{Text{strings.TrimSpace(zh), strings.TrimSpace(en)}, Text{strings.TrimSpace(what), strings.TrimSpace(text)}}
	}
	return out, err
}

// Forms lists the texts that people agree to.
type Forms struct{ Table screen.Table }

func consentForms() care.View {
	return care.Show(care.View{
		Name: "identity.forms", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, _ struct{}) (Forms, error) {
		t := screen.Table{Caption: "告知书", Columns: []screen.Column{{Label: "事项"}, {Label: "当前版本"}, {Label: "下次审核"}}}
		for _, p := range slices.Concat(purposes, onWish) {
			f, err := currentForm(l, p)
			if err != nil {
				return Forms{}, err
			}
			name, review := screen.Cell{Text: purposeWord(p)}, screen.Cell{Text: f.Review}
			if l.Actor.Role == care.Supervisor {
				name.Href = "/identity/forms/" + string(p)
			}
			if f.Review <= l.Now().In(care.Zone).Format(time.DateOnly) {
				review.Mark = &screen.Mark{Kind: screen.Warn, Text: "该审核了"}
			}
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{name, {Text: f.Version}, review}})
		}
		return Forms{t}, nil
	})
}

// FormPage is one text, to be read again and changed.
type FormPage struct {
	Form  Form
	title string
}

// PageTitle implements the host's wish for a better title.
func (p FormPage) PageTitle() string { return p.title }

const mostForm = 4000

func formPage() care.View {
	type input struct {
		Purpose care.ConsentPurpose `json:"purpose"`
	}
	return care.Show(care.View{
		Name: "identity.form-page", Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, in input) (FormPage, error) {
		f, err := currentForm(l, in.Purpose)
		if err != nil {
			return FormPage{}, err
		}
		return FormPage{title: purposeTitle(in.Purpose), Form: Form{
			Action: "/do/identity.rewrite-form",
			Note:   &screen.Notice{Kind: screen.Info, Title: fmt.Sprintf("版本 %s", f.Version), Text: "内容没有变也可以发布，表示今年审核过了。大家下次登录时会看到新的一版；以前同意过的仍然算数，除非下面选了重新问"},
			Hidden: []screen.Hidden{{Name: "purpose", Value: string(in.Purpose)}, {Name: "was", Value: f.Version}, {Name: "next", Value: "/identity/forms"}},
			Fields: f.fields(),
			Choices: []screen.Choices{{Name: "anew", Legend: "以前同意过的人", Options: []screen.Option{
				{Value: "no", Label: "不用重新问", Note: "只改了说法", Checked: true}, {Value: "yes", Label: "都要重新问", Note: "多用了信息，或者换了用途"}}}},
			Submit: screen.Button{Label: "发布", Look: screen.Primary, Icon: "check"},
		}}, nil
	})
}

// fields are the text's, with what it says now.
func (f *ConsentForm) fields() []screen.Field {
	points, stops, stays := Text{}, joined(f.Stops), joined(f.Stays)
	for _, p := range f.Points {
		points.Zh += p.Label.Zh + "：" + p.Text.Zh + "\n"
		points.En += p.Label.En + ": " + p.Text.En + "\n"
	}
	var out []screen.Field
	for _, part := range []struct {
		name, label, english, hint string
		text                       Text
		optional                   bool
	}{
		{"lead", "一句话说明", "一句话说明（英文）", "", f.Lead, false},
		{"points", "要点", "要点（英文）", "每行一条，写成“标题：内容”：用什么、为什么用、谁能看、存多久", points, false},
		{"refuse", "不同意会怎样", "不同意会怎样（英文）", "", f.Refuse, false},
		{"stops", "撤回以后停止什么", "撤回以后停止什么（英文）", "每行一条", stops, false},
		{"stays", "撤回以后仍会保存什么", "撤回以后仍会保存什么（英文）", "每行一条", stays, true},
	} {
		out = append(out,
			screen.Field{Name: part.name + ".zh", Label: part.label, Hint: part.hint, Type: "textarea", MaxLength: mostForm, Value: part.text.Zh, Optional: part.optional},
			screen.Field{Name: part.name + ".en", Label: part.english, Type: "textarea", MaxLength: mostForm, Value: part.text.En, Optional: true})
	}
	return append(out, screen.Field{Name: "source", Label: "依据", Type: "textarea", MaxLength: 300, Value: f.Source})
}

func joined(all []Text) (out Text) {
	for _, t := range all {
		out.Zh += t.Zh + "\n"
		out.En += t.En + "\n"
	}
	return out
}
