package install

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const (
	kitFormat   = "xiangyi-recovery-kit/1"
	maxKitEntry = 1 << 20
	// hostsFile lists the names in the node's certificate.
	hostsFile = "xiangyi:hosts"
)

// Kit is everything but the backups that rebuilds a county. It is not encrypted.
type Kit struct {
	Format      string            `json:"format"`
	Credentials Credentials       `json:"credentials"`
	Node        Node              `json:"node"`
	Settings    map[string]any    `json:"settings"` // the rest of the node's configuration
	Files       map[string][]byte `json:"files"`    // that Settings names, by the name used there
	Checksum    string            `json:"checksum"`
}

// machineKeys are the settings that recovery generates or drops.
const machineKeys = "node dir raft routes stations announce portal ops peers join via secrets caKey tls safe"

// ExportKit writes the kit of the node with that configuration.
func ExportKit(config string, key *keystore.Key, to string) error {
	k, err := assembleKit(config, key)
	if err != nil {
		return err
	}
	k.Checksum = k.sum()
	if err := writeJSON(to, k); err != nil {
		return err
	}
	_ = noteKit(config, k) // a node whose disk is full or read-only must still export its keys
	return nil
}

func assembleKit(config string, key *keystore.Key) (k Kit, err error) {
	k = Kit{Format: kitFormat, Files: map[string][]byte{}}
	if k.Credentials, err = ReadCredentials(config, key); err != nil {
		return k, err
	}
	if err := errors.Join(boot.Look(config, &k.Node), boot.Look(config, &k.Settings)); err != nil {
		return k, err
	}
	var node NodeConfig
	if err := boot.Look(config, &node); err != nil {
		return k, err
	}
	cert, err := ReadCertificate(node.TLS.Cert)
	if err != nil {
		return k, err
	}
	k.Files[hostsFile] = []byte(strings.Join(Hosts(cert), " "))
	for name := range strings.FieldsSeq(machineKeys) {
		delete(k.Settings, name)
	}
	rewriteStrings(k.Settings, func(name string) string {
		path := name
		if !filepath.IsAbs(path) {
			path = filepath.Join(filepath.Dir(config), path)
		}
		if isAttachment(path) {
			content, unread := key.ReadFile(path)
			k.Files[name], err = content, errors.Join(err, unread)
		}
		return name
	})
	return k, err
}

// isAttachment reports whether a setting names a key, certificate or profile rather than a directory or program.
func isAttachment(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxKitEntry {
		return false
	}
	content, _ := os.ReadFile(path) // the caller reports an unreadable file
	return !strings.HasPrefix(string(content), "\x7fELF") && !strings.HasPrefix(string(content), "#!/")
}

func (k Kit) sum() string {
	k.Checksum = ""
	raw, _ := json.Marshal(k) // it holds only decoded JSON
	return seal.Sum(raw).String()
}

// ReadKit reads and verifies a kit.
func ReadKit(path string) (k Kit, err error) {
	if _, err := os.Stat(path); err != nil {
		return k, err
	}
	if err := boot.Look(path, &k); errors.Is(err, os.ErrPermission) {
		return k, err
	} else if err != nil {
		return k, fmt.Errorf("%s is damaged or is not a recovery kit: use another copy (%w)", path, err)
	} else if k.Format != kitFormat || k.Checksum != k.sum() {
		return k, fmt.Errorf("%s is damaged or is not a recovery kit: use another copy", path)
	}
	return k, nil
}

// BackupDir is where the kit's node wrote its backups. It is empty for a bucket, and for a path that was relative.
func (k Kit) BackupDir() string {
	backups, _ := k.Settings["backups"].(map[string]any)
	dir, _ := backups["dir"].(string)
	if !filepath.IsAbs(dir) {
		return ""
	}
	return dir
}

// Unpack writes the kit's files beside the keys, and adds its settings to config. The node that the kit came from
// gets back the names in its certificate.
func (k Kit) Unpack(m Machine, config map[string]any) (err error) {
	if config["node"] == k.Node.Name && config["raft"] == k.Node.Raft {
		hosts := strings.Fields(string(k.Files[hostsFile]))
		hosts = slices.DeleteFunc(hosts, func(host string) bool { return checkHost(host) != nil }) // such as a wildcard
		if err := k.Credentials.CA.Renew(filepath.Join(m.State, "keys", "node.pem"), hosts, time.Now()); err != nil {
			return err
		}
	}
	rewriteStrings(k.Settings, func(name string) string {
		content, attached := k.Files[name]
		if !attached {
			return name
		}
		name = fmt.Sprintf("keys/%.8s-%s", seal.Sum([]byte(name)).String(), filepath.Base(name))
		err = errors.Join(err, keystore.Write(filepath.Join(m.State, name), content))
		return m.ref(name)
	})
	for key, value := range k.Settings {
		config[key] = value
	}
	return err
}

// rewriteStrings replaces each string of a decoded JSON value in place.
func rewriteStrings(v any, f func(string) string) any {
	switch v := v.(type) {
	case string:
		return f(v)
	case []any:
		for i := range v {
			v[i] = rewriteStrings(v[i], f)
		}
	case map[string]any:
		for key := range v {
			v[key] = rewriteStrings(v[key], f)
		}
	}
	return v
}
