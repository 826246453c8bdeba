package station

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/blobs"
)

// offerSync gives the desk's sync page its state. It runs before the engine is made.
func (s *Station) offerSync() {
	s.contacts.load(filepath.Join(s.Dir, "contacts.json"), s.heardBefore)
	own := fleet.OwnSync(func(l *care.Look) (fleet.SyncState, error) {
		now := l.Now()
		sync, err := s.uplink.Sync(context.Background())
		return fleet.OwnSyncState(sync, s.contacts.history().With(s.onSiteTime(s.uplink.State().Heard), now), now), err
	})
	first := &s.roster[0]
	first.Contributes = append(slices.Clip(first.Contributes), care.HostState[fleet.OwnSync]{Value: own})
}

// waitingPhotos is uplink.Config.Photos. One that this disk lacks will never leave, and so does not wait.
func (s *Station) waitingPhotos(ctx context.Context) (out []uplink.Photo, err error) {
	err = s.store.View(ctx, func(r protocol.Reader) error {
		for f, err := range care.Each(r, media.UploadKind, media.UploadsBySite.Where(string(s.Site), string(attachment.Waiting))) {
			if err != nil {
				return err
			}
			ref, err := blobs.ParseRef(f.Value.Ref)
			if err != nil {
				continue // it names no blob
			}
			if s.blobs.Held(ref) || !s.blobs.Whole(ref) {
				continue
			}
			if m, err := s.blobs.Manifest(ref); err == nil {
				out = append(out, uplink.Photo{Ref: ref, Bytes: m.Length, At: f.Value.At})
			}
		}
		return nil
	})
	return out, err
}

// showSync adds the photos, the time that remains and the link to the sync page to the desk's indicator.
func showSync(shown *screen.Sync, measured fleet.Sync) {
	shown.Page = fleet.SyncPath
	for _, q := range measured.Queues {
		if q.Lane == fleet.Photos {
			shown.Photos = int(q.Count)
		}
	}
	remain, unit := time.Duration(measured.Seconds)*time.Second, time.Minute
	if remain > time.Hour {
		unit = time.Hour
	}
	shown.Remain = remain.Round(unit) // pages round down, which would show 119 minutes as one hour
}

// contacts is when the county answered in the last week. Its file is written only when a span begins, since the time
// of the last answer is saved anyway.
type contacts struct {
	mu    sync.Mutex
	path  string
	spans fleet.History
}

func (c *contacts) load(path string, lastHeard time.Time) {
	c.path = path
	raw, _ := os.ReadFile(path) // without the file, the week is unknown
	if json.Unmarshal(raw, &c.spans) != nil || len(c.spans) == 0 {
		c.spans = nil
		return
	}
	last := &c.spans[len(c.spans)-1]
	last.To = max(last.To, lastHeard.Unix())
}

func (c *contacts) history() fleet.History {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.spans
}

func (c *contacts) note(heard, now time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	before := c.spans
	c.spans = before.With(heard, now)
	if slices.EqualFunc(before, c.spans, func(a, b fleet.Span) bool { return a.From == b.From }) {
		return nil
	}
	raw, err := json.Marshal(c.spans)
	if err != nil {
		return err
	}
	return keystore.Write(c.path, raw)
}
