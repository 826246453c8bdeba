package sample

import "xiangyi/protocol/care/service/operations/fleet"

// setDutyNumber makes a node that is stopped on the control page, or a line cut for five minutes, send an SMS.
func (h *history) setDutyNumber() {
	h.do(h.county.site, staff("operator"), "fleet.set-alerting", fleet.AlertingForm{Phones: "13800000099", Minutes: 5})
}
