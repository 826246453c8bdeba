package consult

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
)

// dischargeTask has the village doctor go through the medicines of a discharge summary that the hospital's system sent.
var dischargeTask = care.TaskType{
	Reason:        "discharge",
	Label:         "出院用药核对",
	For:           []care.Role{care.Doctor},
	Paths:         []string{"/visit/new/{id}"},
	Grade:         care.GradeCallBack,
	Lower:         care.AlarmIfUrgent,
	Within:        24 * time.Hour, // a task that is opened before a weekend has until Monday
	FollowsMove:   true,
	ClosesAtDeath: true,
	OpenWhile:     care.TaskRule{Reads: handover.DecisionKinds(documentreference.KindHospitalDocument, care.KindRetraction), Result: dischargeResult},
}

// dischargePrefix and the document's ID begin a task's ID. The task is about the resident, since an urgent task about the
// document would keep anybody from withdrawing one that was filed in error.
const dischargePrefix = "discharge-"

// tellStationOfDocument opens a task for the medicines that the document's previous version, if any, did not have.
func tellStationOfDocument(d *care.Deed, doc *documentreference.HospitalDocument, ref protocol.Ref, previous *documentreference.HospitalDocument) error {
	patient, err := care.ReadOrNone(d, care.ResidentKind, doc.Person)
	if err != nil {
		return err
	}
	news := slices.DeleteFunc(slices.Clone(doc.Facts), func(f documentreference.HospitalFact) bool {
		return f.Fact != summary.Medicine || slices.Contains(previous.Facts, f)
	})
	if len(news) == 0 || doc.Withdrawn || patient.Home == "" || patient.Died != "" {
		return nil
	}
	id := dischargePrefix + ref.ID
	if previous.Person != "" { // the first task may have ended
		id = summary.DerivedID(id, doc.Received.UTC().Format(time.RFC3339Nano))
	}
	return dischargeTask.Open(d, id, care.Task{
		Now:    slices.ContainsFunc(news, func(f documentreference.HospitalFact) bool { return discharge.HighAlert(f.Name) }),
		Due:    care.AfterWorkdays(d.Now().In(care.Zone), 1),
		Site:   patient.Home,
		About:  care.ResidentKind.Ref(doc.Person),
		Person: doc.Person,
		Path:   "/visit/new/" + string(doc.Person),
		Words:  "收到医院的出院小结，请核对用药并安排复查",
	})
}

// dischargeResult waits until none of the document's reports differs from what a clinician has ordered.
func dischargeResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	number, _, _ := strings.Cut(strings.TrimPrefix(string(id), dischargePrefix), ".")
	document := documentreference.HospitalDocumentKind.Ref(care.ID(number))
	retracted, err := care.Retracted(r, document)
	if err != nil {
		return "", err
	}
	if retracted {
		return "entered-in-error", nil
	}
	if _, err := r.Heads(document); err != nil {
		return "", err
	}
	undecided, err := handover.Undecided(r, t.Person, document)
	if err != nil {
		return "", err
	}
	if undecided {
		return "", nil
	}
	return "followed-up", nil
}
