package delivery

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The actions by which staff settle refused messages. The leader replays what they mark.
const (
	Replay    protocol.ActionName = "delivery.replay"
	ReplayAll protocol.ActionName = "delivery.replay-all"
	Dismiss   protocol.ActionName = "delivery.dismiss"
	RetryAll  protocol.ActionName = "delivery.retry-all"
)

// maxBatch records fit one Change.
const maxBatch = 50

// SystemInput names an external system.
type SystemInput struct {
	System care.ID `json:"system"`
}

func (m *Message) replayable() bool {
	return (m.Outcome == Refused || m.Outcome == Dismissed) && m.Kept == m.Size
}

func notRefused() error {
	return protocol.Refuse("not-refused", "这条消息已经处理，或原文没有完整保存").Offer(consolePath)
}

func replay(d *care.Deed, in MessageInput) error {
	m, err := readMessage(d, in.Message)
	if err != nil {
		return err
	}
	if !m.replayable() {
		return notRefused()
	}
	m.Outcome, m.Replays = Replaying, m.Replays+1
	return care.Put(d, MessageKind, in.Message, &m)
}

func replayAll(d *care.Deed, in SystemInput) error {
	// One press replays one batch.
	found, _, err := care.ListWhere(d, MessageKind, WithOutcome(in.System, Refused), maxBatch, "", (*Message).replayable)
	for i := 0; err == nil && i < len(found); i++ {
		err = replay(d, MessageInput{found[i].Ref.ID})
	}
	return err
}

func dismiss(d *care.Deed, in MessageInput) error {
	m, err := readMessage(d, in.Message)
	if err != nil {
		return err
	}
	if m.Outcome != Refused && m.Outcome != Replaying { // a replay that keeps failing would block later ones
		return notRefused()
	}
	m.Outcome = Dismissed
	return care.Put(d, MessageKind, in.Message, &m)
}

// retryAll leaves out deliveries in doubt: each must be checked with the recipient first.
func retryAll(d *care.Deed, in SystemInput) error {
	// One press retries one batch.
	found, _, err := care.First(d, care.DeliveryKind, inState(in.System, care.DeliveryParked), maxBatch)
	for i := 0; err == nil && i < len(found); i++ {
		err = requeue(d, found[i].Ref, found[i].Value)
	}
	return err
}

func inState(system care.ID, state care.DeliveryState) protocol.Query {
	return care.DeliveriesByState.Where(string(system), string(state))
}
