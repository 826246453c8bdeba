package export

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/proof"
)

const (
	format = "xiangyi/export/1"

	// ManifestFile is written last.
	ManifestFile = "manifest.json"
	sumsFile     = "SHA256SUMS"
	missingFile  = "missing.jsonl" // it becomes the manifest's list, and does not stay
)

// Manifest says what an export holds.
type Manifest struct {
	Format string `json:"format"`
	Backup Backup `json:"backup"`
	Counts Counts `json:"counts"`
	// Files has SHA256SUMS and every file that it lists, except the photos, recordings and signature volumes.
	Files []File `json:"files"`
}

// Backup is the state that was exported.
type Backup struct {
	Full       string          `json:"full"`
	Increments int             `json:"increments"`
	At         time.Time       `json:"at"`
	Position   protocol.Cursor `json:"position"` // of the last Change
	Head       proof.Head      `json:"head"`     // the newest that the county signed
}

// Counts are the totals of an export.
type Counts struct {
	Changes    int64 `json:"changes"`
	Records    int64 `json:"records"`
	Revisions  int64 `json:"revisions"`
	Resources  int64 `json:"resources"`
	Media      int64 `json:"media"`
	Signatures int64 `json:"signatures"`
	Missing    int64 `json:"missing"`
}

// File describes one file.
type File struct {
	Name    string `json:"name"`
	Bytes   int64  `json:"bytes"`
	Lines   *int64 `json:"lines,omitzero"`   // of a JSON Lines file
	Records *int64 `json:"records,omitzero"` // of a kind's file
	Rows    *int   `json:"rows,omitzero"`    // of a table
	SHA256  string `json:"sha256"`
}

// Missing is something that a record names and that could not be exported.
type Missing struct {
	Record string `json:"record,omitempty"`
	File   string `json:"file,omitempty"`
	Reason string `json:"reason"`
	Detail string `json:"detail,omitempty"`
}

// The reasons of Missing.
const (
	notUploaded   = "not-uploaded"
	notCopied     = "not-copied"
	damaged       = "damaged"
	destroyed     = "destroyed"
	unreadable    = "unreadable"
	noCertificate = "no-certificate"
)

func (e *exporter) writeMissing(m Missing) error {
	e.manifest.Counts.Missing++
	return e.appendJSON(missingFile, &m)
}

// missingList encodes the lines of missingFile as an array, one at a time.
type missingList struct{ io.Reader }

// MarshalJSONTo implements json.MarshalerTo.
func (l missingList) MarshalJSONTo(out *jsontext.Encoder) error {
	if err := out.WriteToken(jsontext.BeginArray); err != nil {
		return err
	}
	lines := bufio.NewScanner(l)
	for lines.Scan() {
		if err := out.WriteValue(lines.Bytes()); err != nil {
			return err
		}
	}
	if err := lines.Err(); err != nil {
		return err
	}
	return out.WriteToken(jsontext.EndArray)
}

func (e *exporter) writeManifest(ctx context.Context, progress *Progress) error {
	missing, err := os.Open(e.path(missingFile))
	if err != nil {
		return err
	}
	defer missing.Close()
	if err := os.Remove(missing.Name()); err != nil {
		return err
	}
	if err := e.writeSums(ctx, progress); err != nil {
		return err
	}
	err = e.writeJSON(ManifestFile, &struct {
		*Manifest
		Missing missingList `json:"missing"`
	}{&e.manifest, missingList{missing}})
	if err != nil {
		return err
	}
	if err := keystore.Sync(e.path(ManifestFile)); err != nil {
		return err
	}
	return keystore.Sync(e.dir)
}

func (o *output) writeJSON(name string, v any) error {
	f, err := o.create(name)
	if err != nil {
		return err
	}
	err = json.MarshalWrite(f, v, jsontext.WithIndent(" "), json.Deterministic(true))
	return errors.Join(err, f.WriteByte('\n'), f.Close())
}

// writeSums reads every file back for its digest, and syncs it.
func (e *exporter) writeSums(ctx context.Context, progress *Progress) error {
	sums, err := e.create(sumsFile)
	if err != nil {
		return err
	}
	done := 0
	err = fs.WalkDir(os.DirFS(e.dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case name == sumsFile:
			return nil
		case entry.IsDir():
			return keystore.Sync(e.path(name))
		}
		progress.set("%d files checked and synced", done)
		done++
		digest, err := e.finishFile(ctx, name)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(sums, "%s  %s\n", digest, name)
		return err
	})
	if err := errors.Join(err, sums.Close()); err != nil {
		return err
	}
	_, err = e.finishFile(ctx, sumsFile)
	return err
}

// finishFile syncs a file and returns its digest. The manifest lists it, unless such files grow in number.
func (e *exporter) finishFile(ctx context.Context, name string) (digest string, _ error) {
	f, err := os.Open(e.path(name))
	if err != nil {
		return "", err
	}
	defer f.Close()
	sum := sha256.New()
	size, err := io.Copy(sum, cancellableFile{f, ctx})
	if err != nil {
		return "", err
	}
	if err := f.Sync(); err != nil {
		return "", err
	}
	described := File{Name: name, Bytes: size, SHA256: hex.EncodeToString(sum.Sum(nil))}
	if lines := e.lines[name]; lines != nil {
		described.Lines = &lines.count
	}
	if kind, isRecords := strings.CutPrefix(name, "records/"); isRecords {
		described.Records = &e.kinds[protocol.Kind(strings.TrimSuffix(kind, ".jsonl"))].records
		e.manifest.Counts.Records += *described.Records
	}
	for i := range e.tables {
		if e.tables[i].File == name {
			described.Rows = &e.tables[i].Rows
		}
	}
	isMedia := strings.HasPrefix(name, "media/") && name != mediaIndex
	if !isMedia && !strings.HasSuffix(name, ".tar") {
		e.manifest.Files = append(e.manifest.Files, described)
	}
	return described.SHA256, nil
}
