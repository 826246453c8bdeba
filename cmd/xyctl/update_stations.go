package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/internal/version"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// updateStations signs and publishes station programs. A security officer's approval then starts their rollout.
func updateStations(out io.Writer, args []string) error {
	var node, dir, kit, keyFile, certFile string
	var binaries []string
	if err := options("update stations", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		f.StringVar(&dir, "dir", "", "")
		f.StringVar(&kit, "kit", "", "")
		f.StringVar(&keyFile, "key", "", "")
		f.StringVar(&certFile, "cert", "", "")
		f.Func("binary", "", func(path string) error { binaries = append(binaries, path); return nil })
	}); err != nil {
		return err
	}
	signer, err := packageSigner(kit, keyFile, certFile)
	if errors.Is(err, install.ErrNoUpdateKey) {
		return fmt.Errorf("%w\n  use the kit that holds it, or make one with xyctl update key: runbook/upgrade.md#升级密钥", err)
	}
	if err != nil {
		return err
	}
	programs, err := stationPrograms(binaries)
	if err != nil {
		return err
	}
	if node == "" {
		if node, err = localOpsAddress(dir); err != nil {
			return err
		}
	}
	return publishPrograms(out, node, programs, signer)
}

func localOpsAddress(dir string) (string, error) {
	m, err := install.At(dir)
	if err != nil {
		return "", err
	}
	var config install.NodeConfig
	if err := boot.Look(m.Config(install.Cloud), &config); err != nil {
		return "", fmt.Errorf("%w\n  run this on a node, with sudo, --dir or --node", err)
	}
	return config.Ops, nil
}

// stationPrograms reads one program for each architecture. Without a path, it is the one beside xyctl.
func stationPrograms(paths []string) ([]programFile, error) {
	if len(paths) == 0 {
		p, err := programBesideXyctl()
		return []programFile{p}, err
	}
	var out []programFile
	for _, path := range paths {
		p, err := readProgram(path)
		if err != nil {
			return nil, err
		}
		if !p.isStation {
			return nil, fmt.Errorf("%s is not a station program: name bin/station of a release's archive", path)
		}
		if i := slices.IndexFunc(out, func(other programFile) bool { return other.target == p.target }); i >= 0 {
			return nil, fmt.Errorf("%s and %s are both for %s: give one program for each architecture", out[i].path, path, p.target)
		}
		out = append(out, p)
	}
	return out, nil
}

// programBesideXyctl asks the program for its build: upgrading a node from an archive may leave the old one lying there.
func programBesideXyctl() (programFile, error) {
	path, err := stationBesideXyctl()
	if err != nil {
		return programFile{}, err
	}
	p, err := readProgram(path)
	if err != nil {
		return p, err
	}
	if !p.isStation {
		return p, fmt.Errorf("%s is not a station program: name one with --binary", path)
	}
	said, err := exec.Command(path, "--version").Output()
	if err != nil {
		return p, fmt.Errorf("ask %s for its version: %w", path, err)
	}
	if _, build, _ := strings.Cut(strings.TrimSpace(string(said)), " "); build != version.String() {
		return p, fmt.Errorf("%s is %s, and xyctl is %s: name the program to publish with --binary", path, build, version.String())
	}
	p.release = release.VersionOf(version.Release)
	return p, nil
}

func stationBesideXyctl() (string, error) {
	own, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("find the station program: %w", err)
	}
	for _, name := range []string{"station", "xiangyi-station"} { // of an archive, and of a deb or rpm
		path := filepath.Join(filepath.Dir(own), name)
		if _, err := os.Stat(path); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("no station program is in %s: name one with --binary", filepath.Dir(own))
}

func publishPrograms(out io.Writer, node string, programs []programFile, signer seal.Authority) error {
	var catalog fleet.Catalog
	if err := ask(node, nodeapi.UpdatePackagesPath, &catalog); err != nil {
		return fmt.Errorf("ask for the published packages: %w\n  run this as root, after all nodes were upgraded", err)
	}
	switch {
	case holdsAll(catalog.Pending, programs):
		fmt.Fprintln(out, "This is published already, and awaits approval.")
		// Only what was read from the files here is vouched for, not another architecture's pending package.
		printDigests(out, slices.DeleteFunc(catalog.Pending, func(p fleet.Program) bool {
			return !slices.ContainsFunc(programs, func(f programFile) bool { return f.digest == p.Digest })
		}))
		return nil
	case len(catalog.Pending) == 0 && holdsAll(catalog.Current, programs):
		fmt.Fprintln(out, "This is approved already, so nothing was published. The portal's 程序升级 shows each station.")
		if catalog.Paused {
			fmt.Fprintln(out, "The rollout is paused. Resume it there, or retry the stations that rolled back.")
		}
		return nil
	}
	var published []fleet.Program
	for i := range programs {
		p := &programs[i]
		v, err := catalog.NextVersion(p.release)
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "Signing and publishing %s for %s. This takes a minute or two.\n", p.path, p.target)
		raw, err := p.pack(release.About{Version: v, After: release.Zero, Target: p.target}, signer)
		if err != nil {
			return err
		}
		if _, err := postToConsole(node, nodeapi.UpdatePackagesPath, blobs.PackageType, raw); err != nil {
			return fmt.Errorf("publish %s: %w", p.path, err)
		}
		catalog.Published = v
		published = append(published, fleet.Program{Version: v, Target: p.target, Digest: p.digest})
	}
	printDigests(out, published)
	return nil
}

// holdsAll reports whether each program is among some packages.
func holdsAll(packages []fleet.Program, programs []programFile) bool {
	for i := range programs {
		if !slices.ContainsFunc(packages, func(p fleet.Program) bool { return p.Digest == programs[i].digest }) {
			return false
		}
	}
	return true
}

func printDigests(out io.Writer, packages []fleet.Program) {
	fmt.Fprintln(out)
	for _, p := range packages {
		fmt.Fprintf(out, "  %s  %s  %s\n", p.Version, p.Target, release.ShortDigest(p.Digest))
	}
	fmt.Fprintln(out, "\nGive each digest to a security officer, who compares it in the portal's 程序升级 and presses 核准升级包.")
	fmt.Fprintln(out, "The stations are then updated in waves. A failure pauses the rollout and opens a task for the operators.")
}
