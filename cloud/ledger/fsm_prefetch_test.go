package ledger

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/hashicorp/raft"

	"xiangyi/protocol"
)

func TestOnlyABacklogIsStoredUncompressed(t *testing.T) {
	t.Parallel()
	text := strings.Repeat("east ", 400)
	for name, tc := range map[string]struct {
		frames, changes int
		compressed      bool
	}{
		"twenty visits at once":   {20, 10, true},
		"one station's backlog":   {1, 64, false},
		"many stations' backlogs": {64, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 1, nil)
			var logs []*raft.Log
			for i := range tc.frames {
				v := c.village(protocol.Site(fmt.Sprintf("v%03d", i)), 7)
				for range tc.changes {
					v.note(protocol.Clinical, text)
				}
				data := command(frameCommand, v.frame(protocol.Clinical, 1, tc.changes))
				logs = append(logs, &raft.Log{Index: uint64(i) + 1, Type: raft.LogCommand, Data: data})
			}
			node := c.bareOf(filepath.Join(c.dir, "node"), func(string) {}, true)
			defer node.end()
			node.begin(logs)
			node.take(logs...)

			h, err := node.shelf.take()
			if err != nil {
				t.Fatal(err)
			}
			defer h.give()
			txn := h.BeginCopy()
			defer txn.Discard()
			revisions := txn.NewIterator(badger.IteratorOptions{Prefix: []byte("r")})
			defer revisions.Close()
			stored := 0
			for revisions.Rewind(); revisions.Valid(); revisions.Next() {
				stored++
				if size := int(revisions.Item().ValueSize()); size < len(text) != tc.compressed {
					t.Fatalf("a text of %d bytes is stored in %d", len(text), size)
				}
			}
			if stored != tc.frames*tc.changes {
				t.Errorf("%d revisions are stored", stored)
			}
		})
	}
}
