package delivery

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ErrNoLicence parks a doctor's registration at a platform, which has no status for a licence that nobody has entered.
var ErrNoLicence = protocol.Refuse("no-licence", "医生的执业注册尚未录入。在“资质档案”里录入后自动传送")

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

// Treats reports whether a member of staff has a role that platforms register.
func Treats(s *care.StaffMember) bool {
	return slices.ContainsFunc(s.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) })
}

func licenceResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	staff, _, err := care.Read(r, care.StaffKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if !Treats(&staff) || staff.Suspended {
		return "ended", nil
	}
	entered, err := HasPaper(r, care.StaffDossier(t.About.ID), care.Registration)
	if !entered {
		return "", err
	}
	return "done", nil
}

func askForLicence(d *care.Deed, about protocol.Ref) error {
	doctor := holderOf(about)
	return licenceTask.Open(d, "platform-licence-"+doctor, care.Task{
		Site:    d.Site(),
		About:   care.StaffKind.Ref(doctor),
		Subject: care.StaffLabel(d, doctor),
		Path:    "/dossier/staff/" + string(doctor),
		Words:   "有医生的执业注册尚未录入，不能向区域平台登记。录入后自动登记",
	})
}
