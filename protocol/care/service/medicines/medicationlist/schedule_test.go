package medicationlist

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care/chart"
)

func TestDoseDaysOfEachFrequency(t *testing.T) {
	for often, want := range map[string]string{
		"q4h": "123456789", "qod": "13579", "qw": "18", "biw": "148", "tiw": "1358", "4iw": "124689", "5iw": "1235689", "6iw": "12345689",
	} {
		entry, got := chart.MedicationStatement{Dosage: chart.Dosage{Often: often}, From: "2030-01-01", Until: "2030-01-31"}, ""
		for n := 1; n <= 9; n++ {
			if scheduled(&entry) && onDay(&entry, fmt.Sprint("2030-01-0", n)) {
				got += fmt.Sprint(n)
			}
		}
		if got != want {
			t.Errorf("%s is reminded on days %s, want %s", often, got, want)
		}
	}
}

func TestTheLastDayIsThatOfTheStop(t *testing.T) {
	for _, c := range []struct{ ended, planned, want string }{
		{"", "", "2030-01-05"}, {"续开", "", "2030-01-05"}, {"皮疹", "", "2030-01-06"}, {"皮疹", "2030-01-05", "2030-01-05"},
	} {
		if got := lastDayTaken(&chart.MedicationStatement{Until: "2030-01-05", Ended: c.ended, Planned: c.planned}); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
