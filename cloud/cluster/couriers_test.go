package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/media"
	reports "xiangyi/protocol/care/service/report"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// near is another node's blobs, by a line in memory.
type near struct{ *blobs.Keeper }

func (n near) Ask(ctx context.Context, request []byte) ([]byte, error) {
	return n.Answer(ctx, request), nil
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
			taken := media.Media{Site: "v01", Blob: care.Blob{Ref: m.Ref().String()}, State: media.Held, At: time.Now().AddDate(-n, 0, 0)}
			kind, record := media.Kind, any(taken)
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
		run.Go(func() {
			c := couriers{store: store, blobs: empty, peers: func() []blobs.Line { return []blobs.Line{near{&blobs.Keeper{Store: whole}}} }, now: time.Now, log: slog.New(slog.DiscardHandler)}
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
		photo(7, true) // the county heard of it late
		time.Sleep(time.Hour)
		all("an hour later")
		cancel()
		run.Wait()
	})
}
