package medicationlist

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/contact"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/screen"
)

// A stop on the list changes nothing until the patient hears of it, and its notice may go by no SMS. A stop in the order
// form needs no task, since it is part of a visit, unless that only adopts advice: see usealert.AfterStop.

func tellTask() care.TaskType {
	return care.TaskType{
		Reason:        "stop-untold",
		Label:         "停药后告知患者",
		For:           care.Clinicians,
		Paths:         []string{personPath("{person}")},
		Grade:         care.GradeCallBack,
		Within:        24 * time.Hour,
		FollowsMove:   true,
		ClosesAtDeath: true,
		Outcomes:      []string{"已当面告知本人或家属", "已电话告知本人或家属"},
		OpenWhile: care.TaskRule{
			Reads:  []protocol.Kind{care.KindStatement, care.KindTask, chart.KindVisitNote}, // a withdrawn note voids its stops
			Result: tellResult,
		},
	}
}

// stateDecision stores a decision. One that ends an order gives its author the task of telling the patient.
func (u use) stateDecision(d *care.Deed, s summary.Statement) error {
	id, err := chart.RecordStatement(d, s)
	if err != nil {
		return err
	}
	held := slices.ContainsFunc(u.entry.Holding(), func(o *summary.Statement) bool { return o.Order.LongTerm || !o.RanOut(u.today) })
	if dismissed := s.Status == summary.Completed && u.BareMention(); dismissed || !endsOrder(&s) || !held {
		return nil
	}
	return askToTell(d, s.Person, id)
}

func endsOrder(s *summary.Statement) bool {
	return s.Status == summary.Stopped || s.Status == summary.Completed
}

func askToTell(d *care.Deed, person, stop care.ID) error {
	dead, err := care.Deceased(d, person)
	if err != nil {
		return err
	}
	if dead {
		return nil
	}
	t := care.Task{
		For:    d.Actor.Role,
		Site:   d.Site(),
		Staff:  d.Actor.ID,
		Person: person,
		About:  chart.StatementKind.Ref(stop),
		Path:   personPath(person),
		Words:  "已停用一种在用药品，本人手里可能还有。请告知本人不要再用，并记录",
	}
	if t.Site == protocol.County && t.For == care.Doctor {
		if t.Site, err = care.StationOf(d, d.Actor.ID); err != nil {
			return err
		}
	}
	q := care.TasksByPerson.Where(string(person), "open")
	open, err := care.All(d, care.TaskKind, q)
	if err != nil {
		return err
	}
	for _, f := range open {
		ofMedicines := f.Value.Reason == alertTask.Reason || f.Value.Reason == disputeTask.Reason
		ofPrescription := f.Value.Now && f.Value.About.Kind == chart.KindPrescription
		t.Now = t.Now || ofMedicines || ofPrescription // it is as urgent as the task that the stop ends
	}
	return tellTask().Open(d, usealert.TellTask(stop), t)
}

// askDoctorToTell is askToTell that also finds the doctor when a later step of moving a visit runs as the system.
func askDoctorToTell(d *care.Deed, person, stop care.ID) error {
	doctor := *d
	if d.Actor.Role == care.System {
		if doctor.Actor.Role = care.Doctor; d.Site() == protocol.County {
			doctor.Actor.Role = care.CountyDoctor
		}
	}
	return askToTell(&doctor, person, stop)
}

// tellResult ends the task of a stop that was undone. If two sites stopped one medicine, the county keeps one task.
func tellResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County && r.Site() != t.Site { // another station may lack the chart
		return "", nil
	}
	stop, _, err := care.Read(care.Unmasked(r), chart.StatementKind, t.About.ID)
	if err != nil {
		return "", err
	}
	s, err := chart.SummaryOf(r, t.Person, summary.Medicine)
	if err != nil {
		return "", err
	}
	stops := slices.DeleteFunc(decisionsIn(&s), func(u use) bool { return u.Key != stop.Key || !endsOrder(u.Statement) })
	if len(stops) == 0 {
		return care.TaskObsolete, nil
	}
	if r.Site() != protocol.County {
		return "", nil
	}
	open, err := openTasks(r, t.Reason, t.Person)
	if err != nil {
		return "", err
	}
	for _, other := range open {
		ofMedicine := slices.ContainsFunc(stops, func(u use) bool { return u.ID == other.Value.About.ID })
		precedes := other.Value.Now && !t.Now || other.Value.Now == t.Now && other.Ref.ID < id
		if ofMedicine && precedes {
			return care.TaskObsolete, nil
		}
	}
	return "", nil
}

// tellPrompts offers the outcomes of the viewer's tasks, with the number to call. shown has the medicines that it may name.
// next is the page after an outcome.
func tellPrompts(l *care.Look, person care.ID, shown *summary.Summary, next string) (out []screen.Prompt, _ error) {
	open, err := openTasks(l, tellTask().Reason, person)
	if err != nil {
		return nil, err
	}
	if len(open) == 0 {
		return nil, nil
	}
	inbox, err := care.NewTaskInbox(l, nil, l.Actor)
	if err != nil {
		return nil, err
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	number, err := contact.Of(l, person, &p, care.ErrandConsult)
	if err != nil {
		return nil, err
	}
	decisions := decisionsIn(shown)
	for _, t := range open {
		if !inbox.MayTake(t.Value) {
			continue
		}
		prompt := screen.Prompt{Question: "停药的事，告知本人了吗？", Source: "没有联系电话", Quote: number.Phone}
		if at := slices.IndexFunc(decisions, func(u use) bool { return u.ID == t.Value.About.ID }); at >= 0 {
			prompt.Question, prompt.Subject = "停用%s的事，告知本人了吗？", decisions[at].Title()
		}
		if number.Phone != "" {
			prompt.Source = cmp.Or(number.Role, "联系电话")
		}
		for _, outcome := range tellTask().Outcomes {
			fields := hidden("task", string(t.Ref.ID), "outcome", outcome, "next", next)
			prompt.Answers = append(prompt.Answers, screen.Button{Label: outcome, Action: "/do/today.decide", Fields: fields})
		}
		if number.Person != "" {
			prompt.Answers = append(prompt.Answers, screen.Button{
				Label:  "显示完整号码",
				Icon:   "phone-call",
				Action: "/do/identity.reveal",
				Fields: hidden("person", string(number.Person), "why", "call", "next", personPath(person)),
			})
		}
		out = append(out, prompt)
	}
	return out, nil
}
