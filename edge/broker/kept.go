package broker

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"xiangyi/protocol"
)

// What instruments measured is read from the stream in which the server keeps it, and not by a subscription as MQTT has them.
// There each message has the time at which it came, however long its reader was away; and all that were dealt with are
// forgotten in one write, where acknowledgements cost one each: they share a disk with the records.

// Message is what an instrument published.
type Message struct {
	Topic   string
	Payload []byte
	At      time.Time // when it came
}

const (
	messages = "$MQTT_msgs"  // the stream in which the server keeps messages of QoS 1 and 2
	under    = "$MQTT.msgs." // what their subjects begin with there
	quality  = "Nmqtt-Pub"   // the header that has a message's QoS
	keeper   = "measured"
)

// measured is the subject of what instruments measured.
func (b *Broker) measured() string { return "xiangyi.v1." + string(b.auth.site) + ".*.vitals.>" }

func topicOf(subject string) string {
	return strings.ReplaceAll(strings.TrimPrefix(subject, under), ".", "/")
}

// keepTime is how long the server may take to say that it will.
const keepTime = 20 * time.Second

// keep has the server keep what instruments measure until Read has dealt with it: what nobody waits for it acknowledges and
// drops. Nobody reads by this consumer; it is there so that messages stay. It lives in memory and is made at each start: of
// who read how far nothing lies on the disk that a kill could spoil.
func (b *Broker) keep() error {
	ctx, cancel := context.WithTimeout(context.Background(), keepTime)
	defer cancel()
	// As the server makes it for the first client that ever connects.
	if _, err := b.js.CreateStream(ctx, jetstream.StreamConfig{Name: messages, Subjects: []string{under + ">"}, Storage: jetstream.FileStorage,
		Retention: jetstream.InterestPolicy, Replicas: 1}); err != nil && !errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) {
		return fmt.Errorf("keep: %w", err)
	}
	if _, err := b.js.CreateOrUpdateConsumer(ctx, messages, jetstream.ConsumerConfig{Durable: keeper, FilterSubject: under + b.measured(),
		AckPolicy: jetstream.AckExplicitPolicy, MemoryStorage: true}); err != nil {
		return fmt.Errorf("keep: %w", err)
	}
	return nil
}

// Read hands over what instruments measured, oldest first and many at a time, until the context ends or take fails. What take
// dealt with is forgotten; all else comes again at the next Read. After a kill something may come twice.
func (b *Broker) Read(ctx context.Context, take func(context.Context, Message) error) error {
	ctx, end := context.WithCancelCause(ctx)
	t := newTray(take, end)
	t.work.Go(func() { end(b.each(ctx, t)) })
	t.work.Go(func() { end(b.unkept(ctx, t)) })
	t.work.Go(func() {
		err := b.unreleased(ctx, take)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			b.log.Error("readings of unfinished QoS 2 exchanges stay with the broker until the next start", "err", err)
		}
	})
	t.work.Go(func() {
		for t.moves(ctx) && protocol.Pause(ctx, forgetPause) == nil {
			b.forget(ctx, t.dealtUpTo())
		}
	})
	t.work.Wait()
	b.forget(context.WithoutCancel(ctx), t.dealtUpTo())
	return context.Cause(ctx)
}

// each puts all that is kept on a tray, and what comes.
func (b *Broker) each(ctx context.Context, t *tray) error {
	all, err := b.js.OrderedConsumer(ctx, messages, jetstream.OrderedConsumerConfig{FilterSubjects: []string{under + b.measured()}})
	if err != nil {
		return fmt.Errorf("broker: read: %w", err)
	}
	next, err := all.Messages()
	if err != nil {
		return fmt.Errorf("broker: read: %w", err)
	}
	defer next.Stop()
	defer context.AfterFunc(ctx, next.Stop)() // Next may be waiting for a broker that ran out of disk
	for {
		m, err := next.Next(jetstream.NextContext(ctx))
		if err != nil {
			return fmt.Errorf("broker: read: %w", err)
		}
		about, err := m.Metadata()
		if err != nil {
			return fmt.Errorf("broker: read: %w", err)
		}
		t.put(ctx, Message{topicOf(m.Subject()), m.Data(), about.Timestamp}, about.Sequence.Stream)
	}
}

// unkept puts messages of QoS 0 on a tray, which lie nowhere: who sends those does not ask whether they came.
func (b *Broker) unkept(ctx context.Context, t *tray) error {
	came := make(chan *nats.Msg, atOnce)
	s, err := b.conn.ChanSubscribe(b.measured(), came)
	if err != nil {
		return fmt.Errorf("broker: read: %w", err)
	}
	defer func() { _ = s.Unsubscribe() }() // it fails when the broker is closed
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case m := <-came:
			if m.Header.Get(quality) == "0" {
				t.put(ctx, Message{topicOf(m.Subject), m.Data, time.Now()}, 0)
			}
		}
	}
}

// forgetPause is between two times that the broker forgets: each costs the disk several syncs, however much is forgotten.
// After a kill what was dealt with since comes again, and is known.
const forgetPause = 250 * time.Millisecond

// forgetTime is how long it may take. What is not forgotten comes again, and is known.
const forgetTime = 5 * time.Second

// forget has the broker drop what instruments measured up to a place in its stream.
func (b *Broker) forget(ctx context.Context, upTo uint64) {
	if upTo == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, forgetTime)
	defer cancel()
	stream, err := b.js.Stream(ctx, messages)
	if err == nil {
		err = stream.Purge(ctx, jetstream.WithPurgeSubject(under+b.measured()), jetstream.WithPurgeSequence(upTo+1))
	}
	if err != nil && ctx.Err() == nil {
		b.log.Warn("the broker keeps readings that are on record; they come again and are known", "err", err)
	}
}
