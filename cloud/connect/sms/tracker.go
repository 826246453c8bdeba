package sms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/codec/idnumber"
)

const (
	reportDeadline = 72 * time.Hour // carriers keep trying a phone for up to three days
	pollInterval   = 5 * time.Second
	lookupInterval = 100 * time.Millisecond
	maxTracked     = 10_000 // the oldest accepted messages; later ones wait their turn
)

// Tracker moves accepted messages on by their delivery reports. It runs on the leader and polls by phone number,
// because pushed reports are unsigned and queued ones are handed out only once.
type Tracker struct {
	Gateway *Gateway
	Engine  *care.Engine
	Store   protocol.Store
	Now     func() time.Time
	Log     *slog.Logger

	due map[protocol.Ref]time.Time
}

// Run collects reports until the context ends.
func (t *Tracker) Run(ctx context.Context) {
	for ctx.Err() == nil {
		last, due := t.Store.Last(), connect.MaxWait
		if err := t.Poll(ctx); err != nil && ctx.Err() == nil {
			t.Log.Warn("cannot collect SMS delivery reports", "err", err)
			due = 0
		}
		for _, at := range t.due {
			due = min(due, at.Sub(t.Now()))
		}
		_ = connect.Await(ctx, t.Store, last, pollInterval, due) // the loop's condition says when to end
	}
}

// Poll looks up each message that is due, and returns the last error. The wait between two lookups is half the
// message's age, and an hour at most.
func (t *Tracker) Poll(ctx context.Context) error {
	var accepted []care.Found[care.Delivery]
	err := connect.View(ctx, t.Store, t.Engine, func(r protocol.Reader) (err error) {
		// Later ones wait their turn.
		accepted, _, err = care.First(r, care.DeliveryKind, care.DeliveriesByState.Where(string(care.Messenger), string(delivery.Accepted)), maxTracked)
		return err
	})
	due := make(map[protocol.Ref]time.Time, len(accepted))
	for _, f := range accepted {
		now := t.Now()
		if due[f.Ref] = t.due[f.Ref]; now.Before(due[f.Ref]) || ctx.Err() != nil {
			continue
		}
		due[f.Ref] = now.Add(min(now.Sub(f.Value.At)/2, time.Hour))
		if problem := t.update(ctx, f.Value, f.Head().Subject); problem != nil {
			err = problem
		}
		protocol.Pause(ctx, lookupInterval)
	}
	t.due = due
	return err
}

func (t *Tracker) update(ctx context.Context, d care.Delivery, person care.ID) error {
	m := delivery.Mark{To: d.To, Source: d.Source, About: d.About, Person: person, Foreign: d.Foreign}
	switch found, err := t.lookup(ctx, d, person); {
	case found.state == delivered:
		m.State = care.DeliveryAcknowledged
	case found.state == failed:
		m.State, m.Reason = care.DeliveryParked, fmt.Sprintf("短信没有送到手机，状态码 %.40s。请电话联系本人", found.code)
	case t.Now().Sub(d.At) > reportDeadline:
		m.State, m.Reason = care.DeliveryInDoubt, "短信平台已受理，但 72 小时内没有送达报告"
	default:
		return err
	}
	input, err := protocol.Encode(m)
	if err == nil {
		_, err = t.Engine.Do(ctx, care.Request{Actor: care.Machine(care.Messenger), Name: delivery.Record, Input: input})
	}
	return err
}

func (t *Tracker) lookup(ctx context.Context, d care.Delivery, person care.ID) (report, error) {
	var p care.Person
	var n care.Notice
	err := connect.View(ctx, t.Store, t.Engine, func(r protocol.Reader) (err error) {
		if n, err = care.ReadOrNone(r, care.NoticeKind, d.About.ID); err != nil {
			return err
		}
		if p, err = recipient(r, person); errors.Is(err, protocol.ErrNotFound) {
			err = nil
		}
		return errors.Join(err, care.MayGive(r, care.Messenger))
	})
	phone, invalid := idnumber.ParsePhone(cmp.Or(n.Phone, p.Phone))
	if err != nil || invalid != nil {
		return report{}, err
	}
	return t.Gateway.provider.find(ctx, submission{tag: tag(d.Source, d.Tries), phone: string(phone)}, d.Foreign, d.At)
}
