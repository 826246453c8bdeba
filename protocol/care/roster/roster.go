// Package roster is the one list of services, in the order people meet them.
// Hosts serve what is on it; nothing else names a service twice.
package roster

import (
	"io/fs"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/advice"
	"xiangyi/protocol/care/service/alarm"
	"xiangyi/protocol/care/service/appointment"
	"xiangyi/protocol/care/service/audit"
	"xiangyi/protocol/care/service/away"
	"xiangyi/protocol/care/service/catalogue"
	"xiangyi/protocol/care/service/checklist"
	"xiangyi/protocol/care/service/compliance"
	"xiangyi/protocol/care/service/conflict"
	"xiangyi/protocol/care/service/correction"
	"xiangyi/protocol/care/service/dashboard"
	"xiangyi/protocol/care/service/delivery"
	"xiangyi/protocol/care/service/dossier"
	"xiangyi/protocol/care/service/ending"
	"xiangyi/protocol/care/service/equipment"
	"xiangyi/protocol/care/service/exam"
	"xiangyi/protocol/care/service/feedback"
	"xiangyi/protocol/care/service/fleet"
	"xiangyi/protocol/care/service/followup"
	"xiangyi/protocol/care/service/homevisit"
	"xiangyi/protocol/care/service/identity"
	"xiangyi/protocol/care/service/lecture"
	"xiangyi/protocol/care/service/media"
	"xiangyi/protocol/care/service/medicine"
	"xiangyi/protocol/care/service/nodes"
	"xiangyi/protocol/care/service/notifiable"
	"xiangyi/protocol/care/service/payment"
	"xiangyi/protocol/care/service/prescription"
	"xiangyi/protocol/care/service/printing"
	"xiangyi/protocol/care/service/privacy"
	"xiangyi/protocol/care/service/quarantine"
	"xiangyi/protocol/care/service/recheck"
	"xiangyi/protocol/care/service/record"
	"xiangyi/protocol/care/service/report"
	"xiangyi/protocol/care/service/roll"
	"xiangyi/protocol/care/service/safety"
	"xiangyi/protocol/care/service/signature"
	"xiangyi/protocol/care/service/speech"
	"xiangyi/protocol/care/service/stations"
	"xiangyi/protocol/care/service/subscribers"
	"xiangyi/protocol/care/service/taking"
	"xiangyi/protocol/care/service/today"
	"xiangyi/protocol/care/service/triage"
	"xiangyi/protocol/care/service/visiting"
)

// Services builds every service. The order of either list below affects only the order of presentation.
func Services() []care.Service { return assemble(independent(), aggregators) }

// independent lists the services that are built without knowledge of the others. A new service is one line here.
func independent() []care.Service {
	return []care.Service{
		identity.Service(),
		visiting.Service(),
		catalogue.Service(),
		dossier.Service(),
		appointment.Service(),
		exam.Service(),
		record.WithVisit[exam.VisitVitals](prescription.Prescribe),
		visits(),
		medicine.Service(),
		taking.WithChecks(prescription.WithHerbs(medicine.JudgeInUse), prescription.AcceptedAlerts),
		notifiable.Service(),
		report.Service(),
		recheck.Service(),
		consultations(),
		referrals(),
		followUps(),
		homevisit.Service(homevisit.Ports{
			AlarmReasons: []string{exam.TaskAlarm, followup.TaskReferral},
			FiledKinds:   []protocol.Kind{observation.KindObservation, followup.KindVisit},
			ConsentText:  identity.FormAsked,
		}),
		orders(),
		media.Service(),
		printing.Service(),
		speech.Service(),
		equipment.Service(),
		delivery.WithRetention(privacy.OnHold),
		quarantine.Service(),
		checklist.Service(),
		safety.WithPhotos(audit.Seen, media.Attach),
		feedback.Service(),
		dashboard.Service(),
		fleet.Service(),
		roll.WithResidents(roll.Service(), identity.Registry),
		stations.Service(),
		stationRollout(),
		nodes.Service(),
		firstRun(),
	}
}

// aggregator builds a service from the declarations of all other services.
type aggregator = func(others []care.Service) care.Service

var aggregators = []aggregator{
	func(others []care.Service) care.Service {
		return prescription.WithStockReport(prescription.Service(medicine.Judge, others), payment.SyncWarnings)
	},
	payment.Service,
	func(others []care.Service) care.Service { return subscribers.Service(others...) },
	func(others []care.Service) care.Service {
		return triage.WithVoice(others, triage.Media{Attach: media.Attach, Attached: media.Attached})
	},
	func(others []care.Service) care.Service { return advice.WithChecks(medicine.JudgeNamed, others) },
	lecture.Service,
	away.Service,
	signature.Service,
	ending.Service,
	audit.Service,
	privacy.Service,
	conflict.Service,
	correction.Service,
	compliance.Service,
	alarm.Service,
	today.Service,
}

// assemble builds each aggregator twice: once to learn what it declares, and again with the declarations of all the
// others. So each sees every other service, wherever it stands in the list.
func assemble(base []care.Service, builders []aggregator) []care.Service {
	declared := make([]care.Service, len(builders))
	for i, build := range builders {
		declared[i] = build(slices.Clip(base))
	}
	all := slices.Clone(base)
	for i, build := range builders {
		all = append(all, build(slices.Concat(base, declared[:i], declared[i+1:])))
	}
	return all
}

// Screens lists the templates and words of all services.
func Screens(services []care.Service) []fs.FS {
	var out []fs.FS
	for _, s := range services {
		if s.Screens != nil {
			out = append(out, s.Screens)
		}
	}
	return out
}
