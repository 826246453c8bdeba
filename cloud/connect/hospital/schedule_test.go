package hospital

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func requestOnlyLink(t *testing.T, replace ...string) *link {
	l := newLink(t, `"reserve"`, `"request"`)
	l.send("AA", l.example("SIU^S24", replace...))
	return l
}

func TestCounterSaleRemovesTheSlot(t *testing.T) {
	l := newLink(t)
	for _, step := range [][3]string{
		{"opened", l.example("SIU^S24"), "free"},
		{"opened again", l.example("SIU^S24", "|11|", "|91|"), "free"},
		{"echo of the reservation", l.example("SIU^S23", "CLOSED", "BLOCK||||||||||||||XIANGYI"), "free"},
		{"sold", l.example("SIU^S12"), "withdrawn"},
		{"late opening", l.example("SIU^S24", "|11|", "|92|"), "withdrawn"},
		{"another sale cancelled", l.example("SIU^S15", "GH100", "GH7"), "withdrawn"},
		{"sale cancelled", l.example("SIU^S15"), "withdrawn free"},
		{"closed", l.example("SIU^S23"), "withdrawn withdrawn"},
	} {
		l.send("AA", step[1])
		l.deliver()
		l.is(step[0], l.states("HY9001"), step[2])
	}
	l.send("AA", l.example("SIU^S12", "HY9001", "号/2"), l.example("SIU^S24", "HY9001", "号/2"))
	l.is("sale that overtakes the opening", l.states("号/2"), "")
}

func TestUnusableSlotIsRefused(t *testing.T) {
	l := requestOnlyLink(t)
	for _, change := range [][]string{
		{"XNK", "WK"}, {"1021", "9"}, {"203001140830", "20300114"}, {"|min", "|"}, {"HY9001", ""}, {"SLOT||", "SLOT||x"},
		{"SLOT||", "SLOT||61"}, {"0830", "0900"}, {"HY9001", "B", "20300114", "20310114"}, {"HY9001", "B", "SLOT||", "SLOT||60"},
	} {
		l.send("AE", l.example("SIU^S24", change...))
	}
	l.is("slots", l.states("HY9001")+l.states("B"), "blocking")
}

func TestOfflineSaleOfASlotThatTheCounterSold(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("SIU^S24"))
	l.deliver()
	l.county.Do(planner, "appointment.grant", appointment.GrantInput{Session: "d02.20300114.am.c1", Site: "v01", Count: 1})
	l.Settle()
	l.station.Cut()
	visit := l.station.Do(caretest.Resident("p2"), "appointment.book", appointment.Booking{Slot: l.places("HY9001")[0]}).About.ID
	l.send("AA", l.example("SIU^S12"))
	l.station.Restore()
	l.Settle()
	l.is("booking", l.state(visit), appointment.Displaced)
}

func TestRequestOnlyBooking(t *testing.T) {
	fallback := newLink(t)
	fallback.answers["SIU^S23"] = "MSA|AR\rERR|||201"
	fallback.send("AA", fallback.example("SIU^S24"))
	for _, l := range []*link{requestOnlyLink(t), fallback} {
		l.deliver()
		l.station.Cut()
		visit := l.request(l.county.person, "HY9001")
		l.station.Restore()
		l.deliver()
		l.is("request", l.state(visit), appointment.Booked)
		l.is("hospital's number", l.receipt(appointment.KindAppointment, visit).Foreign, "YY501")
		l.is("last message", outcome(l.sent[len(l.sent)-1], nil).Type, "SRM^S01")
		l.send("AA", l.example("SIU^S12", "GH100", "YY501"))
		l.is("after an echo without SCH-1", l.state(visit), appointment.Booked)
		l.county.cancel(visit)
		l.reads(l.deliver(), "SRM^S04")
		l.is("vacated slot", l.states("HY9001"), "blocking")
	}
}

func TestOnlyAConfirmationBooksARequest(t *testing.T) {
	const status = "MSA|AA\rSCH||YY501|||||||||||||||||||||||"
	for _, tc := range []struct {
		answer, then string
		want         appointment.State
	}{
		{"MSA|AE\rERR|||205", "", appointment.Displaced},
		{"MSA|CA", "", appointment.Requested},
		{status + "待审核", "", appointment.Requested},
		{status + "Pending", "SIU^S12", appointment.Booked},
		{status + "Pending", "SIU^S15", appointment.Displaced},
		{status + "Booked", "SIU^S13", appointment.Displaced},
		{status + "Booked", "SIU^S23", appointment.Displaced},
		{"MSA|AA\rSCH||YY501|||||||||^^^203001141400", "", appointment.Displaced},
	} {
		l := requestOnlyLink(t)
		l.answers["SRM^S01"], l.answers["SQM^S25"] = tc.answer, "MSA|AR\rERR|||200"
		visit := l.request(l.county.person, "HY9001")
		if l.deliver(); tc.then != "" {
			l.send("AA", l.example(tc.then, "GH100", "YY501"))
		}
		l.is(tc.answer+" "+tc.then, l.state(visit), tc.want)
	}
}

func TestTwoRequestsNeedTwoPlaces(t *testing.T) {
	for _, tc := range []struct {
		places, sent, left string
		second             appointment.State
	}{
		{"", "SRM^S01 SRM^S01 SRM^S04", "withdrawn", appointment.Displaced},
		{"4", "SRM^S01 SRM^S01", "booked blocking withdrawn booked", appointment.Booked},
	} {
		l := requestOnlyLink(t, "SLOT||", "SLOT||"+tc.places)
		visits := []care.ID{l.request(l.county.person, "HY9001"), l.request("p2", "HY9001")}
		l.is("sent", l.deliver(), tc.sent)
		l.is("first", l.state(visits[0]), appointment.Booked)
		l.is("second", l.state(visits[1]), tc.second)
		l.send("AA", l.example("SIU^S12"), l.example("SIU^S12", "|12|", "|93|"))
		l.is("after one sale, announced twice", l.states("HY9001"), tc.left)
	}
}

func TestPollingFollowsTheHospitalsList(t *testing.T) {
	l := requestOnlyLink(t)
	poll := func() error { defer l.Settle(); return New(l.config).poll(t.Context()) }
	for _, unusable := range []string{"MSA|AA", "MSA|AA\rQAK||OK\rDSC|2", "MSA|AA\rQAK||OK\rSCH|", "MSA|AA\rQAK||OK\rZSL|HY9001"} {
		l.answers["SQM^S25"] = unusable
		l.is(unusable, poll() != nil && l.states("HY9001") == "blocking", true)
	}
	clear(l.answers)
	mustSucceed(t, poll())
	l.is("unlisted, listed", l.states("HY9001")+" "+l.states("HY9002"), "withdrawn blocking")
	before := l.county.Last()
	mustSucceed(t, poll())
	l.is("journal after an unchanged list", l.county.Last(), before)
	l.request("p2", "HY9002")
	l.Settle()
	l.answers["SQM^S25"] = "MSA|AA\rQAK||NF"
	mustSucceed(t, poll())
	l.is("slot with an open request", l.states("HY9002"), "blocking")
}

func TestFutureTimestampDoesNotHideACounterSale(t *testing.T) {
	l := newLink(t)
	l.send("AA", strings.Replace(l.example("SIU^S24"), "|2030", "|2031", 1))
	l.send("AA", l.example("SIU^S12"))
	l.is("sold", l.states("HY9001"), "withdrawn")
}

func TestPollingFollowsAMovedSlot(t *testing.T) {
	l := requestOnlyLink(t, "HY9001", "HY9002", "203001140830", "203001141100")
	for range 2 {
		mustSucceed(t, New(l.config).poll(t.Context()))
		l.Settle()
		l.is("old time, new time", l.states("HY9002"), "withdrawn blocking")
	}
}
