// Package resource maps ledger records to FHIR R4 resources, and decides how much of each a client sees.
package resource

import (
	"encoding/hex"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/seal"
)

// Type is a resource type that is served.
type Type struct {
	Name    string
	Grant   string // of subscribers.Grants
	Patient bool   // it is in a patient's compartment, and so subject to their consent
	Date    string // the search parameter for Source.Date

	Tokens, References Paths
	Dates              Paths // further date parameters, which are not indexed
}

// Paths maps search parameters to elements.
type Paths map[string]string

// Types lists them.
var Types = []Type{
	{Name: "Organization", Grant: "institutions", Tokens: Paths{"identifier": "identifier", "type": "type.coding"}},
	{Name: "Practitioner", Grant: "staff", Tokens: Paths{"identifier": "identifier", "active": "active"}},
	{
		Name: "HealthcareService", Grant: "subjects",
		Tokens: Paths{"specialty": "specialty.coding"}, References: Paths{"organization": "providedBy"},
	},
	{
		Name: "Patient", Grant: subscribers.GrantPatients, Patient: true,
		Tokens: Paths{"gender": "gender", "active": "active"}, References: Paths{"organization": "managingOrganization"},
	},
	{
		Name: "Condition", Grant: "diseases", Patient: true, Date: "recorded-date",
		Tokens: Paths{"code": "code.coding", "category": "category.coding"}, References: Paths{"encounter": "encounter"},
	},
	{
		Name: "Encounter", Grant: "records", Patient: true, Date: "date",
		Tokens:     Paths{"status": "status", "class": "class", "type": "type.coding"},
		References: Paths{"practitioner": "participant.individual", "service-provider": "serviceProvider"},
	},
	{
		Name: "Composition", Grant: "records", Patient: true, Date: "date",
		Tokens: Paths{"status": "status"}, References: Paths{"encounter": "encounter", "author": "author"},
	},
	{
		Name: "MedicationRequest", Grant: "prescriptions", Patient: true, Date: "authoredon",
		Tokens:     Paths{"status": "status", "code": "medicationCodeableConcept.coding"},
		References: Paths{"encounter": "encounter", "requester": "requester"},
	},
	{
		Name: "MedicationDispense", Grant: "medication", Date: "whenhandedover",
		Tokens: Paths{"status": "status", "code": "medicationCodeableConcept.coding"},
	},
	{Name: "QuestionnaireResponse", Grant: "satisfaction", Tokens: Paths{"status": "status"}},
	{Name: "Task", Grant: "complaints", Date: "authored-on", Tokens: Paths{"status": "status"}},
	{Name: "AdverseEvent", Grant: "events", Tokens: Paths{"seriousness": "seriousness.coding"}},
	{
		Name: "Observation", Grant: subscribers.GrantResults, Patient: true, Date: "date",
		Tokens:     Paths{"status": "status", "code": "code.coding", "category": "category.coding"},
		References: Paths{"encounter": "encounter"},
	},
	{
		Name: "ServiceRequest", Grant: subscribers.GrantResults, Patient: true, Date: "authored",
		Tokens: Paths{"status": "status", "code": "code.coding"},
	},
	{
		Name: "DiagnosticReport", Grant: subscribers.GrantResults, Patient: true, Date: "issued",
		Dates:  Paths{"date": "effectiveDateTime"},
		Tokens: Paths{"status": "status", "code": "code.coding", "category": "category.coding"},
	},
	{
		Name: "Communication", Grant: subscribers.GrantConversations, Patient: true, Date: "sent",
		References: Paths{"encounter": "encounter", "sender": "sender"},
	},
	{
		Name: "Media", Grant: subscribers.GrantRecordings, Patient: true, Date: "created",
		References: Paths{"encounter": "encounter"},
	},
	{Name: allergyType, Grant: subscribers.GrantAllergies, Patient: true, Tokens: Paths{"code": "code.coding"}},
	{Name: medicineType, Grant: subscribers.GrantMedicinesInUse, Patient: true, Tokens: Paths{"status": "status"}},
}

// TypeOf returns a served type, or nil.
func TypeOf(name string) *Type {
	for i := range Types {
		if Types[i].Name == name {
			return &Types[i]
		}
	}
	return nil
}

// Source says which resources the records of a kind yield.
type Source struct {
	Type       string
	Kind       protocol.Kind            // empty: the patient summary, see SummaryChanges
	Date       string                   // the field that Type.Date searches
	Parts      func(protocol.Value) int // how many resources a record yields; nil is one
	Companions []Companion
	render     func(*view) Object // nil result: nothing to serve
}

// Companion is a record that also goes into the resource. Its ID is Prefix and the main record's ID.
type Companion struct {
	Kind   protocol.Kind
	Prefix string
}

var (
	licences    = []Companion{{care.KindDossier, "organisation."}}
	credentials = []Companion{{care.KindDossier, "staff."}}
	reviewSteps = []Companion{{Kind: medicationrequest.KindReview}, {Kind: prescription.KindStop}}
)

// Sources lists them. The index rebuilds itself when a row changes; raise its format when only a Parts
// function, Affected or Parents does.
var Sources = withRetractions([]Source{
	{"Organization", care.KindOrganisation, "", nil, licences, from(organization)},
	{"HealthcareService", care.KindOrganisation, "", nil, licences, from(healthcareService)},
	{"Practitioner", care.KindStaff, "", count(signers), credentials, from(practitioner)},
	{"Patient", care.KindResident, "", nil, []Companion{{Kind: care.KindSame}}, from(patient)},
	{"Encounter", chart.KindVisitNote, "at", nil, nil, from(visitEncounter)},
	{"Composition", chart.KindVisitNote, "at", nil, nil, from(composition)},
	{"Condition", chart.KindVisitNote, "at", count(diagnoses), nil, from(visitCondition)},
	{"Encounter", followup.KindVisit, "date", nil, nil, from(followUpEncounter)},
	{"Condition", followup.KindEnrolment, "at", nil, nil, from(chronicCondition)},
	{"MedicationRequest", chart.KindPrescription, "at", count(prescribedLines), reviewSteps, from(medicationRequest)},
	{"MedicationDispense", medicationdispense.KindHandout, "at", count(dispensedLines), nil, from(medicationDispense)},
	{"QuestionnaireResponse", feedback.KindSurvey, "", nil, nil, from(satisfaction)},
	{"Task", safety.KindMatter, "at", matters(safety.Complaint), nil, from(complaint)},
	{"AdverseEvent", safety.KindMatter, "", matters(safety.Adverse), nil, from(adverseEvent)},
	{"Observation", observation.KindObservation, "observedAt", count(readings), nil, from(vitalSign)},
	{"ServiceRequest", servicerequest.KindRequest, "at", nil, nil, from(serviceRequest)},
	{"DiagnosticReport", diagnosticreport.KindReport, "issued", nil, nil, from(diagnosticReport)},
	{"Encounter", consultation.KindCase, "at", nil, []Companion{{Kind: consultation.KindStop}}, from(onlineEncounter)},
	{"Communication", consult.KindEntry, "at", nil, nil, from(communication)},
	{"Media", consult.KindCallSegment, "start", nil, nil, from(recording)},
	{Type: allergyType, render: fromSummary("allergy", allergyIntolerance)},
	{Type: medicineType, render: fromSummary("medicine", medicationStatement)},
})

func from[T any](render func(*view, *T) Object) func(*view) Object {
	return func(v *view) Object {
		var record T
		if v.fail(protocol.Decode(v.value, &record)); v.err != nil {
			return nil
		}
		return render(v, &record)
	}
}

// count counts an unreadable record as one resource, so that reading it fails visibly.
func count[T any](parts func(*T) int) func(protocol.Value) int {
	return func(value protocol.Value) int {
		var record T
		if protocol.Decode(value, &record) != nil {
			return 1
		}
		return parts(&record)
	}
}

// ID is a resource's logical id: a keyed hash. Record IDs can be too long for FHIR, name the station, and for
// residents derive from the identity number.
type ID seal.Token

func (id ID) String() string { return hex.EncodeToString(id[:]) }

// ParseID reads what String wrote.
func ParseID(s string) (id ID, ok bool) {
	b, err := hex.DecodeString(s)
	copy(id[:], b)
	return id, err == nil && id.String() == s
}

// IDs derives logical ids.
type IDs struct{ Tokens *seal.Tokens }

// Of returns the id of a part of a record.
func (k IDs) Of(typ string, kind protocol.Kind, record care.ID, part int) ID {
	return ID(k.Tokens.Make([]byte(typ + "/" + string(kind) + "/" + string(record) + "/" + strconv.Itoa(part))))
}

// Patient returns a resident's pseudonym.
func (k IDs) Patient(person care.ID) ID { return k.Of("Patient", care.KindResident, person, 0) }
