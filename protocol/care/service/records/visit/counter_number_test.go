package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestTheCounterFindsAPrescriptionByItsVisitNumber(t *testing.T) {
	c := newCashDesk(t)
	c.treat("p1")
	c.treat("p3")
	byNumber := "/prescription/counter?code=" + care.VisitNumber(c.note, c.Now())
	shows(t, c.get(care.Desk, c.dispenser, byNumber), "张样例", "!王样例", "/prescription/checkout/"+string(c.rx))
	shows(t, c.get(care.Portal, countyDispenser, byNumber), "张样例", "!王样例")
	anotherDay := "/prescription/counter?code=" + care.VisitNumber(c.note, c.Now().Add(-day))
	shows(t, c.get(care.Desk, c.dispenser, anotherDay), "这个病历号没有待取的处方", "!张样例")
	c.choose("c1")
	shows(t, c.get(care.Portal, countyDispenser, byNumber), `action="/do/prescription.hand-out"`)
}
