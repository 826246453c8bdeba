package connecttest

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/record"
)

// TestFHIRInterface runs its steps in order on one county.
func TestFHIRInterface(t *testing.T) {
	f := setUp(t)
	for _, step := range []struct {
		name string
		run  func()
	}{
		{"every type", f.testEveryType},
		{"search", f.testSearch},
		{"refusals", f.testRefusals},
		{"grants", f.testGrants},
		{"assertions", f.testAssertions},
		{"revocation", f.testRevocation},
		{"audit", f.testAudit},
		{"one-time links", f.testLinks},
		{"secret rotation", f.testRotation},
		{"paging and history", f.testPaging},
		{"late records", f.testLateRecords},
		{"export jobs", f.testJobs},
		{"locked records", f.testLockedRecords},
		{"consent", f.testConsent},
		{"subscriptions", f.testSubscriptions},
		{"registration", f.testRegistration},
		{"keys by address", f.testKeysByAddress},
		{"registration page", f.testRegistrationPage},
		{"polling", f.testPolling},
		{"lagging node", f.testLaggingNode},
		{"restore", f.testRestore},
		{"erasure", f.testErasure},
	} {
		t.Run(step.name, func(t *testing.T) {
			f.t = t
			f.Advance(time.Minute)
			f.signIn(f.demo)
			step.run()
		})
	}
}

func (f *fixture) testEveryType() {
	var statement struct {
		Rest []struct{ Resource []struct{ Type string } }
	}
	f.must(json.Unmarshal([]byte(f.expect(f.demo, 200, "metadata")), &statement))
	all, _ := f.export(f.demo, "$export")
	for _, r := range statement.Rest[0].Resource {
		if !slices.Contains([]string{"Subscription", "AllergyIntolerance", "MedicationStatement"}, r.Type) { // see testSummary
			f.contains(all, `{"resourceType":"`+r.Type+`"`)
		}
	}
	for _, m := range regexp.MustCompile(`"reference":"(\w+)/(\w+)"`).FindAllStringSubmatch(all, -1) {
		f.contains(all, `"resourceType":"`+m[1]+`","id":"`+m[2])
	}
	f.contains(all, `"value":148`, `"birthDate":"1950"`, "&lt;b&gt;", "咳嗽三天",
		"!"+card.Name, "!"+card.Number, "!138 0000", "!不外传", "![]", "!{}", "!null", `!""`)
}

func (f *fixture) testRotation() {
	media := f.search(f.demo, 1, "Media")[0]
	f.rotate()
	f.expect(f.demo, 401, media.path())
	f.expect(f.demo, 410, media.Content.URL)
	f.expect(f.signIn(f.demo), 200, media.path())
}

func (f *fixture) testSearch() {
	c := f.search(f.demo, 1, "Condition?code=E78.5")[0]
	today := f.Now().Format(time.DateOnly)
	for query, want := range map[string]int{
		"code=E78.5,I10.x00":                         2,
		"code=E78.5&code=I10.x00":                    0,
		"code=urn:oid:2.16.156.10011.2.3.3.11|E78.5": 1,
		"code=http://loinc.org|E78.5":                0,
		"encounter=" + c.Encounter.Reference:         2,
		"encounter=nothing":                          0,
		"patient=nobody":                             0,
		"_id=" + c.ID + "," + c.ID:                   1,
		"_id=" + c.ID + "&patient=" + c.ID:           0,
		"code=E78.5&subject=" + c.Subject.Reference:  1,
		"code=E78.5&recorded-date=" + today:          1,
		"recorded-date=gt" + today:                   0,
		"recorded-date=lt" + today:                   0,
		"code=E78.5&recorded-date=ne" + today:        0,
		"code=E78.5&recorded-date=ne2020&category=":  1,
		"code=E78.5&recorded-date=sa2020":            1,
		"code=E78.5&_lastUpdated=ne2020":             1,
		"recorded-date=eb" + today:                   0,
		"_lastUpdated=lt2020":                        0,

		"code=E78.5&_lastUpdated=" + c.Meta.LastUpdated:   1,
		"code=E78.5&_lastUpdated=gt" + c.Meta.LastUpdated: 0,
	} {
		f.search(f.demo, want, "Condition?"+query)
		f.search(f.demo, want, "POST Condition/_search?_count=1&_sort=-_lastUpdated "+query)
	}
	f.search(f.demo, 2, "Encounter?type=first-visit,return-visit") // the consultation's note is no further visit
	f.search(f.demo, 1, "MedicationRequest?status=active")
	f.search(f.demo, 1, "Task")
	f.contains(f.expect(f.demo, 200, "Condition?code=E78.5,I10.x00&_count=0"), `"total":2`, `!"entry"`)
	f.search(f.demo, 0, "Observation?encounter="+c.Encounter.Reference)
	f.search(f.demo, 0, "DiagnosticReport?date=lt2020")
	f.search(f.demo, 1, "DiagnosticReport?date=gt2020")
	f.contains(f.expect(f.demo, 200, ".well-known/smart-configuration"), `"code_challenge_methods_supported":["S256"]`)
	f.contains(f.expect(f.demo, 200, "metadata"), "CapabilityStatement/bulk-data")
	for query, status := range map[string]int{"code=E78.5&colour=red": 200, "code:not=E78.5": 400} {
		r, err := http.NewRequestWithContext(f.t.Context(), http.MethodGet, f.demo.Origin+"/fhir/Condition?"+query, nil)
		f.must(err)
		r.Header = http.Header{"Authorization": {"Bearer " + f.demo.Token}, "Prefer": {"handling=lenient"}}
		resp, err := http.DefaultClient.Do(r)
		f.must(err)
		body, err := io.ReadAll(resp.Body)
		if f.must(errors.Join(err, resp.Body.Close())); resp.StatusCode != status || strings.Contains(string(body), "colour") {
			f.t.Errorf("lenient %s: %d %.300s", query, resp.StatusCode, body)
		}
	}
}

func (f *fixture) testRefusals() {
	for status, requests := range map[int][]string{
		400: {
			"Patient?name=x", "Condition?code:not=I10", "Condition?code=a;b", "Condition?code=%zz",
			"Encounter?patient.name=x", "Encounter?date=yesterday", "Encounter?date=ap2020", "Encounter?date=lt0001",
			"Encounter?_count=-1", "Encounter?_sort=date", "Encounter?_cursor=x", "Encounter?_include=*", "_history?_at=2020",
			"$export?_typeFilter=Patient", "$export?_type=Claim", "$export?_type=", "$export?_since=x", "Subscription?status=off",
			"Patient/$export?_type=Task", `POST $export {"resourceType":"Parameters","parameter":[{"name":"patient"}]}`,
			"POST Subscription {",
		},
		404: {"Claim", "Patient/1", "Patient/1/_history", "_jobs/x", "Subscription/x"},
		405: {"POST Patient {}", "DELETE Patient/1"},
		406: {"Patient?_format=xml"},
		413: {"POST Subscription " + strings.Repeat("x", 17<<10)},
		414: {"Patient?_id=" + strings.Repeat("x", 9<<10)},
	} {
		for _, request := range requests {
			f.contains(f.expect(f.demo, status, request), "OperationOutcome")
		}
	}
	f.Advance(time.Minute)
	for range 400 {
		f.expect(f.demo, 400, "Patient?x")
	}
	f.expect(f.demo, 429, "Patient")
}

func (f *fixture) testPaging() {
	person := f.resident("paged")
	var last care.ID
	for range 5 {
		last = f.note(person, "胃炎", "K29.7")
	}
	all := f.search(f.demo, 5, "Condition?code=K29.7")
	first, next := f.page(f.demo, "Condition?code=K29.7&_count=2")
	f.do(f.station, villageDoctor, "record.correct", record.Correction{Note: last, Words: words("胃溃疡", "K25.9"), Why: "写错了诊断"})
	f.note(person, "胃炎", "K29.7")
	for _, damage := range []bool{false, true} {
		if damage {
			f.must(f.server.Load().Close())
			f.must(os.WriteFile(filepath.Join(f.dir, "index.db"), []byte("damaged"), 0o600))
		}
		f.restart(f.dir)
		if got := append(first[:2:2], f.search(f.demo, 3, next)...); !slices.Equal(got, all) {
			f.t.Errorf("pages hold %v, want %v", got, all)
		}
	}
	path := all[4].path()
	versions := f.search(f.demo, 2, path+"/_history?_count=1")
	f.contains(f.expect(f.demo, 200, path), "K25.9")
	f.contains(f.expect(f.demo, 200, path+"/_history/"+versions[1].Meta.VersionID), "K29.7")
	f.expect(f.demo, 404, path+"/_history/1")
	f.search(f.demo, 2, "Condition/_history?_since="+versions[0].Meta.LastUpdated)
	f.search(f.demo, 6, "_history?_count=2&_since="+versions[0].Meta.LastUpdated)
}

func (f *fixture) testLateRecords() {
	f.station.Cut()
	f.note(f.resident("offline"), "腰痛", "M54.5")
	f.Advance(72 * time.Hour)
	before, since := f.export(f.signIn(f.demo), "$export?_type=Condition")
	f.station.Restore()
	f.Settle()
	after, until := f.export(f.demo, "$export?_type=Condition&_since="+since)
	f.contains(before, "E78.5", "!M54.5")
	f.contains(after, "!E78.5", "M54.5")
	if again, _ := f.export(f.demo, "$export?_since="+url.QueryEscape(until)); again != "" {
		f.t.Errorf("exported twice: %s", again)
	}
}

func (f *fixture) testJobs() {
	f.unsynced = []protocol.Site{"v07"}
	header, err := f.demo.Copy(f.t.Context(), "POST", "Patient/$export", "", io.Discard)
	f.must(err)
	f.unsynced = nil // its records came too late for this job
	job := header.Get("Content-Location")
	f.note(f.resident("later"), "鼻炎", "J31.0")
	f.contains(f.expect(f.demo, 200, job), "Condition.ndjson", "!Practitioner", `"unsynced":["v07"]`)
	f.checkCounts(f.demo, "$export")
	f.contains(f.expect(f.demo, 200, job+"/Condition.ndjson"), "E78.5", "!J31.0")
	f.expect(f.demo, 404, job+"/Practitioner.ndjson")
	f.expect(f.approve(f.register("other", "", "diseases"), care.ByDuty), 404, job+"/Condition.ndjson")
	f.expect(f.demo, 202, "DELETE "+job)
	f.expect(f.demo, 404, job+"/Condition.ndjson")
}

// checkCounts wants each file of an export to have as many lines as its manifest says.
func (f *fixture) checkCounts(c *fhirclient.Client, target string) {
	f.t.Helper()
	header, err := c.Copy(f.t.Context(), "GET", target, "", io.Discard)
	f.must(err)
	var manifest struct {
		Output, Deleted []struct {
			URL   string
			Count int
		}
	}
	_, err = c.JSON(f.t.Context(), "GET", header.Get("Content-Location"), "", &manifest)
	f.must(err)
	files := append(manifest.Output, manifest.Deleted...)
	if len(files) == 0 {
		f.t.Errorf("%s has no file", target)
	}
	f.contains(f.expect(c, 200, header.Get("Content-Location")+"?counts=true"), `"count":`)
	f.expect(c, 400, header.Get("Content-Location")+"?counts=no")
	uncounted, total := *c, 0
	uncounted.NoCounts = true
	var all strings.Builder
	_, err = uncounted.Export(f.t.Context(), target, &all)
	f.must(err)
	for _, file := range files {
		total += file.Count
	}
	if lines := strings.Count(all.String(), "\n"); lines != total {
		f.t.Errorf("%s has %d lines without counts, and %d with them", target, lines, total)
	}
	for _, file := range files {
		if lines := strings.Count(f.expect(c, 200, file.URL), "\n"); lines != file.Count || lines == 0 {
			f.t.Errorf("%s has %d lines, and the count %d", file.URL, lines, file.Count)
		}
	}
}

func (f *fixture) testLinks() {
	link := f.search(f.demo, 1, "Media")[0].Content.URL
	f.expect(f.demo, 405, "HEAD "+link)
	f.contains(f.expect(f.demo, 200, link), "webm", blobBytes+blobBytes)
	f.restart(f.dir)
	for _, again := range []string{link, link + "%0A", f.demo.Origin + "/media/" + f.demo.Token} {
		f.expect(f.demo, 410, again)
	}
	conversation := f.expect(f.demo, 200, "Communication")
	f.contains(conversation, "示例省监管平台：互联网诊疗监管")
	f.contains(f.expect(f.demo, 200, regexp.MustCompile(`http[^"]*/media/[^"]*`).FindString(conversation)), blobBytes)
	link = f.search(f.demo, 1, "Media")[0].Content.URL
	f.Advance(11 * time.Minute)
	f.expect(f.demo, 410, link)
}

func (f *fixture) lastChange() protocol.Change {
	items, err := f.county.Next(f.t.Context(), f.county.Last()-1, 1, nil)
	f.must(err)
	return items[0].Change
}
