package privacy

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// RegisterPage is the register with what the looker can do.
type RegisterPage struct {
	Partners    screen.Table // who gets data by themselves, and who does not now
	Table       screen.Table
	New, Assess []screen.Field // of a supervisor
	End         []screen.Field
	Withdraw    []screen.Field // of who may stop it at once
	Kind        screen.Choices
	Officer     []screen.Field // of a supervisor: who answers for personal data
	Running     bool           // something can be assessed, or ended
}

// typed takes the fields of the forms, so that they are still there after a refusal.
type typed struct {
	list.Query
	To       string `json:"to,omitempty"`
	Title    string `json:"title,omitempty"`
	Data     string `json:"data,omitempty"`
	Why      string `json:"why,omitempty"`
	Contract string `json:"contract,omitempty"`
	Until    string `json:"until,omitempty"`
	Risk     string `json:"risk,omitempty"`
	Measures string `json:"measures,omitempty"`
	Words    string `json:"words,omitempty"`
	Name     string `json:"name,omitempty"`
	Ground   string `json:"ground,omitempty"`
	Phone    string `json:"phone,omitempty"`
	Mail     string `json:"mail,omitempty"`
}

func registerPage(roster []care.Service) care.View {
	return care.Show(care.View{Name: "privacy.uses", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in typed) (RegisterPage, error) {
			var out RegisterPage
			partners, err := care.PartnersOf(l, roster)
			if err != nil {
				return out, err
			}
			if out.Partners, err = partnersTable(l, partners); err != nil {
				return out, err
			}
			found, err := care.All(l, care.UseKind, care.AllUses.NewestFirst())
			if err != nil {
				return out, err
			}
			which := screen.Field{Name: "use", Label: "登记事项", Type: "select"}
			var terms []list.Values
			for i := range found {
				id, u := found[i].Ref.ID, &found[i].Value
				if u.Newest().Ended.IsZero() {
					which.Options = append(which.Options, screen.Option{Value: string(id), Label: u.Title})
				}
				terms = append(terms, useRows(id, u, l.Now(), l.Actor.Role == care.Security)...)
			}
			if out.Table, err = termList(terms).Show(l, in.Query); err != nil {
				return out, err
			}
			out.Running = len(which.Options) > 0
			if l.Actor.Role == care.Supervisor {
				out.forms(&in, which, partners)
				o, err := care.ReadOrNone(l, care.OfficerKind, care.OfficerRef.ID)
				if err != nil {
					return out, err
				}
				out.Officer = []screen.Field{{Name: "name", Label: "个人信息保护负责人", Hint: "姓名或办公室", MaxLength: 60, Value: cmp.Or(in.Name, o.Name)},
					{Name: "phone", Label: "电话", Type: "tel", MaxLength: 30, Value: cmp.Or(in.Phone, o.Phone)}, {Name: "mail", Label: "电子邮箱", MaxLength: 100, Optional: true, Value: cmp.Or(in.Mail, o.Mail)}}
			}
			if l.Actor.Role != care.Auditor {
				out.Withdraw = []screen.Field{apart(which, "-withdraw"), {Name: "words", Apart: "-withdraw", Label: "原因", MaxLength: mostLine, Value: in.Words}}
			}
			return out, nil
		})
}

func termList(terms []list.Values) list.List[list.Values] {
	return list.List[list.Values]{
		Title: "新用途和合作方",
		Empty: "尚未登记",
		Hint:  "随系统提供的用途不用登记；新增用途、交给别人处理之前要登记和评估",
		Path:  "/privacy/register",
		Rows:  list.Of(terms),
		Columns: list.Headed([]screen.Column{
			{Label: "登记事项"}, {Label: "用到的信息"}, {Label: "法律依据"}, {Label: "有效期至"}, {Label: "状态"},
			{Label: "风险与措施"}, {Label: "处理", Hidden: true},
		}),
	}
}

func apart(f screen.Field, from string) screen.Field {
	f.Apart = from
	return f
}

// partnersTable says whom the system gives data by itself, and why somebody gets nothing now.
func partnersTable(r protocol.Reader, all []care.Partner) (screen.Table, error) {
	out := screen.Table{Caption: "自动共享的接收方", Columns: []screen.Column{{Label: "合作方"}, {Label: "状态"}, {Label: "有效期至"}},
		Empty: &screen.Empty{Icon: "circle-check", Title: "尚未连接外部系统"}}
	for _, p := range all {
		state, until := screen.Cell{Mark: &screen.Mark{Kind: screen.Good, Text: "允许共享"}}, ""
		why := care.MayGive(r, p.Name)
		if refusal, refused := protocol.AsRefusal(why); refused {
			state = screen.Cell{Mark: &screen.Mark{Kind: screen.Bad, Text: "已暂停"}, Note: refusal.Words}
		} else if why != nil {
			return out, why
		} else if u, err := care.ReadOrNone(r, care.UseKind, p.Name); err != nil {
			return out, err
		} else if t := u.InForce(r.Now()); t != nil {
			until = t.Until
		}
		out.Rows = append(out.Rows, screen.Row{Cells: []screen.Cell{{Text: p.Title}, state, {Text: until}}})
	}
	return out, nil
}

// useRows is a row for each term, the newest first: what was assessed years ago is still to be read.
func useRows(id care.ID, u *care.Use, now time.Time, decides bool) (out []list.Values) {
	by, _ := groundName(u.Ground)
	for i, t := range slices.Backward(u.Terms) {
		mark, button := termMark(&t, now), []screen.Button(nil)
		if newest := i == len(u.Terms)-1; newest && decides && awaitsApproval(&t) {
			button = []screen.Button{{Label: "批准", Action: "/do/privacy.admit", Fields: []screen.Hidden{{Name: "use", Value: string(id)}, {Name: "next", Value: "/privacy/register"}}}}
		}
		out = append(out, list.Row("", []screen.Cell{
			{Text: u.Title, Note: t.Contract}, {Text: u.Data, Note: u.Why, NoteRecorded: true}, {Text: by}, {Text: t.Until},
			{Mark: &mark, Note: t.Words}, {Text: t.Risk, Note: t.Measures}, {Buttons: button},
		}))
	}
	return out
}

func awaitsApproval(t *care.Term) bool {
	return !t.Assessed.IsZero() && t.Since.IsZero() && t.Ended.IsZero()
}

func termMark(t *care.Term, now time.Time) screen.Mark {
	switch {
	case !t.Ended.IsZero():
		return screen.Mark{Kind: screen.Info, Text: "已停止"}
	case !t.Withdrawn.IsZero():
		return screen.Mark{Kind: screen.Bad, Text: "评估已撤回"}
	case t.Holds(now):
		return screen.Mark{Kind: screen.Good, Text: "已批准"}
	case !t.Since.IsZero():
		return screen.Mark{Kind: screen.Info, Text: "已到期"}
	case !t.Assessed.IsZero():
		return screen.Mark{Kind: screen.Calm, Text: "等安全管理员批准"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "等影响评估"}
}

func (p *RegisterPage) forms(in *typed, running screen.Field, partners []care.Partner) {
	p.Kind = screen.Choices{Name: "partner", Legend: "登记类型", Options: []screen.Option{{Value: "false", Label: "本县新的用途", Checked: true}, {Value: "true", Label: "委托处理"}}}
	to := screen.Field{Name: "to", Label: "自动共享的接收方", Type: "select", Value: in.To, Options: []screen.Option{{Label: "不自动共享"}}}
	for _, one := range partners {
		to.Options = append(to.Options, screen.Option{Value: string(one.Name), Label: one.Title})
	}
	by := screen.Field{Name: "ground", Label: "法律依据", Type: "select", Value: in.Ground, Options: []screen.Option{{Label: "请选择"}}}
	for _, g := range groundNames {
		by.Options = append(by.Options, screen.Option{Value: string(g.ground), Label: g.name})
	}
	p.New = []screen.Field{to, {Name: "title", Label: "用途或合作方", MaxLength: 100, Value: in.Title}, {Name: "data", Label: "用到的信息", Hint: "只写必需的", MaxLength: mostLine, Value: in.Data},
		{Name: "why", Label: "必要性说明", MaxLength: mostLine, Value: in.Why}, by, {Name: "contract", Label: "合同编号", MaxLength: 60, Optional: true, Value: in.Contract}, {Name: "until", Label: "有效期至", Type: "date", Value: in.Until}}
	again := apart(by, "-renewed")
	again.Optional, again.Options = true, append([]screen.Option{{Label: "和以前一样"}}, by.Options[1:]...)
	p.Assess = []screen.Field{running, {Name: "risk", Label: "个人权益影响", Type: "textarea", MaxLength: mostWords, Value: in.Risk}, {Name: "measures", Label: "保护措施", Type: "textarea", MaxLength: mostWords, Value: in.Measures},
		again, {Name: "contract", Apart: "-renewed", Label: "新的合同编号", Hint: "续签时填写", MaxLength: 60, Optional: true, Value: in.Contract},
		{Name: "until", Apart: "-renewed", Label: "新合同截止日期", Type: "date", Optional: true, Value: in.Until}}
	p.End = []screen.Field{apart(running, "-end"), {Name: "words", Apart: "-end", Label: "对方数据处置情况", Hint: "例如：已经删除，有证明", MaxLength: mostLine, Value: in.Words}}
}
