package store

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

func TestEmptyLogFilesDoNotStopTheStart(t *testing.T) {
	o := CoreOptions{Dir: t.TempDir(), Small: true, Log: slog.New(slog.DiscardHandler)}
	update := func(f func(*badger.Txn) error) {
		t.Helper()
		e, err := openBadger(o, func(err error) { t.Error(err) })
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(e.db.Update(f), e.close()); err != nil {
			t.Fatal(err)
		}
	}
	update(func(tx *badger.Txn) error { return tx.Set([]byte("kept"), []byte("1")) })
	for _, name := range []string{"00007.mem", "000007.vlog"} {
		if err := os.WriteFile(filepath.Join(o.Dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	update(func(tx *badger.Txn) error {
		_, err := tx.Get([]byte("kept"))
		return err
	})
}
