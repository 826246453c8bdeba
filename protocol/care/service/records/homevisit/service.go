// Package homevisit is the county's side of home visits without a signal: choosing a round, what a phone is given of each
// resident, the visit's own notes, and entries that could not be filed. Other services contribute the forms, as
// offlineform.Form. Package round of the hosts carries them to the phone and back.
package homevisit

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

// What package round runs.
const (
	RoundView    protocol.ActionName = "homevisit.round"
	ResidentView protocol.ActionName = "homevisit.pack"
	PrepareView  protocol.ActionName = "homevisit.prepare"
	DecisionView protocol.ActionName = "homevisit.decided"
	HoldAction   protocol.ActionName = "homevisit.hold"
)

const (
	fileAction protocol.ActionName = "homevisit.file"

	heldListPath = "/homevisit/held"
	heldPath     = heldListPath + "/"
	notePath     = "/homevisit/note/"
)

// Ports says what the actions of other services' forms write, and what residents agree to.
type Ports struct {
	AlarmReasons []string        // the task types with which they raise an alarm
	FiledKinds   []protocol.Kind // their records, unless package care or chart names the kind

	// ConsentText gives the text that is asked today. The template homevisit/consent names its fields.
	ConsentText func(r protocol.Reader, purpose care.ConsentPurpose) (any, error)
}

// Service is home visits.
func Service(ports Ports) care.Service {
	doctor, system := care.Roles(care.Doctor), care.Roles(care.System)
	action := func(name protocol.ActionName, title string, consent care.ConsentPurpose) care.Action {
		return care.Action{Name: name, Title: title, Roles: doctor, Purpose: care.ForCare, Lane: protocol.Clinical, Consent: consent}
	}
	hold := action(HoldAction, "保留入户记录", "")
	hold.Roles, hold.Place = system, care.InCounty
	file := action(fileAction, "入户记录入档", "")
	file.Batched = true
	view := func(name protocol.ActionName, roles []care.Role) care.View {
		return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Place: care.InCounty}
	}
	pick, resident := view("homevisit.pick", doctor), view(ResidentView, doctor)
	pick.Personal, resident.Personal = true, true
	list := recordView("homevisit.held-list")
	list.Roles = doctor
	return care.Service{
		Name:    "homevisit",
		Title:   "入户随访",
		Screens: screens,
		Kinds:   []care.Kind{NoteKind.Kind(), HeldKind.Kind()},
		Actions: []care.Action{
			care.Do(action("homevisit.note", "入户备注", care.ConsentHealth), writeNote),
			care.Do(action("homevisit.absent", "记录入户未遇", care.ConsentHealth), writeAbsence),
			care.Do(hold, holdEntry),
			care.Do(file, fileHeld),
			care.Do(action("homevisit.discard", "入户记录不入档", ""), discardHeld),
		},
		Views: []care.View{
			care.Show(pick, pickPage),
			care.Show(view(RoundView, doctor), ports.roundOf),
			care.Show(resident, residentOf),
			care.Show(view(PrepareView, system), prepare),
			care.Show(view(DecisionView, system), decided),
			care.Show(list, heldList),
			care.Show(recordView("homevisit.held"), heldPage),
			care.Show(recordView("homevisit.read"), notePage),
		},
		Pages:     pages(),
		Reactions: []care.Reaction{withdrawAgain},
		Contributes: []care.Contribution{
			heldTaskType(ports.FiledKinds),
			dangerTask,
			chart.HeldFactReader(heldVitals),
			care.TaskCloser{Action: fileAction, Reasons: ports.AlarmReasons},
			consentForms[0].Form,
			consentForms[1].Form,
			noteForm,
			absenceForm,
			chart.Timeline(chart.TimelineSource{Label: "入户随访", Icon: "house", Kind: KindNote}, timelineItem),
		},
	}
}

func recordView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
}

func pages() []care.Page {
	return []care.Page{{
		Path:     "/homevisit",
		Channels: "portal",
		View:     "homevisit.pick",
		Template: "homevisit/pick",
		Title:    "入户随访",
		Entry:    &care.Entry{Icon: "house", Label: "入户随访", Order: 33},
	}, {
		Path:     heldListPath,
		Channels: "desk,portal",
		View:     "homevisit.held-list",
		Template: "homevisit/held-list",
		Title:    "待处理的入户记录",
	}, {
		Path:     heldPath + "{entry}",
		Channels: "desk,portal",
		View:     "homevisit.held",
		Template: "homevisit/held",
		Title:    "待处理的入户记录",
	}, {
		Path:     notePath + "{note}",
		Channels: "desk,portal",
		View:     "homevisit.read",
		Template: "homevisit/note",
		Title:    "入户备注",
	}}
}
