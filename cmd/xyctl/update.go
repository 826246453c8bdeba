package main

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"debug/buildinfo"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"time"

	"xiangyi/cmd/internal/version"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// updatePack makes a signed package away from the nodes: for an update key that is kept off them, or to verify an
// installed program at its start.
func updatePack(out io.Writer, args []string) error {
	var binary, number, after, target, keyFile, certFile, kit, to string
	if err := options("update pack", args, func(f *flag.FlagSet) {
		f.StringVar(&binary, "binary", "", "")
		f.StringVar(&number, "version", "", "")
		f.StringVar(&after, "after", string(release.Zero), "")
		f.StringVar(&target, "target", "", "")
		f.StringVar(&keyFile, "key", "", "")
		f.StringVar(&certFile, "cert", "", "")
		f.StringVar(&kit, "kit", "", "")
		f.StringVar(&to, "out", "", "")
	}); err != nil {
		return err
	}
	if binary == "" {
		return errors.New("--binary is missing")
	}
	if err := need(map[string]string{"out": to}); err != nil {
		return err
	}
	if err := apart(to, binary, kit, keyFile, certFile); err != nil {
		return err
	}
	signer, err := packageSigner(kit, keyFile, certFile)
	if err != nil {
		return err
	}
	p, err := readProgram(binary)
	if err != nil {
		return err
	}
	if !p.isStation {
		fmt.Fprintln(os.Stderr, "warning:", binary, "is not a station program: do not publish this package")
	}
	if p.target != "" && target != "" && p.target != target {
		return fmt.Errorf("%s was built for %s, and --target is %s", binary, p.target, target)
	}
	a := release.About{
		Version: cmp.Or(release.Version(number), release.Max(p.release, "0.0.1")),
		After:   release.Version(after),
		Target:  cmp.Or(p.target, target, runtime.GOOS+"/"+runtime.GOARCH),
	}
	if err := a.Version.Check(); err != nil {
		return err
	}
	if a.After.Check() != nil || a.After.Compare(a.Version) >= 0 {
		return fmt.Errorf("--after must be a version below %s", a.Version)
	}
	raw, err := p.pack(a, signer)
	if err != nil {
		return err
	}
	if err := create(to, raw); err != nil {
		return err
	}
	return describe(out, to, raw, "signed")
}

func packageSigner(kit, keyFile, certFile string) (signer seal.Authority, err error) {
	if kit != "" {
		return kitUpdateKey(kit)
	}
	if keyFile == "" || certFile == "" {
		return signer, errors.New("the update key is missing: give --kit with the recovery kit, or --key and --cert")
	}
	if signer.Key, err = readKey(keyFile); err != nil {
		return signer, err
	}
	if signer.Cert, err = readCertificate(certFile); err != nil {
		return signer, err
	}
	if err := signer.Cert.GoodAt(time.Now()); err != nil {
		return signer, fmt.Errorf("%s: %w: have it renewed before anything is signed", certFile, err)
	}
	return signer, nil
}

// programFile is a file to be packed.
type programFile struct {
	path      string
	content   []byte
	digest    seal.Digest
	isStation bool
	target    string          // empty: it is no Go program
	release   release.Version // release.Zero: unknown, or no version
}

func readProgram(path string) (programFile, error) {
	content, err := readDocument(path)
	if err != nil {
		return programFile{}, err
	}
	p := programFile{path: path, content: content, digest: seal.Sum(content), release: release.Zero}
	info, err := buildinfo.Read(bytes.NewReader(content))
	if err != nil {
		return p, nil
	}
	p.isStation = info.Path == "xiangyi/cmd/station"
	p.target = buildSetting(info, "GOOS") + "/" + buildSetting(info, "GOARCH")
	// A stripped program does not show its release, but one of this commit was released with this xyctl.
	own, _ := debug.ReadBuildInfo()
	if commit := buildSetting(info, "vcs.revision"); commit != "" && commit == buildSetting(own, "vcs.revision") {
		p.release = release.VersionOf(version.Release)
	}
	return p, nil
}

func buildSetting(info *debug.BuildInfo, key string) string {
	if info == nil {
		return ""
	}
	for _, s := range info.Settings {
		if s.Key == key {
			return s.Value
		}
	}
	return ""
}

func (p *programFile) pack(a release.About, signer seal.Authority) ([]byte, error) {
	raw, err := release.Pack(p.content, a, signer.Key, signer.Cert, rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("pack %s: %w", p.path, err)
	}
	if len(raw) > blobs.MaxPackageLength {
		return nil, fmt.Errorf("%w (the package has %d bytes, %d may travel)", release.ErrLarge, len(raw), blobs.MaxPackageLength)
	}
	return raw, nil
}

// updateVerify says whether a station that trusts these signers would take a package; and with --program, whether the program
// that is installed is the one that was signed: a unit asks that before it starts one.
func updateVerify(out io.Writer, args []string) error {
	file, anchors, running, program, target := "", "", "", "", runtime.GOOS+"/"+runtime.GOARCH
	if len(args) > 0 && args[0] != "" && args[0][0] != '-' {
		file, args = args[0], args[1:]
	}
	if err := options("update verify", args, func(f *flag.FlagSet) {
		f.StringVar(&anchors, "anchors", "", "")
		f.StringVar(&running, "running", "", "")
		f.StringVar(&program, "program", "", "")
		f.StringVar(&target, "target", target, "")
	}); err != nil {
		return err
	}
	if file == "" {
		return errors.New("name the package")
	}
	who, err := authorities(anchors, "")
	if err != nil {
		return err
	}
	raw, err := readDocument(file)
	if err != nil {
		return err
	}
	h, _, err := release.Program(raw)
	trusted := "unchecked"
	if err == nil && anchors != "" {
		trusted, err = "yes", h.Trusted(asOf(&h, program != ""), who.roots...)
	}
	if err == nil && program != "" {
		err = installed(program, &h)
	}
	if err == nil && running != "" {
		err = h.About.Follows(release.Version(running), target)
	}
	if err != nil {
		if said := line(out, map[string]any{"ok": false, "reason": err.Error()}); said != nil {
			return said
		}
		return errFalse
	}
	return describe(out, file, raw, trusted)
}

// asOf is when the signer has to have counted: now for what is to be installed. What is installed stays good when their
// certificate ends, or a county would not start again one night.
func asOf(h *release.Head, there bool) time.Time {
	now := time.Now()
	if _, until := h.Signer.Valid(); there && now.After(until) {
		return until.Add(-time.Second)
	}
	return now
}

// installed compares a program on the disk with what was signed.
func installed(program string, h *release.Head) error {
	raw, err := readDocument(program)
	if err == nil && seal.Sum(raw) != h.About.Digest {
		err = fmt.Errorf("%s is not the program that was signed: do not start it, and install the package's again", program)
	}
	return err
}

func describe(out io.Writer, file string, raw []byte, trusted string) error {
	h, _, err := release.ParseHead(raw)
	if err != nil {
		return err
	}
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	return line(out, map[string]any{"ok": true, "package": file, "bytes": info.Size(), "version": h.About.Version, "after": h.About.After,
		"target": h.About.Target, "program": h.About.Size, "digest": h.About.Digest, "signer": h.Signer.Subject(), "trusted": trusted})
}
