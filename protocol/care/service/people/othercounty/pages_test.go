package othercounty

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestTheScreensAreSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }

func TestEveryPageRenders(t *testing.T) {
	set := caretest.PagesOf(t, Service(nil))
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, care.Zone)
	told := parts([]care.Told{{At: at, Title: "测量", Where: "示例站", Words: "建议复查", Lines: []care.ToldLine{{Name: "收缩压", Value: "185 mmHg", Usual: "90–139", Note: "过高", Bad: true}}}})
	table := screen.Table{Columns: []screen.Column{{Label: "时间"}}, Rows: []screen.Row{{Cells: []screen.Cell{{Text: "08:00"}}}}}
	field := screen.Field{Name: "x", Label: "电话"}
	visits := VisitsPage{Visits: []VisitPart{{Told: told, Words: "请复查"}}, Ask: "/away?person=p"}
	for template, bodies := range map[string][]any{
		"away/asking":     {AskPage{Fields: []screen.Field{field}, Asks: table, Visits: table}, AskPage{Nobody: &screen.Notice{Kind: screen.Info, Title: "县际互联"}}},
		"away/answer":     {AnswerPage{Ask: "a", Told: told, More: 3, Note: field, Sent: &screen.Receipt{Level: screen.SavedHere}}},
		"away/visits":     {visits, VisitsPage{None: screen.Empty{Title: "还没有"}}},
		"away/mine":       {visits, VisitsPage{None: screen.Empty{Title: "还没有"}}},
		"away/neighbours": {NeighboursPage{Table: table, Own: &screen.Summary{}, Card: "XYC1-x", Text: &field}, NeighboursPage{}},
		"away/neighbour":  {NeighbourPage{County: "east", Read: &field, Why: &field}, NeighbourPage{}},
	} {
		for _, body := range bodies {
			for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
				var out strings.Builder
				if err := set.Render(&out, template, screen.Page{Chrome: screen.Chrome{Title: "跨县调阅", Channel: "desk", Lang: lang}, Body: body}); err != nil {
					t.Errorf("%s: %v", template, err)
				}
				if _, page, _ := strings.Cut(out.String(), "<main"); lang == screen.English && strings.Contains(page, "外县") {
					t.Errorf("%s speaks Chinese in English", template)
				}
			}
		}
	}
}

// A doctor writes a note at the station while the answer comes in the county.
func TestANoteAndAnAnswerAreBothKept(t *testing.T) {
	value := func(a Ask) protocol.Value {
		v, err := protocol.Encode(&a)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	noted, told, other := value(Ask{State: Open, Note: "请复查"}), value(Ask{State: Told, Count: 3}), value(Ask{State: Told, Count: 3, Note: "别的"})
	for _, pair := range [][2]protocol.Value{{noted, told}, {told, noted}} {
		var got Ask
		if v, ok := mergeAsk(pair[0], pair[1]); !ok || protocol.Decode(v, &got) != nil || got.State != Told || got.Count != 3 || got.Note != "请复查" {
			t.Errorf("it becomes %+v, %v", got, ok)
		}
	}
	if _, ok := mergeAsk(noted, other); ok {
		t.Error("of two notes one is lost")
	}
}
