// Package diagnostics packs what a vendor needs of a machine, for xyctl and for a station that the portal asks.
package diagnostics

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/version"
)

// Source is one installed program.
type Source struct {
	Program string // names its folder in the bundle
	Config  string // path of its configuration
	Doctor  func(w io.Writer, ops string) error
	Log     func(io.Writer) error
}

const (
	patience  = 5 * time.Second
	maxAnswer = 16 << 20 // bytes
)

// Pack gives a zip file.
func Pack(sources ...Source) ([]byte, error) {
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, s := range sources {
		if err := s.collect(archive); err != nil {
			return nil, fmt.Errorf("pack the diagnostics: %w", err)
		}
	}
	if err := archive.Close(); err != nil {
		return nil, fmt.Errorf("pack the diagnostics: %w", err)
	}
	return packed.Bytes(), nil
}

// collect notes a failure in the file that it concerns, since a broken machine is what this is for.
func (s Source) collect(archive *zip.Writer) error {
	var config map[string]any
	unread := boot.Look(s.Config, &config)
	ops, _ := config["ops"].(string)
	for _, part := range []struct {
		name  string
		write func(io.Writer) error
	}{
		{"about.txt", func(w io.Writer) error {
			keys := strings.Join(slices.Sorted(maps.Keys(config)), " ") // values may be passwords
			fmt.Fprintf(w, "version %s\ncollected %s\nconfigured keys: %s\n", version.String(), time.Now().Format(time.RFC3339), keys)
			return unread
		}},
		{"doctor.txt", func(w io.Writer) error { return s.Doctor(w, ops) }},
		{"status.json", func(w io.Writer) error { return fetch(w, ops, "/status") }},
		{"metrics.txt", func(w io.Writer) error { return fetch(w, ops, "/metrics") }},
		{"log.txt", s.Log},
	} {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: s.Program + "/" + part.name, Method: zip.Deflate, Modified: time.Now()})
		if err != nil {
			return err
		}
		if err := part.write(w); err != nil {
			fmt.Fprintln(w, "not collected:", err)
		}
	}
	return nil
}

func fetch(to io.Writer, ops, path string) error {
	client := http.Client{Timeout: patience}
	r, err := client.Get("http://" + ops + path)
	if err != nil {
		return err
	}
	defer r.Body.Close()
	_, err = io.Copy(to, io.LimitReader(r.Body, maxAnswer))
	return err
}
