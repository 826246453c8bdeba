package administration

import (
	"path"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// stoppedTask tells the prescriber of a positive skin test, or of a dose that was interrupted or not given.
var stoppedTask = care.TaskType{
	Reason:    "treatment-stopped",
	Label:     "用药未能执行",
	For:       care.Roles(care.Doctor),
	Paths:     bedside.ResultTask.Paths,
	Grade:     care.GradeCallBack,
	Outcomes:  append([]string{"已查看患者，继续原方案"}, endingOutcomes...),
	OpenWhile: care.TaskRule{Reads: []protocol.Kind{chart.KindVisitNote, medicationrequest.KindReview}, Result: stopAnswered},
}

// endingOutcomes say that the course does not go on.
var endingOutcomes = []string{"已查看患者，已停药或改药", "已查看患者，已转诊或呼叫 120"}

// needCourseEnded refuses those outcomes while the nurse's list still asks for the next dose.
func needCourseEnded(r protocol.Reader, t care.Task, outcome string) error {
	if !slices.Contains(endingOutcomes, outcome) || t.About.Kind != medicationadministration.KindDose { // a positive test ends its course
		return nil
	}
	dose, err := care.ReadOrNone(r, medicationadministration.DoseKind, t.About.ID)
	if err != nil {
		return err
	}
	if withdrawn := dose.Prescription == ""; withdrawn {
		return nil
	}
	c, regimens, err := findRegimens(r, dose.Prescription)
	if err != nil {
		return err
	}
	isDose := func(a care.Found[medicationadministration.Administration]) bool { return a.Ref == t.About }
	runs := func(g Regimen) bool { return slices.ContainsFunc(g.Doses, isDose) && g.Running(&c, r.Now()) }
	if slices.ContainsFunc(regimens, runs) {
		return protocol.Refuse("course-running", "这组药还没有停，护士会继续给药。请先在“正在用的药”里停用").
			Offer("/taking/person/" + string(t.Person))
	}
	return nil
}

// resultTask gives the task of a bedside result the rule that needs this service's records.
func resultTask() care.TaskType {
	tt := bedside.ResultTask
	tt.OpenWhile = care.TaskRule{Reads: []protocol.Kind{medicationrequest.KindReview}, Result: prescribedSince}
	return tt
}

func visitOfTask(t *care.Task) care.ID { return care.ID(path.Base(t.Path)) }

// stopAnswered also ends a task that leads to a withdrawn visit's page.
func stopAnswered(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	gone, err := care.Retracted(r, chart.VisitNoteKind.Ref(visitOfTask(&t)))
	if err != nil {
		return "", err
	}
	if gone {
		return "entered-in-error", nil
	}
	return prescribedSince(r, id, t)
}

// prescribedSince ends a task once its doctor has written and signed a later prescription on the same visit.
func prescribedSince(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	cases, err := rx.OfNote(r, t.Person, visitOfTask(&t))
	if err != nil {
		return "", err
	}
	for i := range cases {
		if c := &cases[i]; c.By == t.Staff && c.At.After(t.Opened) && !c.Review.Signed.IsZero() {
			return "done", nil
		}
	}
	return "", nil
}

// returnToPrescriber opens a stoppedTask for what a colleague at the prescriber's station has recorded.
func returnToPrescriber(d *care.Deed, c *rx.Case, record protocol.Ref, words string) error {
	if c.By == d.Actor.ID || c.Site != d.Site() || c.Site == protocol.County {
		return nil
	}
	return stoppedTask.Open(d, "stopped-"+record.ID, care.Task{
		Site: c.Site, Staff: c.By, Person: c.Person, About: record, Words: words, Path: "/visit/note/" + string(c.Note),
	})
}

func visitTasks(r protocol.Reader, person, note care.ID, reasons ...string) ([]care.Found[care.Task], error) {
	all, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
	return slices.DeleteFunc(all, func(t care.Found[care.Task]) bool {
		return t.Value.Path != "/visit/note/"+string(note) || !slices.Contains(reasons, t.Value.Reason)
	}), err
}

// Stops lists, for a doctor, the positive skin tests and missed doses that a visit's prescriber has yet to answer.
func Stops(r protocol.Reader, viewer care.Role, person, note care.ID) ([]care.Found[care.Task], error) {
	if viewer != care.Doctor {
		return nil, nil
	}
	return visitTasks(r, person, note, stoppedTask.Reason)
}
