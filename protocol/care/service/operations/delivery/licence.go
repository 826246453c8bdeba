package delivery

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ErrNoLicence parks a doctor's registration at a platform, which has no status for a licence that nobody has entered.
var ErrNoLicence = protocol.Refuse("no-licence", "医生的执业注册尚未录入。在“资质档案”里录入后自动传送")

// ErrNoCertificate is ErrNoLicence for a pharmacist.
var ErrNoCertificate = protocol.Refuse("no-certificate", "药师的资格证书尚未录入。在“资质档案”里录入后自动传送")

var licenceTask = care.TaskType{
	Reason: "platform-licence",
	Label:  "录入执业注册",
	For:    []care.Role{care.Supervisor},
	Paths:  []string{"/dossier/{of}/{id}"},
	OpenWhile: care.TaskRule{
		Reads: []protocol.Kind{care.KindDossier, care.KindStaff},
		About: func(_ protocol.Reader, written protocol.Ref) ([]care.ID, error) {
			return []care.ID{holderOf(written)}, nil
		},
		Result: licenceResult,
	},
}

// holderOf is the member of staff or the organisation that a record or its dossier describes.
func holderOf(about protocol.Ref) care.ID {
	if about.Kind != care.KindDossier {
		return about.ID
	}
	_, id, _ := strings.Cut(string(about.ID), ".")
	return care.ID(id)
}

// HasPaper reports whether a paper of a sort was ever entered in a dossier.
func HasPaper(r protocol.Reader, dossier protocol.Ref, sort care.PaperSort) (bool, error) {
	d, err := care.ReadOrNone(r, care.DossierKind, dossier.ID)
	return slices.ContainsFunc(d.Papers, func(p care.Paper) bool { return p.Sort == sort }), err
}

// LicenceOf is the paper by which a member of staff practises. Platforms register those whom documents name: doctors,
// and pharmacists who review. For anybody else practises is false.
func LicenceOf(s *care.StaffMember) (sort care.PaperSort, practises bool) {
	treats := slices.ContainsFunc(s.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) })
	reviews := slices.Contains(s.Roles, care.Pharmacist) && !s.IsAssistantPharmacist()
	if reviews && !treats {
		return care.Pharmacy, true
	}
	return care.Registration, treats
}

func licenceResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	staff, _, err := care.Read(r, care.StaffKind, t.About.ID)
	if err != nil {
		return "", err
	}
	sort, practises := LicenceOf(&staff)
	if !practises || staff.Suspended {
		return "ended", nil
	}
	entered, err := HasPaper(r, care.StaffDossier(t.About.ID), sort)
	if !entered {
		return "", err
	}
	return "done", nil
}

// askForLicence opens a task if a registration was parked for a missing paper.
func askForLicence(d *care.Deed, about protocol.Ref, reason string) error {
	var words string
	switch reason {
	case ErrNoLicence.Words:
		words = "有医生的执业注册尚未录入，不能向区域平台登记。录入后自动登记"
	case ErrNoCertificate.Words:
		words = "有药师的资格证书尚未录入，不能向区域平台登记。录入后自动登记"
	default:
		return nil
	}
	holder := holderOf(about)
	return licenceTask.Open(d, "platform-licence-"+holder, care.Task{
		Site:    d.Site(),
		About:   care.StaffKind.Ref(holder),
		Subject: care.StaffLabel(d, holder),
		Path:    "/dossier/staff/" + string(holder),
		Words:   words,
	})
}
