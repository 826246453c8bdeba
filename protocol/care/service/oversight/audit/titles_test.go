package audit

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/care"
)

func TestRetiredActionsKeepTheirTitlesInBothLanguages(t *testing.T) {
	files, err := filepath.Glob("../../*/*/words/en*.json")
	if err != nil {
		t.Fatal(err)
	}
	shared, err := filepath.Glob("../../../screen/words/en*.json")
	if err != nil {
		t.Fatal(err)
	}
	english := map[string]string{}
	for _, name := range append(files, shared...) {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(raw, &english); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	shown := titlesOf(nil)
	if got := shown.of("prescription.begin"); got != "开始写处方" {
		t.Errorf("prescription.begin is titled %q", got)
	}
	for name := range retiredTitles() {
		if title := shown[name]; english[title] == "" {
			t.Errorf("%s: the title %q has no English", name, title)
		}
	}
}

func TestAViewOfSeveralPagesIsNamedByTheFirst(t *testing.T) {
	pages := []care.Page{{View: "today.waiting", Title: "今日工作"}, {View: "today.waiting", Title: "记录处理结果"}}
	if got := titlesOf([]care.Service{{Name: "today", Pages: pages}}).of("today.waiting"); got != "今日工作" {
		t.Errorf("the home page is logged as %s", got)
	}
}
