package hip

import (
	"cmp"
	"strconv"
	"time"

	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/markup"
)

// Appointment is a booking or its cancellation.
type Appointment struct {
	ID, Schedule, Doctor string
	Start, End           time.Time
	Patient              cda.Patient
	Cancelled            bool
}

// Display names of an appointment's status. Code 0 is Booked in Add and Cancelled in Update; code 1 is the other.
const (
	Booked    = "预约成功"
	Cancelled = "取消预约"
)

// Appointment writes OutPatientAppointStatusInfoAdd, or OutPatientAppointStatusInfoUpdate for a cancellation.
func (e Envelope) Appointment(a *Appointment) Request {
	action, interaction, state, display := "OutPatientAppointStatusInfoAdd", "PRPA_IN410001UV", "active", Booked
	if a.Cancelled {
		action, interaction, state, display = "OutPatientAppointStatusInfoUpdate", "PRPA_IN410002UV", "cancelled", Cancelled
	}
	now := el("time", when("low", e.At))
	return e.request(action, interaction, el(controlAct+"/subject:SUBJ/encounterAppointment",
		id(arc+"2.5.1.21", a.ID), el("code"), code("statusCode", state), el("effectiveTime", when("low", a.Start)),
		el("subject/patient:PAT", id(RootPatient, a.Patient.ID),
			el("patientPerson", id(RootIdentity, a.Patient.Number), name(a.Patient.Name))),
		el("reusableDevice", now, el("assignedDevice:ASSIGNED", id(rootSystem, e.Sender),
			coded("code", cda.Table{OID: "2.5.1.22", Name: "预约状态"}, "0", display))),
		el("performer:PRF", now, el("assignedPerson:ASSIGNED", id(rootStaff, cmp.Or(a.Doctor, cda.None)))),
		el("arrivedBy/transportationIntent::INT", id(rootSchedule, cmp.Or(a.Schedule, cda.None)), el("code"),
			el("effectiveTime", when("low", a.Start), when("high", a.End)))))
}

// Appointments writes OutPatientAppointStatusInfoQuery for all bookings of a patient.
func (e Envelope) Appointments(patient string) Request {
	return e.request("OutPatientAppointStatusInfoQuery", "PRPA_IN900300UV", el(controlAct+"/queryByParameter",
		markup.New("queryId", "extension", e.ID), code("statusCode", "new"), el("initialQuantity"),
		el("encounterStatus", el("value/item/displayName"), el("semanticsText")),
		el("patientId", el("value", instance("item", RootPatient, patient)), el("semanticsText"))))
}

// Order is a request for one test or examination, or its cancellation.
type Order struct {
	Number, Code, Name    string
	Department, Note      string
	Laboratory, Cancelled bool
	Reinstated            bool // it was sent as Cancelled before
	Ordered, Start        time.Time
	Patient               cda.Patient
	Doctor                cda.Person
}

// Order writes ExamAppInfoAdd for the laboratory or else CheckAppInfoAdd, and their Update for a cancellation.
func (e Envelope) Order(o *Order) Request {
	service, verb, interaction, state := "CheckAppInfo", "Add", "POOR_IN200901UV", "active"
	if o.Cancelled || o.Reinstated {
		verb, interaction = "Update", "POOR_IN200902UV"
	}
	if o.Cancelled {
		state = "inactive"
	}
	doctor := func() *markup.Element {
		return el("assignedEntity:ASSIGNED", id(rootStaff, o.Doctor.ID), el("assignedPerson:PSN", name(o.Doctor.Name)))
	}
	request := el("observationRequest:OBS:RQO", id(RootRequest, o.Number), el("code"), value("text", o.Name),
		code("statusCode", state), el("effectiveTime", when("low", o.Start)), local("priorityCode", "R", "常规"))
	item := el("observationRequest:OBS:RQO", id(arc+"1.28", o.Number), local("code", o.Code, o.Name), el("statusCode"),
		el("methodCode", unstated("item")))
	verifier := doctor()
	if o.Laboratory { // whose schema takes only a numeric staff ID there, or none
		service, verifier = "ExamAppInfo", el("assignedEntity:ASSIGNED", el("id/item"), el("assignedPerson:PSN", name(o.Doctor.Name)))
		request.Add(el("specimen/specimen:SPEC", instance("id", arc+"1.14", cda.None), unstated("code")))
	} else {
		item.Add(el("targetSiteCode", unstated("item")))
	}
	item.Add(el("location:LOC", el("time", when("any", o.Start)),
		el("serviceDeliveryLocation:SDLOC/serviceProviderOrganization:ORG", id(rootDepartment, cda.None), el("name"))))
	request.Add(
		el("author:AUT", when("time", o.Ordered), value("signatureText", cmp.Or(o.Doctor.Name, cda.None)),
			doctor().Add(el("representedOrganization:ORG", id(rootDepartment, cmp.Or(o.Department, cda.None)), el("name")))),
		el("verifier:VRF", when("time", o.Ordered), verifier),
		el("component2", item),
		el("subjectOf6", value("seperatableInd", "false"), el("annotation", value("text", cmp.Or(o.Note, cda.None)),
			code("statusCode", "completed"), el("author/assignedEntity:ASSIGNED"))).With("contextConductionInd", "false"),
		el("componentOf1:COMP", o.encounter()).With("contextConductionInd", "false"))
	return e.request(service+verb, interaction, el(controlAct+"/subject:SUBJ", request))
}

// encounter has the bed, ward and diagnosis that the schemas demand, although an outpatient's order has none.
func (o *Order) encounter() *markup.Element {
	p := &o.Patient
	born, gender := birth(p.Birth), sex(p.Sex)
	if !p.Birth.IsZero() {
		years := idnumber.DateOf(p.Birth).AgeOn(idnumber.DateOf(o.Ordered))
		born.Add(value("originalText", strconv.Itoa(years)))
	}
	if !o.Laboratory {
		gender = code("administrativeGenderCode", cmp.Or(p.Sex, "0")).With("codeSystem", arc+cda.SexTable.OID)
	}
	place := func(path string) *markup.Element { return el(path, id("", cda.None), el("name")) }
	return el("encounter:ENC:EVN", id(rootVisit, o.Number),
		coded("code", cda.Table{OID: "2.3.1.271", Name: "患者类型代码表"}, "1", "门诊"), el("statusCode"),
		el("subject:SBJ/patient:PAT", id(RootPatient, p.ID),
			el("patientPerson:PSN:", id(RootIdentity, p.Number), name(p.Name), el("telecom"), gender, born, el("addr"))),
		el("location:LOC", el("time"), el("serviceDeliveryLocation:SDLOC",
			place("location:PLC").Add(place("asLocatedEntityPartOf:LOCE/location:PLC")),
			place("serviceProviderOrganization:ORG").Add(place("asOrganizationPartOf:PART/wholeOrganization:ORG")))),
		el("pertinentInformation1:PERT/observationDx:OBS:EVN", unstated("code").With("codeSystem", arc+"2.5.1.10"), status(true),
			el("effectiveTime", when("any", o.Ordered)), unstated("value").With("codeSystem", arc+cda.ICD10.OID)))
}

func local(element, c, display string) *markup.Element {
	return code(element, c).Add(value("displayName", display))
}

func unstated(element string) *markup.Element { return local(element, cda.None, cda.None) }

// NothingFound reports that the response to a query says so outright.
func NothingFound(response *markup.Element) bool {
	return response.Find("queryResponseCode").Attr("code") == "NF"
}

// Identifier finds the extension of a root below an element. Placeholders count as none.
func Identifier(e *markup.Element, root string) string {
	for _, id := range e.All("*") {
		if v := id.Attr("extension"); id.Attr("root") == root && Stated(v) != "" {
			return v
		}
	}
	return ""
}

// Stated is empty for the placeholders with which systems fill mandatory fields.
func Stated(text string) string {
	switch text {
	case cda.None, "-", "/", "无", "NA", "N/A", "null":
		return ""
	}
	return text
}
