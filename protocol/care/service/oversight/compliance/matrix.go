package compliance

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// matrix is who may do and see what, by the program that runs: the table that the security officer approved.
func matrix(services []care.Service) care.Account {
	out := care.Account{Name: "access", Title: "现行权限表", Columns: []string{"操作或页面", "名称", "做或看", "在哪里", "谁可以", "用途", "要本人同意", "认证强度"}}
	places := map[care.Place]string{0: "都可以", care.AtStation: "村站", care.InCounty: "县里", care.Everywhere: "都可以"}
	add := func(name protocol.ActionName, title, how string, at care.Place, roles []care.Role, purpose protocol.Purpose, consent care.ConsentPurpose, assured uint8) {
		var who []string
		for _, r := range care.AllRoles {
			if slices.Contains(roles, r) {
				who = append(who, string(r))
			}
		}
		out.Rows = append(out.Rows, []string{string(name), title, how, places[at], strings.Join(who, " "), string(purpose), string(consent), strconv.Itoa(int(assured))})
	}
	for _, s := range services {
		titles := map[protocol.ActionName]string{}
		for _, p := range s.Pages {
			titles[p.View] = p.Title
		}
		for _, a := range s.Actions {
			add(a.Name, a.Title, "做", a.Place, a.Roles, a.Purpose, a.Consent, a.Assured)
		}
		for _, v := range s.Views {
			add(v.Name, cmp.Or(titles[v.Name], string(v.Name)), "看", v.Place, v.Roles, v.Purpose, v.Consent, v.Assured)
		}
	}
	return out
}
