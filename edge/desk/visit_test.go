package desk_test

import (
	"net/http"
	"testing"
	"time"
)

// The prescription is drafted from a note that its own transaction wrote.
func TestVisitIsSavedInTheStationStore(t *testing.T) {
	r := open(t)
	r.waiting()
	r.noted("p1", "无", time.Now().AddDate(0, -1, 0))
	r.toddler()
	r.ask(http.MethodPost, "/do/record.write", "person=p1&complaint=发热&illness=一天&allergies=无&findings=咽红&diagnosis=急性咽炎"+
		"&plan=休息&rx.where=here&rx.asked=true&rx.valid=1&rx.1.medicine=对乙酰氨基酚片+0.5g+[g]+#paracetamol"+
		"&rx.1.dose=０．１２５&rx.1.route=1&rx.1.often=tid&rx.1.days=3")
	has(t, "chart", r.ask(http.MethodGet, "/identity/person/p1", ""), "急性咽炎", "对乙酰氨基酚片", "11 kg", "V01-001")
}
