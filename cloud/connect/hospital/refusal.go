package hospital

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

// refusal is the action that shows staff a report which the hospital is told to send again.
func refusal(m *hl7.Message, r *diagnosticreport.Incoming, f *fault) deed {
	kind, event := m.Type()
	message := strings.Trim(kind+"^"+event+" "+m.ControlID(), "^ ")
	return deed{name: report.NoteRefusal, input: report.NewRefusal(*r, message, f.Text)}
}

// wholeRefusal lists a message that is refused as a whole: each report in it, so that a critical value still alerts.
func wholeRefusal(m *hl7.Message, f *fault) (out []deed) {
	from := sender{name: cmp.Or(m.First("MSH").Text(4), m.First("MSH").Text(3))}
	kind, _ := m.Type()
	for _, o := range readOrders(m, from) {
		if kind == "SIU" {
			o.report.Title, o.report.Number = "预约变更", cmp.Or(m.First("SCH").Text(2), m.First("SCH").Text(1))
		}
		if o.report.Title != "" || len(o.report.Items) > 0 || o.report.Conclusion != "" {
			out = append(out, refusal(m, &o.report, f))
		}
	}
	if len(out) == 0 {
		out = append(out, refusal(m, &diagnosticreport.Incoming{Content: diagnosticreport.Content{Issuer: from.name, Title: kind}}, f))
	}
	return out
}

var unreadableWords = map[hl7.Kind]string{
	hl7.TooLarge:       "消息超过 16 MB、字段太多或批量超过 500 条，请分成几份发送",
	hl7.UnknownCharset: "不支持 MSH-18 的字符集，请用 UTF-8 或 GB 18030",
	hl7.BadText:        "消息里有乱码，与 MSH-18 的字符集不符",
}

func keepAlive(frame []byte) bool { return len(bytes.TrimSpace(frame)) == 0 }

// decodeFault words a decoding error for the sender.
func decodeFault(why error) *fault {
	bad := &hl7.Error{Kind: hl7.BadSegment}
	errors.As(why, &bad)
	return wrong(bad.Code(), "", 0, cmp.Or(unreadableWords[bad.Kind], "消息不符合 HL7 v2 的格式，无法读取"))
}

// noteUnreadable lists for staff what can be made out of bytes that are no valid message, and returns their fault.
func (in *Inbox) noteUnreadable(ctx context.Context, raw []byte, why error) error {
	in.Log.Warn("hospital's message cannot be read", "err", why)
	f := decodeFault(why)
	if keepAlive(raw) {
		return f
	}
	m := in.Profiles.Sender(raw).Read(hl7.DecodeLenient(raw))
	if err := in.run(ctx, m, wholeRefusal(m, f), keyOf("", raw)); err != nil && !errors.As(err, new(*fault)) {
		return err // not on record yet: the hospital must try again
	}
	return f
}

// unreadable answers a frame that is too large to be read.
func (in *Inbox) unreadable(ctx context.Context, raw []byte, why error) *hl7.Message {
	noteUnread(ctx, decodeFault(why).Text, "")
	var f *fault
	if err := in.noteUnreadable(ctx, raw, why); !errors.As(err, &f) {
		return hl7.Refuse(raw, err, in.controlID(), in.Now())
	}
	answer := hl7.Refuse(raw, why, in.controlID(), in.Now())
	answer.First("MSA").Set(3, hl7.Text(hl7.Clip(f.Text, maxAckText)))
	return answer
}
