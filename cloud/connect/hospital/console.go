package hospital

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

// Console is the Journal of the integration console, and replays what staff mark there. It needs a traffic.Recorder
// in the context.
type Console struct{ inbox *Inbox }

// NewConsole takes the configuration of the inbox whose messages it keeps.
func NewConsole(c InboxConfig) Console { return Console{NewInbox(c)} }

// Record implements Journal. Only a refused message has to be stored before it is answered.
func (c Console) Record(ctx context.Context, r Received) error {
	return c.record(ctx, r, false)
}

func (c Console) record(ctx context.Context, r Received, replay bool) error {
	recorder := traffic.From(ctx)
	if recorder == nil {
		return errors.New("no traffic recorder")
	}
	e := entryOf(&r)
	e.Replay = replay
	var old delivery.Message
	err := connect.View(ctx, c.inbox.Store, c.inbox.Engine, func(rd protocol.Reader) (err error) {
		if old, err = care.ReadOrNone(rd, delivery.MessageKind, e.ID(rd)); err == nil {
			e.Content.Person, err = residentOf(rd, r.read)
		}
		return err
	})
	if err != nil {
		return err
	}
	if e.Outcome == delivery.Succeeded && old.Outcome != delivery.Succeeded {
		for _, held := range old.Held {
			closing := deed{name: report.CloseRefusal, input: report.CloseRefusalInput{Held: held}}
			if err := c.inbox.do(ctx, closing, ""); err != nil && !errors.As(err, new(*fault)) {
				return err
			}
		}
	}
	if e.Outcome == delivery.Refused || old.Kept > 0 {
		return recorder.Commit(ctx, e)
	}
	if e.Outcome == delivery.Ignored || e.Content.Person == "" && r.read.First("PID") != nil {
		e.Content.Data = nil // a hospital's feeds also cover patients who are not the county's
	}
	recorder.Add(e)
	return nil
}

// maxHeld worklist entries are remembered for a message; any more are closed by hand.
const maxHeld = 20

func entryOf(r *Received) traffic.Entry {
	e := traffic.Entry{Key: keyOf("", r.Raw), Content: delivery.Content{Data: r.Raw}}
	e.Message = delivery.Message{
		System: care.Hospital, Direction: delivery.Inbound, Outcome: delivery.Succeeded,
		Type: r.Type, ControlID: r.ControlID, Sender: r.Sender, Profile: r.Profile, Held: r.held[:min(len(r.held), maxHeld)],
	}
	switch {
	case r.Code != hl7.Accepted:
		e.Outcome, e.Reason, e.Outline = delivery.Refused, r.Problem.Text, outline(r.Raw)
		if e.Detail = fmt.Sprintf("%s %d %s", r.Code, r.Problem.Code, r.Problem.Segment); r.Problem.Field > 0 {
			e.Detail += fmt.Sprint("-", r.Problem.Field)
		}
	case r.read == nil:
		e.Outcome = delivery.Ignored
	default:
		e.Reason = string(r.NotFiled)
	}
	return e
}

// residentOf is the registered resident whom a message's only PID names, if any.
func residentOf(r protocol.Reader, m *hl7.Message) (care.ID, error) {
	var named diagnosticreport.Incoming
	if m == nil || len(m.All("PID")) != 1 || (&group{pid: m.First("PID")}).whose(&named) != nil {
		return "", nil
	}
	if named.Person == "" {
		var err error
		if named.Person, err = care.HolderOf(r, care.Document{Type: named.Document.Type, Number: named.Document.Number}); err != nil {
			return "", err
		}
	}
	if known, err := care.Exists(r, care.ResidentKind.Ref(named.Person)); !known {
		return "", err
	}
	return named.Person, nil
}

// Run replays marked messages, and reports an invalid profiles file, until the context ends. It runs on the leader.
func (c Console) Run(ctx context.Context) {
	var last protocol.Cursor
	var due time.Duration
	for connect.Await(ctx, c.inbox.Store, last, time.Second, due) == nil {
		last, due = c.inbox.Store.Last(), connect.MaxWait
		if c.inbox.Profiles != nil {
			due = 0 // an edit of the file is in no feed
			reportJob(ctx, "profiles", "映射文件有错误，仍在使用修改前的映射", current(c.inbox.Profiles, c.inbox.Log).Problem())
		}
		if err := c.replayMarked(ctx); err != nil && ctx.Err() == nil {
			c.inbox.Log.Warn("a replay will be tried again", "err", err)
			due = 0
		}
	}
}

// replayMarked keeps the order of arrival.
func (c Console) replayMarked(ctx context.Context) error {
	var marked []care.Found[delivery.Message]
	err := connect.View(ctx, c.inbox.Store, c.inbox.Engine, func(r protocol.Reader) (err error) {
		marked, err = care.All(r, delivery.MessageKind, delivery.WithOutcome(care.Hospital, delivery.Replaying))
		return err
	})
	for i := 0; err == nil && i < len(marked); i++ {
		err = c.replay(ctx, marked[i].Ref.ID, &marked[i].Value)
	}
	return err
}

func (c Console) replay(ctx context.Context, id care.ID, m *delivery.Message) error {
	var content delivery.Content
	if err := connect.View(ctx, c.inbox.Store, c.inbox.Engine, func(r protocol.Reader) (err error) {
		content, err = delivery.ReadContent(r, id, m.Kept)
		return err
	}); err != nil {
		return err
	}
	r := c.inbox.Replay(ctx, content.Data, fmt.Sprint(m.Replays))
	if r.Code == hl7.Rejected {
		return errors.New("the message could not be committed")
	}
	return c.record(ctx, r, true)
}

// reportJob shows in the console that a background job fails, or no longer does.
func reportJob(ctx context.Context, job care.ID, reason string, err error) {
	if err != nil {
		err = &connect.Failure{Err: err, Reason: reason}
	}
	traffic.Report(ctx, delivery.Queue{ID: care.Hospital + "." + job, System: care.Hospital}, err)
}

// noteUnread logs a connection or frame that was refused before any message could be read.
func noteUnread(ctx context.Context, reason, detail string) {
	traffic.Note(ctx, traffic.Entry{Message: delivery.Message{
		System: care.Hospital, Direction: delivery.Inbound, Outcome: delivery.Failed, Type: "MLLP", Reason: reason, Detail: detail,
	}})
}
