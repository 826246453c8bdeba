package station

import (
	"crypto/rand"
	"log/slog"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

func TestASecondRestoreIsNotJudgedByTheFirstLogsHead(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	check(err)
	s := &Station{Config: Config{Dir: t.TempDir(), Now: time.Now, Log: slog.New(slog.DiscardHandler)}}
	s.heads.county = key.Public()
	s.openClock()
	s.store, err = store.Open(store.Options{Now: time.Now, Ballast: -1, CoreOptions: store.CoreOptions{
		Disk: store.NewDisk(), Site: "v01", Rand: rand.Reader, Small: true, Log: s.Log,
		Keys: seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}), Kinds: []protocol.KindSpec{{Kind: protocol.KindHead}},
	}})
	check(err)
	defer s.store.Close()

	first := protocol.PublishedHead{Head: proof.Head{Log: protocol.LogName(0), Size: 5, At: time.Now()}}
	check(first.Head.Sign(key, rand.Reader))
	order := protocol.Order{Actor: protocol.Actor{ID: "ledger", Role: "system"}, Action: "ledger.head", Purpose: "operations"}
	_, err = s.store.Do(t.Context(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.HeadKind, protocol.Draft{Ref: protocol.HeadRef(0), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &first)
		return err
	})
	check(err)
	check(s.store.BeginAnew(t.Context(), store.Anew{Epoch: 200}))

	check(s.lookAtHead(t.Context()))
	if got := s.heads.state(); got.Size != 5 || got.Broken != "" {
		t.Errorf("a station that knew no head has %+v, want the first log's", got)
	}
	s.heads.newest = proof.Head{Log: protocol.LogName(100), Size: 9}
	check(s.lookAtHead(t.Context()))
	if got := s.heads.state(); got.Size != 9 || got.Broken != "" {
		t.Errorf("a station that knew the second log has %+v, want it unchanged", got)
	}
}
