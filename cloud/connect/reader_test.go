package connect_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestViewAppliesLinksAndWithdrawalsUnlessAskedByName(t *testing.T) {
	service := caretest.People(chart.KindVisitNote, care.KindRetraction)
	service.Contributes = []care.Contribution{care.Retractable{Kind: chart.KindVisitNote}}
	site, note := caretest.New(t, service).County(), chart.VisitNoteKind.Ref("n1")
	site.Register("walk-in", care.Person{Name: "石阿婆"})
	site.Register("card", care.Person{Name: "石大妹"})
	site.Seed(care.SameKind.Ref("walk-in"), "card", &care.Same{Person: "card", Other: "walk-in", On: true})
	site.Seed(note, "card", map[string]string{"name": "病历"})
	site.Seed(care.RetractionRef(note), "card", &care.Retraction{About: note})

	type named struct {
		Name string `json:"name"`
	}
	for ref, want := range map[protocol.Ref][2]named{
		care.ResidentKind.Ref("walk-in"): {{"石大妹"}, {"石阿婆"}},
		note:                             {{""}, {"病历"}},
	} {
		var got [2]named
		err := connect.View(t.Context(), site.Model, site.Engine, func(r protocol.Reader) (err error) {
			if got[0], err = care.ReadOrNone(r, care.As[named](ref.Kind), ref.ID); err != nil {
				return err
			}
			got[1], err = care.ReadStored(r, care.As[named](ref.Kind), ref.ID)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if got != want {
			t.Errorf("%s by default and as stored: got %v, want %v", ref, got, want)
		}
	}
}

func TestNoConnectorReadsTheStoreDirectly(t *testing.T) {
	exempt := map[string]string{
		"reader.go":             "it is the reader",
		"cursor.go":             "a loop's own position",
		"fhir":                  "it serves every version, with Patient.link and entered-in-error",
		"traffic":               "the message log sends nothing",
		"regulator/schedule.go": "due dates only; the engine's views give the content",
		"regulator/recheck.go":  "queued periods only; the engine's views give the content",
	}
	call := regexp.MustCompile(`(\w+)\.View\(`)
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		folder, _, _ := strings.Cut(path, "/")
		production := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
		if !production || exempt[path] != "" || exempt[folder] != "" {
			return err
		}
		source, err := os.ReadFile(path)
		for _, m := range call.FindAllStringSubmatch(string(source), -1) {
			if m[1] != "connect" {
				t.Errorf("%s calls %s.View: use connect.View", path, m[1])
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
