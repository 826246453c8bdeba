package subscribers

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const clientsPath = "/subscribers/fhir"

// ListQuery is the input of subscribers.list and subscribers.fhir.
type ListQuery struct {
	list.Query
	Edit string `json:"edit,omitempty"`
}

// ClientsPage lists FHIR clients and their subscriptions.
type ClientsPage struct {
	Clients, Subscriptions screen.Table

	Edit   string
	Fields []screen.Field // none for those who may only look
	Reads  screen.Choices
}

func clientsView() care.View {
	v := care.View{
		Name: "subscribers.fhir", Roles: care.Roles(care.Security, care.Operator, care.Auditor),
		Purpose: care.ForOperations, Place: care.InCounty,
	}
	return care.Show(v, func(l *care.Look, in ListQuery) (p ClientsPage, err error) {
		found, err := collect(l, ClientKind, AllClients)
		if err != nil {
			return p, err
		}
		if l.Actor.Role == care.Security {
			var edited Client
			if i := slices.IndexFunc(found, func(f care.Found[Client]) bool { return f.Value.Name == in.Edit }); i >= 0 {
				edited = found[i].Value
			}
			p.form(&edited)
		}
		p.Clients, err = list.List[list.Values]{
			Title:   "FHIR 客户端",
			Empty:   "尚未登记 FHIR 客户端",
			Hint:    "由安全管理员登记监管平台或省平台的公钥",
			Path:    clientsPath,
			Columns: list.Headed([]screen.Column{{Label: "系统"}, {Label: "授权范围"}, {Label: "状态"}, {Label: "操作", Hidden: true}}),
			Rows:    list.Mapped(list.Of(found), func(f care.Found[Client]) (list.Values, error) { return clientRow(l, &f.Value) }),
		}.Show(l, in.Query)
		if err != nil {
			return p, err
		}
		p.Subscriptions, err = subscriptionTable(l, in.Query)
		return p, err
	})
}

func clientRow(l *care.Look, c *Client) (list.Values, error) {
	state := screen.Cell{Mark: &screen.Mark{Kind: screen.Good, Text: "可以访问"}}
	if c.needsReview() {
		state = screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "授权待复核"}, Note: linkageWords}
	}
	err := mayReceive(l, ClientPartner(c.Name), c.Reads)
	if refusal, refused := protocol.AsRefusal(err); refused {
		state, err = screen.Cell{Mark: &screen.Mark{Kind: screen.Bad, Text: "已暂停"}, Note: refusal.Words}, nil
	}
	buttons := []screen.Button{{Label: "修改", Href: clientsPath + "?edit=" + c.Name}, {
		Label: "停止", Action: "/do/subscribers.fhir-revoke",
		Fields: []screen.Hidden{{Name: "name", Value: c.Name}, {Name: "next", Value: clientsPath}},
	}}
	if c.Keys == "" {
		state, buttons = screen.Cell{Mark: &screen.Mark{Kind: screen.Info, Text: "已停止"}}, buttons[:1]
	}
	if l.Actor.Role != care.Security {
		buttons = nil
	}
	cells := []screen.Cell{{Text: c.Title, Note: c.Name}, {Text: strings.Join(c.Reads, ", ")}, state, {Buttons: buttons}}
	return list.Row("", cells), err
}

func (p *ClientsPage) form(c *Client) {
	if p.Edit = c.Name; p.Edit == "" {
		p.Fields = []screen.Field{{Name: "name", Label: "客户端标识（client_id）", Hint: "小写字母、数字和短横线", MaxLength: 24, Width: 24}}
	}
	p.Fields = append(p.Fields, []screen.Field{
		{Name: "title", Label: "单位及系统名称", Value: c.Title, MaxLength: 60},
		{Name: "why", Label: "数据用途", Value: c.Why, MaxLength: 200},
		{Name: "keys", Label: "对方的公钥", Hint: "JWKS 或 PEM 格式，或 JWKS 的 https 地址", Value: c.Keys, Type: "textarea", MaxLength: 16000},
		{
			Name: "endpoints", Label: "通知地址", Hint: "每行一个；订阅通知只发往这些地址",
			Value: strings.Join(c.Endpoints, "\n"), Type: "textarea", MaxLength: 4000, Optional: true,
		},
	}...)
	p.Reads = screen.Choices{
		Name: "reads", Legend: "授权范围", Many: true,
		Hint: "按最少必要原则勾选；前十类不含患者标识。“用药”不能和就诊数据同时授予，除非加选“处方药品”或“医生用药明细”",
	}
	for _, g := range Grants {
		option := screen.Option{Value: g.Name, Label: g.Title, Note: g.Name, Checked: slices.Contains(c.Reads, g.Name)}
		p.Reads.Options = append(p.Reads.Options, option)
	}
}

// subscriptionTable is empty if there are no subscriptions.
func subscriptionTable(l *care.Look, in list.Query) (screen.Table, error) {
	all, err := Subscriptions(l, "")
	if len(all) == 0 {
		return screen.Table{}, err
	}
	marks := map[string]*screen.Mark{
		"active": {Kind: screen.Good, Text: "订阅中"},
		"error":  {Kind: screen.Bad, Text: "通知失败，正在重试"},
		"off":    {Kind: screen.Info, Text: "已停止"},
	}
	resource := func(s *Subscription) any {
		name, _, _ := strings.Cut(s.Criteria, "?")
		return name
	}
	return list.List[Subscription]{
		Name:  "subscriptions",
		Title: "FHIR 订阅",
		Path:  clientsPath,
		Rows:  list.Of(all),
		Columns: []list.Column[Subscription]{
			{Label: "系统", Value: func(s *Subscription) any { return s.Client }},
			{Label: "资源类型", Value: resource},
			{Label: "通知地址", Value: func(s *Subscription) any { return s.Endpoint }},
			{Label: "状态", Value: func(s *Subscription) any { return screen.Cell{Mark: marks[s.Status(l.Now())], Note: s.Error} }},
		},
	}.Show(l, in)
}
