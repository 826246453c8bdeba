package sample

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// pay has the village doctor take a fee in cash. The payment simulators know no past transactions.
func (h *history) pay(p *resident, what protocol.Ref, fee care.Fen) {
	if fee > 0 {
		h.do(p.home.site, p.home.doctor, "payment.cash", form{"order": care.OrderID(what), "shown": fee})
		h.closeTillTonight(p.home)
	}
	h.sync(p.home)
}

func (h *history) closeTillTonight(s *station) {
	h.at(h.now.Add(7*time.Hour), func() { h.closeTill(s, 0, "") })
}

func (h *history) closeTill(s *station, surplus care.Fen, note string) {
	ref := billing.TillRef(s.name, s.doctor.ID)
	if till := read(h, s.site, billing.TillKind, ref.ID); till.Entries > 0 {
		counted := fmt.Sprintf("%.2f", float64(till.In-till.Out+surplus)/100)
		h.do(s.site, s.doctor, "payment.close-till", form{"entries": till.Entries, "counted": counted, "note": note})
	}
}
