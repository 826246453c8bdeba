package connecttest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/export"
	"xiangyi/cloud/export/tables/tablestest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/serviceregistry"
)

// modelLedger is an export.Ledger of the county's model.
type modelLedger struct {
	protocol.Reader
	feed []protocol.Item
}

func (s modelLedger) EachRecentOpening(
	_ protocol.Cursor, _ func(*protocol.Change) bool, visit func(protocol.Cursor, protocol.Change) (bool, error),
) error {
	for _, item := range s.feed {
		if _, err := visit(item.Cursor, item.Change); err != nil {
			return err
		}
	}
	return nil
}

func (s modelLedger) Standing(rev protocol.Rev, ref protocol.Ref) (part, newest bool, err error) {
	heads, err := s.Heads(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, false, nil
	}
	return true, slices.Contains(heads, rev), err
}

// ownExport writes what xyctl export would, and returns the directory and all its resources.
func (f *fixture) ownExport() (dir, resources string) {
	dir = f.t.TempDir()
	feed, err := f.county.Model.Next(context.Background(), 0, int(f.county.Model.Last()), protocol.AllValues)
	f.must(err)
	f.county.Look(func(r protocol.Reader) error {
		shared := tablestest.Share(r)
		manifest, err := export.Write(f.t.Context(), dir, &export.Progress{}, export.Source{
			Snapshot: shared,
			View:     shared.View,
			Ledger:   modelLedger{r, feed},
			Blobs:    blobs{},
			Services: serviceregistry.Services(),
			Backup:   export.Backup{At: f.Now(), Position: feed[len(feed)-1].Cursor},
		})
		if err == nil && manifest.Counts.Missing > 0 {
			text, _ := os.ReadFile(filepath.Join(dir, export.ManifestFile))
			f.t.Errorf("incomplete: %s", text[strings.LastIndex(string(text), `"missing"`):])
		}
		return err
	})
	files, err := filepath.Glob(filepath.Join(dir, "fhir", "*.ndjson"))
	f.must(err)
	for _, file := range files {
		lines, err := os.ReadFile(file)
		f.must(err)
		resources += string(lines)
	}
	return dir, resources
}

func TestOwnExportHasIdentitiesAndLabelsProtectedData(t *testing.T) { setUp(t).testOwnExport() }

func (f *fixture) testOwnExport() (resources string) {
	locked, twin := f.resident("own-locked"), f.resident("own-twin")
	note := f.note(locked, "湿疹", "L30.8")
	handout := f.prescribe(caretest.Resident(locked), note)
	f.protect(note)
	f.do(f.station, villageDoctor, "identity.same", identity.Two{Person: locked, Other: twin})
	wrong := f.note(f.resident("own-wrong"), "鼻炎", "J31.0")
	f.do(f.station, villageDoctor, correction.Withdraw, form{"kind": chart.KindVisitNote, "id": wrong, "reason": "wrong-patient"})
	operator := caretest.Staff("importer", care.Operator)
	batch := f.do(f.county, operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Rows: 1})
	f.do(f.county, operator, bulkimport.ActImportRow, form{"import": batch, "home": "v01", "row": form{ // without a consent
		"line": 2, "name": "何示福", "sex": "1", "birth": "1950-03-07",
		"details": []form{{"field": "phone", "value": "13800000001"}},
		"items":   []form{{"fact": "allergy", "words": "磺胺"}, {"fact": "condition", "words": "哮喘"}},
	}})
	mistaken := f.do(f.county, operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Content: "mistaken", Rows: 1})
	unlisted := f.do(f.county, operator, bulkimport.ActImportRow, form{"import": mistaken, "home": "v01", "row": form{
		"line": 2, "name": "何示撤", "sex": "1", "birth": "1961-04-08",
	}})
	f.do(f.county, operator, bulkimport.ActWithdraw, form{"import": mistaken})
	f.do(f.county, operator, bulkimport.ActWithdrawRow, form{"import": mistaken, "person": unlisted})
	outsider := f.Station("v02")
	f.Settle()
	outsider.Register("own-wrong", care.Person{Name: "外示人", Sex: "1", Birth: "1933-01-01", Registered: f.Now()})
	outsider.Upload()

	dir, resources := f.ownExport()
	const restricted = `v3-Confidentiality","code":"R"`
	has := func(typ, text string, more ...string) {
		f.t.Helper()
		for line := range strings.Lines(resources) {
			if strings.HasPrefix(line, `{"resourceType":"`+typ+`"`) && strings.Contains(line, text) {
				f.contains(line, more...)
				return
			}
		}
		f.t.Errorf("no %s has %s", typ, text)
	}
	has("Patient", "何示撤", `"active":false`)
	has("Patient", card.Number, card.Name, `"birthDate":"1950-03-07"`, "!"+restricted)
	has("Patient", "何示福", "13800000001")
	has("Composition", "高血压", "王样例自述", "138 0000 0000", "!"+restricted)
	has("Condition", "湿疹", restricted)
	has("Condition", "J31.0", "entered-in-error")
	has("Condition", "哮喘", "problem-list-item", "unconfirmed")
	has("AllergyIntolerance", "磺胺", "unconfirmed")
	has("MedicationRequest", restricted, "amlodipine", "Practitioner/")
	has("MedicationStatement", restricted, "amlodipine")
	has("MedicationDispense", "hand-out/"+string(handout), restricted, "Patient/", "MedicationRequest/")
	has("Media", "video/webm", `"url":"media/`)
	has("Communication", "image/jpeg", `"url":"media/`)
	f.contains(resources, "!外示人")
	residents, err := os.ReadFile(filepath.Join(dir, "records", "resident.jsonl"))
	f.must(err)
	if !regexp.MustCompile(`"current":false,"unaccepted":true.*外示人`).Match(residents) {
		f.t.Error("another station's entry is not marked")
	}
	f.checkReferences(dir, resources)
	return resources
}

// checkReferences wants each resource once, and everything that one refers to.
func (f *fixture) checkReferences(dir, resources string) {
	exported := map[string]bool{}
	for _, m := range regexp.MustCompile(`(?m)^{"resourceType":"(\w+)","id":"(\w+)"`).FindAllStringSubmatch(resources, -1) {
		if exported[m[1]+"/"+m[2]] {
			f.t.Errorf("%s/%s is exported twice", m[1], m[2])
		}
		exported[m[1]+"/"+m[2]] = true
	}
	for line := range strings.Lines(resources) {
		for _, m := range regexp.MustCompile(`"reference":"(\w+/\w+)"`).FindAllStringSubmatch(line, -1) {
			if !exported[m[1]] {
				f.t.Errorf("%s is missing for %.250s", m[1], line)
			}
		}
	}
	for _, m := range regexp.MustCompile(`"url":"(media/[^"]+)"`).FindAllStringSubmatch(resources, -1) {
		content, err := os.ReadFile(filepath.Join(dir, m[1]))
		f.must(err)
		if !strings.HasSuffix(string(content), blobBytes) {
			f.t.Errorf("%s holds %q", m[1], content)
		}
	}
}
