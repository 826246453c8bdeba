package wst846

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/codec/markup"
)

const (
	countyAuthority = "XY" // PID-3.4 of the county's patient IDs
	maxParts        = 500  // time frames or other records in one message
)

// translation collects the HL7 v2 messages for one HL7 v3 message.
type translation struct {
	source  *markup.Element
	parts   []*hl7.Message
	refusal string
}

// services are recognised by interaction and payload, because vendors rename the actions.
var services = []struct {
	interaction, payload string
	read                 func(*translation, *markup.Element)
}{
	{"PRPA_IN201311UV", "registrationRequest", (*translation).patient},
	{"PRPA_IN201314UV", "registrationRequest", (*translation).patient},
	{"PRPA_IN201304UV", "registrationEvent", (*translation).merge},
	{"PRSC_IN030101UV", "resourceSlot", (*translation).schedule},
	{"PRSC_IN030102UV", "resourceSlot", (*translation).schedule},
	{appointmentAdd, "encounterAppointment", (*translation).appointment},
	{appointmentUpdate, "encounterAppointment", (*translation).appointment},
	{"RCMR_IN000002UV", "clinicalDocument", (*translation).document},
	{"POLB_IN224000UV", "observationReport", (*translation).specimen},
}

const (
	appointmentAdd    = "PRPA_IN410001UV"
	appointmentUpdate = "PRPA_IN410002UV"
)

func translate(source *markup.Element) (parts []*hl7.Message, refusal string) {
	t, known := &translation{source: source}, false
	for _, s := range services {
		if strings.HasPrefix(source.Name(), s.interaction) {
			for _, payload := range source.All(s.payload) {
				if known = true; len(t.parts) <= maxParts {
					s.read(t, payload)
				}
			}
		}
	}
	if !known {
		t.refuse(source, "县里不接收这个服务，或消息里没有它的内容")
	}
	if len(t.parts) > maxParts {
		t.parts, t.refusal = nil, ""
		t.refuse(nil, "一条消息最多 500 个时段或记录")
	}
	return t.parts, t.refusal
}

// emit adds a message. Its header comes from the source alone, so that a repeat is recognised.
func (t *translation) emit(kind, event string, segments ...hl7.Segment) {
	m := hl7.New(hl7.Header{
		Sender: hl7.Party{Application: idOf(t.source.At("sender/device"))}, Receiver: hl7.Party{Application: "XIANGYI"},
		Message: kind, Event: event, ControlID: idOf(t.source),
	}, hl7.UTF8)
	m.First("MSH").Set(7, hl7.Text(t.created()))
	m.First("MSH").Set(11, hl7.Text(t.source.At("processingCode").Attr("code")))
	m.Add(segments...)
	t.parts = append(t.parts, m)
}

func (t *translation) created() string { return stampOf(t.source.At("creationTime")) }

// refuse emits a type that the inbox does not take, so that staff see the refusal and whom it concerns.
func (t *translation) refuse(about *markup.Element, why string) {
	t.refusal = cmp.Or(t.refusal, why)
	t.emit("ZWS", "846", pid(about.Find("patient")), segment("NTE", texts{3: t.source.Name() + " " + why}))
}

func (t *translation) patient(e *markup.Element) {
	t.emit("ADT", "A08", segment("EVN", texts{2: t.created()}), pid(e.Find("patient")))
}

func (t *translation) merge(e *markup.Element) {
	segments := []hl7.Segment{segment("EVN", texts{2: t.created()})}
	for _, prior := range e.All("priorRegisteredRole") {
		segments = append(segments, pid(e.Find("patient")),
			segment("MRG", texts{1: cmp.Or(hip.Identifier(prior, hip.RootIdentity), idOf(prior))}))
	}
	t.emit("ADT", "A40", segments...)
}

func (t *translation) schedule(e *markup.Element) {
	event, frames := "S24", e.All("timeFrame")
	if ended(e) {
		event = "S23"
	}
	if len(frames) == 0 || idOf(e) == "" {
		t.refuse(e, "排班缺少编号 id 或时段 timeFrame")
		return
	}
	for _, frame := range frames {
		sch, aig := slot(idOf(e), frame.At("effectiveTime"))
		aig.Set(6, hl7.Text(cmp.Or(frame.At("remainNumber").Attr("value"), frame.At("totalFrameNumber").Attr("value"))))
		t.emit("SIU", event, sch, segment("RGS", texts{1: "1"}), aig,
			segment("AIL", texts{3: e.At("deptId/item").Attr("extension")}),
			segment("AIP", texts{3: idOf(cmp.Or(e.Find("IdentifiedEntity"), e.Find("identifiedEntity")))}))
	}
}

// slot names a time frame, which has no ID of its own, by its schedule and the minute at which it starts.
func slot(schedule string, period *markup.Element) (sch, aig hl7.Segment) {
	start := stampOf(period.At("low"))
	sch = segment("SCH", texts{5: schedule})
	sch.Set(11, hl7.Parts("", "", "", start, stampOf(period.At("high"))))
	return sch, segment("AIG", texts{1: "1", 3: schedule + "-" + start[:min(len(start), 12)], 4: "SLOT"})
}

func (t *translation) appointment(e *markup.Element) {
	status, resource := appointmentStatus(e, t.source.Name()), e.Find("transportationIntent")
	event := "S12"
	switch {
	case status == "":
		t.refuse(e, "预约状态不明，或代码与名称矛盾：新增时 0 为预约成功，更新时 0 为取消预约")
		return
	case status == "Cancelled":
		event = "S15"
	case strings.HasPrefix(t.source.Name(), appointmentUpdate):
		event = "S14"
	}
	sch, aig := slot(idOf(resource), resource.At("effectiveTime"))
	sch.Set(1, hl7.Text(idOf(e)))
	sch.Set(25, hl7.Text(status))
	t.emit("SIU", event, sch, pid(e.Find("patient")), segment("RGS", texts{1: "1"}), aig)
}

// appointmentStatus is SCH-25, or empty if it is unclear. The two interactions use opposite codes.
func appointmentStatus(e *markup.Element, interaction string) string {
	c := e.Find("assignedDevice").At("code")
	named, coded := map[string]string{hip.Booked: "Booked", hip.Cancelled: "Cancelled"}[displayOf(c)], ""
	if strings.HasPrefix(interaction, appointmentAdd) {
		coded = map[string]string{"0": "Booked", "1": "Cancelled"}[c.Attr("code")]
	} else if interaction != "" {
		coded = map[string]string{"1": "Booked", "0": "Cancelled"}[c.Attr("code")]
	}
	if named != "" && coded != "" && named != coded {
		return ""
	}
	return cmp.Or(named, coded)
}

// specimen reads ExamStatusInfoUpdate. A step that undoes or rejects has no order status and so reaches staff.
func (t *translation) specimen(e *markup.Element) {
	status := e.Find("modeCode").Attr("code")
	switch status {
	case "SE01":
		status = "SC"
	case "SE02", "SE04", "SE05", "SE06", "SE08", "SE09", "SE10":
		status = "IP"
	}
	t.emit("ORM", "O01", segment("ORC", texts{1: "SC", 2: idOf(e), 5: status}))
}

// pid reads a patient role of a message or document. Its local ID may be the hospital's own, and is tried as the
// county's only where there is no identity number.
func pid(role *markup.Element) hl7.Segment {
	person := cmp.Or(role.At("patientPerson"), role.At("patient"))
	s := segment("PID", texts{
		1: "1", 5: textOf(person.At("name")), 7: stampOf(person.At("birthTime")),
		8: person.At("administrativeGenderCode").Attr("code"), 11: textOf(person.At("addr")),
		13: strings.TrimPrefix(person.At("telecom/item").Attr("value"), "tel:"), 29: stampOf(person.At("deceasedTime")),
		30: map[string]string{"true": "Y"}[person.At("deceasedInd").Attr("value")],
	})
	s.Set(3, hl7.Parts(hip.Identifier(role, hip.RootPatient), "", "", countyAuthority, "PI"))
	for _, id := range person.Children() { // not deeper: a guardian has an identity number too
		if number := hip.Identifier(id, hip.RootIdentity); id.Name() == "id" && number != "" {
			s.Set(3, hl7.Parts(number, "", "", "MPS", "NI"))
		}
	}
	return s
}

type texts map[int]string

func segment(name string, fields texts) hl7.Segment {
	s := hl7.NewSegment(name)
	for n, text := range fields {
		s.Set(n, hl7.Text(text))
	}
	return s
}

func idOf(e *markup.Element) string {
	return hip.Stated(cmp.Or(e.At("id/item"), e.At("id")).Attr("extension"))
}

func displayOf(code *markup.Element) string {
	return cmp.Or(code.Attr("displayName"), code.At("displayName").Attr("value"))
}

// textOf reads a name or address, plain or in parts. A whole address (SAL) wins over its parts.
func textOf(e *markup.Element) string {
	var text strings.Builder
	for _, part := range cmp.Or(e.At("item"), e).All("*") {
		if part.Attr("type") == "SAL" {
			return hip.Stated(part.Attr("value"))
		}
		text.WriteString(hip.Stated(cmp.Or(part.Attr("value"), part.Text())))
	}
	return text.String()
}

// stampOf also takes 20300107T090000, the form of WS/T 363.
func stampOf(e *markup.Element) string {
	return strings.Replace(hip.Stated(e.Attr("value")), "T", "", 1)
}

func ended(e *markup.Element) bool {
	return slices.Contains([]string{"cancelled", "aborted", "suspended", "inactive", "nullified", "obsolete"},
		strings.ToLower(e.At("statusCode").Attr("code")))
}
