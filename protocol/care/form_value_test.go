package care_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestFormValuesAreNormalised(t *testing.T) {
	type input struct {
		High  protocol.Decimal `json:"high" form:"pair=low"`
		Low   protocol.Decimal `json:"low"`
		Days  int              `json:"days"`
		On    string           `json:"on" form:"day"`
		Times []string         `json:"times" form:"clock"`
		At    time.Time        `json:"at"`
		Note  string           `json:"note"`
	}
	for query, want := range map[string]string{
		"high=１５０&low=36。5&days=７":    `{"days":7,"high":150,"low":36.5}`,
		"high=120/80&low=&days=":      `{"high":120,"low":80}`,
		"on=1958年3月2日&times=14：00":    `{"on":"1958-03-02","times":["14:00"]}`,
		"at=2026/3/2 9:00&note=头晕，２天": `{"at":"2026-03-02T09:00:00+08:00","note":"头晕，２天"}`,
		"high=120/80&low=90":          "low: “90”和前一格的“120/80”不一致",
		"low=1,280":                   "low: “1,280”有两种读法，请写成 1280 或 1.280",
		"low=半片":                      "low: “半片”不是数字",
		"days=1.5":                    "days: “1.5”不是整数",
		"on=3/4/1958":                 "on: 看不出“3/4/1958”是哪一天",
	} {
		values, _ := url.ParseQuery(query)
		raw, err := care.FromForm[input](values)
		got := string(raw)
		if r, refused := protocol.AsRefusal(err); refused {
			got = r.Field + ": " + fmt.Sprintf(r.Words, r.Args...)
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", query, got, want)
		}
	}
}

func TestNamesRefuseControlCharacters(t *testing.T) {
	type input struct {
		Name string `json:"name"`
		Scan string `json:"scan"`
	}
	for name, refused := range map[string]bool{"王\x1b明": true, "王\x00明": true, "王明\x7f": true, "买买提·艾力": false, "甲\n乙": false} {
		_, err := care.FromForm[input](url.Values{"name": {name}, "scan": {"01\x1d10"}})
		if no, ok := protocol.AsRefusal(err); ok != refused || ok && no.Field != "name" {
			t.Errorf("%q: %v", name, err)
		}
	}
}
