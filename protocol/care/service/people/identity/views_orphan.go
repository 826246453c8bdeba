package identity

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// Orphans lists open accounts that may belong to nobody who should have one.
type Orphans struct{ Table screen.Table }

func orphans() care.View {
	return care.Show(care.View{
		Name: "identity.orphans", Reads: 5, Roles: care.Roles(care.Operator, care.Security, care.Auditor, care.Supervisor), Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, in struct{ list.Query }) (Orphans, error) {
		all, err := everybodyAtWork(l)
		if err != nil {
			return Orphans{}, err
		}
		t, err := list.List[list.Values]{
			Title: "疑似闲置账号", Empty: "没有要清理的账号", Hint: "90 天没有用过的账号会自动停用，14 天前提醒安全管理员",
			Path:    "/identity/staff/orphans",
			Columns: list.Positional([]string{"工号", "姓名", "最近使用", "机构", "资质", "共用"}),
			Rows: list.Mapped(list.Of(all), func(f care.Found[care.StaffMember]) (list.Values, error) {
				cells, err := orphan(l, f.Ref.ID, &f.Value)
				return list.Values{Cells: cells}, err
			}),
		}.Show(l, in.Query)
		return Orphans{t}, err
	})
}

// orphan is the row of an account with which something is wrong; else nil.
func orphan(l *care.Look, id care.ID, s *care.StaffMember) ([]any, error) {
	last, err := lastUse(l, id, s)
	if err != nil || last.IsZero() || s.Suspended {
		return nil, err
	}
	in, err := care.ReadOrNone(l, care.SignInKind, id)
	if err != nil {
		return nil, err
	}
	house, err := houseLacks(l, s.Organisation)
	if err != nil {
		return nil, err
	}
	papers, err := papersLack(l, id, s)
	if err != nil {
		return nil, err
	}
	use, shared := screen.Cell{Mark: useMark(l, in, last)}, ""
	if !in.At.IsZero() {
		use.Text = day(last)
	}
	if !in.Shared.IsZero() && l.Now().Sub(in.Shared) < unusedFor {
		shared = "半小时内在两个站点登录过"
	}
	if use.Mark == nil && house == "" && papers == "" && shared == "" {
		return nil, nil
	}
	return []any{staffNumber(l, id), s.Name, use, wrong(house), wrong(papers), wrong(shared)}, nil
}

func wrong(words string) screen.Cell {
	if words == "" {
		return screen.Cell{}
	}
	return screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: words}}
}

func useMark(r protocol.Reader, in care.SignIn, last time.Time) *screen.Mark {
	switch {
	case in.At.IsZero():
		return &screen.Mark{Kind: screen.Warn, Text: "从来没有登录过"}
	case r.Now().Sub(last) >= unusedFor-toldFor:
		return &screen.Mark{Kind: screen.Warn, Text: "很久没有用"}
	}
	return nil
}

// houseLacks says what is wrong with the organisation of an account; empty: nothing.
func houseLacks(r protocol.Reader, org care.ID) (string, error) {
	if there, err := care.Exists(r, care.OrganisationKind.Ref(org)); err != nil || !there {
		return "没有这个机构", err
	}
	return wordsOf(care.InForce(r, org, "", r.Now()))
}

// papersLack says which paper of a clinician does not hold; others need none.
func papersLack(r protocol.Reader, id care.ID, s *care.StaffMember) (string, error) {
	if !slices.ContainsFunc(s.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) }) {
		return "", nil
	}
	return wordsOf(care.Qualified(r, id, s.Organisation, r.Now()))
}

// wordsOf turns a refusal into its words.
func wordsOf(err error) (string, error) {
	if refusal, refused := protocol.AsRefusal(err); refused {
		return refusal.Words, nil
	}
	return "", err
}
