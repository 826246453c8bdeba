package licensing

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

type sort struct {
	Sort  care.PaperSort
	Label string // zh-CN
	Staff bool   // a person's; else an organisation's
}

// sorts lists the papers.
var sorts = []sort{
	{care.Qualification, "医师资格证书", true}, {care.Registration, "执业注册", true}, {care.Filing, "多机构执业备案", true}, {care.Training, "培训考核", true}, {care.Online, "网上诊疗授权", true}, {care.Pharmacy, "药师资格证书", true},
	{care.Licence, "医疗机构执业许可证", false}, {care.Verification, "年度校验", false},
}

func label(s care.PaperSort) string {
	for _, known := range sorts {
		if known.Sort == s {
			return known.Label
		}
	}
	return string(s)
}

// atOneHouse are the papers that hold at one organisation.
var atOneHouse = []care.PaperSort{care.Registration, care.Filing, care.Online}

// Holder names whose dossier is meant.
type Holder struct {
	Of string  `json:"of"` // staff, organisation
	ID care.ID `json:"id"`
}

func (h Holder) ref() protocol.Ref {
	if h.Of == "staff" {
		return care.StaffDossier(h.ID)
	}
	return care.OrganisationDossier(h.ID)
}

// known refuses a dossier of nobody.
func (h Holder) known(r protocol.Reader) (name string, err error) {
	if h.Of == "staff" {
		s, _, err := care.Read(r, care.StaffKind, h.ID)
		return s.Name, noHolder(err)
	}
	o, _, err := care.Read(r, care.OrganisationKind, h.ID)
	return o.Name, noHolder(err)
}

func noHolder(err error) error {
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Refuse("no-holder", "没有找到这个人或机构").Offer("/dossier")
	}
	return err
}

// Entry is the input of dossier.add.
type Entry struct {
	Holder
	Sort         care.PaperSort `json:"sort"`
	Number       string         `json:"number"`
	Organisation care.ID        `json:"organisation,omitempty"`
	Subjects     string         `json:"subjects,omitempty"` // codes with spaces or commas between
	From         string         `json:"from" form:"day"`
	Until        string         `json:"until,omitempty" form:"day"`
}

var (
	subjectCode = regexp.MustCompile(`^\d{2}(\.\d{2})*$`)
	between     = regexp.MustCompile(`[\s,，、;；]+`)
)

// Check implements care.Checked.
func (in Entry) Check() error {
	known := slices.ContainsFunc(sorts, func(s sort) bool { return s.Sort == in.Sort && s.Staff == (in.Of == "staff") })
	from, err1 := time.Parse(time.DateOnly, in.From)
	until, err2 := time.Parse(time.DateOnly, in.Until)
	switch {
	case !known:
		return protocol.Refuse("sort-missing", "请选择是什么证件").OnField("sort")
	case strings.TrimSpace(in.Number) == "":
		return protocol.Refuse("number-missing", "请填写证件编号").OnField("number")
	case slices.Contains(atOneHouse, in.Sort) && in.Organisation == "":
		return protocol.Refuse("organisation-missing", "请选择在哪家机构执业").OnField("organisation")
	case in.Sort == care.Licence && len(in.subjects()) == 0:
		return protocol.Refuse("subjects-missing", "请填写诊疗科目的代码，例如 03.04").OnField("subjects")
	case slices.ContainsFunc(in.subjects(), func(s string) bool { return !subjectCode.MatchString(s) }):
		return protocol.Refuse("subjects-wrong", "诊疗科目的代码是数字，例如 03 或 03.04").OnField("subjects")
	case err1 != nil:
		return protocol.Refuse("from-missing", "请填写从哪天起有效").OnField("from")
	case in.Until != "" && (err2 != nil || until.Before(from)):
		return protocol.Refuse("until-wrong", "到期的日期有误").OnField("until")
	case in.Until == "" && (in.Sort == care.Training || in.Sort == care.Licence || in.Sort == care.Verification):
		return protocol.Refuse("until-missing", "这种证件有期限，请填写到期的日期").OnField("until")
	}
	return nil
}

func (in *Entry) subjects() []string {
	if in.Sort != care.Licence {
		return nil
	}
	return strings.Fields(between.ReplaceAllString(in.Subjects, " "))
}

func act(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// add enters a paper. Earlier ones stay, as what was true.
func add() care.Action {
	return care.Do(act("dossier.add", "登记资质证件", care.Supervisor, care.System), func(d *care.Deed, in Entry) error {
		if _, err := in.known(d); err != nil {
			return err
		}
		if in.Organisation != "" {
			if _, err := (Holder{"organisation", in.Organisation}).known(d); err != nil {
				return protocol.Refuse("organisation-missing", "请选择在哪家机构执业").OnField("organisation")
			}
		}
		p := care.Paper{Sort: in.Sort, Number: strings.TrimSpace(in.Number), Organisation: in.Organisation, Subjects: in.subjects(),
			From: in.From, Until: in.Until, By: d.Actor.ID, At: d.Now()}
		held, err := care.ReadOrNone(d, care.DossierKind, in.ref().ID)
		if err != nil {
			return err
		}
		if in.Sort == care.Online && !seasoned(held.Papers, in.From) {
			return protocol.Refuse("too-early", "独立临床工作满 3 年才能开展互联网诊疗，从第一次执业注册算起").OnField("from")
		}
		earlier := held.Papers
		held.Papers = append(slices.Clip(earlier), p)
		if err := write(d, in.ref(), &held); err != nil {
			return err
		}
		return renewed(d, in.Holder, earlier, &p)
	})
}

// independent is for how many years somebody sees patients by themself before they may do it online (互联网诊疗管理办法, 25).
const independent = 3

// seasoned reports whether they did on a day, by their registrations.
func seasoned(papers []care.Paper, day string) bool {
	return slices.ContainsFunc(papers, func(p care.Paper) bool {
		began, err := time.Parse(time.DateOnly, p.From)
		return p.Sort == care.Registration && !p.Ended && err == nil && began.AddDate(independent, 0, 0).Format(time.DateOnly) <= day
	})
}

func write(d *care.Deed, ref protocol.Ref, held *care.Dossier) error {
	_, err := care.Write(d, care.DossierKind, protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.CatalogueScope}}, held)
	return err
}

// Withdrawal is the input of dossier.end: the paper with this number proves nothing any more.
type Withdrawal struct {
	Holder
	Sort   care.PaperSort `json:"sort"`
	Number string         `json:"number"`
}

func end() care.Action {
	return care.Do(act("dossier.end", "注销资质证件", care.Supervisor), func(d *care.Deed, in Withdrawal) error {
		held, err := care.ReadOrNone(d, care.DossierKind, in.ref().ID)
		if err != nil {
			return err
		}
		found := false
		for i := range held.Papers {
			if p := &held.Papers[i]; p.Sort == in.Sort && p.Number == in.Number && !p.Ended {
				p.Ended, found = true, true
			}
		}
		if !found {
			return protocol.Refuse("no-paper", "没有这份证件，或已经注销")
		}
		return write(d, in.ref(), &held)
	})
}

// Strictness is the input of dossier.require.
type Strictness struct {
	From        string `json:"from,omitempty" form:"day"`
	Prescribers bool   `json:"prescribers,omitzero"` // see care.DossierPolicy; once set, it stays
}

// RequireOfPrescribers is the rule that a county is founded with.
func RequireOfPrescribers() care.Request {
	in, _ := protocol.Encode(Strictness{Prescribers: true}) // a flag always encodes
	return care.Request{Actor: care.Machine("setup"), Name: "dossier.require", Input: in, Key: "initial/dossier-policy"}
}

// Check implements care.Checked.
func (in Strictness) Check() error {
	if _, err := time.Parse(time.DateOnly, in.From); in.From != "" && err != nil {
		return protocol.Refuse("from-missing", "请填写从哪天起有效").OnField("from")
	}
	return nil
}

// require sets from when on nobody is planned without papers.
func require() care.Action {
	return care.Do(act("dossier.require", "规定没有登记资质不能排班", care.Supervisor, care.System), func(d *care.Deed, in Strictness) error {
		policy, err := care.ReadOrNone(d, care.DossierPolicyKind, care.DossierPolicyRef.ID)
		if err != nil {
			return err
		}
		policy.From, policy.By, policy.At = in.From, d.Actor.ID, d.Now()
		policy.Prescribers = policy.Prescribers || in.Prescribers
		draft := protocol.Draft{Ref: care.DossierPolicyRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, care.DossierPolicyKind, draft, &policy)
		return err
	})
}
