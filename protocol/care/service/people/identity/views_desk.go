package identity

import (
	"cmp"

	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// EditPage is the correction of somebody's details.
type EditPage struct {
	Head screen.Person
	Form Form
	back string // the page that the form returns to; empty: the chart
}

// Frame puts the person on top of the page.
func (p EditPage) Frame(c *screen.Chrome) { c.Person, c.Back = &p.Head, cmp.Or(p.back, p.Head.Href) }

func editForm() care.View {
	return care.Show(care.View{
		Name: "identity.edit-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (EditPage, error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return EditPage{}, err
		}
		l.Saw(in.Person, 1)
		back := chartPath(in.Person) + registrationTab
		typed := Registration{Name: p.Name, Sex: p.Sex, Birth: p.KnownBirth(), Phone: p.Phone, Household: p.Household, Group: p.Group, Address: p.Address}
		typed.Occupation = p.Occupation
		out := EditPage{Head: HeadOf(in.Person, &p, l), back: back, Form: Form{
			Action: "/do/identity.edit",
			Hidden: []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "listed", Value: "true"}, {Name: "next", Value: back}},
			Submit: screen.Button{Label: "保存", Look: screen.Primary, Icon: "check", Key: "F2"},
		}}
		for _, f := range typed.fields() {
			if f.Name != "type" && f.Name != "number" {
				out.Form.Fields = append(out.Form.Fields, f)
			}
		}
		out.Form.Fields = append(out.Form.Fields, listedFields(&p)...)
		if p.SeenOnCard() {
			out.Form.Note = &screen.Notice{Kind: screen.Info, Text: "姓名、性别和出生日期取自身份证，如需更正请重新读卡"}
			return out, nil
		}
		out.Form.Fields = append(out.Form.Fields,
			screen.Field{Name: "type", Label: "证件类型", Type: "select", Value: p.Document.Type, Options: optionsOf(care.Documents), Optional: true, Width: 20},
			screen.Field{Name: "number", Label: "新的证件号码", Hint: "补填或更正时才填，不改就空着", Optional: true, Width: 20, MaxLength: 30})
		if p.Document.Number != "" {
			out.Form.Choices = []screen.Choices{{Name: "no_document", Legend: "证件号码填错了，又不知道正确的号码", Many: true,
				Options: []screen.Option{{Value: "true", Label: "删除现在的证件号码", Note: documentMasked(&p)}}}}
		}
		return out, nil
	})
}

// guardianInput has the fields of a refused form that find the guardian.
type guardianInput struct {
	care.AboutPerson
	Return
	Guardian string `json:"guardian,omitzero"`
	Name     string `json:"name,omitzero"`
}

func guardianForm() care.View {
	return care.Show(care.View{
		Name: "identity.guardian-form", Roles: registrars, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in guardianInput) (EditPage, error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return EditPage{}, err
		}
		l.Saw(in.Person, 1)
		typed := guardianEntry{Name: in.Name, Number: in.Guardian}
		which, err := typed.similar(l, p.Home, "is")
		if err != nil {
			return EditPage{}, err
		}
		next := screen.SafeBack(cmp.Or(in.Back, chartPath(in.Person)+consentsTab))
		return EditPage{Head: HeadOf(in.Person, &p, l), back: next, Form: Form{
			Action: "/do/identity.relate",
			Hidden: []screen.Hidden{{Name: "ward", Value: string(in.Person)}, {Name: "next", Value: next}},
			Fields: []screen.Field{
				{Name: "guardian", Label: "监护人的身份证号", Width: 20, MaxLength: 60},
				{Name: "name", Label: "监护人姓名", Hint: "监护人还没有档案时填写，同时建档", MaxLength: 50, Optional: true},
			},
			Choices: append(which,
				screen.Choices{Name: "relation", Legend: "监护关系", Options: optionsOf(relations)},
				screen.Choices{Name: "basis", Legend: "证明材料", Options: optionsOf(bases)}),
			Submit: screen.Button{Label: "登记监护人", Look: screen.Primary, Icon: "check", Key: "F2"},
		}}, nil
	})
}

func optionsOf(list []care.Coded) []screen.Option {
	var out []screen.Option
	for _, x := range list {
		out = append(out, screen.Option{Value: x.Code, Label: x.Label})
	}
	return out
}

// Calls are the bells of this station that ring or were answered.
type Calls struct {
	Open []CallRow
	None screen.Empty
}

// CallRow is one of them, with what the doctor can do.
type CallRow struct {
	Terminal string
	Room     string
	Who      string
	Mark     screen.Mark
	Since    string // 09:14
	Page     string // where they stand
	Buttons  []screen.Button
	Others   []caller // who called before, without an answer

	WantsSignIn bool // the doctor helps by opening the kiosk from the caller's chart
}

// caller is somebody who pressed the button. Path is empty if they were not signed in.
type caller struct{ Name, Path string }

func calls() care.View {
	return care.Show(care.View{
		Name: "identity.calls", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, _ struct{}) (Calls, error) {
		out := Calls{None: screen.Empty{Icon: "bell-ring", Title: "现在没有人呼叫", Text: "有人按“呼叫村医”，这里会马上出现。"}}
		bells, err := care.All(l, BellKind, BellsBySite.Where(string(l.Site())))
		if err != nil {
			return out, err
		}
		for _, b := range bells {
			if b.Value.State == BellClosed {
				continue
			}
			row, err := callRow(l, &b.Value)
			if err != nil {
				return out, err
			}
			out.Open = append(out.Open, row)
		}
		return out, nil
	})
}

func callRow(l *care.Look, b *Bell) (CallRow, error) {
	out := CallRow{Terminal: string(b.Terminal), Since: b.Rung.In(care.Zone).Format("15:04"), Page: pageWord(b.Path)}
	t, _, err := care.Read(l, care.TerminalKind, b.Terminal)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return out, err
	}
	if err == nil {
		out.Terminal, out.Room = t.Name, t.Room
	}
	out.offer(b)
	for _, id := range b.Others {
		other, err := readCaller(l, id)
		if err != nil {
			return out, err
		}
		out.Others = append(out.Others, other)
	}
	last, err := readCaller(l, b.Person)
	if err != nil {
		return out, err
	}
	out.Who = last.Name
	if last.Path != "" {
		out.Buttons = append(out.Buttons, screen.Button{Label: "打开资料", Href: last.Path, Icon: "user-round"})
	}
	return out, nil
}

func readCaller(l *care.Look, id care.ID) (caller, error) {
	visitor := caller{Name: "没有登录"}
	if id == "" {
		return visitor, nil
	}
	p, _, err := care.Read(l, care.ResidentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return visitor, nil
	}
	l.Saw(id, 1)
	return caller{mask.Call(p.Name), "/identity/person/" + string(id)}, err
}

// offer adds what can be done about a call in its state.
func (row *CallRow) offer(b *Bell) {
	const findPath = "/identity/find"
	row.WantsSignIn = b.Person == "" && isSignIn(b.Path)
	do := func(label, action, icon string, look screen.Look, key string) {
		next := "/identity/calls"
		if action == "take-over" && row.WantsSignIn {
			next = findPath
		}
		at := []screen.Hidden{{Name: "terminal", Value: string(b.Terminal)}, {Name: "next", Value: next}}
		row.Buttons = append(row.Buttons, screen.Button{Label: label, Action: "/do/identity." + action, Icon: icon, Look: look, Key: key, Fields: at})
	}
	switch b.State {
	case BellRinging:
		row.Mark = screen.Mark{Kind: screen.Warn, Text: "正在呼叫", Icon: "bell-ring"}
		do("马上过去", "answer", "check", screen.Primary, "F2")
		do("在这里协助", "take-over", "hand-heart", screen.Secondary, "")
	case BellAnswered:
		row.Mark = screen.Mark{Kind: screen.Good, Text: "已应答"}
		do("在这里协助", "take-over", "hand-heart", screen.Secondary, "")
	default:
		row.Mark = screen.Mark{Kind: screen.Good, Text: "正在协助"}
		if b.Person == "" {
			row.Buttons = append(row.Buttons, screen.Button{Label: "居民档案", Href: findPath, Icon: "search"})
		}
	}
	do("办完了", "close-call", "check-check", screen.Quiet, "")
}

// pageWord says on which kind of page somebody stands.
func pageWord(path string) string {
	for _, p := range []struct{ prefix, word string }{
		{"/identity/signin", "登录"}, {"/identity/consent", "同意书"}, {"/identity", "我的资料"},
		{"/appointment", "挂号"}, {"/exam", "测量身体指标"}, {"/report", "检查报告"},
	} {
		if strings.HasPrefix(path, p.prefix) {
			return p.word
		}
	}
	if path != "/" {
		return "其他页面"
	}
	return "首页"
}
