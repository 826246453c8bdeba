// Package serviceregistry is the one list of services, in the order people meet them.
// Hosts serve what is on it; nothing else names a service twice.
package serviceregistry

import (
	"io/fs"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/operations/quarantine"
	"xiangyi/protocol/care/service/operations/speech"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/people/visiting"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/records/notifiable"
	"xiangyi/protocol/care/service/records/recheck"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/care/service/visits/triage"
)

// Services builds every service. The order of either list below affects only the order of presentation.
func Services() []care.Service { return assemble(independent(), aggregators) }

// independent lists the services that are built without knowledge of the others. A new service is one line here.
func independent() []care.Service {
	return []care.Service{
		identity.Service(),
		visiting.Service(),
		catalogue.Service(),
		licensing.Service(),
		appointment.Service(),
		vitalsigns.Service(),
		record.WithVisit[vitalsigns.VisitVitals](prescription.Prescribe),
		visits(),
		medicine.Service(),
		medicationlist.WithChecks(prescription.WithHerbs(medicine.JudgeInUse), prescription.AcceptedAlerts),
		notifiable.Service(),
		report.Service(),
		recheck.Service(),
		consultations(),
		referrals(),
		followUps(),
		homevisit.Service(homevisit.Ports{
			AlarmReasons: []string{vitalsigns.TaskAlarm, followup.TaskReferral},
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
		safety.WithPhotos(audit.Seen, media.Attach),
		feedback.Service(),
		dashboard.Service(),
		fleet.Service(),
		bulkimport.WithResidents(bulkimport.Service(), identity.Registry),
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
	othercounty.Service,
	signature.Service,
	ending.Service,
	audit.Service,
	privacy.Service,
	conflict.Service,
	correction.Service,
	compliance.Service,
	alarm.Service,
	staffhome.Service,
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
