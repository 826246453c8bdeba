package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
)

// Duty is a doctor's workbench settings. ID: the doctor.
type Duty struct {
	Status  string        `json:"status"`
	Phrases []string      `json:"phrases,omitempty"`
	At      time.Time     `json:"at"` // when the status was set
	Rest    protocol.Rest `json:",unknown"`
}

var DutyKind = care.Declare[Duty](KindDuty, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor, Stands: true})

// Duty statuses. A doctor who is away still takes requests.
const (
	dutyOn   = "on"
	dutyAway = "away"
	dutyOff  = "off"
)

var dutyNames = map[string]string{dutyOn: "正在接诊", dutyAway: "稍后回复", dutyOff: "暂不接诊"}

const (
	shiftLength     = 12 * time.Hour // after which dutyOn lapses to dutyAway
	maxPhrases      = 20
	maxPhraseLength = 200
)

func dutyOf(r protocol.Reader, doctor care.ID) (Duty, error) {
	duty, err := care.ReadOrNone(r, DutyKind, doctor)
	if duty.Status == "" || duty.Status == dutyOn && r.Now().Sub(duty.At) > shiftLength {
		duty.Status = dutyAway
	}
	return duty, err
}

// dutyInput sets the status or, without one, the quick phrases, one a line.
type dutyInput struct {
	Status  string `json:"status,omitempty"`
	Phrases string `json:"phrases,omitempty"`
}

func dutyAction() care.Action {
	a := careAction("consult.duty", "设置接诊状态和常用语", care.InCounty, countyDoctor)
	a.Purpose = care.ForOperations
	return care.Do(a, func(d *care.Deed, in dutyInput) error {
		duty, err := dutyOf(d, d.Actor.ID)
		switch {
		case err != nil:
		case in.Status == "":
			duty.Phrases, err = parsePhrases(in.Phrases)
		case dutyNames[in.Status] == "":
			err = protocol.Refuse("status-unknown", "请选择接诊状态")
		default:
			duty.Status, duty.At = in.Status, d.Now()
		}
		if err != nil {
			return err
		}
		draft := protocol.Draft{Ref: DutyKind.Ref(d.Actor.ID), Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, DutyKind, draft, &duty)
		return err
	})
}

func parsePhrases(text string) (out []string, err error) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
		if len(out) > maxPhrases || len([]rune(line)) > maxPhraseLength {
			return nil, protocol.Refuse("phrases-long", "常用语最多 20 条，每条 200 字以内").OnField("phrases")
		}
	}
	return out, nil
}

// Practitioner is a doctor who may practise online.
type Practitioner struct {
	care.StaffMember
	ID        care.ID
	Specialty string // name of the department
	Subject   string // its code in the national list of subjects
	Status    string
}

// eligibleDoctor refuses a doctor who may not practise online today. The hospital's approval
// must be on file whatever the county's dossier policy; the dossier service grants it after three years of practice.
func eligibleDoctor(r protocol.Reader, id care.ID) (p Practitioner, err error) {
	if p.ID = id; id.Valid() {
		if p.StaffMember, err = care.ReadOrNone(r, care.StaffKind, id); err != nil {
			return p, err
		}
	}
	if p.Suspended || !slices.Contains(p.Roles, care.CountyDoctor) {
		return p, protocol.Refuse("no-such-doctor", "请从名单里选一位医生").OnField("doctor")
	}
	dossier, err := care.ReadOrNone(r, care.DossierKind, care.StaffDossier(id).ID)
	if err != nil {
		return p, err
	}
	today := r.Now().In(care.Zone).Format(time.DateOnly)
	if !slices.ContainsFunc(dossier.Papers, func(paper care.Paper) bool {
		return paper.Sort == care.Online && paper.Organisation == p.Organisation && paper.Holds(today)
	}) {
		return p, protocol.Refuse("not-approved", "这位医生没有有效的网上诊疗授权")
	}
	if p.Department != "" {
		department, err := care.ReadOrNone(r, care.DepartmentKind, p.Department)
		if err != nil {
			return p, err
		}
		p.Specialty, p.Subject = department.Name, department.Code
	}
	duty, err := dutyOf(r, id)
	p.Status = duty.Status
	return p, cmp.Or(err, care.MayPractise(r, id, p.Organisation, p.Subject, r.Now()))
}

// availableDoctor also refuses one who takes no new cases.
func availableDoctor(r protocol.Reader, id care.ID) (Practitioner, error) {
	p, err := eligibleDoctor(r, id)
	if err == nil && p.Status == dutyOff {
		err = protocol.Refuse("off-duty", "这位医生暂不接诊，请另选一位").OnField("doctor")
	}
	return p, err
}

// availableDoctors lists those who take new cases, the ones on duty first.
func availableDoctors(r protocol.Reader) ([]Practitioner, error) {
	return availableAmong(r, care.AllStaff)
}

// availableAt is availableDoctors of one hospital. It does not read the stations' staff.
func availableAt(r protocol.Reader, hospital care.ID) ([]Practitioner, error) {
	return availableAmong(r, care.StaffByOrganisation.For(hospital))
}

func availableAmong(r protocol.Reader, q protocol.Query) (out []Practitioner, err error) {
	for rec, err := range care.Every(r, q.Unopened()) {
		if err != nil {
			return nil, err
		}
		p, err := availableDoctor(r, rec.Ref.ID)
		if err == nil {
			out = append(out, p)
		} else if !isRefusal(err) {
			return nil, err
		}
	}
	sorting.SortFunc(out, func(a, b Practitioner) int {
		return cmp.Or(consultation.TrueFirst(a.Status == dutyOn, b.Status == dutyOn), cmp.Compare(a.ID, b.ID))
	})
	return out, nil
}

// Codes in the national list of subjects. A subdivision's code starts with its subject's.
const (
	womensHealth = "05"
	paediatrics  = "07"
)

const (
	adultAge = 18
	male     = "1" // GB/T 2261.1
)

// renewingFor leaves out the departments that do not treat a patient of this age or sex.
func renewingFor(r protocol.Reader, person care.ID, doctors []Practitioner) ([]Practitioner, error) {
	patient, err := care.ReadOrNone(r, care.ResidentKind, person)
	return slices.DeleteFunc(doctors, func(d Practitioner) bool {
		subject, _, _ := strings.Cut(d.Subject, ".")
		if subject == paediatrics {
			return patient.Age(r.Now()) >= adultAge
		}
		return subject == womensHealth && patient.Sex == male
	}), err
}

func isRefusal(err error) bool {
	_, refused := protocol.AsRefusal(err)
	return refused
}
