package replication

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// Weigh estimates the bytes in which a line's unsent Changes will travel, and gives the time of the first. Changes
// differ a hundredfold in size and in how well they compress, so it packs samples from all along the backlog. It may
// be called while the Sender runs.
func (s *Sender) Weigh(l store.Line) (bytes uint64, oldest time.Time, err error) {
	const samples, sampleCount = 8, 64
	stride := max((l.Tail-l.Held+samples-1)/samples, sampleCount)
	for after := l.Held; after < l.Tail; after += stride {
		count := min(stride, l.Tail-after)
		piece, err := s.Journal.JournalOf(l.Incarnation, l.Lane, after, int(min(count, sampleCount)), protocol.MaxFrameBytes/2)
		if err != nil {
			return 0, oldest, fmt.Errorf("weigh lane %d: %w", l.Lane, err)
		}
		if len(piece.Changes) == 0 {
			return 0, oldest, fmt.Errorf("weigh lane %d: the journal has nothing after %d", l.Lane, after)
		}
		written := piece.Changes[0].HLC.Time()
		if after == l.Held {
			oldest = written
		}
		how := frame.Packing{Dictionary: s.dictionary(), Last: piece.Last}
		f, err := frame.Pack(s.Keys, s.Rand, lineDay(s.Keys.Box(), written), how, piece.Prev, piece.Changes)
		if err != nil {
			return 0, oldest, fmt.Errorf("weigh lane %d: %w", l.Lane, err)
		}
		bytes += uint64(len(protocol.AppendFrame(nil, &f))) * uint64(count) / uint64(len(piece.Changes))
	}
	return bytes, oldest, nil
}
