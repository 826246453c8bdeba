package hospital

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol/codec/hl7"
)

// Transport carries one message at a time to the hospital and returns its answer. connect.ErrAway means that nothing
// was sent; after any other error the message may have arrived.
type Transport interface {
	Reach(ctx context.Context) error
	Call(ctx context.Context, m *hl7.Message) (*hl7.Message, error)
	Close()
}

// MLLP is the default transport, to c.Addr.
func MLLP(c Config) Transport { return &mllp{newCaller(c)} }

type mllp struct{ line caller }

func (t *mllp) Reach(ctx context.Context) error { return t.line.reach(ctx) }
func (t *mllp) Close()                          { t.line.close() }

func (t *mllp) Call(ctx context.Context, m *hl7.Message) (*hl7.Message, error) {
	return t.line.callMLLP(ctx, m)
}

func newCaller(c Config) caller {
	return caller{addr: c.Addr, tls: c.TLS, timeout: cmp.Or(c.Timeout, 10*time.Second), profiles: c.Profiles, log: c.Log}
}

// call sends a message and returns its answer, both in the default dialect.
func (c *caller) call(ctx context.Context, m *hl7.Message) (*hl7.Message, error) {
	send, p := c.callMLLP, c.receiver(profile.FeedOf(m))
	if c.transport != nil {
		send = c.transport.Call
	}
	answer, err := send(ctx, p.Write(m))
	if err != nil {
		return nil, err
	}
	return p.Read(answer), nil
}

func (c *caller) receiver(feed profile.Feed) *profile.Profile {
	return current(c.profiles, c.log).Receiver(feed)
}

// current picks up a change to the profiles file.
func current(profiles *profile.Set, log *slog.Logger) *profile.Set {
	if err := profiles.Reload(); err != nil {
		log.Error("hospital profiles were not reloaded; the previous ones stay in use", "err", err)
	}
	return profiles
}
