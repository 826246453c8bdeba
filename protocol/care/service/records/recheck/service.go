// Package recheck shows the rechecks of the patient summary to those who must act on them: in the chart, as a task of
// the home station from their day on, and among the resident's to-dos. A recheck is a statement that chart.RecordRecheck
// writes. The summary decides when it is answered, and the task follows.
package recheck

import (
	"cmp"
	"embed"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

//go:embed screens words
var screens embed.FS

const (
	minePath   = "/recheck"
	personPath = "/recheck/person/"
	endOfDay   = 24*time.Hour - time.Minute
	everyDay   = 1000 // days: beyond the furthest recheck
)

func init() {
	adapter := care.StatementAdapter{
		Facts: []summary.Fact{summary.Recheck},
		Kinds: []protocol.Kind{care.KindResident},
		Read:  endings,
	}
	care.Register(care.Policy{Service: "recheck", Statements: []care.StatementAdapter{adapter}})
}

// Service is rechecks.
func Service() care.Service {
	action := func(name protocol.ActionName, title string) care.Action {
		return care.Action{
			Name:    name,
			Title:   title,
			Roles:   care.Clinicians,
			Purpose: care.ForCare,
			Consent: care.ConsentHealth,
			Lane:    protocol.Clinical,
		}
	}
	system := action(actUpdateTasks, "更新复查待办")
	system.Roles, system.Consent = care.Roles(care.System), ""
	scanned := system
	scanned.Name, scanned.Place = actNoteScan, care.InCounty
	staff := care.View{
		Name: "recheck.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}
	mine := care.View{Name: "recheck.mine", Roles: care.Roles(care.Resident), Purpose: care.ForCare, Personal: true}
	return care.Service{
		Name:    "recheck",
		Title:   "复查",
		Screens: screens,
		Actions: []care.Action{
			care.Do(action("recheck.add", "安排复查"), add),
			care.Do(action("recheck.end", "结束复查"), end),
			care.Do(system, updateTasks),
			care.Do(scanned, noteScan),
		},
		Views: []care.View{care.Show(staff, personView), care.Show(mine, mineView)},
		Pages: []care.Page{
			{Path: personPath + "{person}", Channels: "desk,portal", View: staff.Name, Template: "recheck/person", Title: "复查"},
			{Path: minePath, Channels: "kiosk", View: mine.Name, Template: "recheck/mine", Title: toDoLabel},
		},
		Chores: fallenDue,
		Reactions: []care.Reaction{
			{Name: string(actUpdateTasks), Place: care.Everywhere, Unread: true, Do: changed},
		},
		Contributes: []care.Contribution{
			dueTask,
			chart.PanelItems{Panel: chart.PanelDue, Items: chartItems, VisitDays: everyDay},
			chart.SummarySection(section),
			chart.SummaryQuestions(questions),
			care.ToDoList(toDos),
		},
	}
}

// endings stops a person's rechecks for as long as their death or move out of the county is on record.
func endings(r protocol.Reader, person care.ID, wanted []summary.Fact) ([]summary.Statement, error) {
	since, err := chart.RechecksSince(r, person, wanted)
	if since.IsZero() {
		return nil, err
	}
	e, err := care.PatientEnding(r, person, nil)
	if !e.OfPatient() {
		return nil, err
	}
	return []summary.Statement{{ID: summary.DerivedID(person, "ending"), Fact: summary.Recheck, Status: summary.Stopped}}, err
}

type addInput struct {
	care.AboutPerson
	Recheck chart.RecheckInput `json:"recheck,omitzero"`
	Entry   string             `json:"entry,omitempty"` // an open recheck to move instead; see summary.Entry.Handle
}

func add(d *care.Deed, in addInput) error {
	if err := care.NeedLiving(d, in.Person); err != nil {
		return err
	}
	var plan string
	in.Recheck.After = cmp.Or(in.Recheck.After, "day") // so that an empty form is refused
	if in.Entry != "" {
		return move(d, in)
	}
	if err := in.Recheck.AddTo(&plan, d); err != nil {
		return err
	}
	return chart.RecordRecheck(d, in.Person, protocol.Ref{}, plan)
}

// move changes only the day.
func move(d *care.Deed, in addInput) error {
	e, err := chart.ChosenEntry(d, in.Person, in.Entry, summary.Recheck)
	if err != nil {
		return err
	}
	s := e.Decide(summary.Active, "")
	s.Protected = e.Protected
	if s.Until, err = in.Recheck.Due(d); err != nil {
		return err
	}
	_, err = chart.RecordStatement(d, s)
	return err
}

type endInput struct {
	care.AboutPerson
	Entry string `json:"entry"`         // see summary.Entry.Handle
	Done  bool   `json:"done,omitzero"` // else it is cancelled
}

func end(d *care.Deed, in endInput) error {
	e, err := chart.ChosenEntry(d, in.Person, in.Entry, summary.Recheck)
	if err != nil {
		return err
	}
	s := e.Decide(summary.Stopped, "")
	if s.Protected = e.Protected; in.Done {
		s.Status = summary.Completed
	}
	_, err = chart.RecordStatement(d, s)
	return err
}
