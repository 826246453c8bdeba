// Package wechatnotice tells residents of their notices by the official account's template messages, where they have
// linked WeChat. A message says only what sort of notice there is, and leads to the phone channel's sign-in.
package wechatnotice

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strconv"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/seal"
)

// Connector implements connect.Connector.
type Connector struct {
	sender    wechat.Sender
	template  Template // the general one; zero: none
	templates Templates
	address   string
	unwanted  map[protocol.Rev]bool // refused because the user does not follow the account, and not yet dropped
}

// NewWithTemplates makes the connector. general, which may be zero, serves the categories that answer a resident's own
// business and have no template of their own.
func NewWithTemplates(client *wechat.Client, templates Templates, general Template, address string) *Connector {
	return &Connector{
		sender:    wechat.Sender{Client: client},
		template:  general,
		templates: templates,
		address:   address,
		unwanted:  map[protocol.Rev]bool{},
	}
}

// Name implements connect.Connector.
func (*Connector) Name() string { return string(care.WeChatNotices) }

// Independent implements connect.Independent.
func (*Connector) Independent() {}

// Reach implements connect.Connector.
func (c *Connector) Reach(ctx context.Context) error { return c.sender.Authorize(ctx) }

// Close implements connect.Connector.
func (*Connector) Close() {}

// Wants implements connect.Connector: new notices, but not those that go by SMS alone, such as sign-in codes.
func (*Connector) Wants(change *protocol.Change) (out []int) {
	for i := range change.Writes {
		w := &change.Writes[i]
		var n care.Notice
		if w.Ref.Kind == care.KindNotice && len(w.Parents) == 0 && w.Decode(&n) == nil && n.Until.IsZero() {
			out = append(out, i)
		}
	}
	return out
}

// maxAge also keeps a county that switches the messages on from sending its whole history.
const maxAge = 24 * time.Hour

const noticesPage = "/appointment/notices"

// Letter implements connect.Connector.
func (c *Connector) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	if c.unwanted[it.Rev] {
		delete(c.unwanted, it.Rev)
		return nil, nil
	}
	n, err := care.ReadOrNone(r, care.NoticeKind, it.Ref.ID)
	if err != nil || r.Now().Sub(n.At) > maxAge || !n.Read.IsZero() || !n.Stale.IsZero() && !r.Now().Before(n.Stale) {
		return nil, err
	}
	if lapsed, err := n.RightLapsed(r); lapsed || err != nil {
		return nil, err
	}
	if paused, err := n.Paused(r); paused || err != nil {
		return nil, err
	}
	category, subject, err := topicOf(r, &n)
	if err != nil {
		return nil, err
	}
	template, ok := c.templateFor(category)
	if !ok {
		return nil, nil
	}
	account, err := identity.WeChatOf(r, n.Person)
	openID := c.sender.OpenID(account)
	if err != nil || openID == "" {
		return nil, err
	}
	consent, _, err := care.ConsentOf(r, n.Person, care.ConsentNotice)
	if err != nil || consent.Person != "" && !consent.Given { // withdrawn
		return nil, err
	}
	return &letter{c, it.Rev, wechat.Message{
		ID:       seal.Sum([]byte(it.Ref.ID)).String()[:32],
		OpenID:   openID,
		Template: template.ID,
		Link:     c.address + "/identity/wechat?back=" + url.QueryEscape(noticesPage),
		Values: map[string]string{
			template.Subject: subject,
			template.Time:    n.At.In(care.Zone).Format("2006年1月2日 15:04"),
		},
	}}, nil
}

// topicOf gives a relative's notice the category of the patient's, and a subject that says no more than the SMS.
func topicOf(r protocol.Reader, n *care.Notice) (of category, subject string, _ error) {
	if n.Relayed() {
		original, err := care.ReadOrNone(r, care.NoticeKind, n.About.ID)
		return categoryOf(original.About.Kind), "您的家人有一条新的通知", err
	}
	of = categoryOf(n.About.Kind)
	return of, cmp.Or(care.KindLabelOf(n.About.Kind).News, of.subject), nil
}

type letter struct {
	*Connector
	rev     protocol.Rev
	message wechat.Message
}

// Repeatable implements connect.Letter. It is false so that each message is on record as a disclosure.
func (*letter) Repeatable() bool { return false }

// Send implements connect.Letter.
func (l *letter) Send(ctx context.Context) (connect.Answer, error) {
	foreign, err := l.sender.Send(ctx, l.message)
	refusal, refused := errors.AsType[*wechat.Error](err)
	switch {
	case !refused:
		return connect.Answer{Foreign: foreign}, err
	case refusal.Unwanted(): // staff can do nothing about it, so the next try finds nothing to send
		l.unwanted[l.rev] = true
		fallthrough
	case refusal.Temporary():
		return connect.Answer{}, errors.Join(connect.ErrLater, err)
	}
	code := strconv.Itoa(refusal.Code)
	words := "微信没有接受这条模板消息，错误码 " + code
	if refusal.Text != "" { // the message holds no name or number that it could quote
		words += " (" + refusal.Text + ")"
	}
	return connect.Answer{Refusal: words, Code: code}, nil
}

// Ask implements connect.Letter. WeChat has no query; it drops a repetition by the message's ID.
func (*letter) Ask(context.Context) (connect.Answer, bool, error) {
	return connect.Answer{}, false, nil
}

// Settle implements connect.Letter.
func (*letter) Settle(context.Context, connect.Answer) error { return nil }
