package relay

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
)

const (
	segmentType = "application/vnd.xiangyi.webm-clusters"
	// A segment that is not stored within this many segment lengths stops calls. It is still retried for storeTimeout.
	maxBacklog   = 3
	storeTimeout = 10 * time.Minute
	storeAttempt = 15 * time.Second
)

// record stores a party's segments until it leaves.
func (r *Relay) record(p *party, rec *recorder) {
	ticker := time.NewTicker(r.config.Segment)
	defer ticker.Stop()
	for last := false; !last; {
		select {
		case <-ticker.C:
		case <-p.ctx.Done():
			last = true
		}
		if s, ok := rec.cut(time.Now(), last); ok {
			if err := r.storeWithRetry(p, s); err != nil {
				r.config.Log.Error("a segment of a call recording is lost", "segment", s.ID(), "err", err)
			}
		}
	}
}

func (r *Relay) storeWithRetry(p *party, s segment) error {
	ctx, cancel := context.WithTimeout(r.storing, storeTimeout)
	defer cancel()
	for began := time.Now(); ; {
		err := r.store(ctx, s)
		if err == nil || protocol.Pause(ctx, r.config.Segment/10) != nil {
			return err
		}
		if now := time.Now(); now.Sub(began) > maxBacklog*r.config.Segment {
			r.storeFailed.Store(&now)
			if p.ctx.Err() == nil {
				r.config.Log.Error("a call is stopped because it cannot be recorded", "err", err)
				p.leave()
			}
		}
	}
}

// store makes the media durable before the journal names them.
func (r *Relay) store(ctx context.Context, s segment) error {
	ctx, cancel := context.WithTimeout(ctx, storeAttempt)
	defer cancel()
	ref, err := r.config.Store(segmentType, s.data)
	if err != nil {
		return fmt.Errorf("store media: %w", err)
	}
	s.Blob = care.Blob{Ref: ref, Type: segmentType, Size: int64(len(s.data))}
	input, err := protocol.Encode(&s.CallSegment)
	if err == nil {
		_, err = r.config.Engine.Do(ctx, care.Request{Actor: care.Machine("calls"), Name: consult.SaveSegment, Input: input})
	}
	return err
}
