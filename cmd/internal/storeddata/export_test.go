package storeddata

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestBackupOfEveryReleaseExports(t *testing.T) {
	forEachRelease(t, func(f *fixture) {
		if f.Release == "0.1" {
			f.t.Skip("it had no recovery kit")
		}
		noError(f.t, os.RemoveAll(filepath.Join(f.Dir, "n1")))
		command := []string{"export", "--kit", "recovery.kit", "--backups", "backups", "--out"}
		f.t.Log(f.xyctl(append(command, "out")...))
		f.checkExportedValues()
		f.checkExportedPhotos()
		_, err := f.runbookCommands("sha256sum")
		noError(f.t, err)
		f.checkExportedSignatures()

		if said, _ := f.Xyctl(f.t.Context(), append(command, "backups/out")...); !strings.Contains(said, "inside the backups") {
			f.t.Errorf("an export into the backups says: %s", said)
		}
		noError(f.t, os.RemoveAll(filepath.Join(f.Dir, "backups", "photos")))
		said, err := f.Xyctl(f.t.Context(), append(command, "without-photos")...)
		if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != 1 {
			f.t.Errorf("without photos: %v\n%s", err, said)
		}
	})
}

func exportedLines[T any](f *fixture, name string) (lines []T) {
	text, err := os.ReadFile(filepath.Join(f.Dir, "out", name))
	noError(f.t, err)
	for line := range strings.Lines(string(text)) {
		lines = append(lines, *new(T))
		noError(f.t, json.Unmarshal([]byte(line), &lines[len(lines)-1]))
	}
	return lines
}

// checkExportedValues compares the export with the fingerprints that the release took of its own ledger.
func (f *fixture) checkExportedValues() {
	type revision struct {
		Kind, ID string
		Masked   bool
		Value    json.RawMessage
	}
	exported := map[string]bool{}
	files, err := os.ReadDir(filepath.Join(f.Dir, "out", "records"))
	noError(f.t, err)
	for _, file := range files {
		for _, r := range exportedLines[revision](f, "records/"+file.Name()) {
			sum := sha256.Sum256(fmt.Appendf(nil, "%s\n%s", r.ID, r.Value))
			exported[fmt.Sprintf("%s:%x", r.Kind, sum[:6])] = true
			exported[r.Kind] = exported[r.Kind] || r.Masked
		}
	}
	audit := exportedLines[struct{ Change string }](f, "audit.jsonl")
	for _, entry := range audit {
		exported[entry.Change] = true
	}
	text, err := os.ReadFile(filepath.Join(f.Dir, CountyChanges))
	noError(f.t, err)
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	for i, line := range lines {
		words := strings.Fields(line)
		if i >= len(audit) && words[1] == "engine.progress" { // written at shutdown, after the last backup
			continue
		}
		if !exported[words[0]] {
			f.t.Errorf("the audit log lacks %s", line)
			continue
		}
		for _, write := range words[2:] {
			kind, _, _ := strings.Cut(write, ":")
			if masked := exported[kind]; !masked && !exported[write] {
				f.t.Errorf("%s of %s is lost or altered", write, words[0])
			}
		}
	}
}

func (f *fixture) checkExportedPhotos() {
	files := map[string]string{}
	for _, line := range exportedLines[struct{ Record, File string }](f, "media/index.jsonl") {
		files[line.Record] = line.File
	}
	for _, photo := range f.County.Photos {
		content, err := os.ReadFile(filepath.Join(f.Dir, "out", files["media/"+string(photo.ID)]))
		noError(f.t, err)
		if fmt.Sprintf("%x", sha256.Sum256(content)) != photo.SHA256 {
			f.t.Errorf("photo %s is altered", photo.ID)
		}
	}
}

// runbookCommands runs the runbook's shell block that has a word, in the export.
func (f *fixture) runbookCommands(word string, replacements ...string) (string, error) {
	page, err := os.ReadFile("../../../docs/runbook/export.md")
	noError(f.t, err)
	replacements = append(replacements, "/secure/export", filepath.Join(f.Dir, "out"), "/secure/check", filepath.Join(f.Dir, "check"))
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		if !strings.Contains(block[1], word) {
			continue
		}
		said, err := exec.CommandContext(f.t.Context(), "sh", "-ec", strings.NewReplacer(replacements...).Replace(block[1])).CombinedOutput()
		if err != nil {
			return string(said), fmt.Errorf("%w: %s", err, said)
		}
		return string(said), nil
	}
	return "", fmt.Errorf("no block of the runbook has %q", word)
}

func (f *fixture) checkExportedSignatures() {
	if _, err := exec.LookPath("openssl"); err != nil && os.Getenv("REQUIRE_PEERS") != "1" {
		f.t.Log("signatures are not verified: OpenSSL is not installed")
		return
	}
	var example []string
	for _, signed := range f.County.Signatures {
		example = []string{"prescription.处方记录号", strings.Replace(signed.Record, "/", ".", 1)}
		_, err := f.runbookCommands("tar -x", example...)
		noError(f.t, err)
		said, err := f.runbookCommands("openssl", example...)
		noError(f.t, err)
		for _, want := range []string{"Signature Verified Successfully", "certificate.pem: OK"} {
			if strings.Count(said, want) != signed.Valid {
				f.t.Errorf("%s has %d signatures, and OpenSSL says:\n%s", signed.Record, signed.Valid, said)
			}
		}
	}
	documents, err := filepath.Glob(filepath.Join(f.Dir, "check", example[1], "*", "document.json"))
	noError(f.t, err)
	noError(f.t, os.WriteFile(documents[0], []byte("{}"), 0o600))
	if said, _ := f.runbookCommands("openssl", example...); !strings.Contains(said, "Signature Verification Failure") {
		f.t.Errorf("of an altered document OpenSSL says:\n%s", said)
	}
}
