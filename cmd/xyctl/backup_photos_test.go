package main

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/copies"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

func TestProofOfABackupOpensRecordingsAndImages(t *testing.T) {
	keys, quiet := seal.Derived(seal.Secrets{County: [32]byte{1}}), slog.New(slog.DiscardHandler)
	store, err := blobs.Open(blobs.Options{Disk: blobs.NewDisk(), Keys: keys, Rand: rand.Reader, Now: time.Now, Keeps: true, Log: quiet})
	if err != nil {
		t.Fatal(err)
	}
	put := func(text string) string {
		ref, err := store.Put("image/jpeg", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return ref.String()
	}
	w := caretest.New(t, serviceregistry.Services()...)
	segment := consult.CallSegment{Call: "c1", Blob: care.Blob{Ref: put("a call"), Type: "video/webm", Size: 6}, At: w.Now()}
	w.County().Seed(protocol.Ref{Kind: consult.KindCallSegment, ID: segment.ID()}, "p1", &segment)
	study := reports.ImageSet{Report: "r1", Person: "p1", State: reports.ImagesReady, Images: []string{put("a chest")}, At: w.Now()}
	w.County().Seed(protocol.Ref{Kind: reports.KindImages, ID: "r1"}, "p1", &study)

	place := archive.Folder(t.TempDir())
	prove := func(after time.Duration) *album {
		a := &album{from: place, keys: keys, until: w.Now().Add(after)}
		w.County().Look(a.look)
		return a
	}
	if a := prove(time.Minute); a.coming != 2 || a.verdict() != nil {
		t.Errorf("before their round, %d are coming: %v", a.coming, a.verdict())
	}
	if a := prove(2 * comingFor); a.missing != 2 || !errors.Is(a.verdict(), errPhotos) {
		t.Errorf("without copies, %d are missing: %v", a.missing, a.verdict())
	}
	if err := (&copies.Copies{To: place, Blobs: store, Keys: keys, Now: time.Now, Log: quiet}).Round(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	if a := prove(2 * comingFor); a.whole != 2 || a.verdict() != nil {
		t.Errorf("with copies, %d are whole: %v", a.whole, a.verdict())
	}
}
