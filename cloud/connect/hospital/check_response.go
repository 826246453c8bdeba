package hospital

import (
	"errors"
	"strings"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// responseFeeds says whose profile translates a response. A plain ACK does not tell.
var responseFeeds = map[string]profile.Feed{
	"SRR": profile.Bookings, "SQR": profile.Bookings, "DOC": profile.Documents, "RRI": profile.Referrals,
	"ORL": profile.Orders, "ORG": profile.Orders, "OSR": profile.Orders,
}

func isResponse(m *hl7.Message) bool {
	kind, _ := m.Type()
	return m.First("MSA") != nil && (kind == "ACK" || responseFeeds[kind] != "")
}

// checkResponse reads the hospital's response to a message of the county, as far as it can without that message.
func checkResponse(m *hl7.Message, sender *profile.Profile, profiles *profile.Set) (out Reading) {
	kind, _ := m.Type()
	p := sender
	if kind != "ACK" {
		p = profiles.Receiver(responseFeeds[kind])
	}
	mapped := p.Read(m)
	out.Mapped, out.Response = changedSegments(m, mapped), describeResponse(mapped)
	var problem error
	for _, entry := range splitAt(mapped, "SCH")[1:] {
		if sch := entry.First("SCH"); kind != "SQR" || sch.Text(1) != "" || sch.Text(2) != "" {
			continue // a booking, not an open slot
		}
		slots, err := slotEvents(entry, appointment.ScheduleOpened)
		problem = errors.Join(problem, err)
		for _, slot := range slots {
			out.Steps = append(out.Steps, Step{appointment.SyncSlot, slot})
		}
	}
	out.Received = outcome(m, problem)
	out.Profile = p.Title()
	return out
}

func describeResponse(m *hl7.Message) string {
	a, err := reply(m)
	_, event := m.Type()
	found, query := false, event == "S25" || event == "T12"
	if query {
		a, found, err = queryReply(m)
	}
	switch {
	case m.First("MSA").Text(2) == "":
		return "not counted: MSA-2 must repeat the county's MSH-10"
	case errors.Is(err, connect.ErrCannotAsk):
		return "no query result (AA with QAK-2 OK or NF): the item would be in doubt"
	case errors.Is(err, connect.ErrLater) && !notSpoken(m):
		return "the county would try again later"
	case errors.Is(err, connect.ErrLost):
		return "not counted: MSA-1 is no acknowledgement code"
	case err != nil, !a.Accepted():
		return strings.TrimSpace("refused "+refused(m).Code) + ": " + refused(m).Refusal
	case query && !found:
		return "nothing found"
	case onlyReceipt(m):
		return "a receipt only: it confirms no booking or order"
	}
	words := "acknowledged"
	for _, field := range [][2]string{
		{"booking", a.Foreign}, {"status", code(m.First("SCH"), 25)}, {"referral status", code(m.First("RF1"), 1)},
	} {
		if field[1] != "" {
			words += ", " + field[0] + " " + field[1]
		}
	}
	for _, orc := range m.All("ORC") {
		words += ", order " + orc.Text(2) + " " + string(orderEvent(orc))
	}
	return words
}
