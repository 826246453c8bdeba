package identity

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// In a county hundreds have the commonest family name. Who also says of which station somebody is finds them.
func TestTheStationNarrowsACountysNamesakes(t *testing.T) {
	w, _, _ := countyWith(t)
	enter := func(n int, home protocol.Site) {
		w.County().Do(doctor, "identity.register", Registration{Name: fmt.Sprintf("张示例%d", n), Sex: "2", Birth: "1950-03-07", Home: home, Listed: true})
	}
	for n := range mostFound + 20 {
		enter(n, "v01")
	}
	enter(mostFound+20, "v02")
	desk := protocol.Actor{ID: "d01", Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2}
	everywhere := caretest.Show[Found](w.County(), desk, "identity.find", Search{Q: "zhang"})
	if !everywhere.Many {
		t.Error("nothing says that only a part is listed")
	}
	there := caretest.Show[Found](w.County(), desk, "identity.find", Search{Q: "zhang", Home: "v02"})
	if len(there.Table.Rows) != 1 || there.Many {
		t.Errorf("%d people of the second village are found, and many is %v", len(there.Table.Rows), there.Many)
	}
	if whole := caretest.Show[Found](w.County(), desk, "identity.find", Search{Home: "v01"}); !whole.Many || whole.Table.Pager.Pages > mostFound/rowsShown {
		t.Errorf("a whole village is read for a list of %d pages", whole.Table.Pager.Pages)
	}
}

// A village calls people by their given names, and so does its doctor.
func TestSomebodyIsFoundByTheGivenName(t *testing.T) {
	w, station, _ := countyWith(t)
	for _, name := range []string{"魏明示例", "张伟明", "欧阳长河", "阿依古丽·示例", "冯桂兰", "潘桂兰"} {
		w.County().Do(doctor, "identity.register", Registration{Name: name, Sex: "2", Birth: "1950-03-07", Home: "v01", Listed: true})
	}
	w.Settle()
	for typed, want := range map[string]string{
		"伟明": "张伟明", "weiming": "魏明示例 张伟明", "wm": "魏明示例 张伟明", "长河": "欧阳长河", "changhe": "欧阳长河", "古丽": "", "示例": "阿依古丽·示例",
		"pgl": "潘桂兰 冯桂兰", "fgl": "冯桂兰 潘桂兰",
	} {
		found := caretest.Show[Found](station, doctor, "identity.find", Search{Q: typed})
		var names []string
		for _, row := range found.Table.Rows {
			names = append(names, row.Cells[0].Text)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s finds %q, want %q", typed, got, want)
		}
	}
}
