package followup

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// TaskReferral is the reason of the task that a visit opens when it calls for a referral.
const TaskReferral = "followup-referral"

const backlogReason = "结合补录的随访，已连续两次控制不满意或有不良反应"

func referralTaskID(visit care.ID) care.ID {
	return "refer-" + visit
}

func openReferralTask(d *care.Deed, id care.ID, v *Visit, home protocol.Site) error {
	t := care.Task{
		Reason: TaskReferral, For: care.Doctor, Site: d.Site(), About: VisitKind.Ref(id), Person: v.Person,
		Path: visitPath + string(id), Words: "随访结果需要转诊",
	}
	if v.Urgent {
		t.Words = "随访发现危急情况，请立即转诊"
		return t.OpenEmergency(d, referralTaskID(id))
	}
	if t.Site == protocol.County {
		t.Site = cmp.Or(home, t.Site)
	}
	return t.Open(d, referralTaskID(id), protocol.SiteScope(t.Site))
}

// reviewLatest opens a task if a visit entered late makes the latest one the second bad visit running.
func reviewLatest(d *care.Deed, person care.ID) error {
	p, err := loadPatient(d, person, dayOf(d.Now()))
	if err != nil || len(p.visits) == 0 {
		return err
	}
	v := p.visits[0].Value
	for _, o := range v.Outcomes {
		p.classify(o.Condition, &v)
	}
	if len(v.Refer) == 0 || !v.recent(p.today) {
		return nil
	}
	return openReferralTask(d, p.visits[0].Ref.ID, &v, p.Home)
}

func (f *Findings) recent(today string) bool { return addDays(f.Date, rules.RecheckDays) >= today }

// resolve closes a referral task without a letter, as after calling an ambulance.
func resolve(d *care.Deed, in NoteInput) error {
	_, visitErr := ownVisit(d, in.Visit)
	t, err := care.ReadOrNone(d, care.TaskKind, referralTaskID(in.Visit))
	if err := cmp.Or(visitErr, err); err != nil {
		return err
	}
	if t.State != "open" {
		return protocol.Refuse("no-task", "这次随访没有待处理的转诊")
	}
	return care.DecideTask(d, referralTaskID(in.Visit), in.Note)
}

func referralTasks(r protocol.Reader, person care.ID) ([]care.Found[care.Task], error) {
	q := care.TasksByPerson.Where(string(person), "open")
	open, err := care.All(r, care.TaskKind, q)
	return slices.DeleteFunc(open, func(f care.Found[care.Task]) bool { return f.Value.Reason != TaskReferral }), err
}

// ReferralDraft is the text of a referral letter.
type ReferralDraft struct {
	Person                                care.ID
	Diagnosis, Illness, Treatment, Reason string
	Urgent                                bool
}

// DraftReferral words the most pressing visit that awaits referral. It is empty if the reader may see none.
func DraftReferral(r protocol.Reader, person care.ID) (ReferralDraft, error) {
	tasks, err := referralTasks(r, person)
	if len(tasks) == 0 {
		return ReferralDraft{}, err
	}
	urgent := slices.IndexFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Now })
	v, err := care.ReadOrNone(r, VisitKind, tasks[max(urgent, 0)].Value.About.ID)
	if _, protected := protocol.AsRefusal(err); protected {
		return ReferralDraft{Urgent: urgent >= 0}, nil
	}
	var conditions []string
	for _, o := range v.Outcomes {
		conditions = append(conditions, Label("condition", o.Condition))
	}
	illness := []string{v.Date, v.Readings(), v.OtherSymptoms, v.OtherSigns, v.Details}
	for _, code := range v.Symptoms {
		illness = append(illness, Label("symptoms", code))
	}
	return ReferralDraft{
		Person:    person,
		Diagnosis: strings.Join(conditions, "、"),
		Illness:   strings.Join(present(illness...), "；"),
		Treatment: strings.Join(drugLines(v.Drugs), "；"),
		Reason:    cmp.Or(strings.Join(v.Refer, "；"), backlogReason),
		Urgent:    v.Urgent,
	}, err
}

// Referred closes the tasks that a signed letter answers. A routine letter leaves an urgent task open.
func Referred(d *care.Deed, person care.ID, recipient string, urgent bool) error {
	tasks, err := referralTasks(d, person)
	for _, t := range tasks {
		if err == nil && (urgent || !t.Value.Now) {
			err = care.DecideTask(d, t.Ref.ID, recipient)
		}
	}
	return err
}
