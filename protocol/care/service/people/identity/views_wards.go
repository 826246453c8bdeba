package identity

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

type wardsInput struct {
	pageInput
	Back string `json:"back,omitempty"` // where the errand goes on after the switch
}

// wards is somebody's choice of whom to act for.
func wards() care.View {
	return care.Show(care.View{
		Name: "identity.wards", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true, Errand: care.ErrandSelf,
	}, func(l *care.Look, in wardsInput) (screen.Pick, error) {
		back := screen.SafeBack(in.Back)
		all, err := standing(l, care.RelationsByGuardian, l.Actor.ID)
		if err != nil {
			return screen.Pick{}, err
		}
		out := screen.Pick{Label: "替谁办理", Path: "/identity/wards", Page: in.Page, None: screen.Empty{Icon: "users", Title: "还没有登记可以替谁办理",
			Text: "未满 14 岁的孩子：请带户口簿或出生证明找村医登记。大人：请本人在自助机“我的资料”里登记，或当面告诉村医。"}}
		if care.Self(l.Actor) != l.Actor.ID {
			out.All = []screen.Tile{{Label: "回到我自己", Icon: "undo-2", Action: ActForPath, Fields: hiddenBack(back)}}
		}
		for i := range all {
			t, err := wardTile(l, &all[i], back)
			if err != nil {
				return screen.Pick{}, err
			}
			if t.Label != "" {
				out.All = append(out.All, t)
			}
		}
		return out, nil
	})
}

// wardTile leads to somebody, or to their record where it is not at this station. A child who has grown up has none.
func wardTile(l *care.Look, r *care.Relation, back string) (screen.Tile, error) {
	p, _, err := care.Read(l, care.ResidentKind, r.Ward)
	if errors.Is(err, protocol.ErrNotFound) {
		return awayTile(l, r)
	}
	if err != nil || len(r.Errands) == 0 && !p.Child(l.Now()) {
		return screen.Tile{}, err
	}
	l.Saw(r.Ward, 1)
	return screen.Tile{Label: p.Name, Note: errandWord(r), Icon: "user-round", Action: ActForPath,
		Fields: []screen.Hidden{{Name: "ward", Value: string(r.Ward)}, {Name: "back", Value: back}}}, nil
}

// awayTile fetches the record of somebody who lives elsewhere; that it is asked for already is said.
func awayTile(l *care.Look, r *care.Relation) (screen.Tile, error) {
	out := screen.Tile{Label: r.Called, Note: "资料在别的站，点这里取来", Icon: "download", Action: "/do/identity.fetch-ward",
		Fields: []screen.Hidden{{Name: "ward", Value: string(r.Ward)}, {Name: "next", Value: "/identity/wards"}}}
	f, err := care.ReadOrNone(l, care.FollowKind, care.FollowRef(l.Site(), r.Ward).ID)
	if err == nil && f.Scope != "" && !f.Ended && (f.Until.IsZero() || l.Now().Before(f.Until.Add(-time.Minute))) {
		out.Closed = "正在取资料，线路通了就到"
	}
	return out, err
}

// errandWord says what somebody may see to. For a child it is everything, and needs no word.
func errandWord(r *care.Relation) string {
	switch {
	case r.Basis == care.BasisUndocumented:
		return "只能当面同意；看过证明后才能代办"
	case len(r.Errands) == 0:
		return ""
	case r.Guards():
		return guarded.Label
	case slices.Contains(r.Errands, care.ErrandConsult) && slices.Contains(r.Errands, care.ErrandBooking):
		return "问医生、续药，看报告，预约和取号"
	case slices.Contains(r.Errands, care.ErrandConsult):
		return consulting.Label
	case len(r.Errands) > 1:
		return "预约、取号，看报告和测量结果"
	}
	return care.CodedLabel(errands, string(r.Errands[0]))
}

// familyView tells a host whose to-dos belong on a resident's home page. It leaves out those whose record is not here.
func familyView() care.View {
	return care.Show(care.View{
		Name: care.FamilyView, Roles: []care.Role{care.System}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in care.AboutPerson) (out []care.Ward, err error) {
		all, err := standing(l, care.RelationsByGuardian, in.Person)
		if err != nil {
			return nil, err
		}
		for _, r := range all {
			id, err := care.Main(l, r.Ward)
			if err != nil {
				return nil, err
			}
			p, err := care.ReadOrNone(l, care.ResidentKind, id)
			if err != nil {
				return nil, err
			}
			if p.Name == "" || p.Died != "" || len(r.Errands) == 0 && !p.Child(l.Now()) {
				continue
			}
			if r.Guards() {
				r.Errands = nil
			}
			out = append(out, care.Ward{ID: id, Name: p.Name, Errands: r.Errands})
		}
		return out, nil
	})
}
