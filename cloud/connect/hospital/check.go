package hospital

import (
	"context"
	"iter"
	"strings"
	"time"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

// Reading is how the inbox would read a message.
type Reading struct {
	Received
	Ignored  bool
	Mapped   []string // the segments that the profile changed, in the default dialect
	Steps    []Step
	Response string // what it says, if it responds to a message of the county
}

// Step is an action that a message asks for.
type Step struct {
	Action protocol.ActionName `json:"action"`
	Input  any                 `json:"input"`
}

// Check reads one message with the inbox's own readers, as a county without records would. It stores nothing.
func Check(ctx context.Context, raw []byte, profiles *profile.Set, now time.Time) (out Reading) {
	p := profiles.Sender(raw)
	m, err := p.Decode(raw)
	var deeds []deed
	if err != nil {
		m, err = hl7.SalvageHeader(raw), decodeFault(err)
	} else if isResponse(m) {
		return checkResponse(m, p, profiles)
	} else if out.Ignored = p.Ignores(m); !out.Ignored {
		in := NewInbox(InboxConfig{Store: emptyStore{now: now}, Now: func() time.Time { return now }})
		in.checking = true
		mapped := p.Read(m)
		out.Mapped = changedSegments(m, mapped)
		deeds, err = in.readFrom(ctx, mapped, p)
	}
	for _, d := range deeds {
		if input, ok := d.input.(care.Checked); ok {
			if refusal, refused := protocol.AsRefusal(input.Check()); refused && err == nil {
				err = faultOf(refusal)
			}
		}
		if _, failed := protocol.Encode(d.input); failed != nil && err == nil {
			err = wrong(hl7.DataType, "", 0, "内容太长，县里存不下，请分成几份发送")
		}
		if d.name != report.StoreChunk {
			out.Steps = append(out.Steps, Step{d.name, d.input})
		}
	}
	out.Received = outcome(m, err)
	out.Profile = p.Title()
	return out
}

func changedSegments(before, after *hl7.Message) (out []string) {
	segments := func(m hl7.Message) []string {
		m.Charset = hl7.UTF8
		raw, _ := m.Encode() // what was decoded can be encoded
		return strings.Split(string(raw), "\r")
	}
	same := map[string]bool{}
	for _, s := range segments(*before) {
		same[strings.TrimRight(s, "|")] = true
	}
	for _, s := range segments(*after) {
		if s = strings.TrimRight(s, "|"); !same[s] {
			out = append(out, s)
		}
	}
	return out
}

// emptyStore can only be viewed.
type emptyStore struct {
	protocol.Store
	now time.Time
}

func (s emptyStore) View(_ context.Context, look func(protocol.Reader) error) error {
	return look(emptyReader(s.now))
}

type emptyReader time.Time

func (emptyReader) Get(protocol.Ref) (protocol.Record, error) {
	return protocol.Record{}, protocol.ErrNotFound
}
func (emptyReader) Heads(protocol.Ref) ([]protocol.Rev, error)    { return nil, protocol.ErrNotFound }
func (emptyReader) History(protocol.Ref) ([]protocol.Head, error) { return nil, protocol.ErrNotFound }
func (emptyReader) AllAbout(care.ID) ([]protocol.Head, error)     { return nil, nil }
func (r emptyReader) Now() time.Time                              { return time.Time(r) }
func (emptyReader) Site() protocol.Site                           { return protocol.County }
func (emptyReader) PersonID(_, _ string) care.ID                  { return "unknown" }
func (emptyReader) Clock() protocol.ClockState                    { return protocol.ClockState{} }

func (emptyReader) Scan(protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(func(protocol.Record, error) bool) {}
}
