package boot

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestAppliedSettingsReplaceOnlyTheirSections(t *testing.T) {
	parse := func(sections string, files map[string][]byte) Shared {
		s := Shared{Files: files}
		if err := json.Unmarshal([]byte(sections), &s.Sections); err != nil {
			t.Fatal(err)
		}
		return s
	}
	stored := parse(`{"sms":{"secret":"a"},"llm":{"secret":"b"},"platform":{}}`, map[string][]byte{"a": {1}, "b": {2}})
	for name, tc := range map[string]struct {
		change Shared
		want   string
	}{
		"added": {
			parse(`{"check":"x"}`, nil),
			`{"sections":{"check":"x","llm":{"secret":"b"},"platform":{},"sms":{"secret":"a"}},"files":{"a":"AQ==","b":"Ag=="}}`,
		},
		"replaced": {
			parse(`{"llm":{"secret":"b"},"platforms":[]}`, map[string][]byte{"b": {3}}),
			`{"sections":{"llm":{"secret":"b"},"platforms":[],"sms":{"secret":"a"}},"files":{"a":"AQ==","b":"Aw=="}}`,
		},
		"removed": {
			parse(`{"llm": null, "platform": null}`, nil),
			`{"sections":{"sms":{"secret":"a"}},"files":{"a":"AQ=="}}`,
		},
		"another section's file": {
			parse(`{"llm":{"secret":"a"}}`, map[string][]byte{"a": {3}}),
			"the section sms has another file named a",
		},
	} {
		merged, err := stored.With(tc.change)
		got, _ := json.Marshal(merged) // a failure shows as a mismatch
		if err != nil {
			got = []byte(err.Error())
		}
		if !strings.HasPrefix(string(got), tc.want) {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
