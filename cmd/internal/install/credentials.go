package install

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cloud/nodejoin"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Credentials are what all nodes of a county share.
type Credentials struct {
	Secrets []byte `json:"secrets"` // content of secrets.json
	CA      Pair   `json:"ca"`
	// Settings names the keys of the issuing node's configuration, so that a new node can say which it lacks.
	Settings []string `json:"settings,omitempty"`
}

// NewCredentials generates those of a new county.
func NewCredentials(now time.Time) (c Credentials, err error) {
	var s seal.Secrets
	_, _ = rand.Read(s.County[:]) // never fails
	_, _ = rand.Read(s.Site[:])
	if s.Key, err = seal.NewPrivateKey(rand.Reader); err != nil {
		return c, err
	}
	if s.Persons, err = seal.NewPersons(rand.Reader); err != nil {
		return c, err
	}
	if c.Secrets, err = boot.MarshalSecrets(s); err != nil {
		return c, err
	}
	c.CA, err = newCA(now)
	return c, err
}

// ReadCredentials reads those that a node's configuration names. key is nil without a keystore.
func ReadCredentials(config string, key *keystore.Key) (c Credentials, err error) {
	var f NodeConfig
	if err := boot.Look(config, &f); err != nil {
		return c, err
	}
	if f.CAKey == "" {
		return c, fmt.Errorf(`%s has no "caKey": name the private key of tls.ca there`, config)
	}
	var errs [3]error
	c.Secrets, errs[0] = key.ReadFile(f.Secrets)
	c.CA.Cert, errs[1] = os.ReadFile(f.TLS.CA)
	c.CA.Key, errs[2] = key.ReadFile(f.CAKey)
	var settings map[string]any
	err = boot.Look(config, &settings)
	c.Settings = slices.Sorted(maps.Keys(settings))
	return c, errors.Join(append(errs[:], err)...)
}

// DataDir holds a node's records. It holds no key, so it can be emptied.
func (m Machine) DataDir() string { return filepath.Join(m.State, "data") }

// CheckNoRecords protects the keys of records whose configuration was lost from being overwritten.
func (m Machine) CheckNoRecords() error {
	entries, _ := os.ReadDir(m.DataDir()) // usually absent
	interrupted := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() == "RESTORING" })
	if len(entries) > 0 && !interrupted {
		return fmt.Errorf("%s holds records: move all of %s away first, and keep it", m.DataDir(), m.State)
	}
	return nil
}

// WriteKeys stores the credentials with a new certificate for the node, and returns the node's configuration.
// Unless m.KeyFile is empty, no private key reaches the disk in clear.
func (m Machine) WriteKeys(c Credentials, n Node, others []nodejoin.Peer, now time.Time) (map[string]any, error) {
	own, err := newPair(func(_, public any) ([]byte, error) {
		return c.CA.issue(public, n.Name, []string{hostOf(n.Raft), hostOf(n.Announce)}, now)
	})
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(m.State, "keys")
	if err := keepOldKeys(dir, c, now); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	secrets, err := boot.UnmarshalSecrets(c.Secrets)
	if err != nil {
		return nil, err
	}
	settings, key, err := m.newKeystore(secrets)
	if err != nil {
		return nil, err
	}
	writeWith := func(key *keystore.Key, name string, content []byte) string {
		err = errors.Join(err, key.WriteFile(rand.Reader, filepath.Join(dir, name), content))
		return m.ref("keys/" + name)
	}
	public := func(name string, content []byte) string { return writeWith(nil, name, content) }
	private := func(name string, content []byte) string { return writeWith(key, name, content) }
	config := map[string]any{
		"node":     n.Name,
		"dir":      m.ref("data"),
		"raft":     n.Raft,
		"routes":   n.Routes,
		"stations": n.Stations,
		"announce": n.Announce,
		"portal":   n.Portal,
		"ops":      n.Ops,
		"peers":    append(others, nodejoin.Peer{ID: n.Name, Raft: n.Raft, Routes: n.Routes}),
		"secrets":  private("secrets.json", c.Secrets),
		"caKey":    private("ca.key", c.CA.Key),
		"tls": boot.TLSFiles{
			CA:   public("ca.pem", c.CA.Cert),
			Cert: public("node.pem", own.Cert),
			Key:  private("node.key", own.Key),
		},
	}
	if key != nil {
		config["safe"] = settings
	}
	m.GM.addToNode(config, n, public, private)
	public("county.pub", fmt.Appendf(nil, "%x\n", secrets.Key.Public().Marshal()))
	return config, err
}

// newKeystore gives a nil key in a trial.
func (m Machine) newKeystore(county seal.Secrets) (boot.Safe, *keystore.Key, error) {
	if m.KeyFile == "" {
		return boot.Safe{}, nil, nil
	}
	s, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		return boot.Safe{}, nil, err
	}
	section, err := m.lock(s, key, filepath.Join(m.State, "keys", keystoreFile), m.KeyFile, county)
	section.File = m.ref("keys/" + keystoreFile)
	return section, key, err
}

// keepOldKeys moves sealed or differing secrets aside, with their keystore: some backup may open with nothing else.
func keepOldKeys(dir string, c Credentials, now time.Time) error {
	old, err := os.ReadFile(filepath.Join(dir, "secrets.json"))
	if os.IsNotExist(err) || slices.Equal(old, c.Secrets) {
		return nil
	}
	return os.Rename(dir, dir+now.Format(".before-20060102-150405.000"))
}
