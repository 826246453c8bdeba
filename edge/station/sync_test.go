package station_test

import (
	"testing"
	"time"

	"xiangyi/edge/station"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/replication/blobs"
)

func TestAnOfflineDeskShowsItsOwnBacklog(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := station.Open(config(t, t.TempDir()))
	must(err)
	defer s.Close()
	db, photos, engine := station.Stores(s)
	kept, err := photos.Put("image/jpeg", make([]byte, 5000))
	must(err)
	taken := time.Now().Add(-time.Hour).Truncate(time.Second)
	for _, ref := range []blobs.Ref{kept, {1}} { // the second is not on this disk
		value, err := protocol.Encode(media.Upload{Ref: ref.String(), Site: "v01", State: attachment.Waiting, At: taken})
		must(err)
		_, err = db.Do(t.Context(), protocol.Order{Action: "test.photo", Lane: protocol.Media, Subject: "p1"}, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: media.UploadKind.Ref(tx.NewID()), Subject: "p1", Value: value})
			return err
		})
		must(err)
	}
	shown, err := engine.Show(t.Context(), care.Request{Actor: care.Actor{ID: "d1", Role: care.Doctor}, Name: "fleet.sync"})
	must(err)
	got := shown.(fleet.SyncState)
	if !got.Current || got.Queues[protocol.Media].Count != 2 || got.Photos != 1 || got.Queues[fleet.Photos].Bytes != 5000 {
		t.Errorf("the backlog is %+v", got)
	}
	if !got.Complete.Equal(taken) || !got.Done.IsZero() || !got.Week.Since.IsZero() {
		t.Errorf("the times are %+v", got)
	}
}
