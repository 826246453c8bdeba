package control

import (
	"net"
	"net/http"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care/screen"
)

// startPage links to each role and channel of a county with sample data.
type startPage struct {
	Staff, Channels      []startLink
	SigningPassword, PIN string
	Phone, IDEnding      string
}

type startLink struct {
	Title, Name, Hint, URL string
	Buttons                []screen.Button
}

// suggestions say what each account finds, in the order of the page.
var suggestions = []struct{ login, hint string }{
	{"doctor1", "搜索“王样例”看一年的病历，再看逾期的随访"},
	{"county1", "接诊问诊和续方，审签检查申请"},
	{"pharmacist1", "审核村医刚开的处方"},
	{"supervisor", "看运营看板，答复一条投诉"},
	{"scheduler", "安排会诊和转诊"},
	{"finance", "处理一笔现金差异"},
	{"operator", "看村站、节点和对接的状态"},
	{"security", "整改一项隐患，管理账号和证书"},
	{"auditor", "查谁看过哪些记录"},
	{"doctor2", "另一个村的居民和随访"},
	{"county2", "接诊一条心血管咨询"},
	{"county5", "镇卫生院的门诊和问诊"},
}

// overviewPath is where the county's state is shown: with sample data the start page takes its place.
func (p *Page) overviewPath() string {
	if p.county.Plan.Sample {
		return "/overview"
	}
	return "/"
}

func (p *Page) start(r *http.Request) (shown, error) {
	plan, user := &p.county.Plan, demo.PhoneUser()
	if !plan.Sample {
		return p.overview(r)
	}
	body := startPage{
		SigningPassword: county.SigningPassword, PIN: county.PIN, Phone: user.Phone, IDEnding: user.Number[len(user.Number)-4:],
	}
	for _, s := range suggestions {
		a := plan.Account(s.login)
		body.Staff = append(body.Staff, startLink{Title: a.Title, Name: a.Name, Hint: s.hint, URL: p.entrance(a)})
	}
	for _, s := range plan.Stations {
		card := county.CardsOf(s)[0]
		fields := []screen.Hidden{{Name: "site", Value: string(s.Site)}, {Name: "card", Value: card.Number}, {Name: "back", Value: "/"}}
		body.Channels = append(body.Channels, startLink{
			Title: "自助机", Name: s.Title, Hint: "先打开自助机，再回来刷卡", URL: county.Browse("kiosk-"+s.Site, s.Kiosk),
			Buttons: []screen.Button{{Label: "刷一位居民的卡", Action: "/do/card", Fields: fields}},
		})
	}
	body.Channels = append(body.Channels,
		startLink{
			Title: "居民手机端", Name: user.Name, Hint: "用上面的手机号登录", URL: plan.PhoneOrigin() + "/",
			Buttons: []screen.Button{{Label: "看短信验证码", Href: "/messages"}},
		},
		startLink{Title: "电视端", Hint: "用方向键和回车看健康讲座", URL: county.Browse("tv", plan.Nodes[0].TV)})
	return shown{title: "从这里开始", lead: "两个村、200 位居民、一年的记录，全部是虚构的。", template: "sandbox/start", body: body}, nil
}

// entrance is the address that signs an account in; it is empty without sample data.
func (p *Page) entrance(a county.Account) string {
	if !p.county.Plan.Sample {
		return ""
	}
	return "http://" + p.staffHost(a) + enterPath
}

func (p *Page) staffHost(a county.Account) string {
	_, port, _ := net.SplitHostPort(string(p.county.Plan.Control))
	return a.Login + ".localhost:" + port
}
