package privacy

import (
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// RulesPage tells people in plain words how something is done with their data, and leads to what they can do about it.
type RulesPage struct {
	Parts []screen.Summary
	Can   *screen.Next
	Go    *screen.Button
}

// automatic says what programs decide about people by themselves, by what rule, and who has the last word (PIPL 24). What is
// not for safety can be turned off here.
func automatic() care.View {
	return care.Show(care.View{Name: "privacy.automatic", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForRights, Personal: true},
		func(l *care.Look, _ struct{}) (RulesPage, error) {
			out := RulesPage{Parts: []screen.Summary{
				{Title: "机器自动做的", Rows: []screen.SummaryRow{
					{Key: "说测量结果高不高", Value: "对照公开的医学标准，只看量到的数和年龄，对谁都一样。不想看建议，可以关掉"},
					{Key: "发现危险信号", Value: "先停下网上预约，马上请村医来看。最后由医生决定。这是为了救命，不能关"},
					{Key: "建议看哪科", Value: "按您说的情况和档案判断。可以在导诊建议里选不参考档案"},
					{Key: "挑选讲座和健康建议", Value: "参考您的看病和检查记录。在健康讲堂的“为您推荐”和健康咨询里可以分别关掉"},
					{Key: "用大字", Value: "满 60 岁登录时自动用大字，点“标准版”就换回来"},
				}},
				{Title: "机器从来不做的", Rows: []screen.SummaryRow{
					{Key: "推荐", Value: "不按您的信息推销药品或医生"},
					{Key: "打分", Value: "不给人打分、排队，也不因人收不同的钱"},
					{Key: "开药和诊断", Value: "都由医生做。不同意机器说的，请村医再看一遍"},
				}},
			}}
			if decides, err := l.Decides(); l.Actor.Role != care.Resident || !decides || err != nil {
				return out, err
			}
			me := care.Self(l.Actor)
			p, err := care.ReadOrNone(l, care.ResidentKind, me)
			l.Saw(me, 1)
			out.Go = &screen.Button{Label: "测量后只看数值，不要建议", Icon: "minus", Action: "/do/identity.advice"}
			if p.Notices.Plain {
				out.Go = &screen.Button{Label: "测量后重新显示建议", Icon: "plus", Action: "/do/identity.advice"}
			}
			out.Go.Fields = []screen.Hidden{{Name: "person", Value: string(me)}, {Name: "plain", Value: strconv.FormatBool(!p.Notices.Plain)}, {Name: "next", Value: "/privacy/automatic"}}
			return out, err
		})
}

// children is the rules for the data of children under fourteen (PIPL 31), as their parents and grandparents read them.
func children() care.View {
	return care.Show(care.View{Name: "privacy.children", Roles: care.Roles(care.Visitor, care.Resident, care.Doctor), Purpose: care.ForRights},
		func(l *care.Look, _ struct{}) (RulesPage, error) {
			contact, err := care.OfficerContact(l)
			if err != nil {
				return RulesPage{}, err
			}
			out := RulesPage{Parts: []screen.Summary{
				{Title: "谁替孩子决定", Rows: []screen.SummaryRow{
					{Key: "未满 14 岁", Value: "由爸爸、妈妈或别的监护人决定。孩子自己点“同意”不算数"},
					{Key: "怎么认监护人", Value: "村医看过户口簿、出生证明或监护证明，登记以后才能替孩子办理"},
					{Key: "满 14 岁以后", Value: "由孩子自己决定，监护人不能再替孩子办理"},
				}},
				{Title: "孩子的信息怎么用", Rows: []screen.SummaryRow{
					{Key: "怎么保护", Value: "孩子的信息全部当作敏感信息，加密保存"},
					{Key: "用来做什么", Value: "只用来看病和预约。不做广告，不推荐内容"},
					{Key: "谁能看", Value: "监护人、村医和给孩子看病的医生。每次查看都有记录"},
					{Key: "存多久", Value: "看病的记录从最后一次看病起 15 年，这是法律规定的"},
					{Key: "有问题找谁", Value: contact},
				}},
			}, Can: &screen.Next{Title: "监护人可以", Steps: []screen.Step{
				{Text: "在自助机上点“替家人办理”，看孩子的资料和结果"}, {Text: "请我们改正写错的地方，或者拿走一份"},
				{Text: "随时撤回同意，孩子看病不受影响"}, {Text: "请我们删除；法律要求保存的会告诉您原因"},
			}}}
			if l.Actor.Role == care.Resident {
				out.Go = &screen.Button{Label: "替家人办理", Icon: "users", Look: screen.Primary, Href: "/identity/wards"}
			}
			return out, nil
		})
}
