package broker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

const (
	sessionStream = "$MQTT_sess" // one record for each client identifier
	releaseStream = "$MQTT_out"  // PUBREL packets for subscribers at QoS 2
)

// storedSession is the server's record of an MQTT session. Each subscription above QoS 0 has a consumer.
type storedSession struct {
	Consumers map[string]jetstream.ConsumerConfig `json:"cons"`
	Release   *jetstream.ConsumerConfig           `json:"pubrel"`
}

// restoreSubscriptions makes sessions and consumers agree, which the server takes for granted. A subscription without
// its consumer stays deaf even if the client subscribes again, and a consumer without a session keeps messages for ever.
// It runs after keep, because deleting a consumer drops the messages that no other one wants.
func (b *Broker) restoreSubscriptions() error {
	ctx, cancel := context.WithTimeout(context.Background(), keepTime)
	defer cancel()
	inUse, err := b.restoreSessions(ctx)
	if err != nil {
		return fmt.Errorf("restore sessions: %w", err)
	}
	stream, err := b.js.Stream(ctx, messages)
	if err != nil {
		return fmt.Errorf("list consumers: %w", err)
	}
	consumers := stream.ListConsumers(ctx)
	for c := range consumers.Info() {
		if inUse[c.Name] || !strings.HasPrefix(c.Config.DeliverSubject, "$MQTT.sub.") {
			continue
		}
		if err := stream.DeleteConsumer(ctx, c.Name); err != nil {
			return fmt.Errorf("delete a consumer without a session: %w", err)
		}
	}
	return consumers.Err()
}

// restoreSessions returns the names of the sessions' consumers.
func (b *Broker) restoreSessions(ctx context.Context) (map[string]bool, error) {
	sessions, err := b.js.Stream(ctx, sessionStream)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	inUse := map[string]bool{}
	for next := uint64(1); ; {
		record, err := sessions.GetMsg(ctx, next, jetstream.WithGetMsgSubject(">"))
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return inUse, nil
		}
		if err != nil {
			return nil, err
		}
		next = record.Sequence + 1
		if err := b.restoreSession(ctx, record.Data, inUse); err != nil {
			b.log.Warn("an MQTT session is dropped; its client is told so when it connects", "err", err)
			if err := sessions.DeleteMsg(ctx, record.Sequence); err != nil {
				return nil, err
			}
		}
	}
}

func (b *Broker) restoreSession(ctx context.Context, record []byte, inUse map[string]bool) error {
	var s storedSession
	if err := json.Unmarshal(record, &s); err != nil {
		return err
	}
	if s.Release != nil {
		if err := b.restoreConsumer(ctx, releaseStream, *s.Release); err != nil {
			return err
		}
	}
	for _, c := range s.Consumers {
		if err := b.restoreConsumer(ctx, messages, c); err != nil {
			return err
		}
		inUse[c.Durable] = true
	}
	return nil
}

func (b *Broker) restoreConsumer(ctx context.Context, stream string, c jetstream.ConsumerConfig) error {
	_, err := b.js.PushConsumer(ctx, stream, c.Durable)
	if !errors.Is(err, jetstream.ErrConsumerNotFound) {
		return err
	}
	b.log.Warn("an MQTT subscription had lost its consumer, and is made anew", "consumer", c.Durable)
	_, err = b.js.CreatePushConsumer(ctx, stream, c)
	return err
}
