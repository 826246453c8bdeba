package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
)

func TestAReferralWithARedFlagLeadsTheCountyDoctorsQueue(t *testing.T) {
	c := handoverClinic(t)
	for _, id := range []care.ID{"p2", "p3"} {
		c.station.Register(id, care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01"}, care.ConsentBasic, care.ConsentHealth)
	}
	c.refer("p2", "2型糖尿病", "口渴多饮一周；血糖 16.8 mmol/L（空腹）", true)
	c.refer("p3", "梅毒", "皮疹", true)
	c.Advance(time.Hour)
	c.refer("p1", "急性冠脉综合征", "突发胸痛，出冷汗", true)
	_, below, _ := strings.Cut(c.expertReads("/"), "急性冠脉综合征")
	shows(t, below, "2型糖尿病", "!梅毒")
}
