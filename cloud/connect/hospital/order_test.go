package hospital

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

func TestManualShowsTheOrderThatIsSent(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/reference/hospital.md")
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2030, 1, 14, 1, 0, 0, 0, time.UTC)
	o := orderMessage{h: New(Config{Now: func() time.Time { return now }}), control: controlNew}
	o.request = servicerequest.ServiceRequest{Person: "p1", Number: "XY4H5RPZ069S80PKC9", Changed: now, Start: now.AddDate(0, 0, 3)}
	o.request.Test = servicerequest.Test{
		Category: servicerequest.Laboratory, Code: "14771-0", LOINC: true, Name: "空腹血糖", Doctor: "d01", Department: "c1-03",
	}
	o.compose(&care.Person{Name: "王示例", Sex: "1", Birth: "1960-01-01"}, "曾示例")
	raw, err := o.message.Encode()
	if err != nil {
		t.Fatal(err)
	}
	for _, segment := range strings.Split(string(raw), "\r")[1:] {
		if !strings.Contains(string(manual), segment+"\n") {
			t.Errorf("the manual lacks %s", segment)
		}
	}
}
