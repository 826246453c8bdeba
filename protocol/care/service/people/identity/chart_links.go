package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// rightsPath is open only to who attends the person, and a stated reason does not change that.
const rightsPath = "/privacy/person/"

// PersonLinks lead from a person to what other services keep of them; the
// identifier is put behind. Further services contribute a care.ChartLink.
var PersonLinks = []screen.Tile{
	{Label: "挂号", Icon: "calendar-plus", Href: "/appointment/person/", Key: "F3"},
	{Label: "测量记录", Icon: "heart-pulse", Href: "/exam/person/", Key: "F4"},
	{Label: "检查报告", Icon: "file-text", Href: "/report/person/", Key: "F6"},
	{Label: "门诊病历", Icon: "clipboard-list", Href: "/record/person/"},
	{Label: "处方", Icon: "pill", Href: "/prescription/person/"},
	{Label: "正在用的药", Icon: "clock", Href: "/taking/person/"},
	{Label: "个人信息", Icon: "shield-check", Href: rightsPath},
	{Label: "照片", Icon: "camera", Href: "/media/person/", Key: "F7"},
	{Label: "在外县的就诊", Icon: "map-pin", Href: "/away/person/"},
}

// frequentLinks stay in front with those that have a key. The timeline already leads to single notes and prescriptions.
var frequentLinks = []string{"/taking/person/", "/followup/person/", "/order/person/", "/referral/person/"}

// addLinks leads to the services' own pages about a person, as far as the viewer may open them.
func (p *PersonPage) addLinks(l *care.Look, who *care.Person) error {
	attends, err := l.Attends(p.ID)
	if err != nil {
		return err
	}
	links := slices.DeleteFunc(slices.Clone(PersonLinks), func(t screen.Tile) bool { return t.Href == rightsPath && !attends })
	for _, link := range care.Contributions[care.ChartLink](l.Roster()) {
		if link.Offered != nil {
			offered, err := link.Offered(l)
			if err != nil {
				return err
			}
			if !offered {
				continue
			}
		}
		links = append(links, screen.Tile{Label: link.Label, Icon: link.Icon, Href: link.Path})
	}
	links = append(links, screen.Tile{Label: "查阅记录", Icon: "eye", Href: "/audit/person/"})
	for i := range links {
		links[i].Href += string(p.ID)
	}
	mayBePregnant := who.Sex != "1" || len(p.Pregnancy.Rows) > 0
	if who.Died == "" && mayBePregnant {
		links = append(links, screen.Tile{Label: "登记孕产状态", Icon: "heart-pulse", Href: p.Head.Href + "/pregnancy"})
	}
	for _, link := range links {
		switch {
		case !l.MayOpen(link.Href):
		case p.Chart == nil, link.Key != "", slices.Contains(frequentLinks, strings.TrimSuffix(link.Href, string(p.ID))):
			p.Links = append(p.Links, link)
		default:
			p.More = append(p.More, link)
		}
	}
	return nil
}
