package web

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/retry"
)

// SignOuts tells the other nodes that accept a cookie which sessions were signed out.
type SignOuts interface {
	End(ctx context.Context, session string) error
	// Ended is asked once a request, and must not wait for the network.
	Ended(ctx context.Context, session string) (bool, error)
}

// signOutWait bounds how long signing out waits for a county without a leader.
const signOutWait = 3 * time.Second

type sharedSignOuts struct {
	SignOuts
	log *slog.Logger
}

// Share makes a sign-out count on every node. It must be called before the first request.
func (s *Sessions) Share(with SignOuts, log *slog.Logger) { s.shared = &sharedSignOuts{with, log} }

// publish tells the other nodes. If the county has no leader, it goes on in the background, so that the browser does
// not wait: this node has ended the session, and the browser has lost its cookie.
func (s *sharedSignOuts) publish(r *http.Request, who Session) {
	if s == nil || who.IsVisitor() {
		return
	}
	ctx := context.WithoutCancel(r.Context())
	if err := s.tell(ctx, who.ID); err != nil {
		s.log.Warn("other nodes are not yet told of a sign-out", "err", err)
		go s.keepTelling(ctx, who)
	}
}

func (s *sharedSignOuts) tell(ctx context.Context, session string) error {
	ctx, cancel := context.WithTimeout(ctx, signOutWait)
	defer cancel()
	return s.End(ctx, session)
}

// keepTelling gives up when no copy of the cookie can be valid any more.
func (s *sharedSignOuts) keepTelling(ctx context.Context, who Session) {
	ctx, cancel := context.WithTimeout(ctx, who.Most)
	defer cancel()
	for try := 0; protocol.Pause(ctx, retry.Delay(time.Second, 10*time.Second, try)) == nil; try++ {
		if err := s.tell(ctx, who.ID); err == nil {
			return
		}
	}
}

// endedElsewhere lets a session go on when the store cannot be read: the request then fails at its own read.
func (s *sharedSignOuts) endedElsewhere(r *http.Request, who Session) bool {
	if s == nil || strings.HasPrefix(r.URL.Path, screen.AssetPrefix) {
		return false
	}
	ended, err := s.Ended(r.Context(), who.ID)
	if err != nil && r.Context().Err() == nil {
		s.log.Warn("sign-outs cannot be read", "err", err)
	}
	return ended
}
