package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// Message is the input of consult.send.
type Message struct {
	Case  care.ID   `json:"case"`
	Text  string    `json:"text,omitempty"`
	Photo care.Blob `json:"photo,omitzero"`
	Voice care.Blob `json:"voice,omitzero"`
	As    string    `json:"as,omitempty"` // a doctor's "question" or "advice"; empty: the note's draft goes by the wording
}

const labelQuestion, labelAdvice = "医生提问", "医生的建议"

var messageLabels = map[string]string{"question": labelQuestion, "advice": labelAdvice}

// Check implements care.Checked.
func (in Message) Check() error {
	if invisible(in.Text) && in.Photo.Ref == "" && in.Voice.Ref == "" {
		return protocol.Refuse("message-empty", "请写几个字、录一段话或者加一张照片").OnField("text")
	}
	return limitText("text", in.Text)
}

func sendAction(chart Chart) care.Action {
	a := careAction("consult.send", "发送问诊消息", care.Everywhere, participants)
	a.Asks, a.Triaged = care.AsksHealth, true
	return care.Do(a, func(d *care.Deed, in Message) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		u, err := assessUrgency(d, c, Entry{Text: in.Text})
		if err != nil {
			return err
		}
		if err := maySend(d, c); err != nil && u.Flag == "" {
			return err
		}
		if in.As != "" && (messageLabels[in.As] == "" || d.Actor.ID != c.Doctor) {
			return protocol.Refuse("message-kind", "只有接诊医生能把消息标为提问或医嘱")
		}
		if err := mayPostVoice(d, c, in.Voice); err != nil {
			return err
		}
		if err := needPatientToSpeak(d, c); err != nil && u.Flag == "" {
			return err
		}
		if err := announceReply(d, c, in.As != ""); err != nil {
			return err
		}
		if err := postEntry(d, c, Entry{Label: messageLabels[in.As], Text: in.Text}); err != nil {
			return err
		}
		for _, blob := range []care.Blob{in.Photo, in.Voice} {
			if err := postFile(d, c, chart, Entry{}, blob); err != nil {
				return err
			}
		}
		if u.Flag != "" {
			return stopForEmergency(d, c, u.Flag, in.Text)
		}
		if err := u.store(d, c); err != nil {
			return err
		}
		return markAnswered(d, c)
	})
}

func maySend(d *care.Deed, c *consultation.Case) error {
	states := []consultation.State{consultation.Unpaid, consultation.Queued, consultation.Active}
	if d.Actor.Role == care.CountyDoctor {
		if _, err := eligibleDoctor(d, d.Actor.ID); err != nil {
			return err
		}
		states = []consultation.State{consultation.Active}
	}
	if err := c.NeedState(states...); err != nil {
		return err
	}
	return mayAppend(d, c)
}

func mayAppend(d *care.Deed, c *consultation.Case) error {
	if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
		return err
	}
	n, err := care.Tally(d, EntriesByCase.For(c.ID))
	if n >= maxMessages {
		return protocol.Refuse("too-many-messages", "一次问诊最多 500 条消息，请结束后重新发起")
	}
	return err
}

// markAnswered notes the responsible doctor's first reply.
func markAnswered(d *care.Deed, c *consultation.Case) error {
	if d.Actor.ID != c.Doctor || d.Site() != protocol.County || !c.Answered.IsZero() {
		return nil
	}
	c.Answered, c.Due = d.Now(), time.Time{}
	if !rulesOf(c).StaffOnly {
		c.Due = d.Now().Add(concludeWithin)
	}
	if err := saveCase(d, c); err != nil {
		return err
	}
	return notifyOfCase(d, c, "answered", replyNotice)
}

const replyNotice = "医生回复了您，请在自助机或手机上查看。"

// replyBurst is how long the notice of a message also stands for the doctor's next ones, while it is unread.
const replyBurst = 10 * time.Minute

// announceReply tells the patient of the message that a doctor is about to post. Its wording cannot show whether it asks
// something of them, so every message counts. One that is marked as a question or advice always has its own notice.
func announceReply(d *care.Deed, c *consultation.Case, marked bool) error {
	responsible := d.Actor.ID == c.Doctor
	if !responsible && d.Actor.Role != care.CountyDoctor {
		return nil
	}
	if firstReply := responsible && c.Answered.IsZero() && d.Site() == protocol.County; firstReply {
		return nil // see markAnswered
	}
	entries, err := entriesOf(d, c)
	if err != nil {
		return err
	}
	receipts, err := receiptsOf(d, c)
	if err != nil {
		return err
	}
	if len(entries) > 0 && !marked {
		last := &entries[len(entries)-1]
		read := slices.ContainsFunc(receipts[last.Ref.ID], func(r *Receipt) bool { return r.Role == care.Resident })
		continues := last.Value.By == d.Actor.ID && !last.Value.Event && d.Now().Sub(last.Value.At) < replyBurst
		if continues && !read {
			return nil
		}
	}
	return notifyOfCase(d, c, "answered-"+d.Now().In(care.Zone).Format("0102150405"), replyNotice)
}
