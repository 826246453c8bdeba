package othercounty

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
)

// Reasons why there is no answer yet, as the connector finds them. It goes on trying.
const (
	NoLine   protocol.Code = "no-line"   // this county has no line to others
	NoAnswer protocol.Code = "no-answer" // the other county does not answer
	Strange  protocol.Code = "strange"   // something answered that is not the other county
	OwnPaper protocol.Code = "own-paper" // the agreement with that county does not hold here
)

// Heard is what came of a question: a letter, or why there is none.
type Heard struct {
	Ask    care.ID          `json:"ask"`
	Code   protocol.Code    `json:"code,omitzero"`
	Letter neighbour.Signed `json:"letter,omitzero"`
}

// hear keeps what another county said. Only its own signature makes an answer of it.
func hear() care.Action {
	return care.Do(care.Action{
		Name: Hear, Title: "收到外县答复", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.InCounty,
	}, func(d *care.Deed, in Heard) error {
		a, _, err := care.Read(d, AskKind, in.Ask)
		if errors.Is(err, protocol.ErrNotFound) {
			return protocol.Refuse("no-ask", "没有这次查询")
		}
		if err != nil || a.State != Open || in.Code != "" && in.Code == a.Code {
			return err
		}
		if in.Code != "" {
			a.Code = in.Code
			return care.Put(d, AskKind, in.Ask, &a)
		}
		r, err := replyTo(d, &a, &in.Letter)
		if err != nil {
			return err
		}
		return keep(d, &a, r)
	})
}

func replyTo(r protocol.Reader, a *Ask, letter *neighbour.Signed) (Reply, error) {
	var out Reply
	n, err := readNeighbour(r, a.County)
	if err != nil {
		return out, err
	}
	l, err := letter.Read(n.Public())
	if err != nil || n.Standing != Trusted || l.From != a.County || l.About != AboutReply || len(l.Body) > longBody || protocol.Decode(protocol.Value(l.Body), &out) != nil || out.Ask != a.Ask {
		return out, protocol.Refuse(Strange, "收到的答复不是对方县写的，没有采用")
	}
	return out, nil
}

func keep(d *care.Deed, a *Ask, r Reply) error {
	a.State, a.Code, a.Heard, a.Count, a.Home = Told, r.Code, d.Now(), len(r.Told), r.Home
	if r.Code != "" {
		a.State = Refused
	}
	if err := care.Put(d, AskKind, a.Ask, a); err != nil || r.Code != "" {
		return err
	}
	draft := protocol.Draft{Ref: AnswerKind.Ref(a.Ask), Subject: a.Ask}
	_, err := care.Write(d, AnswerKind, draft, &Answer{Reply: r, Until: a.Until, State: "kept"})
	return err
}

// mergeAsk joins what a doctor noted here while the answer came there.
func mergeAsk(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Ask
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil || x.Note != "" && y.Note != "" && x.Note != y.Note ||
		x.State != Open && y.State != Open && x.State != y.State {
		return nil, false
	}
	if x.State == Open && (y.State != Open || y.Code > x.Code) {
		x, y = y, x
	}
	if x.Note == "" {
		x.Note = y.Note
	}
	v, err := protocol.Encode(&x)
	return v, err == nil
}

// forget empties an answer whose time is over. Stations have let it go by then.
func forget() care.Action {
	return care.Do(care.Action{
		Name: "away.forget", Title: "清除外县资料", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Which) error {
		a, _, err := care.Read(d, AnswerKind, in.Ask)
		if errors.Is(err, protocol.ErrNotFound) {
			return protocol.Refuse("no-ask", "没有这次查询")
		}
		if err != nil || a.State == "gone" || d.Now().Before(a.Until) {
			return err
		}
		return care.Put(d, AnswerKind, in.Ask, &Answer{Reply: Reply{Ask: in.Ask}, Until: a.Until, State: "gone"})
	})
}

// Which names a question.
type Which struct {
	Ask care.ID `json:"ask"`
}
