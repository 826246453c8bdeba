package sample

import "xiangyi/protocol/care/service/medicines/medicine"

// planRules leaves a draft of the prescribing rules for the pharmacist to approve. The sample does not approve it,
// so prescription pages go on saying that no clinician has reviewed the rules.
func (h *history) planRules() {
	h.at(h.daysAgo(1, 16), func() {
		h.do(h.county.site, pharmacist, medicine.ActProposeRules, medicine.Proposal{Amendments: medicine.Amendments{
			Labels: []medicine.Label{
				{Medicine: "cold-compound", Bans: "孕妇；哺乳期", Cautions: "65岁以上"},
				{Medicine: "ibuprofen-liquid", Cautions: "6个月以下"},
			},
		}})
	})
}
