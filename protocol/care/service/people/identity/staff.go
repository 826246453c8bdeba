package identity

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/pinyin"
)

// Enrolment is somebody who begins to work here. There is no default password:
// the operator sets the first one, and the holder changes it when they come in.
// Roles come from a security officer, see Rights; only a new county's first
// people bring theirs.
type Enrolment struct {
	ID           care.ID  `json:"id"`
	Name         string   `json:"name"`
	Roles        []string `json:"roles,omitzero"`
	Organisation care.ID  `json:"organisation"`
	Department   care.ID  `json:"department,omitzero"`
	Title        string   `json:"title,omitzero"`
	Expertise    string   `json:"expertise,omitzero"`
	Profile      string   `json:"profile,omitzero"`
	Since        int      `json:"since,omitzero"`
	Login        string   `json:"login"`
	Sites        []string `json:"sites,omitzero"` // stations where they sign in, beside their organisation's
	Phone        string   `json:"phone,omitzero"` // for alarms; see care.AlarmPhone
	Secret       Secret   `json:"secret"`

	EnrolmentCode string `json:"enrolmentCode,omitzero"` // of a new county's first people, who have no security officer yet
}

// Check implements care.Checked.
func (in Enrolment) Check() error {
	if !plainID(string(in.ID)) {
		return protocol.Refuse("staff-id", "工号由 2 到 16 个小写字母、数字或短横线组成").OnField("id")
	}
	if !plainID(login(in.Login)) {
		return protocol.Refuse("login-form", "登录名由 2 到 16 个小写字母、数字或短横线组成").OnField("login")
	}
	if err := checkName(in.Name); err != nil {
		return err
	}
	if err := checkTitle(in.Title); err != nil {
		return err
	}
	if err := care.CheckRoles(in.Roles); err != nil {
		return err
	}
	if err := checkEnrolmentCode(in.EnrolmentCode); err != nil {
		return err
	}
	return in.Secret.asPassword()
}

// plainID: no dot, so that a staff number is never what a person is called by.
func plainID(s string) bool {
	return len(s) >= 2 && len(s) <= 16 && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

// enrol enters a member of staff with a first password. The host of a new
// county runs it once for the first operator.
func enrol() care.Action {
	return care.Do(care.Action{
		Name: "identity.enrol-staff", Title: "新增工作人员", Roles: care.Roles(care.Operator, care.System),
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Enrolment) error {
		if d.Actor.Role != care.System && (len(in.Roles) > 0 || in.EnrolmentCode != "") {
			return protocol.Refuse("roles-elsewhere", "身份由安全管理员分配").OnField("roles")
		}
		return enter(d, &in)
	})
}

// enter writes a member of staff and their first password.
func enter(d *care.Deed, in *Enrolment) error {
	if there, err := care.Exists(d, care.StaffKind.Ref(in.ID)); err != nil {
		return err
	} else if there {
		return protocol.Refuse("staff-exists", "这个工号已经有人用了").OnField("id").Offer("/identity/staff/" + string(in.ID))
	}
	key := staffCredential(login(in.Login))
	if there, err := care.Exists(d, key); err != nil {
		return err
	} else if there {
		return protocol.Refuse("login-taken", "这个登录名已经有人用了，请换一个").OnField("login")
	}
	org, err := organisation(d, in.Organisation)
	if err != nil {
		return err
	}
	s := care.StaffMember{Login: login(in.Login), Roles: rolesOf(in.Roles)}
	Employment{in.ID, in.Name, in.Organisation, in.Department, in.Title, in.Expertise, in.Profile, in.Since}.fill(&s)
	if err := putStaff(d, in.ID, &s); err != nil {
		return err
	}
	if err := setAlarmPhone(d, in.ID, in.Phone); err != nil {
		return err
	}
	c := Credential{Holder: in.ID, Staff: true, Hash: in.Secret.hash, Set: d.Now(), By: d.Actor.ID, First: true}
	if in.EnrolmentCode != "" {
		c.Enrolment = EnrolmentCode{Code: in.EnrolmentCode, Issued: d.Now()}
	}
	_, err = care.Write(d, CredentialKind, protocol.Draft{Ref: key, Scopes: places(org.Site, in.Sites)}, &c)
	return err
}

func setAlarmPhone(d *care.Deed, staff care.ID, typed string) error {
	for _, set := range care.Contributions[care.AlarmPhone](d.Roster()) {
		if err := set(d, staff, typed); err != nil {
			return err
		}
	}
	return nil
}

// places lists the stations that hold a member's credential: where they work,
// and no other box.
func places(home protocol.Site, more []string) []protocol.Scope {
	out := []protocol.Scope{}
	for _, s := range append([]string{string(home)}, more...) {
		if scope := protocol.SiteScope(protocol.Site(s)); protocol.Site(s).Valid() && !slices.Contains(out, scope) {
			out = append(out, scope)
		}
	}
	return out
}

func organisation(r protocol.Reader, id care.ID) (care.Organisation, error) {
	if !id.Valid() {
		return care.Organisation{}, protocol.Refuse("organisation-missing", "请选择所在机构").OnField("organisation")
	}
	o, _, err := care.Read(r, care.OrganisationKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("organisation-missing", "请选择所在机构").OnField("organisation")
	}
	return o, err
}

func putStaff(d *care.Deed, id care.ID, s *care.StaffMember) error {
	s.Keys = pinyin.Index(s.Name)
	s.Changed = d.Now()
	draft := protocol.Draft{Ref: care.StaffKind.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err := care.Write(d, care.StaffKind, draft, s)
	return err
}

// Employment is what the county knows of a member's work.
type Employment struct {
	ID           care.ID `json:"id"`
	Name         string  `json:"name"`
	Organisation care.ID `json:"organisation"`
	Department   care.ID `json:"department,omitzero"`
	Title        string  `json:"title,omitzero"`
	Expertise    string  `json:"expertise,omitzero"`
	Profile      string  `json:"profile,omitzero"`
	Since        int     `json:"since,omitzero"`
}

// Check implements care.Checked.
func (in Employment) Check() error {
	if err := checkName(in.Name); err != nil {
		return err
	}
	return checkTitle(in.Title)
}

// checkTitle refuses what no page could show.
func checkTitle(code string) error {
	if code != "" && care.TitleWord(code) == "" {
		return protocol.Refuse("title-unknown", "没有这种职称").OnField("title")
	}
	return nil
}

func (in Employment) fill(s *care.StaffMember) {
	s.Name, s.Organisation, s.Department = name(in.Name), in.Organisation, in.Department
	s.Title, s.Expertise, s.Profile, s.Since = in.Title, strings.TrimSpace(in.Expertise), strings.TrimSpace(in.Profile), in.Since
}

// rolesOf puts teamRoles last, because a sign-in that names no role takes the first.
func rolesOf(names []string) []care.Role {
	var first, last []care.Role
	for _, name := range names {
		if role := care.Role(name); contains(teamRoles, role) {
			last = append(last, role)
		} else {
			first = append(first, role)
		}
	}
	return append(first, last...)
}

// editStaff changes a member's work. Nobody changes their own.
func editStaff() care.Action {
	return care.Do(care.Action{
		Name: "identity.edit-staff", Title: "修改工作人员资料", Roles: []care.Role{care.Operator},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Employment) error {
		s, err := other(d, in.ID)
		if err != nil {
			return err
		}
		org, err := organisation(d, in.Organisation)
		if err != nil {
			return err
		}
		before := s.Organisation
		in.fill(&s)
		if err := putStaff(d, in.ID, &s); err != nil || before == in.Organisation {
			return err
		}
		return moves(d, &s, before, org.Site)
	})
}

// moves has the sign-in of who changes places follow them: the new station has it offline. The former one keeps
// a stale copy, and refuses them by care.RolesHere.
func moves(d *care.Deed, s *care.StaffMember, from care.ID, to protocol.Site) error {
	ref := staffCredential(s.Login)
	c, rec, err := care.Read(d, CredentialKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil // somebody without an account
	}
	if err != nil {
		return err
	}
	left, _, err := care.Read(d, care.OrganisationKind, from)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	scopes := places(to, nil)
	for _, scope := range rec.Head().Scopes {
		if scope != protocol.SiteScope(left.Site) && !slices.Contains(scopes, scope) {
			scopes = append(scopes, scope)
		}
	}
	return putAnew(d, protocol.Draft{Ref: ref, Scopes: scopes}, &c) // what says who is signed out goes with it
}

// other reads a member of staff who is not the actor.
func other(d *care.Deed, id care.ID) (care.StaffMember, error) {
	s, _, err := care.Read(d, care.StaffKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return s, protocol.Refuse("no-such-staff", "没有这位工作人员").Offer("/identity/staff")
	}
	if err == nil && id == d.Actor.ID {
		return s, protocol.Refuse("own-account", "不能修改自己的账号，请另一位管理员来做")
	}
	return s, err
}
