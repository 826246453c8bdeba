package identity

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// accounts tells an auditor whose rights changed, who opened records without consent, and how many people agreed
// to what.
func accounts(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	roles, err := rolesChanged(r, from, to)
	if err != nil {
		return nil, err
	}
	glass, err := openings(r, from, to)
	if err != nil {
		return nil, err
	}
	agreed, err := agreements(r, from, to)
	return []care.Account{roles, glass, agreed}, err
}

func rolesChanged(r protocol.Reader, from, to time.Time) (care.Account, error) {
	out := care.Account{Name: "roles", Title: "账号和角色变动", Columns: []string{"时间", "工号", "原来的角色", "现在的角色", "停用", "记录位置"}}
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return out, err
	}
	for _, s := range staff {
		history, err := r.History(s.Ref)
		if err != nil {
			return out, err
		}
		var was care.StaffMember
		for _, h := range history {
			var now care.StaffMember
			if err := h.Decode(&now); err != nil {
				return out, err
			}
			if at := care.DateOf(&h); (!slices.Equal(was.Roles, now.Roles) || was.Suspended != now.Suspended) && !at.Before(from) && at.Before(to) {
				out.Rows = append(out.Rows, []string{care.AccountTime(at), string(s.Ref.ID), said(was.Roles), said(now.Roles), yes(now.Suspended), h.Position.String()})
			}
			was = now
		}
	}
	sorting.SortStableFunc(out.Rows, func(a, b []string) int { return cmp.Compare(a[0], b[0]) })
	return out, nil
}

func said(roles []care.Role) string {
	var out []string
	for _, r := range roles {
		out = append(out, string(r))
	}
	return strings.Join(out, " ")
}

func yes(is bool) string {
	if is {
		return "是"
	}
	return ""
}

func openings(r protocol.Reader, from, to time.Time) (care.Account, error) {
	out := care.Account{Name: "emergencies", Title: "紧急查阅和复核", Columns: []string{"时间", "编号", "工号", "角色", "站点", "原因", "复核人", "复核时间", "结论"}}
	for _, state := range []string{"open", "reviewed"} {
		found, err := care.All(r, care.EmergencyKind, care.EmergenciesByState.Where(state).Since(from).Before(to))
		if err != nil {
			return out, err
		}
		for _, f := range found {
			e := &f.Value
			out.Rows = append(out.Rows, []string{care.AccountTime(e.At), string(f.Ref.ID), string(e.By), string(e.Role), string(e.Site), e.Why, string(e.Reviewer), care.AccountTime(e.Reviewed), cmp.Or(e.Verdict, "没有复核")})
		}
	}
	return out, nil
}

// agreements counts: nobody needs to know who.
func agreements(r protocol.Reader, from, to time.Time) (care.Account, error) {
	out := care.Account{Name: "consents", Title: "同意和撤回（人次）", Columns: []string{"用途", "告知书版本", "同意", "撤回"}}
	counts := map[[2]string]*[2]int{}
	for f, err := range care.Each(r, care.ConsentKind, care.AllConsents.Since(from).Before(to)) {
		if err != nil {
			return out, err
		}
		c := &f.Value
		key := [2]string{string(c.Purpose), c.Version}
		if counts[key] == nil {
			counts[key] = &[2]int{}
		}
		if c.Given {
			counts[key][0]++
		} else {
			counts[key][1]++
		}
	}
	for key, n := range counts {
		out.Rows = append(out.Rows, []string{key[0], key[1], strconv.Itoa(n[0]), strconv.Itoa(n[1])})
	}
	sorting.SortFunc(out.Rows, slices.Compare[[]string])
	return out, nil
}
