package followup_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/codec/table"
)

func TestAProtectedVisitIsNeitherSearchedNorExported(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn, dm)
	f.visit(id, -10, "systolic=131/80")
	f.station.Do(doctor, "followup.visit", f.input(id, 0, "systolic=137/80 glucose=6 tests=梅毒抗体阳性"))
	for _, c := range []struct {
		search string
		rows   int
	}{{"", 2}, {"131/80", 1}, {"137/80", 0}} {
		page := show[followup.PersonPage](f, "followup.person", form{"person": id, "q": c.search})
		if len(page.Visits.Rows) != c.rows {
			t.Errorf("%q finds %v", c.search, page.Visits.Rows)
		}
	}
	sheets, err := table.Read(show[care.File](f, "followup.person", form{"person": id, "export": true}).Data)
	if err != nil {
		t.Fatal(err)
	}
	f.wantText(sheets[0], "131/80", "内容受特别保护")
	if text := fmt.Sprint(sheets); strings.Contains(text, "137/80") {
		t.Errorf("the export has the protected reading: %s", text)
	}
}
