package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// EndingsPage says where somebody is cared for, and leads to the forms for a move and a death.
type EndingsPage struct {
	personHeader
	Facts screen.Summary
	Forms []screen.Button
}

func endingsView() care.View {
	return care.Show(care.View{
		Name: "identity.person-endings", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out EndingsPage, _ error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		if out.personHeader, err = headerOf(l, in.Person, &p, endingsTab); err != nil {
			return out, err
		}
		home, err := care.PlaceName(l, p.Home)
		if err != nil {
			return out, err
		}
		dead, err := care.Deceased(l, in.Person)
		if err != nil {
			return out, err
		}
		out.Facts.Rows = []screen.SummaryRow{{Key: "所属站点", Value: orNone(home)}, {Key: "住址", Value: addressMasked(p.Address)}}
		offer := func(label, icon, href string) {
			if l.MayOpen(href) {
				out.Forms = append(out.Forms, screen.Button{Label: label, Icon: icon, Href: href})
			}
		}
		if dead {
			out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "死亡日期", Value: orNone(p.Died)})
			offer("撤销死亡登记", "pencil", out.Head.Href+"/death")
		} else {
			offer("登记迁居", "map-pin", out.Head.Href+"/move")
			offer("登记死亡", "file-text", out.Head.Href+"/death")
		}
		offer("迁出与善后", "log-out", care.EndingPath(in.Person))
		return out, nil
	})
}

// endingNotice is nil for somebody who lives in the county.
func endingNotice(r protocol.Reader, person care.ID) (*screen.Notice, error) {
	dead, err := care.Deceased(r, person)
	if err != nil {
		return nil, err
	}
	if dead {
		return &screen.Notice{Kind: screen.Warn, Title: "已登记死亡", Text: "通知和提醒已停止，不能预约和开处方。"}, nil
	}
	m, err := care.MovedOut(r, person)
	if m.Out {
		return &screen.Notice{Kind: screen.Warn, Title: "居民已迁出本县", Text: "不能预约和开处方。已经回来的，请先登记迁回。"}, err
	}
	return nil, err
}
