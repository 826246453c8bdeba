package visit_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func TestARelativeHearsOfAPaymentThatTheyMayMake(t *testing.T) {
	for _, row := range []struct {
		errand care.Errand
		fields string
		told   bool
	}{
		{care.ErrandResults, "", true},
		{care.ErrandBooking, "", false},
		{care.ErrandResults, "&diagnosis=艾滋病&code=B24", false},
	} {
		c := newCashDesk(t)
		relation := care.Relation{Guardian: "p3", Ward: "p1", Errands: []care.Errand{row.errand}}
		c.station.Seed(care.RelationRef("p3", "p1"), "p1", &relation)
		c.payCash(c.saved("allergies=无"+row.fields), "")
		c.Settle()
		c.County().Look(func(r protocol.Reader) error {
			notices, err := care.RecordsOf(r, care.NoticeKind, "p3")
			if told := len(notices) > 0; told != row.told {
				t.Errorf("%+v: the relative has %d notices", row, len(notices))
			}
			own, _ := care.RecordsOf(r, care.NoticeKind, "p1")
			if len(own) != 1 || own[0].Value.About.Kind != billing.KindPayment {
				t.Fatalf("the patient has %+v", own)
			}
			if path := own[0].Value.Path; strings.HasPrefix(path, billing.OrderPath("")) != (row.fields != "") {
				t.Errorf("%+v: her notice leads to %s", row, path)
			}
			return err
		})
	}
}
