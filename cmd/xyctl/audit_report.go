package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"net/url"
	"os"
	"strings"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care/service/oversight/compliance"
)

// auditReport fetches the file of a span of time, in an auditor's name.
func auditReport(out io.Writer, args []string) error {
	var o operator
	var from, to, file string
	if err := options("audit report", args, func(f *flag.FlagSet) {
		o.flags(f, "portal")
		f.StringVar(&from, "from", "", "")
		f.StringVar(&to, "to", "", "")
		f.StringVar(&file, "out", "", "")
	}); err != nil {
		return err
	}
	if file == "" {
		return errors.New("--out is missing: the file to write, such as audit-2030.zip")
	}
	var made nodeapi.Audited
	if err := o.post(nodeapi.CompliancePath, url.Values{"from": {from}, "to": {to}}, &made); err != nil {
		return err
	}
	if err := os.WriteFile(file, made.File, 0o600); err != nil {
		return err
	}
	_, err := fmt.Fprintf(out, "%s holds %s to %s; xyctl audit check says whether it is as the county signed it.\n", file, from, to)
	return err
}

// auditCheck says whether such a file is as the county signed it.
func auditCheck(out io.Writer, args []string) error {
	var file, keyFile string
	if err := options("audit check", args, func(f *flag.FlagSet) {
		f.StringVar(&file, "in", "", "")
		f.StringVar(&keyFile, "key", "", "")
	}); err != nil {
		return err
	}
	if file == "" || keyFile == "" {
		return errors.New("--in (a file of xyctl audit report) and --key (the county's public key) are needed")
	}
	key, err := boot.PublicKey(keyFile)
	if err != nil {
		return err
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	about, err := compliance.CheckFile(data, key)
	said := map[string]any{"file": file, "ok": true, "about": strings.Split(strings.TrimSpace(about), "\n")}
	if err != nil {
		delete(said, "about")
	}
	return judged(out, said, err)
}
