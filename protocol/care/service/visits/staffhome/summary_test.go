package staffhome

import (
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

func TestHomeShowsTheRolesSummariesAndSaysWhatIsUnknown(t *testing.T) {
	summary := func(role care.Role, title, path string, err error) parts.HomeSummary {
		read := func(*care.Look) (parts.KeyFigures, error) {
			return parts.KeyFigures{Items: []parts.KeyFigure{{Label: title + "-known", Value: "17"}, {Label: "empty"}}}, err
		}
		return parts.HomeSummary{Role: role, Title: title, Link: "open", Path: path, Read: read}
	}
	services := []care.Service{counting("page", care.Doctor,
		summary(care.Doctor, "own", "/page", nil),
		summary(care.Doctor, "lost", "/page", errLost),
		summary(care.Doctor, "forbidden", "/elsewhere", nil),
		summary(care.Finance, "colleague", "/page", nil),
	)}
	page := showDamaged(t, services, "today.waiting", "{}")
	html := caretest.PagesOf(t, Service(nil)).Show("today/first", page, screen.Chinese, screen.Mode{})
	for text, want := range map[string]int{
		"own-known": 1, "暂无数据": 1, "这些数字暂时无法读取": 1, "lost-known": 0, "forbidden": 0, "colleague": 0,
	} {
		if got := strings.Count(html, text); got != want {
			t.Errorf("%s is shown %d times, want %d", text, got, want)
		}
	}
}

func TestAHomeFigureThatStopsCountingSaysSo(t *testing.T) {
	all := func(*care.Look) protocol.Query { return protocol.Query{Kind: "thing", Index: "all"} }
	things := counting("things", care.Doctor, parts.HomeFigure("今日测量", "heart-pulse", "/things", all))
	things.Kinds = []care.Kind{plain("thing")}
	things.Kinds[0].Indexes = []protocol.Index{{Name: "all"}}
	for count, want := range map[int]string{999: "<b>999</b>", 1001: "<b>1000+</b>"} {
		station := caretest.New(t, works(), things, Service([]care.Service{things})).Station("v02")
		for n := range count {
			station.Seed(protocol.Ref{Kind: "thing", ID: care.ID(strconv.Itoa(n))}, "", struct{}{})
		}
		page := caretest.Show[*Page](station, doctor, "today.waiting", nil)
		html := caretest.PagesOf(t, Service(nil)).Show("today/first", page, screen.Chinese, screen.Mode{})
		if !strings.Contains(html, want) {
			t.Errorf("%d records are not shown as %s", count, want)
		}
	}
}
