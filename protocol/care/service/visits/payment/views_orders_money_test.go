package payment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func TestOrderAmountsFollowTheDayReport(t *testing.T) {
	monday := time.Date(2030, 1, 21, 10, 0, 0, 0, care.Zone)
	paid := func(number care.ID, m billing.PayMethod, site protocol.Site, fen care.Fen) billing.Payment {
		return billing.Payment{Number: number, Method: m, Site: site, Fen: fen, State: billing.PaymentPaid, Settled: monday}
	}
	history := orderHistory{Invoice: &billing.Invoice{
		Charge: billing.Charge{Payee: "hospital"},
		Payments: []billing.Payment{
			paid("a", billing.PayCash, "v01", 1000), paid("b", billing.PayTerminal, "v01", 700), paid("c", billing.PayWeChat, "v01", 50),
		},
		Refunds: []billing.Refund{
			{Payment: "a", Method: billing.PayCash, Fen: 300, State: billing.RefundDone, Settled: monday.AddDate(0, 0, 1)},
		},
	}}
	history.bookMoney()
	row := orderRow{invoice: history.Invoice, lines: history.lines}
	for _, tc := range []struct {
		name         string
		place        care.ID
		days         period
		net, claimed care.Fen
	}{
		{"the insurer's terminal is no takings", "", dayAround(monday), 1050, 700},
		{"a hospital's fee counts where it was taken", "east", dayAround(monday), 1000, 700},
		{"and online for the hospital", "hospital", dayAround(monday), 50, 0},
		{"a refund counts on its own day", "east", dayAround(monday.AddDate(0, 0, 1)), -300, 0},
		{"a number finds the whole order", "", period{}, 750, 700},
	} {
		in := searchInput{Place: tc.place, stations: map[protocol.Site]care.ID{"v01": "east"}}
		net, insured := in.sum(&row, tc.days, netTaken), in.sum(&row, tc.days, claimed)
		if !in.passes(&row) || net != tc.net || insured != tc.claimed {
			t.Errorf("%s: net %d and claimed %d, want %d and %d", tc.name, net, insured, tc.net, tc.claimed)
		}
	}
}
