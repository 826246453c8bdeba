package hospital

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// application is the county in MSH-3, and wherever the standard requires a contact or an entering person.
const application = "XIANGYI"

// segmentOf builds a segment from its fields by number.
func segmentOf(name string, fields map[int]hl7.Field) hl7.Segment {
	s := hl7.NewSegment(name)
	for n, f := range fields {
		if f != nil {
			s.Set(n, f)
		}
	}
	return s
}

// localTime is in the county's zone, because many systems ignore the offset.
func localTime(t time.Time) string { return hl7.FormatTime(t.In(care.Zone)) }

// shortNumber cuts a digest so that, with its authority, it fits the 30 characters of TXA-12 and RF1-6.
func shortNumber(digest string) string { return digest[:min(len(digest), 30-len("^"+authority))] }

// query is the QRD of a query for one record. what is from table 0048.
func (h *Hospital) query(m *hl7.Message, who care.ID, what, id string) hl7.Segment {
	const maxQueryID = 10
	control := m.ControlID()
	return hl7.NewSegment("QRD", hl7.Text(localTime(h.Now())), hl7.Text("R"), hl7.Text("I"),
		hl7.Text(control[len(control)-maxQueryID:]), nil, nil, hl7.Parts("1", "RD"), hl7.Text(string(who)), hl7.Text(what), hl7.Text(id))
}

func (h *Hospital) evn(event string) hl7.Segment {
	return hl7.NewSegment("EVN", hl7.Text(event), hl7.Text(localTime(h.Now())))
}

func readPID(r protocol.Reader, id care.ID) (hl7.Segment, error) {
	person, err := care.PersonOf(r, id)
	return pid(id, &person), err
}

func slotResource(id string) hl7.Segment {
	return hl7.NewSegment("AIG", hl7.Text("1"), nil, hl7.Text(id), hl7.Text("SLOT"))
}

// slotIDs names a slot and its schedule as the hospital knows them.
func slotIDs(r protocol.Reader, id care.ID, s *appointment.Slot) (slot, schedule string, err error) {
	if s.Foreign == "" {
		return string(id), "", nil
	}
	published, err := care.ReadOrNone(r, appointment.PublishedKind, appointment.PublishedRef(s.Foreign).ID)
	return s.Foreign, published.Schedule, err
}
