package appointment

import (
	"embed"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Screens holds the templates and words of this service.
//
//go:embed screens/*.html words/*.json
var Screens embed.FS

// Service is the appointment service.
func Service() care.Service {
	return care.Service{
		Name: "appointment", Title: "预约挂号", Screens: Screens,
		Kinds: kinds(), Actions: actions(), Views: views(), Pages: pages(), Reactions: reactions(), Chores: allChores, Tell: outward, Cares: cares,
		Contributes: []care.Contribution{waitingRequests, taskTypes, chartTimeline, chartDue, bookedHere, bookedToday, parts.CareSteps(careSteps), parts.Bookings(careSteps), bookingHold, billable, onEmergency,
			sessionCommitments, templateCommitments, bookingCommitments, bookedQueue, alarmCloser},
		Waits: waits, Moves: []protocol.Kind{KindQueue, KindAppointment},
	}
}

func allChores(r protocol.Reader) ([]care.Request, error) {
	alarms, alarmsErr := alarmChores(r)
	others, err := Chores(r)
	return append(alarms, others...), errors.Join(alarmsErr, err)
}
