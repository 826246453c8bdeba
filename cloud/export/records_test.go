package export_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/export"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/dictionary"
	"xiangyi/protocol/care/serviceregistry"
)

// No kind is exempt. The value has a field without a row, digits and text that an encoder would change.
func TestEveryKindIsExported(t *testing.T) {
	c := newCounty(t)
	const value = "{\"zz\":\"=1+1 <&> \u2028 王\\n\",\"zzz\":36.60}"
	kinds := dictionary.Of(serviceregistry.Services())
	interpreted := []protocol.Kind{protocol.KindKind, protocol.KindLevel} // the ledger writes these itself
	for _, k := range kinds {
		if !slices.Contains(interpreted, k.Kind) {
			c.put(string(k.Kind)+"/x", "", value)
		}
	}
	files := c.export(c.backUp())
	for _, k := range kinds {
		if !strings.Contains(files["dictionary.md"], "records/"+string(k.Kind)+".jsonl") {
			t.Errorf("the dictionary lacks %s", k.Kind)
		}
		if slices.Contains(interpreted, k.Kind) {
			files.revisions(t, map[protocol.Kind]string{protocol.KindKind: "kind/resident", protocol.KindLevel: "ledger-level/county"}[k.Kind])
			continue
		}
		want := value
		if k.Kind == care.KindNotice || slices.ContainsFunc(k.Fields, func(f dictionary.Field) bool { return f.Secret }) {
			want = `{"zz":"***","zzz":"***"}` // beside a secret, an unclassified field may be one too
		}
		if got := files.revisions(t, string(k.Kind)+"/x")[0]; string(got.Value) != want || got.Masked != (want != value) {
			t.Errorf("%s: %s, masked %t; want %s", k.Kind, got.Value, got.Masked, want)
		}
	}
}

func TestNoSecretIsExported(t *testing.T) {
	c := newCounty(t)
	planted := map[string]string{
		"credential":        `{"holder":"kept","hash":"S","past":["S"],"factor":{"secret":"S","next":"S","used":["S"],"computers":[{"key":"S"}]}}`,
		"signing-key":       `{"holder":"kept","lock":"S","box":"S"}`,
		"phone-code":        `{"terminal":"kept","code":"S"}`,
		"handover":          `{"person":"kept","token":"S"}`,
		"proxy-invitation":  `{"person":"kept","token":"S"}`,
		"pay-token":         `{"token":"S"}`,
		"pay-instruction":   `{"person":"kept","code":"S"}`,
		"pay-mandate":       `{"person":"kept","url":"S"}`,
		"payment":           `{"person":"kept","url":"S"}`,
		"admission":         `{"site":"kept","code":{"name":"S","key":"S"}}`,
		"node-settings":     `{"sealed":"S"}`,
		"fhir-subscription": `{"client":"kept","headers":"S"}`,
		"notice":            `{"person":"kept","text":"验证码 918273"}`,
	}
	for kind, value := range planted {
		c.put(kind+"/x", "", strings.ReplaceAll(value, `"S"`, `"PLANTEDfirst"`))
		c.put(kind+"/x", "", strings.ReplaceAll(value, `"S"`, `"PLANTEDlater"`))
	}
	files := c.export(c.backUp())
	for _, secret := range []string{"PLANTED", "验证码 918273"} {
		if names := files.holding(secret); names != nil {
			t.Errorf("%q is in %v", secret, names)
		}
	}
	for kind, value := range planted {
		got := files.revisions(t, kind+"/x")
		if len(got) != 2 || strings.Contains(string(got[1].Value), "kept") != strings.Contains(value, "kept") {
			t.Errorf("%s has lost more than its secrets: %+v", kind, got)
		}
	}
}

// A new field that looks like a credential is marked secret in fields.txt, or gets a reason here.
func TestFieldsThatLookSecretAreDecided(t *testing.T) {
	notSecret := map[string]string{
		"ledger-level secret":       "the number of a secret",
		"consult-call-segment blob": "a recording",
		"portrait photo":            "the photo on an identity card",
		"trait place":               "a position in a fingerprint reader",
		"chronic-visit habits.salt": "diet",
		"chronic-visit goals.salt":  "diet",
		"print-job hash":            "of the printed page",
	}
	suspect := regexp.MustCompile(`(?i)(token|secret|password|passphrase|hash|salt|seed|headers|\bpin)(\[\])?$`)
	for _, k := range dictionary.Of(serviceregistry.Services()) {
		for _, f := range k.Fields {
			name := string(k.Kind) + " " + f.Path
			undecided := !f.Secret && notSecret[name] == ""
			if undecided && (f.Level == 5 || suspect.MatchString(f.Path)) {
				t.Errorf("%s would be exported", name)
			}
			if f.Type == "blob" && blobFields[name] == "" {
				t.Errorf("%s names a file: export it in media.go, and say so in blobFields", name)
			}
		}
	}
}

var blobFields = map[string]string{
	"media blob":                "exported",
	"consult-call-segment blob": "exported",
	"safety-matter photo":       "also filed as media",
	"release blob":              "the station's program, which is not the county's data",
}

func TestRevisionsConflictsAndMarks(t *testing.T) {
	c := newCounty(t)
	note := func(diagnosis string) string {
		return fmt.Sprintf(`{"person":"p1","at":"2027-01-05T09:00:00+08:00","diagnosis":%q}`, diagnosis)
	}
	first := c.put("visit-note/forked", "p1", note("头晕"))
	for _, diagnosis := range []string{"高血压", "贫血"} {
		c.put("visit-note/forked", "p1", note(diagnosis), func(d *protocol.Draft) { d.Parents = []protocol.Rev{first} })
	}
	c.put("visit-note/locked", "p1", note("皮炎"))
	c.put("visit-note/locked", "p1", note("皮炎"), func(d *protocol.Draft) { d.Class = protocol.ClassSensitive })
	c.put("prescription/derived", "p1", `{"person":"p1","note":"locked"}`)
	c.put("hand-out/derived", "p1", `{"person":"p1","prescription":"derived"}`)
	c.put("statement/unlabelled", "p1", `{"person":"p1","fact":"condition","name":"梅毒"}`)
	c.put("media/chat", "p1", `{"person":"p1"}`)
	c.put("consult-entry/chat", "p1", `{"person":"p1","case":"locked","media":"chat"}`)
	c.put("media/wrong", "p1", `{"person":"p1","fault":{"reason":"拍错了"}}`)
	c.put("visit-note/wrong", "p1", note("咽炎"))
	c.put("retraction/visit-note.wrong", "p1", `{"person":"p1","about":{"kind":"visit-note","id":"wrong"}}`)
	files := c.export(c.backUp())

	for name, want := range map[string]string{
		"visit-note/forked":    "[] [current conflict] [current conflict]",
		"visit-note/locked":    "[protected] [current protected]",
		"prescription/derived": "[current protected]",
		"hand-out/derived":     "[current protected]",
		"statement/unlabelled": "[current protected]",
		"media/chat":           "[current protected]",
		"media/wrong":          "[current enteredInError]",
		"visit-note/wrong":     "[current enteredInError]",
	} {
		var got []string
		for _, r := range files.revisions(t, name) {
			var flags []string
			for i, set := range []bool{r.Current, r.Conflict, r.Protected, r.EnteredInError} {
				if set {
					flags = append(flags, []string{"current", "conflict", "protected", "enteredInError"}[i])
				}
			}
			got = append(got, fmt.Sprint(flags))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s is %v, want %s", name, got, want)
		}
	}
	fork := files.revisions(t, "visit-note/forked")[2]
	if got := fmt.Sprintf("%s %s %s %v", fork.Subject, fork.Author, fork.Site, fork.Parents); got != "p1 d01 county ["+first.String()+"]" {
		t.Errorf("the envelope is %s", got)
	}
}

func TestWhatCannotBeExportedIsListed(t *testing.T) {
	c := newCounty(t)
	blob := `"blob":{"ref":"` + strings.Repeat("ab", 32) + `","type":"image/jpeg","size":1}`
	c.put("media/lost", "p1", `{"state":"held",`+blob+`}`)
	c.put("media/waiting", "p1", `{"state":"waiting",`+blob+`}`)
	c.put("resident/p1", "p1", `{"name":"王样例","registered":"2027-01-05T08:00:00+08:00"}`)
	c.put("visit-note/odd", "p1", `{"person":"p1","at":"2027-01-05T09:00:00+08:00","diagnosis":7}`)
	c.put("resident/p2", "p2", `{"name":"何示留","registered":"2027-01-05T08:00:00+08:00"}`)
	c.put("visit-note/sound", "p2", `{"person":"p2","at":"2027-01-05T09:00:00+08:00","diagnosis":"咽炎"}`)
	files := c.export(c.backUp())
	var manifest struct {
		Counts  export.Counts
		Missing []export.Missing
	}
	must(t, json.Unmarshal([]byte(files["manifest.json"]), &manifest))
	var got []string
	for _, m := range manifest.Missing {
		if m.Reason == "unreadable" && m.File != "" {
			m.Reason = "not in " + m.File
		}
		got = append(got, m.Record+" "+m.Reason)
	}
	want := []string{
		"media/lost not-copied", "media/waiting not-uploaded",
		"visit-note/odd unreadable", "resident/p1 unreadable", // her summary reads the note
		"resident/p1 not in tables/allergies.txt", "resident/p1 not in tables/conditions.txt",
		"resident/p1 not in import/histories",
		"visit-note/odd not in tables/visits.txt", "visit-note/odd not in tables/diagnoses.txt",
	}
	if !slices.Equal(got, want) || manifest.Counts.Missing != int64(len(want)) {
		t.Errorf("%d are missing: %q", manifest.Counts.Missing, got)
	}
	files.revisions(t, "visit-note/odd")
	if !strings.Contains(files["tables/visits.txt"], `"sound"`) || !strings.Contains(files["tables/residents.txt"], "王样例") {
		t.Error("the tables lack the readable records")
	}
}

func TestUnknownKindIsRefused(t *testing.T) {
	c := newCounty(t, protocol.KindSpec{Kind: "vaccination", Class: protocol.ClassHealth, Retention: protocol.RetainClinical})
	c.put("vaccination/x", "p1", `{}`)
	job := c.backUp()
	_, err := export.Run(t.Context(), job)
	if !errors.Is(err, export.ErrUnknownKind) || !strings.Contains(err.Error(), "vaccination") {
		t.Errorf("error: %v", err)
	}
	wantBeside(t, job.Out, "")
}

// Both the backup and the kit are older than the erasure.
func TestErasedPersonStaysErased(t *testing.T) {
	c := newCounty(t)
	erased := c.put("resident/p1", "p1", `{"name":"何示销"}`)
	c.put("resident/p2", "p2", `{"name":"何示留"}`)
	older := c.backUp()
	if c.export(older).holding("何示销") == nil {
		t.Fatal("she is missing before her erasure")
	}
	c.ahead.Store(16)
	c.put("destroyed/a", "", fmt.Sprintf(`{"revisions":[%q]}`, erased))
	c.put("destroyed/b", "", `{"persons":["p1"]}`)
	newer := c.backUp()
	older.Out += "-again"
	for _, job := range []export.Job{older, newer} {
		files := c.export(job)
		if names := files.holding("何示销"); names != nil {
			t.Errorf("%s: she is in %v", job.Chain.Whole, names)
		}
		files.revisions(t, "resident/p2")
	}
}

func TestSummaryIsInResourcesTablesAndWorkbooks(t *testing.T) {
	c := newCounty(t)
	const at = "2027-01-05T08:00:00+08:00"
	c.put("resident/p1", "p1", `{"name":"王样例","registered":"`+at+`"}`)
	c.put("resident/p2", "p2", `{"name":"何示留","registered":"`+at+`"}`)
	c.put("imported-row/i.2", "p1", `{"person":"p1","import":"i","at":"`+at+`","items":[{"fact":"allergy","words":"青霉素"}]}`)
	files := c.export(c.backUp())
	for _, name := range []string{"fhir/AllergyIntolerance.ndjson", "tables/allergies.txt"} {
		lines := slices.Collect(strings.Lines(files[name]))
		if lines = slices.DeleteFunc(lines, func(l string) bool { return !strings.Contains(l, "青霉素") }); len(lines) != 1 {
			t.Errorf("%s has %d lines with the allergy", name, len(lines))
		}
	}
	if files["import/histories-1.xlsx"] == "" {
		t.Error("there is no workbook of histories")
	}
}
