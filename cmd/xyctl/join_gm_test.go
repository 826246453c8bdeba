package main

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county/loopback"
)

// gmFolder makes a machine's GM-TLS files as the runbook does.
func (in *installation) gmFolder(name, unit string) string {
	dir := "gm-" + name
	in.check(os.CopyFS(filepath.Join(in.root, dir), os.DirFS(filepath.Join(in.root, "ca"))))
	issue := func(suffix string, more ...string) {
		stem := filepath.Join(dir, name+suffix)
		in.xyctl("", 0, "", append([]string{"keys", "new", "--name", name, "--organisation", unit,
			"--ca", "ca/lines.pem", "--ca-key", "ca/lines.key", "--key", stem + ".key", "--cert", stem + ".pem"}, more...)...)
	}
	issue("-gm")
	if unit == "node" {
		issue("-ex", "--exchange")
	}
	return dir
}

func TestANodeAndAStationJoinWithGMTLS(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county of processes")
	}
	in := &installation{T: t, root: t.TempDir(), ports: map[string]int{}}
	var err error
	in.bin, err = programs.Tested(t.Context())
	in.check(err)
	free, err := loopback.Free(1)
	in.check(err)
	_, port, err := net.SplitHostPort(free[0])
	in.check(err)
	in.check(os.Mkdir(filepath.Join(in.root, "ca"), 0o700))
	in.xyctl("", 0, "", "keys", "new", "--name", "lines", "--key", "ca/lines.key", "--cert", "ca/lines.pem")

	printed := in.xyctl("n1", 0, "/setup", "init", "--hospital", "示例县人民医院", "--small", in.base("n1"))
	token := in.xyctl("n1", 0, "xy1.", "token")
	join := append([]string{"join", "--small", "--gm-port", port, in.base("n2")}, strings.Fields(token)...)
	in.xyctl("n2", 2, "must hold one file *-gm.pem", append(join, "--gm", "ca")...)
	in.xyctl("n2", 0, "n2 has joined", append(join, "--gm", in.gmFolder("n2", "node"))...)

	// Only n2 has a tunnel, and the station takes no other way.
	portal := in.address("n1", 0)
	code := in.registerStation(in.signIn(portal, "operator", printed), in.signIn(portal, "security", printed))
	in.xyctl("v01", 0, "fingerprint=", "join", code, "--gm", in.gmFolder("v01", "station"), "--gm-port", port, in.base("v01"))
	in.eventually("the uplink", func() error {
		s, n2 := look(t.Context(), in.address("v01", 2)).station, look(t.Context(), in.address("n2", 1)).node
		if s == nil || !s.Line || n2 == nil || n2.Connected == 0 {
			return errors.New("the station is not connected to n2")
		}
		return nil
	})
	if _, err := os.Stat(filepath.Join(in.root, "v01", "gm-caKey.pem")); err == nil {
		t.Error("the station has the CA's key")
	}
}
