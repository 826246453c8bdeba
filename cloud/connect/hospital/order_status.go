package hospital

import (
	"cmp"
	"context"
	"regexp"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	orders "xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/codec/hl7"
)

const maxOrderNumber = 200 // bytes; a longer one is not kept

// orderEvent reads order control (ORC-1, table 0119) and order status (ORC-5, table 0038).
func orderEvent(orc *hl7.Segment) orders.Event {
	control, status := code(orc, 1), code(orc, 5)
	started := slices.Contains([]string{"IP", "A", "CM"}, status)
	cancelled := slices.Contains([]string{"CR", "OC", "UA"}, control) || status == "CA"
	switch {
	case started && cancelled:
	case started:
		return orders.EventCollected
	case cancelled:
		return orders.EventCancelled
	case control == "UC":
		return orders.EventNotCancelled
	case control == "OK" && status == "", status == "SC" && slices.Contains([]string{"OK", "SC", "SR"}, control):
		return orders.EventAccepted
	}
	return orders.EventUnknown
}

func eventInput(id care.ID, event orders.Event, filler string) orders.EventInput {
	if len(filler) > maxOrderNumber {
		filler = ""
	}
	return orders.EventInput{ByID: orders.ByID{ID: id}, Event: event, Filler: filler}
}

func (g *group) placer() string {
	number := cmp.Or(code(g.obr, 2), code(g.orc, 2))
	if !orders.OwnNumber(number) && orders.OwnNumber(code(g.orc, 2)) {
		number = code(g.orc, 2)
	}
	if len(number) > maxOrderNumber {
		return ""
	}
	return number
}

// namesPatient reports whether every identifier that a message gives is that of the order's patient.
func namesPatient(r protocol.Reader, s *servicerequest.ServiceRequest, named *diagnosticreport.Incoming) (bool, error) {
	records, err := care.StoredRecords(r, s.Person)
	if err != nil {
		return false, err
	}
	holds := func(f care.Found[care.Person]) bool { return f.Value.Document.Number == named.Document.Number }
	same, err := care.SamePerson(r, cmp.Or(named.Person, s.Person), s.Person)
	return same && (named.Document.Number == "" || slices.ContainsFunc(records, holds)), err
}

// controlGroups pairs each ORC with its patient, and its OBR if it has one.
func controlGroups(m *hl7.Message) (out []*group) {
	var patient *hl7.Segment
	for i := range m.Segments {
		switch s := &m.Segments[i]; {
		case s.Name == "PID":
			patient = s
		case s.Name == "ORC":
			out = append(out, &group{pid: patient, orc: s})
		case s.Name == "OBR" && len(out) > 0:
			out[len(out)-1].obr = s
		}
	}
	return out
}

// orderStatus reads the filler's status changes. The hospital's own orders are acknowledged and ignored.
func (in *Inbox) orderStatus(ctx context.Context, m *hl7.Message) (out []deed, err error) {
	groups := controlGroups(m)
	if len(groups) == 0 {
		return nil, wrong(hl7.SegmentSequence, "ORC", 0, "缺少医嘱段 ORC")
	}
	var first *fault
	err = connect.View(ctx, in.Store, in.Engine, func(r protocol.Reader) error {
		for _, g := range groups {
			s, err := orders.ByNumber(r, g.placer())
			if err != nil {
				return err
			} else if in.checking && orders.OwnNumber(g.placer()) {
				out = append(out, deed{name: orders.ActEvent, input: eventInput(care.ID(g.placer()), orderEvent(g.orc), g.number())})
				continue
			} else if s == nil {
				if g.placer() == "" || orders.OwnNumber(g.placer()) {
					first = cmp.Or(first, wrong(hl7.UnknownKey, "ORC", 2, "县里没有这个申请单号，请核对 ORC-2"))
				}
				continue
			}
			var named diagnosticreport.Incoming
			_ = g.whose(&named) // a status message need not identify the patient
			event, filler := orderEvent(g.orc), g.number()
			if fits, err := namesPatient(r, s, &named); err != nil {
				return err
			} else if !fits {
				event, filler = orders.EventUnknown, ""
				first = cmp.Or(first, wrong(hl7.UnknownKey, "PID", 3, "这个申请单号是另一位病人的，请核对"))
			}
			out = append(out, deed{name: orders.ActEvent, input: eventInput(s.ID, event, filler)})
		}
		return nil
	})
	if err != nil || first == nil {
		return out, err
	}
	return append(out, wholeRefusal(m, first)...), first
}

// compareWithOrders marks a report that answers another patient's order, so that it is held, and one that answers a
// check-up. It returns the events of panels that announce a received specimen (OBR-25 I).
func (in *Inbox) compareWithOrders(ctx context.Context, o *order) (out []deed, err error) {
	for _, g := range o.groups {
		if !orders.OwnNumber(g.placer()) || err != nil {
			continue
		}
		err = connect.View(ctx, in.Store, in.Engine, func(r protocol.Reader) error {
			s, err := orders.ByNumber(r, g.placer())
			if s == nil || err != nil {
				return err
			}
			fits, err := namesPatient(r, s, &o.report)
			if o.report.OtherOrder = o.report.OtherOrder || !fits; s.Category == servicerequest.Checkup {
				o.report.Category = diagnosticreport.Exam
			}
			if fits && code(g.obr, 25) == "I" {
				out = append(out, deed{name: orders.ActEvent, input: eventInput(s.ID, orders.EventCollected, g.number())})
			}
			return err
		})
	}
	return out, err
}

var checkupSummary = regexp.MustCompile(`总检|主检|综述|^(体检|健康)?(结论|建议|评价)$`)

// isCheckupSummary reports whether an OBX is the overall description, rather than a finding of one section.
func isCheckupSummary(valueType, name string) bool {
	return slices.Contains([]string{"TX", "FT", "ST"}, valueType) && checkupSummary.MatchString(name)
}
