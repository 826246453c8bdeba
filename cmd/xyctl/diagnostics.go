package main

import (
	"errors"
	"flag"
	"fmt"
	"io"

	"xiangyi/cmd/internal/diagnostics"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/host/keystore"
)

// saveDiagnostics collects what a vendor needs of this machine. It also works while the program is down.
func saveDiagnostics(out io.Writer, args []string) error {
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
	var sources []diagnostics.Source
	for _, p := range programs {
		log := func(w io.Writer) error { return m.RecentLog(p, w) }
		sources = append(sources, diagnostics.Source{Program: string(p), Config: m.Config(p), Doctor: writeFindings, Log: log})
	}
	packed, err := diagnostics.Pack(sources...)
	if err != nil {
		return err
	}
	if err := keystore.Write(to, packed); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "Wrote %s. It names machines and their addresses: look through it before you send it.\n", to)
	return err
}

func writeFindings(w io.Writer, ops string) error {
	if err := doctor(w, []string{ops}); !errors.Is(err, errIll) {
		return err
	}
	return nil
}
