package order

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// fillResults shows a clinician all the reports of a requisition, those of s first. It returns the tasks that the page
// lets them close: those of s, and the routine result tasks of the other tests whose reports it shows.
func (ports Ports) fillResults(l *care.Look, p *Sheet, s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest) ([]care.Found[care.Task], error) {
	tasks, err := followUps(l, s, l.Actor)
	if err != nil {
		return nil, err
	}
	reports := care.Contributions[bedside.Reports](l.Roster())
	if len(reports) == 0 || !slices.Contains(care.Clinicians, l.Actor.Role) {
		return tasks, nil
	}
	p.Results = screen.Table{Caption: "本单的报告", Columns: []screen.Column{{Label: "报告"}, {Label: "结果"}}}
	others := slices.DeleteFunc(slices.Clone(members), func(m *servicerequest.ServiceRequest) bool { return m == s })
	shown := map[care.ID]bool{} // one report can answer several tests
	for _, m := range append([]*servicerequest.ServiceRequest{s}, others...) {
		for _, id := range m.Reports {
			if shown[id] {
				continue
			}
			row, err := reports[0].Row(l, id)
			if err != nil {
				return nil, err
			}
			if len(row.Cells) > 0 {
				shown[id], p.Results.Rows = true, append(p.Results.Rows, row)
				p.shownReports = append(p.shownReports, id)
			}
		}
		unseen := slices.ContainsFunc(m.Reports, func(id care.ID) bool { return !shown[id] })
		if m == s || len(m.Reports) == 0 || unseen {
			continue
		}
		routine, err := routineResults(l, m, l.Actor)
		if err != nil {
			return nil, err
		}
		tasks = append(tasks, routine...)
	}
	return tasks, nil
}

// routineResults lists the open tasks about who's own results. A critical value is answered on its test's page.
func routineResults(r protocol.Reader, s *servicerequest.ServiceRequest, who care.Actor) ([]care.Found[care.Task], error) {
	tasks, err := followUps(r, s, who)
	return slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool {
		return t.Value.Words != taskResult.words || t.Value.Staff != who.ID
	}), err
}

func (p *Sheet) offerFollowUp(s *servicerequest.ServiceRequest, tasks []care.Found[care.Task], own bool) {
	next := requestPath(s)
	if own { // their access may end with the task
		next = "/"
	}
	p.addNoteForm(s, "follow-up", "核实和处理情况", "记录核实结果", next)
	submit := &p.Forms[len(p.Forms)-1].Submit
	for _, t := range tasks {
		submit.Fields = append(submit.Fields, screen.Hidden{Name: "tasks", Value: string(t.Ref.ID)})
	}
	for _, id := range p.shownReports {
		submit.Fields = append(submit.Fields, screen.Hidden{Name: "reports", Value: string(id)})
	}
}

type followUpInput struct {
	NoteInput
	Tasks []care.ID `json:"tasks,omitempty"` // that the page showed, so that a later one stays open; empty: all of this test

	Reports []care.ID `json:"reports,omitempty"` // whose results the page showed
}

func (ports Ports) followUp(d *care.Deed, in followUpInput) error {
	s, err := load(d, in.ID)
	if err != nil {
		return err
	}
	tasks, err := followUps(d, s, d.Actor)
	if err != nil {
		return err
	}
	if len(in.Tasks) > 0 {
		err := each(d, s.Requisition, func(m *servicerequest.ServiceRequest) error {
			if m.ID == s.ID {
				return nil
			}
			routine, err := routineResults(d, m, d.Actor)
			tasks = append(tasks, routine...)
			return err
		})
		if err != nil {
			return err
		}
		tasks = slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool { return !slices.Contains(in.Tasks, t.Ref.ID) })
	}
	if len(tasks) == 0 {
		return wrongStatus()
	}
	for _, t := range tasks {
		if err := care.DecideTask(d, t.Ref.ID, in.Text); err != nil {
			return err
		}
	}
	for _, report := range in.Reports {
		if err := ports.reviewReport(d, report, tasks, in.Text); err != nil {
			return err
		}
	}
	return nil
}

// reviewReport takes a follow-up as the review of a report, if one of the decided tasks announced its newest version.
func (ports Ports) reviewReport(d *care.Deed, report care.ID, decided []care.Found[care.Task], note string) error {
	result, err := ports.Result(d, report, "")
	if err != nil {
		return err
	}
	announced := func(t care.Found[care.Task]) bool {
		s := servicerequest.ServiceRequest{ID: t.Value.About.ID}
		return t.Ref.ID == taskIDOf(&s, taskResult.ofVersion(report, result.Version))
	}
	if !slices.ContainsFunc(decided, announced) {
		return nil
	}
	return ports.Review(d, report, result.Version, note)
}
