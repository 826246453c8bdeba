package privacy

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/screen"
)

// NoticePage tells everybody who uses their data, for what, and what they can do
// (PIPL 17), in words that are read aloud.
type NoticePage struct {
	Who, Why, Time screen.Summary
	Rights         screen.Next
	Mine           *screen.Button
}

func notice() care.View {
	return care.Show(care.View{Name: "privacy.notice", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForRights},
		func(l *care.Look, _ struct{}) (NoticePage, error) {
			officer, err := care.OfficerContact(l)
			if err != nil {
				return NoticePage{}, err
			}
			out := NoticePage{
				Who: screen.Summary{Title: "谁在用", Rows: []screen.SummaryRow{
					{Key: "谁负责", Value: "本县医共体：村卫生站、乡镇卫生院和县级医院"},
					{Key: "谁能看", Value: "您自己和给您看病的医生；每次查看都有记录"},
					{Key: "会给别人吗", Value: "不卖、不做广告。只给您要去看病的医院，和替我们发短信的公司（只有手机号和通知）"},
					{Key: "谁负责保护信息，有问题找谁", Value: officer},
				}},
				Why: screen.Summary{Title: "用来做什么"},
				Time: screen.Summary{Title: "存多久", Rows: []screen.SummaryRow{
					{Key: "看病的记录", Value: "从最后一次看病起 15 年，这是法律规定的，期满后销毁"},
					{Key: "办事的过程", Value: "3 年"},
					{Key: "谁看过、谁改过", Value: "一直保存，防止有人抵赖"},
				}},
				Rights: screen.Next{Title: "您可以", Steps: []screen.Step{
					{Text: "随时查看和拿走一份您的信息"}, {Text: "请我们改正写错的地方"}, {Text: "随时撤回同意，看病不受影响"},
					{Text: "请我们删除；法律要求保存的会告诉您原因"}, {Text: "问清楚谁看过、为什么看"}, {Text: "家人去世后，近亲属可以带证明来办理"},
				}},
			}
			for i := range Purposes {
				p := &Purposes[i]
				out.Why.Rows = append(out.Why.Rows, screen.SummaryRow{Key: p.name, Value: p.why, Mark: byWhichRight(p.told)})
			}
			uses, err := usesInForce(l)
			for i := range uses {
				u := &uses[i]
				if u.Partner {
					out.Who.Rows = append(out.Who.Rows, screen.SummaryRow{Key: "还有谁替我们做事", Value: u.Title + "：" + u.Data})
					continue
				}
				_, told := groundName(u.Ground)
				out.Why.Rows = append(out.Why.Rows, screen.SummaryRow{Key: u.Title, Value: u.Data + "：" + u.Why, Mark: byWhichRight(told)})
			}
			out.Mine = &screen.Button{Label: "我要办理", Icon: "arrow-right", Look: screen.Primary, Href: "/privacy/mine"}
			return out, err
		})
}

func byWhichRight(told string) *screen.Mark {
	if told == "" {
		return nil // registered before it was asked
	}
	return &screen.Mark{Kind: screen.Info, Text: told}
}

// MinePage is what a resident can do about their data, and what they asked before.
type MinePage struct {
	Tiles screen.Tiles
	Asked []Asked
}

// Asked is one request as its person sees it.
type Asked struct {
	Label, Words string
	When, Due    string
	Mark         screen.Mark
	Answer       string
	Kept         int
}

var marks = map[datarequest.State]screen.Mark{
	datarequest.Open: {Kind: screen.Calm, Text: "正在办"}, datarequest.Granted: {Kind: screen.Good, Text: "已办好"}, datarequest.Denied: {Kind: screen.Info, Text: "没有同意"},
}

func mine() care.View {
	return care.Show(care.View{Name: "privacy.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForRights, Personal: true},
		func(l *care.Look, _ struct{}) (MinePage, error) {
			out := MinePage{Tiles: screen.Tiles{Label: "您可以", Items: []screen.Tile{
				{Label: "看看存了什么", Note: "也可以拿走一份", Icon: "file-text", Href: "/privacy/copy", Main: true},
				{Label: "撤回同意", Icon: "undo-2", Href: "/identity/consent"},
				{Label: "谁看过我的资料", Icon: "eye", Href: "/identity/me/looks"},
			}}}
			for _, a := range abouts {
				if a.Code != datarequest.Deceased && a.Code != datarequest.GiveCopy { // that one is on the page of the copy
					out.Tiles.Items = append(out.Tiles.Items, screen.Tile{Label: a.Label, Icon: a.Icon, Href: "/privacy/ask/" + string(a.Code)})
				}
			}
			person := care.Self(l.Actor)
			found, err := care.All(l, datarequest.RequestKind, datarequest.RequestsByPerson.For(person).NewestFirst())
			l.Saw(person, len(found))
			for _, f := range found {
				q := &f.Value
				out.Asked = append(out.Asked, Asked{labelOf(q.About), q.Words, day(q.Asked), day(q.Due), marks[q.State], q.Answer, q.Kept})
			}
			return out, err
		})
}
