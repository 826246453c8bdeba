package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestAnOperatorIncludesInfusionsInTheVisitFee(t *testing.T) {
	c, operator := orderClinic(t), caretest.Staff("o01", care.Operator)
	shows(t, c.get(care.Portal, operator, "/catalogue/prices"), `href="/prescription/fee-rules"`)
	shows(t, c.get(care.Portal, operator, "/prescription/fee-rules"), `value="false" checked`, "广东省现行规定未经核实")
	c.County().Do(operator, "prescription.fee-policy", map[string]any{"injectionsIncluded": true})
	c.Settle()
	note, _ := c.approvedBag("", chart.SkinNegative)
	c.expectProposed(note, "PS×1 SET×2 26.80")
}
