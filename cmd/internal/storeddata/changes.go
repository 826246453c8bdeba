package storeddata

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Changes lists all that the running node holds, in the order of its feed. It makes a backup and reads that, since no
// endpoint shows values.
func (in Installation) Changes(ctx context.Context) (all []protocol.Change, err error) {
	at, err := in.Addresses(Node)
	if err != nil {
		return nil, err
	}
	if _, err := in.Xyctl(ctx, "backup", "now", "--node", at.Ops); err != nil {
		return nil, err
	}
	secrets, err := boot.Secrets(filepath.Join(in.Dir, "trust", "county.json"), nil)
	if err != nil {
		return nil, err
	}
	backups := archive.Folder(filepath.Join(in.Dir, "backups"))
	chains, err := ledger.Chains(ctx, backups, "")
	if err != nil {
		return nil, err
	}
	newest, _ := ledger.Choose(chains, secrets.Key.Public())
	backup := ledger.Preview{
		From:  backups,
		Chain: newest,
		Trust: ledger.Trust{Keys: seal.Derived(secrets), County: secrets.Key.Public(), Rand: rand.Reader},
		Kinds: care.Kinds(serviceregistry.Services()),
		Dir:   filepath.Join(in.Dir, "preview"),
		Now:   time.Now().Add(in.Ahead),
	}
	defer os.RemoveAll(backup.Dir)
	err = backup.View(ctx, func(r protocol.Reader) error {
		return r.(*store.Snapshot).EachFeed(0, func(_ protocol.Cursor, c protocol.Change) (bool, error) {
			all = append(all, c)
			return true, nil
		})
	})
	if err != nil {
		return nil, fmt.Errorf("read the backup: %w", err)
	}
	return all, nil
}
