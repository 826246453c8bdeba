package care

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// KindDossier is the kind of what a member of staff or an organisation has to show before
// people are treated there; KindDossierPolicy that of the county's one record of how strict
// it is. The dossier service owns them; who plans and books reads them.
const (
	KindDossier       protocol.Kind = "dossier"
	KindDossierPolicy protocol.Kind = "dossier-policy"
)

// Dossier is the papers of one holder. ID: see StaffDossier and OrganisationDossier.
type Dossier struct {
	Papers []Paper       `json:"papers"`
	Rest   protocol.Rest `json:",unknown"`
}

var DossierKind = Declare[Dossier](KindDossier, protocol.ClassInternal, protocol.RetainClinical,
	Kind{Decider: Supervisor})

// PaperSort says what a paper proves.
type PaperSort string

// The sorts. The first six are a person's, the others an organisation's.
const (
	Qualification PaperSort = "qualification" // 医师资格证书
	Registration  PaperSort = "registration"  // 执业注册, at one organisation
	Filing        PaperSort = "filing"        // 多机构备案: may work at another one too
	Training      PaperSort = "training"      // 培训考核
	Online        PaperSort = "online"        // 网上诊疗授权: a house lets them see people online
	Pharmacy      PaperSort = "pharmacy"      // 药师资格: may review prescriptions
	Licence       PaperSort = "licence"       // 医疗机构执业许可证, with its subjects
	Verification  PaperSort = "verification"  // 年度校验
)

// Paper is one of them. Days are inclusive; an empty Until has no end.
type Paper struct {
	Sort         PaperSort `json:"sort"`
	Number       string    `json:"number"`
	Organisation ID        `json:"organisation,omitempty"` // of a registration, a filing or an approval
	Subjects     []string  `json:"subjects,omitempty"`     // of a licence: codes of the list of subjects, "03" with all below
	From         string    `json:"from"`
	Until        string    `json:"until,omitempty"`
	By           ID        `json:"by"`
	At           time.Time `json:"at"`
	Ended        bool      `json:"ended,omitzero"` // withdrawn or entered in error: it proves nothing
}

// DossierPolicy says from when on a paper that was never entered counts as missing. One that
// has expired always does.
type DossierPolicy struct {
	From string `json:"from,omitempty"` // a day; empty: never
	// Prescribers need a registration also before From. A county is founded with it; one that is upgraded lacks it.
	Prescribers bool `json:"prescribers,omitzero"`

	By   ID            `json:"by"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var DossierPolicyKind = Declare[DossierPolicy](KindDossierPolicy, protocol.ClassPublic, protocol.RetainClinical,
	Kind{Decider: Supervisor})

// StaffDossier and OrganisationDossier name dossiers.
func StaffDossier(id ID) protocol.Ref {
	return DossierKind.Ref("staff." + id)
}

// OrganisationDossier names the dossier of an organisation.
func OrganisationDossier(id ID) protocol.Ref {
	return DossierKind.Ref("organisation." + id)
}

// DossierPolicyRef names the county's policy.
var DossierPolicyRef = protocol.Ref{Kind: KindDossierPolicy, ID: "county"}

// Holds reports whether the paper counts on a day (yyyy-mm-dd).
func (p *Paper) Holds(day string) bool {
	return !p.Ended && p.From <= day && (p.Until == "" || day <= p.Until)
}

// Covers reports whether a licence has a subject in it, itself or one above.
func (p *Paper) Covers(subject string) bool {
	return slices.ContainsFunc(p.Subjects, func(s string) bool { return subject == s || strings.HasPrefix(subject, s+".") })
}

// MayPractise refuses when papers say that a doctor may not see people in a subject at an
// organisation on a day. subject is a code of the list of subjects.
func MayPractise(r protocol.Reader, doctor, org ID, subject string, at time.Time) error {
	if err := Qualified(r, doctor, org, at); err != nil {
		return err
	}
	return InForce(r, org, subject, at)
}

// Qualified refuses when a doctor's own papers do not hold at an organisation on a day. At a station that they cover,
// those for their employer count.
func Qualified(r protocol.Reader, doctor, org ID, at time.Time) error {
	registeredAt, err := placeOfRegistration(r, doctor, org)
	if err != nil {
		return err
	}
	staff, err := ReadOrNone(r, DossierKind, StaffDossier(doctor).ID)
	if err != nil {
		return err
	}
	if err := refuseNurse(r, doctor, staff.Papers, at); err != nil {
		return err
	}
	here := func(p *Paper) bool { return p.Organisation == org || p.Organisation == registeredAt }
	return hold(r, staff.Papers, at, []need{
		{[]PaperSort{Qualification}, anyPaper, "no-qualification", "这位医生没有有效的医师资格"},
		{[]PaperSort{Registration, Filing}, here, "not-registered", "这位医生在这家机构没有有效的执业注册或备案"},
		{[]PaperSort{Training}, anyPaper, "not-trained", "这位医生的培训考核已过期"},
	})
}

// QualifiedPrescriber is Qualified for signing a prescription. The right to prescribe comes with the registration, and
// a village doctor may have no physician's qualification, so DossierPolicy.Prescribers asks only for the former.
func QualifiedPrescriber(r protocol.Reader, doctor, org ID, at time.Time) error {
	policy, err := ReadOrNone(r, DossierPolicyKind, DossierPolicyRef.ID)
	if err != nil {
		return err
	}
	staff, err := ReadOrNone(r, DossierKind, StaffDossier(doctor).ID)
	if err != nil {
		return err
	}
	registers := func(p Paper) bool { return !p.Ended && (p.Sort == Registration || p.Sort == Filing) }
	if policy.Prescribers && !slices.ContainsFunc(staff.Papers, registers) {
		const words = "您的执业注册还没有登记，不能签处方。请质控督导在工作门户的“资质档案”里登记您的执业证书；病历和体征照常记录"
		return protocol.Refuse("not-registered", words)
	}
	return Qualified(r, doctor, org, at)
}

// refuseNurse asks an account with a nursing title for a doctor's licence, even where the county requires no papers.
func refuseNurse(r protocol.Reader, staff ID, papers []Paper, at time.Time) error {
	member, err := ReadOrNone(r, StaffKind, staff)
	if err != nil {
		return err
	}
	licensed := proven(papers, []PaperSort{Qualification}, anyPaper, at.In(Zone).Format(time.DateOnly), true)
	if member.HasNursingTitle() && !licensed {
		return protocol.Refuse("nursing-title", "护理职称的账号没有登记医师资格，不能开处方")
	}
	return nil
}

// QualifiedPharmacist refuses when a pharmacist's papers do not hold on a day.
func QualifiedPharmacist(r protocol.Reader, who ID, at time.Time) error {
	staff, err := ReadOrNone(r, DossierKind, StaffDossier(who).ID)
	if err != nil {
		return err
	}
	return hold(r, staff.Papers, at, []need{{[]PaperSort{Pharmacy}, anyPaper, "no-pharmacist", "没有登记有效的药师资格，不能审核处方"}})
}

// InForce refuses when an organisation's papers do not hold on a day: for a subject, or with none at all.
func InForce(r protocol.Reader, org ID, subject string, at time.Time) error {
	house, err := ReadOrNone(r, DossierKind, OrganisationDossier(org).ID)
	if err != nil {
		return err
	}
	return hold(r, house.Papers, at, []need{
		{[]PaperSort{Licence}, func(p *Paper) bool { return subject == "" || p.Covers(subject) }, "not-licensed", "这家机构的执业许可没有这个科目，或已到期"},
		{[]PaperSort{Verification}, anyPaper, "not-verified", "这家机构的年度校验已过期"},
	})
}

// need is one thing that papers have to prove.
type need struct {
	sorts []PaperSort
	fits  func(*Paper) bool
	code  protocol.Code
	words string
}

func anyPaper(*Paper) bool { return true }

// hold refuses with the first need that no paper proves.
func hold(r protocol.Reader, papers []Paper, at time.Time, needs []need) error {
	policy, err := ReadOrNone(r, DossierPolicyKind, DossierPolicyRef.ID)
	if err != nil {
		return err
	}
	day := at.In(Zone).Format(time.DateOnly)
	for _, n := range needs {
		if !proven(papers, n.sorts, n.fits, day, policy.From != "" && policy.From <= day) {
			return protocol.Refuse(n.code, n.words)
		}
	}
	return nil
}

// proven reports whether a paper of the sorts holds on a day. Where none was ever entered, that is
// enough unless the county is strict.
func proven(papers []Paper, sorts []PaperSort, fits func(*Paper) bool, day string, strict bool) bool {
	entered := false
	for i := range papers {
		p := &papers[i]
		if !slices.Contains(sorts, p.Sort) || p.Ended {
			continue
		}
		if p.Holds(day) && fits(p) {
			return true
		}
		entered = true
	}
	return !entered && !strict
}
