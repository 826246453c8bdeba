package install

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// kitNoteSuffix ends the name of a kitNote, which lies beside the node's mark.
const kitNoteSuffix = ".mark.kit"

// kitNote stays on a node after an export, since the kit itself is taken off site.
type kitNote struct {
	At      time.Time         `json:"at"`
	Digests map[string]string `json:"digests"` // of the kit's parts
}

func kitNotePath(config string) (string, error) {
	var f NodeConfig
	err := boot.Look(config, &f)
	return string(boot.NodeMark(f.Secrets, f.Name)) + ".kit", err
}

func noteKit(config string, k Kit) error {
	path, err := kitNotePath(config)
	if err != nil {
		return err
	}
	digests, err := k.digests()
	if err != nil {
		return err
	}
	return writeJSON(path, kitNote{time.Now(), digests})
}

// digests does not hash the secrets file, whose bytes change with each rewrite.
func (k Kit) digests() (map[string]string, error) {
	secrets, err := boot.UnmarshalSecrets(k.Credentials.Secrets)
	if err != nil {
		return nil, err
	}
	erased := seal.Derived(secrets).Forgotten()
	secrets.Persons = nil
	keys, err := boot.MarshalSecrets(secrets)
	if err != nil {
		return nil, err
	}
	digests := map[string]string{}
	for name, part := range map[string]any{
		"keys":      keys,
		"erasures":  erased,
		"ca":        k.Credentials.CA,
		"addresses": k.Node,
		"settings":  []any{k.Settings, k.Files},
	} {
		raw, err := json.Marshal(part)
		if err != nil {
			return nil, err
		}
		digests[name] = seal.Sum(raw).String()
	}
	return digests, nil
}

// KitChanges says when a kit was last exported on the node with that configuration, and which of its parts would differ
// now. The time is zero if no export is known.
func KitChanges(config string, key *keystore.Key) (exported time.Time, changed []string, err error) {
	path, err := kitNotePath(config)
	if err != nil {
		return exported, nil, err
	}
	var note kitNote
	err = boot.Look(path, &note)
	if errors.Is(err, fs.ErrNotExist) {
		return exported, nil, nil
	}
	if err != nil {
		return exported, nil, err
	}
	k, err := assembleKit(config, key)
	if err != nil {
		return exported, nil, err
	}
	now, err := k.digests()
	maps.DeleteFunc(now, func(name, digest string) bool { return note.Digests[name] == digest })
	return note.At, slices.Sorted(maps.Keys(now)), err
}
