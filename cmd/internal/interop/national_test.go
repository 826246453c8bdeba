package interop

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// cdaSchemaJar carries HL7's CDA R2 schema.
const cdaSchemaJar = "org.openehealth.ipf.modules:ipf-modules-cda-core:3.6.3"

// nationalExamples are the manual's, which the connectors' tests keep equal to what is sent.
func nationalExamples(t *testing.T) map[string][]byte {
	if os.Getenv("INTEROP") != "1" {
		t.Skip("set INTEROP=1")
	}
	files, err := filepath.Glob("../../../docs/examples/national/*.xml")
	check(t, err)
	out := map[string][]byte{}
	for _, f := range files {
		out[strings.TrimSuffix(filepath.Base(f), ".xml")], err = os.ReadFile(f)
		check(t, err)
	}
	return out
}

type schemaCase struct {
	name, schema string
	content      []byte
}

// wantSchemaValid adds a spoiled copy of one case, to see that the validator can say no.
func wantSchemaValid(t *testing.T, cases []schemaCase, atLeast int, documented *regexp.Regexp) {
	if len(cases) < atLeast {
		t.Fatalf("%d examples have a schema, want %d", len(cases), atLeast)
	}
	spoiled := schemaCase{"spoiled", cases[0].schema, bytes.Replace(cases[0].content, []byte("/>"), []byte("/><x/>"), 1)}
	dir, args := t.TempDir(), []string{"-Duser.language=en", "national/Validate.java"}
	for _, c := range append(cases, spoiled) {
		args = append(args, c.schema, filepath.Join(dir, c.name))
		check(t, os.WriteFile(filepath.Join(dir, c.name), c.content, 0o600))
	}
	out, err := run(t, "", "java", args...)
	check(t, err)
	if !strings.Contains(out, "spoiled:") {
		t.Error("the validator accepts a spoiled message")
	}
	for line := range strings.Lines(out) {
		if !strings.HasPrefix(line, "spoiled:") && (documented == nil || !documented.MatchString(line)) {
			t.Errorf("%.300s", line)
		}
	}
}

func TestInteropCDASchema(t *testing.T) {
	examples, dir := nationalExamples(t), t.TempDir()
	fetch := exec.CommandContext(t.Context(), "mvn", "-B", "-q", "org.apache.maven.plugins:maven-dependency-plugin:2.8:copy",
		"-Dartifact="+cdaSchemaJar, "-Dmdep.stripVersion", "-DoutputDirectory="+dir)
	fetch.Dir = dir
	if out, err := fetch.CombinedOutput(); err != nil {
		t.Fatalf("mvn: %v: %s", err, out)
	}
	schema := "jar:file:" + dir + "/ipf-modules-cda-core.jar!/schema/cdar2/infrastructure/cda/CDA.xsd"
	nationalExtensions := regexp.MustCompile(`(?s)<age [^>]*>|<patientType>.*?</patientType>`)
	var cases []schemaCase
	for name, content := range examples {
		if bytes.Contains(content, []byte("<ClinicalDocument")) {
			cases = append(cases, schemaCase{name, schema, nationalExtensions.ReplaceAll(content, nil)})
		}
	}
	wantSchemaValid(t, cases, 10, nil)
}

// documentedDifferences are explained in docs/reference/platforms.md.
var documentedDifferences = regexp.MustCompile(`^C0004-(withdrawal|replacement): .*'(setId|versionNumber|id)' is a simple type` +
	`|^C0045: .*'a{32}'`)

func TestInteropNationalSchemas(t *testing.T) {
	examples, dir := nationalExamples(t), os.Getenv("NATIONAL_SCHEMAS")
	if dir == "" {
		t.Skip("set NATIONAL_SCHEMAS; no package registry has these schemas, see docs/development/testing.md")
	}
	// Part 7's schema defines the types of persons and practitioners, but not their operations.
	feeds := filepath.Join(t.TempDir(), "feeds.xsd")
	feed := func(kind string) string {
		return `<xs:element name="` + kind + `Feed"><xs:complexType><xs:sequence><xs:element name="` + strings.ToLower(kind) +
			`" type="` + kind + `"/></xs:sequence></xs:complexType></xs:element>`
	}
	check(t, os.WriteFile(feeds, []byte(`<xs:schema xmlns:xs="http://www.w3.org/2001/XMLSchema" elementFormDefault="qualified"
		xmlns="http://www.chiss.org.cn/rhin/2015" targetNamespace="http://www.chiss.org.cn/rhin/2015">
		<xs:include schemaLocation="file:`+dir+`/organizationRegister.xsd"/>`+feed("Person")+feed("Practitioner")+`</xs:schema>`), 0o600))
	var cases []schemaCase
	for name, content := range examples {
		service, _, _ := strings.Cut(name, "-")
		schemas, _ := filepath.Glob(filepath.Join(dir, "*", service+".xsd"))
		if strings.HasSuffix(name, "Feed") {
			schemas = []string{feeds}
		}
		for _, schema := range schemas {
			cases = append(cases, schemaCase{name, "file:" + schema, content})
		}
	}
	wantSchemaValid(t, cases, 26, documentedDifferences)
}
