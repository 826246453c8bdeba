package main

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/internal/version"
	"xiangyi/protocol/host/keystore"
)

// diagnostics collects what a vendor needs of this machine. It also works while the program is down.
func diagnostics(out io.Writer, args []string) error {
	var dir, to string
	if err := options("diagnostics", args, func(f *flag.FlagSet) {
		f.StringVar(&dir, "dir", "", "")
		f.StringVar(&to, "out", "", "")
	}); err != nil {
		return err
	}
	if err := need(map[string]string{"out": to}); err != nil {
		return err
	}
	if err := refuseOverwrite(to); err != nil {
		return err
	}
	m, err := install.At(dir)
	if err != nil {
		return err
	}
	programs, err := m.Installed()
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, p := range programs {
		if err := collectDiagnostics(archive, m, p); err != nil {
			return fmt.Errorf("pack the diagnostics: %w", err)
		}
	}
	if err := archive.Close(); err != nil {
		return fmt.Errorf("pack the diagnostics: %w", err)
	}
	if err := keystore.Write(to, packed.Bytes()); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "Wrote %s. It names machines and their addresses: look through it before you send it.\n", to)
	return err
}

// collectDiagnostics notes a failure in the file that it concerns, since a broken machine is what this is for.
func collectDiagnostics(archive *zip.Writer, m install.Machine, p install.Program) error {
	var config map[string]any
	unread := boot.Look(m.Config(p), &config)
	ops, _ := config["ops"].(string)
	for _, part := range []struct {
		name  string
		write func(io.Writer) error
	}{
		{"about.txt", func(w io.Writer) error {
			keys := strings.Join(slices.Sorted(maps.Keys(config)), " ") // values may be passwords
			fmt.Fprintf(w, "xyctl %s\ncollected %s\nconfigured keys: %s\n", version.String(), chinaStamp(time.Now()), keys)
			return unread
		}},
		{"doctor.txt", func(w io.Writer) error { return doctor(w, []string{ops}) }},
		{"status.json", func(w io.Writer) error { return statusJSON(w, survey(context.Background(), []string{ops})) }},
		{"metrics.txt", func(w io.Writer) error { return copyMetrics(w, ops) }},
		{"log.txt", func(w io.Writer) error { return m.RecentLog(p, w) }},
	} {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: string(p) + "/" + part.name, Method: zip.Deflate, Modified: time.Now()})
		if err != nil {
			return err
		}
		if err := part.write(w); err != nil && !errors.Is(err, errIll) {
			fmt.Fprintln(w, "not collected:", err)
		}
	}
	return nil
}

func copyMetrics(to io.Writer, ops string) error {
	client := http.Client{Timeout: patience}
	r, err := client.Get("http://" + ops + "/metrics")
	if err != nil {
		return err
	}
	defer r.Body.Close()
	_, err = io.Copy(to, io.LimitReader(r.Body, mostStatus))
	return err
}
