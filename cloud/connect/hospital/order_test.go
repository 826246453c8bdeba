package hospital

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	orders "xiangyi/protocol/care/order"
	"xiangyi/protocol/codec/hl7"
)

// everyOrderMessage gives an order, its cancellation and its status query, for a test and for a check-up.
func everyOrderMessage() (out []*hl7.Message) {
	now := time.Date(2030, 1, 14, 9, 0, 0, 0, care.Zone)
	for _, test := range []orders.Test{
		{Category: orders.Laboratory, Code: "14771-0", LOINC: true, Name: "空腹血糖"},
		{Category: orders.Checkup, Code: "BASIC", Name: "基础体检套餐", Items: []string{"肝功能", "心电图"}},
	} {
		test.Doctor, test.Department = "d01", "c1-03"
		o := orderMessage{h: New(Config{Now: func() time.Time { return now }}), request: orders.ServiceRequest{
			Person: "p1", Number: "XY4H5RPZ069S80PKC9", Test: test, Changed: now, Start: now.AddDate(0, 0, 3),
		}}
		for _, o.control = range []string{controlNew, controlCancel} {
			o.compose(&care.Person{Name: "王示例", Sex: "1", Birth: "1960-01-01"}, "曾示例")
			out = append(out, o.message)
		}
		out = append(out, o.statusQuery())
	}
	return out
}

func TestManualShowsTheOrderThatIsSent(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/orders.md")
	if err != nil {
		t.Fatal(err)
	}
	raw, err := everyOrderMessage()[0].Encode()
	if err != nil {
		t.Fatal(err)
	}
	for _, segment := range strings.Split(string(raw), "\r")[1:] {
		if !strings.Contains(string(manual), segment+"\n") {
			t.Errorf("the manual lacks %s", segment)
		}
	}
}
