package setup

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
)

const launchPath = "/setup/services"

// prerequisite is something that a service needs before residents can finish it.
type prerequisite struct {
	words string    // zh-CN, as a thing to do
	met   condition // nil: no record shows it, so a person must confirm it
	items []care.ID
}

func prerequisitesOf(from Sources) []prerequisite {
	return []prerequisite{
		{"发布门诊排班", indexed(from.Indexes.Sessions), []care.ID{"appointment"}},
		{"设置村站固定份额", indexed(from.Indexes.Allotments), []care.ID{"appointment"}},
		{"登记并批准医院为合作方", approved(care.Hospital), []care.ID{"report"}},
		{"用本县病例评估导诊，并填写路线指引", nil, []care.ID{"triage"}},
		{"指定财务人员", staffed(care.Finance), []care.ID{"payment"}},
		{"配置支付渠道，否则只能收现金", nil, []care.ID{"payment"}},
		{"为至少一名医生登记网上诊疗授权", onlineDoctor, []care.ID{"consult", "interpretation", "prescription", "teleconsult"}},
		{"录入问诊和解读的价格，否则免费", nil, []care.ID{"consult", "interpretation"}},
		{"核准首张签名证书", from.Indexes.signingKeyApproved, []care.ID{"interpretation", "prescription", "teleconsult"}},
		{"建立药品目录", indexed(chart.AllMedicines), []care.ID{"prescription"}},
		{"指定药师", staffed(care.Pharmacist), []care.ID{"prescription"}},
		{"请医生审阅内置的续方病种（见运维手册）", nil, []care.ID{"prescription"}},
		{"审核并发布健康咨询文章", countedBy(from.ReviewedArticles).complete, []care.ID{"advice"}},
		{"录入检查体检目录", offerings.complete, []care.ID{"order", "exam"}},
		{"登记会诊协议", indexed(from.Indexes.Agreements), []care.ID{"teleconsult"}},
		{"为卫生站的终端开通视频会诊", exists(care.TerminalKind, hasVideo), []care.ID{"teleconsult"}},
		{"发布健康讲座", countedBy(from.ReviewedLectures).complete, []care.ID{"lecture"}},
	}
}

func hasVideo(t care.Terminal) bool {
	return !t.Retired && slices.Contains(t.Capabilities, care.CanConsult)
}

func approved(partner care.ID) condition {
	return func(r protocol.Reader) (bool, error) {
		err := care.MayGive(r, partner)
		if _, refused := protocol.AsRefusal(err); refused {
			return false, nil
		}
		return err == nil, err
	}
}

func onlineDoctor(r protocol.Reader) (bool, error) {
	today := r.Now().In(care.Zone).Format("2006-01-02")
	return search(r, care.StaffKind, func(id care.ID, s care.StaffMember) (bool, error) {
		dossier, err := care.ReadOrNone(r, care.DossierKind, care.StaffDossier(id).ID)
		holds := func(p care.Paper) bool { return p.Sort == care.Online && p.Holds(today) }
		return !s.Suspended && slices.ContainsFunc(dossier.Papers, holds), err
	})
}

// LaunchPage lists the service items with what each still lacks.
type LaunchPage struct {
	Action, Submit string // empty: nothing waits for this role
	Items          []LaunchItem
	Others         bool // some are not selectable, and stand in a table
}

// LaunchItem is one of them.
type LaunchItem struct {
	ID           care.ID
	Title, State string
	Selectable   bool
	Missing      []string
	Confirm      []string // prerequisites that the program cannot check
}

var itemStates = map[care.ItemState]string{
	care.ItemDraft: "待系统管理员提交", care.ItemReview: "待质控督导审核", care.ItemOnline: "已上线", care.ItemOffline: "已下线",
}

func launch(from Sources) care.View {
	prerequisites := prerequisitesOf(from)
	return care.Show(care.View{
		Name:    "setup.launch",
		Roles:   []care.Role{care.Operator, care.Supervisor},
		Purpose: care.ForOperations,
		Place:   care.InCounty,
	}, func(l *care.Look, _ struct{}) (page LaunchPage, err error) {
		items, err := care.All(l, care.ItemKind, care.AllItems)
		if err != nil {
			return page, err
		}
		sorting.SortStableFunc(items, func(a, b care.Found[care.Item]) int { return a.Value.Order - b.Value.Order })
		missing, confirm, err := unmet(l, prerequisites)
		if err != nil {
			return page, err
		}
		waiting, action, submit := care.ItemDraft, "/do/catalogue.submit-several", "一起提交审核"
		if l.Actor.Role == care.Supervisor {
			waiting, action, submit = care.ItemReview, "/do/catalogue.online-several", "一起审核上线"
		}
		for _, f := range items {
			id, selectable := f.Ref.ID, f.Value.State == waiting
			err := care.CheckLaunch(l, l.Roster(), f.Value)
			if refusal, refused := protocol.AsRefusal(err); refused {
				missing[id] = append(missing[id], refusal.Words)
			} else if err != nil {
				return page, err
			}
			page.Items = append(page.Items, LaunchItem{id, f.Value.Title, itemStates[f.Value.State], selectable, missing[id], confirm[id]})
			if selectable {
				page.Action, page.Submit = action, submit
			} else {
				page.Others = true
			}
		}
		return page, nil
	})
}

func unmet(r protocol.Reader, prerequisites []prerequisite) (missing, confirm map[care.ID][]string, err error) {
	missing, confirm = map[care.ID][]string{}, map[care.ID][]string{}
	for i, p := range prerequisites {
		list := confirm
		if p.met != nil {
			met, err := p.met(r)
			if err != nil {
				return nil, nil, fmt.Errorf("prerequisite %d: %w", i+1, err)
			}
			if list = missing; met {
				continue
			}
		}
		for _, id := range p.items {
			list[id] = append(list[id], p.words)
		}
	}
	return missing, confirm, nil
}
