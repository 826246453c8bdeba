// Package onboarding sets up stations or staff from a workbook. A batch keeps the rows, and each step turns them into the
// ordinary actions of other services. The host (protocol/host/bulkimport) runs those in the name of whoever presses the
// step's button, so a workbook gives nobody a right that their role lacks.
package onboarding

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Path is the page that takes a workbook and lists the batches.
const Path = "/onboarding"

// StaffPath is the page that takes a staff roster.
const StaffPath = "/roll/staff"

// Names of what the host runs.
const (
	Stage     protocol.ActionName = "onboarding.stage"
	Open      protocol.ActionName = "onboarding.open"
	Decide    protocol.ActionName = "onboarding.decide"
	ViewCheck protocol.ActionName = "onboarding.check"
	ViewBatch protocol.ActionName = "onboarding.batch"
)

// Ports reach the appointment service.
type Ports struct {
	Departments func(protocol.Reader) ([]Department, error)
	MaxShare    int // percent of a department's slots that all stations together may hold

	SigningKeysByState, SigningKeysByHolder protocol.Query
}

// Department is one that takes bookings.
type Department struct {
	ID     care.ID
	Name   string
	Shares map[protocol.Site]int
}

var participants = []care.Role{care.Operator, care.Security, care.Supervisor, care.Scheduler}

// Service is the roll-out from a workbook.
func Service(ports Ports) care.Service {
	return care.Service{
		Name:        "onboarding",
		Contributes: []care.Contribution{taskTypes},
		Title:       "批量开站",
		Screens:     screens,
		Kinds:       []care.Kind{BatchKind.Kind(), PartKind.Kind()},
		Actions:     []care.Action{stage(), open(), decide()},
		Views:       []care.View{batchList(ports), staffUpload(), emptyWorkbook(), check(ports), batch(ports)},
		Pages: []care.Page{
			{
				Path: Path, Channels: "portal", View: "onboarding.list", Template: "onboarding/list", Title: "批量开站",
				Entry: &care.Entry{Icon: "building-2", Label: "批量开站", Order: 60},
			},
			{Path: StaffPath, Channels: "portal", View: "onboarding.staff", Template: "onboarding/staff", Title: "工作人员名册", Back: "/roll"},
			{Path: Path + "/template", Channels: "portal", View: "onboarding.template", Title: "开站名册"},
			{Path: Path + "/{id}", Channels: "portal", View: ViewBatch, Template: "onboarding/batch", Title: "批量开站", Back: Path},
		},
	}
}

func view(name protocol.ActionName, roles ...care.Role) care.View {
	return care.View{Name: name, Roles: roles, Purpose: care.ForOperations, Place: care.InCounty}
}

func action(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{
		Name: name, Title: title, Roles: roles,
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}
}
