package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// near is another node's blobs, by a line in memory.
type near struct{ *blobs.Keeper }

func (n near) Ask(ctx context.Context, request []byte) ([]byte, error) {
	return n.Answer(ctx, request), nil
}

// countedViews counts the reads of a store.
type countedViews struct {
	protocol.Store
	views atomic.Int64
}

func (s *countedViews) View(ctx context.Context, look func(protocol.Reader) error) error {
	s.views.Add(1)
	return s.Store.View(ctx, look)
}

// A node that lost its disk gets all photos again, those of years ago too, and one
// that no node has any more holds up none.
func TestANodeWithoutItsDiskFetchesEveryPhoto(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		services := []care.Service{media.Service(), reports.Service()}
		store := caretest.NewModel(protocol.County, 5, care.Kinds(services), time.Now)
		open := func() *blobs.Store {
			s, err := blobs.Open(blobs.Options{Disk: blobs.NewDisk(), Keys: seal.Derived(seal.Secrets{}), Rand: rand.Reader, Now: time.Now, Log: slog.New(slog.DiscardHandler), Keeps: true})
			if err != nil {
				t.Fatal(err)
			}
			return s
		}
		whole, empty, refs := open(), open(), []blobs.Ref{}
		photo := func(n int, there bool) {
			data := fmt.Appendf(nil, "photo %d", n)
			m, err := blobs.MakeManifest("image/jpeg", data)
			if there {
				refs = append(refs, m.Ref())
				_, perr := whole.Put("image/jpeg", data)
				err = errors.Join(err, perr)
			}
			if err != nil {
				t.Fatal(err)
			}
			taken := attachment.Media{Site: "v01", Blob: care.Blob{Ref: m.Ref().String()}, State: attachment.Held, At: time.Now().AddDate(-n, 0, 0)}
			kind, record := attachment.KindMedia, any(taken)
			if n == 3 {
				kind, record = reports.KindImages, reports.ImageSet{State: reports.ImagesReady, Images: []string{taken.Blob.Ref}, At: taken.At}
			}
			value, err := protocol.Encode(record)
			if err != nil {
				t.Fatal(err)
			}
			_, err = store.Do(t.Context(), protocol.Order{Action: "test.hold", Purpose: "care"}, func(tx protocol.Tx) error {
				_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: tx.NewID()}, Subject: "p1", Value: value})
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		for n := range 5 {
			photo(n, n != 1)
		}
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup
		counted := &countedViews{Store: store}
		run.Go(func() {
			c := couriers{store: counted, blobs: empty, peers: func() []blobs.Line { return []blobs.Line{near{&blobs.Keeper{Store: whole}}} }, now: time.Now, log: slog.New(slog.DiscardHandler)}
			if err := c.older(ctx); !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		})
		all := func(when string) {
			t.Helper()
			synctest.Wait()
			for i, ref := range refs {
				if !empty.Whole(ref) {
					t.Errorf("%s: photo %d is not on the new disk", when, i)
				}
			}
		}
		all("at once")
		walked := counted.views.Load()
		time.Sleep(time.Hour)
		photo(1, true) // the node that has it is back
		time.Sleep(time.Hour)
		all("an hour later")
		if more := counted.views.Load() - walked; more > 0 {
			t.Errorf("the records were read %d more times for one missing photo", more)
		}
		cancel()
		run.Wait()
	})
}
