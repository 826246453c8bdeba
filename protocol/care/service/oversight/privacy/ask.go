package privacy

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// Asking is the input of privacy.ask.
type Asking struct {
	Person care.ID           `json:"person"`
	About  datarequest.About `json:"about"`
	Words  string            `json:"words"`
}

// Subject implements care.Subjected.
func (in Asking) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Asking) Check() error {
	n := utf8.RuneCountInString(strings.TrimSpace(in.Words))
	switch {
	case labelOf(in.About) == "" || in.About == datarequest.Leave:
		return protocol.Refuse("no-such-request", "请先选择要办什么").Offer("/privacy/mine")
	case n < 2:
		return protocol.Refuse("words-missing", "请写清楚您的请求").OnField("words")
	case n > 500:
		return protocol.Refuse("words-many", "写得太长了，请写在 500 字以内").OnField("words")
	}
	return nil
}

var dailyRequests = care.Quota{
	Most:  10,
	Words: "24 小时内最多提 %d 个请求，请明天再提，或请村医代办",
	Next:  "/privacy/mine",
	Used:  care.Daily(datarequest.KindRequest),
}

// ask writes down what somebody asks for. A doctor does it for who cannot write, and
// for relatives of somebody who died.
func (k kept) ask() care.Action {
	return dailyRequests.Limit(care.Do(care.Action{
		Name: "privacy.ask", Title: "提出个人信息请求", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForRights, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Asking) error {
		if in.About == datarequest.Deceased && d.Actor.Role == care.Resident {
			return protocol.Refuse("deceased-at-desk", "替去世的家人办理，要看身份证和关系证明，请到村医桌前").OnField("words")
		}
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		open, err := care.All(d, datarequest.RequestKind, datarequest.RequestsByPerson.For(in.Person))
		for _, f := range open {
			if f.Value.State == datarequest.Open && f.Value.About == in.About && f.Value.Words == in.Words {
				return protocol.Refuse("asked-already", "这个请求已经提过，正在办").Offer("/privacy/mine")
			}
		}
		if err != nil {
			return err
		}
		q := datarequest.Request{Person: in.Person, About: in.About, Words: in.Words, Site: d.Site(), Asked: d.Now(), By: d.Actor.ID,
			Due: answerBy(d.Now()), State: datarequest.Open}
		if in.About == datarequest.Erase {
			until, err := k.until(d, in.Person)
			if err != nil {
				return err
			}
			q.Kept = until.Year()
		}
		return write(d, d.NewID(), &q)
	}))
}

// write puts a request where its person, its station and the county see it.
func write(d *care.Deed, id care.ID, q *datarequest.Request) error {
	draft := protocol.Draft{
		Ref:     datarequest.RequestKind.Ref(id),
		Subject: q.Person,
		Scopes:  []protocol.Scope{protocol.SiteScope(q.Site)},
	}
	_, err := care.Write(d, datarequest.RequestKind, draft, q)
	return err
}

// Reply is the input of privacy.answer.
type Reply struct {
	Request care.ID `json:"request"`
	Granted bool    `json:"granted"`
	Answer  string  `json:"answer"`
}

// Check implements care.Checked.
func (in Reply) Check() error {
	if utf8.RuneCountInString(strings.TrimSpace(in.Answer)) < 4 {
		return protocol.Refuse("answer-missing", "请写清楚办了什么；没有同意的，要写明原因").OnField("answer")
	}
	if utf8.RuneCountInString(strings.TrimSpace(in.Answer)) > 500 {
		return protocol.Refuse("words-many", "写得太长了，请写在 500 字以内").OnField("answer")
	}
	return nil
}

// answer ends a request. What was asked for is done before, in its own place: a
// correction on the person's page, a reading as entered in error.
func answer() care.Action {
	return care.Do(care.Action{
		Name: "privacy.answer", Title: "答复个人信息请求", Roles: care.Roles(care.Doctor, care.Supervisor),
		Purpose: care.ForRights, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Reply) error {
		q, _, err := care.Read(d, datarequest.RequestKind, in.Request)
		if err == nil && !mayAnswer(d, d.Actor, &q) {
			err = protocol.ErrNotFound
		}
		if err != nil {
			return notHere(err)
		}
		if q.State != datarequest.Open {
			return protocol.Refuse("answered", "这个请求已经答复过").Offer("/privacy/requests")
		}
		q.State, q.Answer = datarequest.Denied, in.Answer
		if in.Granted {
			q.State = datarequest.Granted
		}
		return closeRequest(d, in.Request, &q)
	})
}

// closeRequest stores a request's outcome and tells the resident.
func closeRequest(d *care.Deed, id care.ID, q *datarequest.Request) error {
	q.Answered, q.Answerer = d.Now(), d.Actor.ID
	if err := write(d, id, q); err != nil {
		return err
	}
	if q.About == datarequest.Deceased {
		return nil
	}
	return care.Notify(d, care.Notice{Person: q.Person, About: datarequest.RequestKind.Ref(id), Reason: "answered",
		Text: "您对个人信息提出的请求有了答复，请到村卫生站的自助机查看。", Path: "/privacy/mine"})
}
