package consult

import (
	"cmp"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

const (
	callReviewPeriod = time.Hour
	callSegmentBatch = 500
)

var callReviewers = []care.Role{care.CountyDoctor, care.Supervisor}

// Call is a conversation that was recorded. It outlives its segments.
type Call struct {
	Case care.ID       `json:"case"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var CallKind = care.Declare[Call](KindCall, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

// CallSegment is some seconds of one participant's stream. Blob.Ref is an SM3 digest of the media, which the journal
// thus commits to. The media's key derives from it, so destroying the record makes them unreadable.
type CallSegment struct {
	Call    care.ID   `json:"call"`
	Consent care.ID   `json:"consent"`
	Stream  int       `json:"stream"` // a new one for each connection
	Start   time.Time `json:"start"`  // of the stream
	Seq     int       `json:"seq"`
	Last    bool      `json:"last,omitzero"`
	Blob    care.Blob `json:"blob"`
	At      time.Time `json:"at"` // when it was filed

	// Milliseconds since Start, and the size of the first key frame, as in webm.Part.
	From     int64         `json:"from"`
	To       int64         `json:"to"`
	KeyFrame int64         `json:"keyFrame,omitzero"`
	Width    int64         `json:"width,omitzero"`
	Height   int64         `json:"height,omitzero"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	CallSegmentKind = care.Declare[CallSegment](KindCallSegment, protocol.ClassSensitive, protocol.RetainProcess,
		care.Kind{Decider: care.Supervisor})
	CallSegmentsByCall = CallSegmentKind.Index(protocol.Index{Name: "call", Fields: []string{"call"}, Time: "at"})
	AllCallSegments    = CallSegmentKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// ID names the segment's record.
func (s *CallSegment) ID() care.ID {
	return s.Call + care.ID("."+strconv.Itoa(s.Stream)+"."+strconv.Itoa(s.Seq))
}

// callSegmentAction accepts a closed case too: the last segment is filed after the call has ended.
func callSegmentAction() care.Action {
	return care.Do(careAction(SaveSegment, "保存通话录制片段", care.InCounty, system), func(d *care.Deed, in CallSegment) error {
		consent, err := care.ReadOrNone(d, CallConsentKind, in.Consent)
		if err := cmp.Or(err, in.Blob.Check("blob")); err != nil {
			return err
		}
		c, err := Load(d, consent.Case)
		if err != nil {
			return err
		}
		ref := CallSegmentKind.Ref(in.ID())
		if filed, err := care.Exists(d, ref); filed || err != nil {
			return err
		}
		in.At = d.Now()
		if _, err := care.Write(d, CallSegmentKind, protocol.Draft{Ref: ref, Subject: c.Person}, &in); err != nil {
			return err
		}
		if c.State == consultation.Active { // recording needs two parties, so the doctor's stream is a reply
			byParty := *d
			byParty.Actor = care.Actor{ID: consent.By}
			if err := markAnswered(&byParty, c); err != nil {
				return err
			}
		}
		if known, err := care.Exists(d, CallKind.Ref(in.Call)); known || err != nil {
			return err
		}
		call := Call{Case: c.ID, At: in.Start}
		draft := protocol.Draft{Ref: CallKind.Ref(in.Call), Subject: c.Person}
		if _, err := care.Write(d, CallKind, draft, &call); err != nil {
			return err
		}
		return postEntry(d, c, Entry{Event: true, Label: "通话录音录像", Path: "/consult/recording/" + string(in.Call)})
	})
}

// RecordedBlob is a segment's media and the revision that names it.
type RecordedBlob struct {
	Ref string
	Rev protocol.Rev
	At  time.Time // when it was filed
}

// RecordedBlobs lists a batch of the blobs filed since a time, oldest first, for nodes that replicate them.
func RecordedBlobs(r protocol.Reader, since time.Time) (refs []RecordedBlob, next time.Time, more bool, err error) {
	q := AllCallSegments.Since(since)
	found, more, err := care.First(r, CallSegmentKind, q, callSegmentBatch)
	next = since
	for _, f := range found {
		refs, next = append(refs, RecordedBlob{f.Value.Blob.Ref, f.Head().Rev, f.Value.At}), f.Value.At
	}
	return refs, next, more && next.After(since), err
}

func callReviewID(c *consultation.Case, reviewer care.ID) care.ID {
	return c.ID + "." + reviewer
}

func callReviewAction() care.Action {
	a := careAction("consult.call-review", "调阅通话录音录像", care.InCounty, callReviewers)
	return care.Do(a, func(d *care.Deed, in Explained) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		reason := care.Reason{
			Person: c.Person, By: d.Actor.ID, Role: d.Actor.Role, Why: in.Text, At: d.Now(), Until: d.Now().Add(callReviewPeriod),
		}
		if err := care.Put(d, CallReviewKind, callReviewID(c, d.Actor.ID), &reason); err != nil {
			return err
		}
		return postEntry(d, c, Entry{Event: true, Label: "调阅通话录音录像", Text: in.Text})
	})
}

// ByCall is the input of ShowRecording.
type ByCall struct {
	Call care.ID `json:"call"`
}

// CallRecording is a call as a reviewer sees it.
type CallRecording struct {
	ID      care.ID
	Case    *consultation.Case
	At      time.Time
	Opened  bool // the viewer gave a reason; without one there are no Streams
	Streams []CallStream
}

// Frame implements web.Framed.
func (p CallRecording) Frame(c *screen.Chrome) { c.Back = p.Case.Path() }

// Reason is the field that opens the recording.
func (CallRecording) Reason() screen.Field {
	return screen.Field{Name: "text", Label: "调阅原因", Hint: "原因会写入问诊记录，患者可以看到。一小时内有效。"}
}

// CallStream is what one participant sent over one connection.
type CallStream struct {
	Number   int
	Name     string // empty: the patient or their guardian
	Start    time.Time
	Offset   int64 // milliseconds into the call
	Length   int64 // milliseconds
	Complete bool  // no segment is missing, including the last
	Segments []CallSegment
}

func callRecordingView() care.View {
	v := careView(ShowRecording, care.InCounty, callReviewers)
	v.Reads = 5
	return care.Show(v, func(l *care.Look, in ByCall) (p CallRecording, err error) {
		call, err := care.ReadOrNone(l, CallKind, in.Call)
		if err != nil {
			return p, err
		}
		if p.Case, err = viewCase(l, call.Case); err != nil {
			return p, err
		}
		if err := needOpeningOfMedia(l, p.Case, l.Actor); err != nil {
			return p, err
		}
		reason, err := care.ReadOrNone(l, CallReviewKind, callReviewID(p.Case, l.Actor.ID))
		p.ID, p.At, p.Opened = in.Call, call.At, l.Now().Before(reason.Until)
		if err == nil && p.Opened {
			p.Streams, err = CallStreams(l, in.Call)
		}
		return p, err
	})
}

// CallStreams lists the streams of a call. The caller checks access.
func CallStreams(r protocol.Reader, call care.ID) (out []CallStream, err error) {
	q := CallSegmentsByCall.For(call)
	found, err := care.All(r, CallSegmentKind, q)
	if err != nil {
		return nil, err
	}
	sorting.SortFunc(found, func(a, b care.Found[CallSegment]) int {
		return cmp.Or(a.Value.Stream-b.Value.Stream, a.Value.Seq-b.Value.Seq)
	})
	for i := range found {
		s := found[i].Value
		if i == 0 || s.Stream != found[i-1].Value.Stream {
			consent, _, err := care.Read(r, CallConsentKind, s.Consent)
			if err != nil {
				return nil, err
			}
			staff, err := care.ReadOrNone(r, care.StaffKind, consent.By)
			if err != nil {
				return nil, err
			}
			offset := s.Start.Sub(found[0].Value.Start).Milliseconds()
			out = append(out, CallStream{Number: s.Stream, Name: staff.Name, Start: s.Start, Offset: offset})
		}
		stream := &out[len(out)-1]
		stream.Complete = s.Last && s.Seq == len(stream.Segments)
		stream.Segments, stream.Length = append(stream.Segments, s), max(stream.Length, s.To)
	}
	return out, nil
}
