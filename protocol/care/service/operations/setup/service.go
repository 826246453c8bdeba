// Package setup is the first-run checklist, which leads from an empty county to its first patient, and lists what can wait.
// It stores nothing: each step is ticked by the records that it produces.
package setup

import (
	"embed"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

//go:embed screens words
var screens embed.FS

const path = "/setup"

// Sources is what only other services can tell.
type Sources struct {
	Indexes        Indexes
	Insurance      Insurance
	BuiltInLeaflet func(chart.Leaflet) bool // nil: no medicine counts as having a package insert

	ReviewedLectures func(protocol.Reader) (int, error) // nil: none
	ReviewedArticles func(protocol.Reader) (int, error) // nil: none

	Installation func(protocol.Reader) (Installation, error) // nil: this is no node
}

// Indexes are those of other services in which a step looks for an entry.
type Indexes struct {
	Sessions              protocol.Query
	Allotments            protocol.Query
	Agreements            protocol.Query
	SettledClaims         protocol.Query
	SigningKeysByState    protocol.Query
	MedicineDraftsByState protocol.Query
	StockByPlace          protocol.Query
}

// Installation is what the nodes know of themselves.
type Installation struct {
	Trial  bool
	Faults []Fault
}

// Fault is a protection that a node lacks.
type Fault struct {
	Node          string
	Words, Advice string // zh-CN
}

// New is the checklist.
func New(from Sources) care.Service {
	return care.Service{
		Name:        "setup",
		Title:       "开通向导",
		Screens:     screens,
		Views:       []care.View{checklist(from), launch(from)},
		Contributes: []care.Contribution{care.WorkCounts{Count: from.Indexes.remaining}},
		Pages: []care.Page{{
			Path: path, Channels: "portal", View: "setup.checklist", Template: "setup/checklist", Title: "开通向导",
			Entry: &care.Entry{Icon: "list-checks", Label: "开通向导", Detail: "从安装到首次接诊", Order: 59},
		}, {
			Path: launchPath, Channels: "portal", View: "setup.launch", Template: "setup/launch", Title: "服务批量上线",
			Entry: &care.Entry{Icon: "check-check", Label: "服务批量上线", Order: 61},
		}},
	}
}

// Page is the checklist as it stands.
type Page struct {
	Progress // of the short path
	Later    Progress
	Installation

	Content        screen.Table
	MissingContent int // rows of Content
}

// Progress is how far a list of steps is.
type Progress struct {
	Done, Total int
	Next        string // title of the first open step; empty: none
	Steps       screen.Table
}

type sequence []step

func checklist(from Sources) care.View {
	content, short, later := allContents(from), shortPath(from.Indexes), laterSteps(from)
	return care.Show(care.View{
		Name:    "setup.checklist",
		Roles:   []care.Role{care.Operator, care.Security, care.Supervisor, care.Scheduler, care.Pharmacist},
		Purpose: care.ForOperations,
	}, func(l *care.Look, _ struct{}) (page Page, err error) {
		if page.Progress, err = short.evaluate(l, "接诊首位患者之前", screen.Warn); err != nil {
			return page, err
		}
		if page.Later, err = later.evaluate(l, "可以以后再办", screen.Calm); err != nil {
			return page, err
		}
		if from.Installation != nil {
			if page.Installation, err = from.Installation(l); err != nil {
				return page, fmt.Errorf("check the installation: %w", err)
			}
		}
		page.Content, page.MissingContent, err = content.table(l)
		return page, err
	})
}

func (steps sequence) evaluate(l *care.Look, caption string, open screen.Kind) (Progress, error) {
	page := Progress{Total: len(steps), Steps: screen.Table{
		Caption: caption,
		Columns: []screen.Column{{Label: "开通事项"}, {Label: "办理方法"}, {Label: "负责角色"}, {Label: "完成情况"}},
	}}
	for i, s := range steps {
		done, err := s.done(l)
		if err != nil {
			return page, fmt.Errorf("setup step %d: %w", i+1, err)
		}
		mark := screen.Mark{Kind: open, Text: "尚未办理"}
		if done {
			mark = screen.Mark{Kind: screen.Good, Text: "已办妥"}
			page.Done++
		} else if page.Next == "" {
			page.Next = s.title
		}
		cells := []screen.Cell{s.link(l), {Text: s.how}, {Text: s.who}, {Mark: &mark}}
		page.Steps.Rows = append(page.Steps.Rows, screen.Row{Cells: cells})
	}
	return page, nil
}

// remaining puts the open steps on the home page. Once a patient has been seen, only the operator still gets them.
func (x Indexes) remaining(l *care.Look) ([]care.Count, error) {
	if l.Site() != protocol.County || !l.MayOpen(path) {
		return nil, nil
	}
	seen, err := firstVisit(l)
	if err != nil {
		return nil, err
	}
	if seen && l.Actor.Role != care.Operator {
		return nil, nil
	}
	page, err := shortPath(x).evaluate(l, "", screen.Warn)
	if err != nil {
		return nil, err
	}
	if page.Done == page.Total {
		return nil, nil
	}
	return []care.Count{{Label: "开通向导", Icon: "list-checks", Path: path, Count: page.Total - page.Done}}, nil
}
