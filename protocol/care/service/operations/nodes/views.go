package nodes

import (
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// WhoPage shows the county's nodes, and what to do next.
type WhoPage struct {
	Nodes      screen.Table
	Counsel    screen.Mark
	About      care.ID // the node that the counsel speaks of
	May        bool    // an operator looks
	Name, Raft screen.Field
}

var watchers = []care.Role{care.Operator, care.Supervisor}

func who() care.View {
	return care.Show(care.View{Name: "nodes.who", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in Newcomer) (WhoPage, error) {
		page := WhoPage{May: l.Actor.Role == care.Operator,
			Name: screen.Field{Name: "node", Label: "节点名称", Hint: "和它证书里的名称一致，例如 n4", Value: string(in.Node), MaxLength: 32},
			Raft: screen.Field{Name: "raft", Label: "集群通信地址", Hint: "例如 10.0.0.4:7400；它已经在申请加入时可以不填", Value: in.Raft, Optional: true, MaxLength: 255},
			Nodes: screen.Table{Caption: "县中心节点", Empty: &screen.Empty{Icon: "server", Title: "尚无节点报告状态", Text: "节点运行几秒后会列在这里"},
				Columns: []screen.Column{{Label: "节点"}, {Label: "状态"}, {Label: "程序"}, {Label: "集群通信地址"}, {Label: "站点接入地址"}, {Label: "从何时起"}, {Label: "处理", Hidden: true}}},
		}
		all, err := All(l)
		if err != nil {
			return page, err
		}
		for i := range all {
			page.Nodes.Rows = append(page.Nodes.Rows, row(&all[i], page.May))
		}
		if len(all) > 0 {
			counsel, about := Advise(all)
			page.Counsel, page.About = counsels[counsel], about
		}
		return page, nil
	})
}

var counsels = map[Counsel]screen.Mark{
	Begin:    {Kind: screen.Good, Text: "所有节点正常。要升级程序时，从这个节点开始"},
	Upgrade:  {Kind: screen.Info, Text: "升级没有完成，现在可以升级下一个节点"},
	WaitFor:  {Kind: screen.Warn, Text: "这个节点没有应答，恢复之前不要停别的节点"},
	CatchUp:  {Kind: screen.Calm, Text: "这个节点还在补记录，补齐之前不要停别的节点"},
	Settle:   {Kind: screen.Calm, Text: "这个节点正在加入或离开，完成之前不要停别的节点"},
	TooFew:   {Kind: screen.Warn, Text: "节点太少：停下任何一个，县里都会停止工作。请再加入节点"},
	WhoLeads: {Kind: screen.Warn, Text: "还不知道谁是主节点，稍后再看"},
}

var states = map[State]screen.Mark{
	Asks:   {Kind: screen.Info, Text: "申请加入"},
	Joins:  {Kind: screen.Calm, Text: "正在加入"},
	Votes:  {Kind: screen.Good, Text: "正常"},
	Leaves: {Kind: screen.Calm, Text: "正在离开"},
	Gone:   {Kind: screen.Info, Text: "已移除"},
}

var whys = map[Why]string{
	WhySilent:  "没有应答：请在那台机器上启动程序，并核对地址",
	WhyBehind:  "正在补记录",
	WhyPhotos:  "正在复制照片",
	WhyQuorum:  "没有应答的节点太多，先恢复它们",
	WhyDamaged: "硬盘上的记录出现过损坏，请检查硬盘",
	WhyAfter:   "等接替它的节点准备好",
}

// Text is the counsel in words.
func (c Counsel) Text() string { return counsels[c].Text }

// Text is the reason in words.
func (w Why) Text() string { return whys[w] }

// Stands says in a word or two how the node is.
func (n *Node) Stands() string { return markOf(n).Text }

func markOf(n *Node) screen.Mark {
	switch {
	case n.State == "" && n.Wish == In:
		return states[Joins]
	case n.Silent && n.Counts():
		return screen.Mark{Kind: screen.Bad, Text: "没有应答"}
	case n.Leads && n.State == Votes:
		return screen.Mark{Kind: screen.Good, Text: "主节点"}
	}
	return states[n.State]
}

func row(n *Node, may bool) screen.Row {
	mark := markOf(n)
	cells := []screen.Cell{{Text: string(n.Name)}, {Mark: &mark, Note: whys[n.Why]}, {Text: n.Program}, {Text: n.Raft}, {Text: n.Stations},
		{Text: n.At.In(care.Zone).Format("2006-01-02 15:04")}, {}}
	switch {
	case !may:
	case n.State == Asks:
		cells[6].Buttons = []screen.Button{{Label: "加入集群", Action: "/do/" + string(Add), Icon: "check",
			Fields: []screen.Hidden{{Name: "node", Value: string(n.Name)}, {Name: "next", Value: "/nodes"}}}}
	case n.State != Gone:
		cells[6].Buttons = []screen.Button{{Label: "更换或移除", Href: "/nodes/" + string(n.Name)}}
	}
	return screen.Row{Cells: cells}
}

// OnePage asks what becomes of a node.
type OnePage struct {
	Node     care.ID
	Summary  screen.Summary
	May      bool
	Spare    string // "yes": the county bears no failure without it
	By, Raft screen.Field
}

func one() care.View {
	return care.Show(care.View{Name: "nodes.one", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in ExchangeForm) (OnePage, error) {
		found, err := All(l)
		if err != nil {
			return OnePage{}, err
		}
		all := county(found)
		n := all.named(in.Node)
		if n == nil {
			return OnePage{}, errNoNode()
		}
		left := len(all.votes(in.Node))
		page := OnePage{Node: in.Node, May: l.Actor.Role == care.Operator && n.State != Gone,
			By:   screen.Field{Name: "by", Label: "新节点的名称", Hint: "留空：还是这个节点，只换地址", Value: string(in.By), Optional: true, MaxLength: 32},
			Raft: screen.Field{Name: "raft", Label: "集群通信地址", Hint: "例如 10.0.0.4:7400", Value: in.Raft, MaxLength: 255},
			Summary: screen.Summary{Rows: []screen.SummaryRow{{Key: "节点", Value: string(n.Name)}, {Key: "状态", Value: markOf(n).Text}, {Key: "集群通信地址", Value: n.Raft},
				{Key: "移除后剩下的节点", Value: strconv.Itoa(left)}, {Key: "那时还能坏几个", Value: strconv.Itoa(max(all.spare(in.Node), 0))}}}}
		if all.spare(in.Node) == 0 {
			page.Spare = "yes"
		}
		return page, nil
	})
}

// ExchangeForm takes the fields of nodes.replace and nodes.remove, so that what was typed is
// still there after a refusal; it checks nothing.
type ExchangeForm struct {
	Node care.ID `json:"node"`
	By   care.ID `json:"by,omitempty"`
	Raft string  `json:"raft,omitempty"`
	Sure string  `json:"sure,omitempty"`
}
