package install

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"xiangyi/protocol/host/keystore"
)

// GMPort is the usual port of the GM-TLS tunnel.
const GMPort = 4223

// GM is the GM-TLS material of a machine that is being installed. The zero value is none.
type GM struct {
	port  int
	files map[string][]byte // by their key in the section gm
}

// gmFiles have the names that docs/runbook/certificates.md gives them.
var gmFiles = []struct {
	key, pattern                string
	private, nodeOnly, optional bool
}{
	{key: "ca", pattern: "lines.pem"},
	{key: "cert", pattern: "*-gm.pem"},
	{key: "key", pattern: "*-gm.key", private: true},
	{key: "exchangeCert", pattern: "*-ex.pem", nodeOnly: true},
	{key: "exchangeKey", pattern: "*-ex.key", nodeOnly: true, private: true},
	{key: "caKey", pattern: "lines.key", nodeOnly: true, private: true},
	{key: "revoked", pattern: "lines.crl", nodeOnly: true, optional: true},
}

// ReadGM reads the files that a program needs from a directory, which must hold those of only one machine.
func ReadGM(dir string, port int, p Program) (GM, error) {
	if port < 1 || port > 65535 {
		return GM{}, fmt.Errorf("%d is no port", port)
	}
	g, from := GM{port, map[string][]byte{}}, os.DirFS(dir)
	for _, f := range gmFiles {
		names, err := fs.Glob(from, f.pattern)
		if err != nil {
			return GM{}, err
		}
		unneeded := f.nodeOnly && p != Cloud || f.optional && len(names) == 0
		if unneeded {
			continue
		}
		if len(names) != 1 {
			return GM{}, fmt.Errorf("%s must hold one file %s, and has %d", dir, f.pattern, len(names))
		}
		if g.files[f.key], err = fs.ReadFile(from, names[0]); err != nil {
			return GM{}, err
		}
	}
	return g, nil
}

// storeFunc writes a file among the machine's keys, and returns its name for the configuration.
type storeFunc func(name string, content []byte) string

func (g GM) section(public, private storeFunc) map[string]any {
	section := map[string]any{}
	for _, f := range gmFiles {
		content, has := g.files[f.key]
		if !has {
			continue
		}
		store := public
		if f.private {
			store = private
		}
		section[f.key] = store("gm-"+f.key+".pem", content)
	}
	return section
}

// addToNode has the tunnel listen on the interface of the stations' port.
func (g GM) addToNode(config map[string]any, n Node, public, private storeFunc) {
	if g.files == nil {
		return
	}
	section := g.section(public, private)
	section["listen"] = net.JoinHostPort(hostOf(n.Stations), strconv.Itoa(g.port))
	config["gm"] = section
}

// AddStationGM stores m.GM, and adds it to a station's configuration. The station seals the key when it is enrolled.
func (m Machine) AddStationGM(config map[string]any) (err error) {
	if m.GM.files == nil {
		return nil
	}
	store := func(name string, content []byte) string {
		err = errors.Join(err, keystore.Write(filepath.Join(m.State, name), content))
		return m.ref(name)
	}
	section := m.GM.section(store, store)
	section["port"] = m.GM.port
	config["gm"] = section
	return err
}
