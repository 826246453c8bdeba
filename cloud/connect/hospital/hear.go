package hospital

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/seal"
)

// fault is why a message can never be taken as it is: AE. Its text tells people
// at the hospital what to do, and holds no personal data.
type fault struct{ hl7.Problem }

func (f *fault) Error() string {
	return fmt.Sprintf("message refused: %d at %s-%d", f.Code, f.Segment, f.Field)
}

// wrong makes a fault of a field; 0 is the segment as a whole.
func wrong(code hl7.ErrorCode, segment string, field int, text string) *fault {
	f := &fault{hl7.Problem{Code: code, Segment: segment, Field: field, Text: text}}
	if segment != "" {
		f.Nth = 1
	}
	return f
}

// deed is one action that a message asks for.
type deed struct {
	name  protocol.ActionName
	input any
	fine  protocol.Code // of a booking or slot: a refusal with this code says that nothing is left to do
}

// maxAckText is the length of MSA-3.
const maxAckText = 80

// maxBatch bounds the messages of one frame.
const maxBatch = 500

// hear acts on a frame and gives the answers: one, or two where the sender wants receipt and result apart. A batch is
// answered like its first message that was not accepted, or not filed whole, or else like its first.
func (in *Inbox) hear(ctx context.Context, frame []byte) (answers []*hl7.Message) {
	batch := hl7.SplitBatch(frame)
	if len(batch) > maxBatch {
		return []*hl7.Message{in.unreadable(ctx, frame, &hl7.Error{Kind: hl7.TooLarge})}
	}
	failed := false
	for _, raw := range batch {
		own := in.hearOne(ctx, raw)
		if len(own) == 0 {
			continue
		}
		switch code := ackCode(own[0]); {
		case code == hl7.Rejected || code == hl7.CommitRejected:
			return own // all of it comes again
		case answers == nil, !failed && !code.OK(), !failed && remarks(own[0]) && !remarks(answers[0]):
			answers, failed = own, !code.OK()
		}
	}
	return answers
}

// answers puts a verdict into the mode that the sender speaks.
func (in *Inbox) answers(m *hl7.Message, code hl7.AckCode, problems []hl7.Problem) []*hl7.Message {
	var out []*hl7.Message
	if m.WantsCommit(code.OK()) {
		out = append(out, in.answer(m, commits[code], problems))
	}
	if m.WantsAnswer(code.OK()) {
		out = append(out, in.answer(m, code, problems))
	}
	return out
}

var commits = map[hl7.AckCode]hl7.AckCode{
	hl7.Accepted: hl7.CommitAccepted, hl7.Failed: hl7.CommitFailed, hl7.Rejected: hl7.CommitRejected,
}

// answer puts the words into MSA-3 too: ERR has no place for them before 2.5.
func (in *Inbox) answer(m *hl7.Message, code hl7.AckCode, problems []hl7.Problem) *hl7.Message {
	out := hl7.Ack(m, code, in.controlID(), in.Now(), problems...)
	if len(problems) > 0 {
		out.First("MSA").Set(3, hl7.Text(hl7.Clip(problems[0].Text, maxAckText)))
	}
	return out
}

func (in *Inbox) controlID() string {
	d := seal.Sum([]byte("answer"), binaryOf(in.said.Add(1)), binaryOf(uint64(in.Now().UnixNano())))
	return "XY" + d.String()[:18]
}

// act does what a message asks for, all of it committed when it returns nil. A fault is on record for staff before it
// is returned.
func (in *Inbox) act(ctx context.Context, m *hl7.Message, p *profile.Profile, key string) error {
	reading, done := context.WithTimeout(ctx, patience)
	defer done()
	deeds, err := in.readFrom(reading, m, p)
	var f *fault
	if err != nil && !errors.As(err, &f) && !isOfNobody(err) {
		return err
	}
	if f != nil && len(deeds) == 0 && !isOfNobody(err) {
		deeds = wholeRefusal(m, f)
	}
	return gravest(in.run(ctx, m, deeds, key), err, unreadSegments(m, deeds))
}

// run commits the actions of a message. It goes on after one that is refused, and returns the first such fault.
func (in *Inbox) run(ctx context.Context, m *hl7.Message, deeds []deed, message string) (first error) {
	var ofNobody error
	for n := 0; n < len(deeds); n++ {
		d := deeds[n]
		err := in.do(ctx, d, keyOf("in:", []byte(message), []byte(d.name), binaryOf(uint64(n))))
		var f *fault
		if err == nil {
			continue
		}
		if isOfNobody(err) {
			ofNobody = gravest(ofNobody, err)
			continue
		}
		if !errors.As(err, &f) {
			return err
		}
		if r, ok := d.input.(*diagnosticreport.Incoming); ok {
			deeds = slices.Insert(deeds, n+1, refusal(m, r, f))
		} else if d.name != report.NoteRefusal && first == nil {
			deeds = append(deeds, wholeRefusal(m, f)...)
		}
		first = cmp.Or(first, err)
	}
	return cmp.Or(first, ofNobody)
}

func faultOf(r *protocol.Refusal) *fault {
	return wrong(hl7.DataType, "", 0, fmt.Sprintf(r.Words, r.Args...))
}

// readFrom checks the header of a translated message and turns it into actions.
func (in *Inbox) readFrom(ctx context.Context, m *hl7.Message, p *profile.Profile) ([]deed, error) {
	switch processing := code(m.First("MSH"), 11); {
	case m.ControlID() == "":
		return nil, wrong(hl7.RequiredFieldMissing, "MSH", 10, "缺少消息编号 MSH-10")
	case processing != "" && processing != "P":
		return nil, wrong(hl7.UnsupportedProcessingID, "MSH", 11, "这里只收正式消息（MSH-11 为 P），测试消息不保存")
	}
	deeds, err := in.readByType(ctx, m, p)
	if err != nil && len(deeds) == 0 {
		return nil, err
	}
	readsAllergies := func(d deed) bool { return slices.Contains(d.segmentsRead(), "AL1") }
	if slices.ContainsFunc(deeds, readsAllergies) {
		return deeds, err
	}
	allergies, unidentified := allergiesByPatient(m)
	return append(deeds, allergies...), gravest(err, unidentified)
}

func (in *Inbox) readByType(ctx context.Context, m *hl7.Message, p *profile.Profile) ([]deed, error) {
	switch kind, event := m.Type(); kind {
	case "SIU":
		return in.scheduling(ctx, m, p)
	case "ADT":
		return readADT(m, event)
	}
	return in.read(ctx, m)
}

// read turns a clinical message into actions.
func (in *Inbox) read(ctx context.Context, m *hl7.Message) ([]deed, error) {
	kind, event := m.Type()
	switch kind + "^" + event {
	case "ORU^R01", "OUL^R21", "OUL^R22", "OUL^R23", "OUL^R24":
		return in.reports(ctx, m)
	case "ORM^O01", "OML^O21", "OMG^O19":
		return in.orderStatus(ctx, m)
	case "MDM^T02", "MDM^T04", "MDM^T08", "MDM^T10", "MDM^T11":
		return in.firstVisitDocument(ctx, m, event)
	}
	return nil, unsupported(kind)
}

func unsupported(kind string) error {
	code := hl7.UnsupportedMessage
	if kind == "ORU" || kind == "OUL" || kind == "SIU" || kind == "MDM" {
		code = hl7.UnsupportedEvent
	}
	return wrong(code, "MSH", 9, "县里不接收这类消息，只收 ORU^R01、OUL^R21–R24、MDM^T02、T04、T08、T10、T11、ORM^O01、OML^O21、OMG^O19、ADT 和 SIU^S12–S17、S23、S24、S26")
}

// identity is by what a message is known again: sender, control id, and what it
// says. The control id alone would not do, see the package.
func identity(m *hl7.Message, raw []byte) [][]byte {
	msh := m.First("MSH")
	raw = bytes.Trim(raw, "\r\n")
	said := raw[len(raw):]
	if i := bytes.IndexAny(raw, "\r\n"); i >= 0 {
		said = raw[i:]
	}
	kind, event := m.Type()
	return [][]byte{[]byte(msh.Text(3)), []byte(msh.Text(4)), []byte(m.ControlID()), []byte(kind), []byte(event), said}
}

// do runs one deed. What an action refuses for what the message says, or what
// is too large to be stored, will not be otherwise next time.
func (in *Inbox) do(ctx context.Context, d deed, key string) error {
	input, err := protocol.Encode(d.input)
	if err != nil {
		return wrong(hl7.DataType, "", 0, "内容太长，县里存不下，请分成几份发送")
	}
	ctx, done := context.WithTimeout(ctx, patience)
	defer done()
	answer, err := in.Engine.Do(ctx, care.Request{Actor: machine, Name: d.name, Input: input, Key: key})
	if held, ok := ctx.Value(heldKey{}).(*[]care.ID); ok && d.name == report.NoteRefusal && answer.About.ID != "" {
		*held = append(*held, answer.About.ID)
	}
	refusal, refused := protocol.AsRefusal(err)
	switch {
	case refused && refusal.Code == d.fine:
		return nil
	case refused && refusal.Code == consult.CodePatientUnknown && isNotice(d):
		return noticeOfNobody(d.input.(*consult.IncomingDocument))
	case refused && refusal.Words == "": // of an earlier try, which kept the code alone
		return wrong(hl7.DataType, "", 0, "县里不接受这条消息（"+string(refusal.Code)+"）")
	case refused:
		return faultOf(refusal)
	case errors.Is(err, protocol.ErrTooLarge):
		return wrong(hl7.DataType, "", 0, "内容太长，县里存不下，请分成几份发送")
	}
	return err
}
