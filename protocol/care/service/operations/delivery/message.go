package delivery

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// The kinds of the message log. They have no subject, so they stay in the county.
const (
	KindMessage protocol.Kind = "interface-message"
	KindContent protocol.Kind = "interface-content"
)

// The actions by which connectors write the message log.
const (
	LogMessage   protocol.ActionName = "delivery.log"
	LogBatch     protocol.ActionName = "delivery.log-batch"
	StoreContent protocol.ActionName = "delivery.store-content"
)

// ChunkBytes of content fit a record in base64, with room for a Message in the same input.
const ChunkBytes = 32 << 10

// Direction is seen from the county.
type Direction string

// The directions.
const (
	Inbound  Direction = "in"
	Outbound Direction = "out"
)

// Outcome is what became of a message.
type Outcome string

// The outcomes. Only incoming hospital messages have those after Failed.
const (
	Succeeded Outcome = "succeeded"
	Failed    Outcome = "failed"
	Ignored   Outcome = "ignored" // acknowledged and dropped, as its profile says
	Refused   Outcome = "refused" // waits to be replayed or dismissed
	Replaying Outcome = "replaying"
	Dismissed Outcome = "dismissed"
)

// Message is an entry of the log, without its content.
type Message struct {
	System    care.ID       `json:"system"`
	Direction Direction     `json:"direction"`
	Type      string        `json:"type,omitempty"`
	ControlID string        `json:"control,omitempty"`
	Sender    string        `json:"sender,omitempty"`
	Profile   string        `json:"profile,omitempty"`
	Matter    protocol.Kind `json:"matter,omitempty"`
	Outcome   Outcome       `json:"outcome"`
	Reason    string        `json:"reason,omitempty"`  // in words for staff
	Detail    string        `json:"detail,omitempty"`  // the technical error, or the field at fault
	Outline   string        `json:"outline,omitempty"` // the message with its values masked
	At        time.Time     `json:"at"`                // of the first copy
	Millis    int64         `json:"millis,omitzero"`
	Size      int           `json:"size,omitzero"`  // in bytes
	Kept      int           `json:"kept,omitzero"`  // bytes of Size that are stored
	Node      string        `json:"node,omitempty"` // keeps the content for BodyRetention, if the ledger has none
	Copies    int           `json:"copies,omitzero"`
	Replays   int           `json:"replays,omitzero"`
	Held      []care.ID     `json:"held,omitempty"` // the clinicians' worklist entries that its refusal opened
	Rest      protocol.Rest `json:",unknown"`
}

var (
	MessageKind = care.Declare[Message](KindMessage, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{})
	MessagesByDirection = MessageKind.Index(protocol.Index{Name: "direction", Fields: []string{"system", "direction"}, Time: "at"})
	MessagesByOutcome   = MessageKind.Index(protocol.Index{Name: "outcome", Fields: []string{"system", "outcome"}, Time: "at"})
	MessagesByControl   = MessageKind.Index(protocol.Index{Name: "control", Fields: []string{"system", "control"}, Time: "at"})
	AllMessages         = MessageKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Content is a chunk of a message. Only the first has more than Data.
type Content struct {
	Data     []byte        `json:"data,omitempty"`
	Response []byte        `json:"response,omitempty"`
	Person   care.ID       `json:"person,omitempty"`
	About    protocol.Ref  `json:"about,omitzero"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	ContentKind      = care.Declare[Content](KindContent, protocol.ClassHealth, protocol.RetainOperational, care.Kind{})
	ContentsByPerson = ContentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}})
)

// LogInput is the input of LogMessage. Chunks after the first are stored before it.
type LogInput struct {
	ID      care.ID `json:"id"`
	Message Message `json:"message"`
	First   Content `json:"first"`
	Replay  bool    `json:"replay,omitzero"` // the result of a replay, not another copy
}

// BatchInput is the input of LogBatch.
type BatchInput struct {
	Entries []LogInput `json:"entries"`
}

// ChunkInput is the input of StoreContent.
type ChunkInput struct {
	ID   care.ID `json:"id"`
	N    int     `json:"n"`
	Data []byte  `json:"data"`
}

func contentID(id care.ID, n int) care.ID { return care.ID(fmt.Sprint(id, ".", n)) }

func contentRef(id care.ID, n int) protocol.Ref { return ContentKind.Ref(contentID(id, n)) }

func incomplete() error { return protocol.Refuse("bad-mark", "回执的内容不完整") }

func logMessage(d *care.Deed, in LogInput) error {
	m := in.Message
	if !in.ID.Valid() || !m.System.Valid() || outcomeMarks[m.Outcome] == nil {
		return incomplete()
	}
	old, err := Logged(d, in.ID)
	if err != nil {
		return err
	}
	grew := m.Kept > old.Kept
	m.At, m.Kept, m.Copies, m.Replays = cmp.Or(old.At, m.At, d.Now()), max(m.Kept, old.Kept), old.Copies, old.Replays
	m.Held = slices.Compact(sorting.Sorted(slices.Values(append(m.Held, old.Held...))))
	if !in.Replay {
		m.Copies++
	}
	if err := care.Put(d, MessageKind, in.ID, &m); err != nil || m.Kept == 0 {
		return err
	}
	if !grew { // a new mapping may have identified the patient
		first, _, err := care.Read(d, ContentKind, contentID(in.ID, 0))
		if err != nil || first.Person != "" || in.First.Person == "" {
			return err
		}
		in.First.Data = first.Data
	}
	return care.Put(d, ContentKind, contentID(in.ID, 0), &in.First)
}

func logBatch(d *care.Deed, in BatchInput) error {
	for _, entry := range in.Entries {
		if err := logMessage(d, entry); err != nil {
			return err
		}
	}
	return nil
}

func storeContent(d *care.Deed, in ChunkInput) error {
	if !in.ID.Valid() || in.N < 1 || len(in.Data) > ChunkBytes {
		return incomplete()
	}
	return care.Put(d, ContentKind, contentID(in.ID, in.N), &Content{Data: in.Data})
}

// ReadContent joins the chunks that hold the first size bytes of a message.
func ReadContent(r protocol.Reader, id care.ID, size int) (Content, error) {
	whole, _, err := care.Read(r, ContentKind, contentID(id, 0))
	for n := 1; err == nil && n*ChunkBytes < size; n++ {
		var next Content
		next, _, err = care.Read(r, ContentKind, contentID(id, n))
		whole.Data = append(whole.Data, next.Data...)
	}
	return whole, err
}

// MessageInput names a message.
type MessageInput struct {
	Message care.ID `json:"message"`
}

// Logged reads an entry of the log, or gives an empty one. Kept is zero once its destruction has begun.
func Logged(r protocol.Reader, id care.ID) (Message, error) {
	m, err := care.ReadOrNone(r, MessageKind, id)
	if err != nil || m.Kept == 0 {
		return m, err
	}
	if _, err = r.Heads(contentRef(id, 0)); err == nil {
		_, err = r.Heads(contentRef(id, (m.Kept-1)/ChunkBytes))
	}
	if errors.Is(err, protocol.ErrNotFound) {
		m.Kept, err = 0, nil
	}
	return m, err
}

func readMessage(r protocol.Reader, id care.ID) (m Message, err error) {
	if id.Valid() {
		m, err = Logged(r, id)
	}
	if err == nil && m.System == "" {
		err = protocol.Refuse("no-message", "没有找到这一条，请刷新后再看").Offer(consolePath)
	}
	return m, err
}

// WithOutcome finds a system's messages, oldest first.
func WithOutcome(system care.ID, o Outcome) protocol.Query {
	return MessagesByOutcome.Where(string(system), string(o))
}
