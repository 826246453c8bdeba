package main

import (
	"bytes"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
)

// captures lists the pattern's first group in the files that match the glob, tests aside.
func captures(t *testing.T, glob, pattern string) (out []string) {
	t.Helper()
	files, err := filepath.Glob("../../" + glob)
	if err != nil {
		t.Fatal(err)
	}
	re := regexp.MustCompile(pattern)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		for _, match := range re.FindAllStringSubmatch(repositoryText(t, strings.TrimPrefix(file, "../../")), -1) {
			out = append(out, match[1])
		}
	}
	if len(out) == 0 {
		t.Fatalf("nothing in %s matches %s", glob, pattern)
	}
	return out
}

// findingCodes reads from the source every code that doctor can print.
func findingCodes(t *testing.T) []string {
	const code = `"([a-z-]*[a-z])"`
	codes := slices.Concat(
		captures(t, "cmd/xyctl/*.go", `\badd\(`+code+`, (?:true|false|\w+ [<>=])`),
		captures(t, "cmd/xyctl/*.go", `\breport\([^,]+, `+code),
		captures(t, "cmd/xyctl/*.go", `\bfinding\{+[^,\n]+, `+code),
		captures(t, "cmd/xyctl/*.go", `\bCode(?::| =) +`+code),
		captures(t, "protocol/care/service/operations/fleet/*.go", `Problem = `+code),
		[]string{string(equipment.BrokerDamaged)},
	)
	for _, fault := range captures(t, "protocol/care/service/operations/equipment/*.go", `Fault = `+code) {
		codes = append(codes, deviceFinding("", "", equipment.Fault(fault)).Code)
	}
	return slices.DeleteFunc(codes, func(c string) bool { return c == string(fleet.NotInstalled) })
}

func TestTheRunbookExplainsEveryFinding(t *testing.T) {
	codes := findingCodes(t)
	explained := repositoryText(t, "docs/"+allFindings, "docs/runbook/devices.md")
	for _, code := range codes {
		if runbookSection(code) == allFindings {
			t.Errorf("%s has no section in runbookSections", code)
		}
		if !regexp.MustCompile("(?m)^\\| [^|]*`" + code + "`").MatchString(explained) {
			t.Errorf("the runbook has no table row for %s", code)
		}
	}
	listed := map[string]bool{}
	notInAnchors := regexp.MustCompile(`[^\pL\pN_ -]`)
	for section, its := range runbookSections {
		page, anchor, _ := strings.Cut(section, "#")
		exists := slices.ContainsFunc(captures(t, "docs/runbook/"+page, `(?m)^#+ (.+)`), func(heading string) bool {
			return strings.ReplaceAll(notInAnchors.ReplaceAllString(strings.ToLower(heading), ""), " ", "-") == anchor
		})
		if !exists {
			t.Errorf("the runbook has no section %s", section)
		}
		for _, code := range its {
			if listed[code] || !slices.Contains(codes, code) {
				t.Errorf("%s is listed twice, or no finding has that code", code)
			}
			listed[code] = true
		}
	}
}

func TestAFindingNamesItsSection(t *testing.T) {
	const want = "runbook/storage.md#磁盘空间不足"
	found := []finding{{Where: "n1", Code: "disk-low"}}
	for _, zh := range []bool{false, true} {
		var text bytes.Buffer
		if err := tell(&text, found, 1, false, zh); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(text.String(), want) || !strings.Contains(text.String(), "disk-low") {
			t.Errorf("no code and section in %s", &text)
		}
	}
	var raw bytes.Buffer
	if err := tell(&raw, found, 1, true, false); err != nil {
		t.Fatal(err)
	}
	var fields map[string]any
	if err := json.Unmarshal(raw.Bytes(), &fields); err != nil {
		t.Fatal(err)
	}
	if fields["runbook"] != want || fields["code"] != "disk-low" || fields["where"] != "n1" {
		t.Errorf("JSON: %s", &raw)
	}
}

func TestARehearsalIsNotToldToConnectAnything(t *testing.T) {
	all := well()[:1]
	n := all[0].node
	n.Peers, n.NoUpdateSigner, n.Alarms.NoSMS = []string{"n1"}, true, true
	n.Comeback = &ledger.Comeback{Awaited: []protocol.Site{"v01"}}
	n.Fleet = &nodeapi.FleetStatus{Troubled: []fleet.Machine{{Name: "v01", Problems: []fleet.Problem{fleet.Silent}}}}
	n.Machine.DiskFree = 10
	codes := func() (out []string) {
		for _, f := range diagnose(all) {
			out = append(out, f.Code)
		}
		return out
	}
	if got, want := codes(), []string{"disk-low", "awaited", "update-signer", "alarm-no-sms", "silent"}; !slices.Equal(got, want) {
		t.Errorf("a live county: %q, want %q", got, want)
	}
	n.Rehearsal = true
	if got, want := codes(), []string{"disk-low", "rehearsal"}; !slices.Equal(got, want) {
		t.Errorf("a rehearsal: %q, want %q", got, want)
	}
}
