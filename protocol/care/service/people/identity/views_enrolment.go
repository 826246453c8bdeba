package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const enrolmentCodesPath = "/identity/enrolment-codes"

// enrolmentCodeOf is empty for somebody who has enrolled, or cannot sign in.
func enrolmentCodeOf(r protocol.Reader, s *care.StaffMember) (string, error) {
	if s.Login == "" || len(s.Roles) == 0 || s.Suspended {
		return "", nil
	}
	c, err := care.ReadOrNone(r, CredentialKind, staffCredential(s.Login).ID)
	if err != nil || c.Hash == "" {
		return "", err
	}
	return c.enrolmentCode(r, r.Now()), nil
}

// EnrolmentCodes lists the accounts without a second factor.
type EnrolmentCodes struct {
	Table screen.Table
}

func enrolmentCodes() care.View {
	return care.Show(care.View{
		Name: "identity.enrolment-codes", Reads: 5, Roles: []care.Role{care.Security}, Purpose: care.ForOperations,
		Place: care.InCounty,
	}, func(l *care.Look, in struct{ list.Query }) (EnrolmentCodes, error) {
		staff, err := everybodyAtWork(l)
		if err != nil {
			return EnrolmentCodes{}, err
		}
		codes := map[care.ID]string{}
		for _, f := range staff {
			if codes[f.Ref.ID], err = enrolmentCodeOf(l, &f.Value); err != nil {
				return EnrolmentCodes{}, err
			}
		}
		staff = slices.DeleteFunc(staff, func(f care.Found[care.StaffMember]) bool { return codes[f.Ref.ID] == "" })
		table, err := list.List[list.Values]{
			Title: "动态口令开通码", Empty: "所有账号都已开通动态口令", Path: enrolmentCodesPath,
			Columns: list.Positional([]string{"工号", "姓名", "机构", "登录名", "开通码"}),
			Rows: list.Mapped(list.Of(staff), func(f care.Found[care.StaffMember]) (list.Values, error) {
				place, err := placeName(l, f.Value.Organisation)
				cells := []any{staffNumber(l, f.Ref.ID), f.Value.Name, place, f.Value.Login, codes[f.Ref.ID]}
				return list.Values{Cells: cells}, err
			}),
		}.Show(l, in.Query)
		return EnrolmentCodes{Table: table}, err
	})
}
