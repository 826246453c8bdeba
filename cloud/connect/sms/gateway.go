package sms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http/httptrace"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

const (
	// searchWindow is how far back a provider's records are searched for a message.
	searchWindow = 48 * time.Hour
	// listingDelay is how long a provider may take to list a message whose response was lost.
	listingDelay = 2 * time.Minute

	// A missed alarm is worse than a duplicate, so one that the provider does not list within alarmDelay is sent again.
	alarmDelay    = 30 * time.Second
	maxAlarmTries = 3
)

// Gateway sends notices through a template-based provider. It is safe for concurrent use.
type Gateway struct {
	provider  provider
	templates map[string]string
}

// Concurrent implements connect.Prioritised. A Messenger is for one goroutine.
func (c *Connector) Concurrent() bool { return c.Gateway != nil }

type provider interface {
	// send returns the provider's serial number, or an error as Messenger.Send does. It is not idempotent.
	send(ctx context.Context, s submission) (serial string, err error)
	// find looks for a message submitted within searchWindow before until. serial may be unknown.
	find(ctx context.Context, s submission, serial string, until time.Time) (report, error)
}

// submission is one attempt to send a notice.
type submission struct {
	tag   string // echoed by the provider
	phone string
	wording
}

// wording is a registered template with its values.
type wording struct {
	template string // the provider's ID
	params   []param
}

// wordings lists the registered ways to send a notice, the most informative first. A code has no stand-in.
func (g *Gateway) wordings(n *care.Notice) (all []wording) {
	add := func(name string, params []param) {
		if id := g.templates[name]; id != "" {
			all = append(all, wording{id, params})
		}
	}
	name, params := match(n.Text)
	add(name, params)
	for _, short := range shortForms(name) {
		if params, ok := shorten(short, params); ok {
			add(short.Name, params)
		}
	}
	if plain, hasPlainForm := strings.CutSuffix(name, amountSuffix); hasPlainForm {
		add(plain, nil)
	}
	if name != genericTemplate && !n.CarriesCode() {
		add(genericTemplate, nil)
	}
	return all
}

// Registered reports whether the provider has a template, in any of its forms.
func (g *Gateway) Registered(name string) bool {
	return g.templates[name] != "" || anyRegistered(g.templates, shortForms(name))
}

type reportState int

const (
	unlisted reportState = iota
	waiting
	delivered
	failed
)

// report is what a provider knows about a submission.
type report struct {
	state  reportState
	serial string
	code   string // the carrier's status
}

// tag names an attempt without revealing the notice's ID, which can contain a resident's.
func tag(source string, attempt int) string {
	sum := seal.Sum([]byte(source))
	return fmt.Sprintf("%x-%d", sum[:12], attempt)
}

func refusal(code, text string) *Refused {
	return &Refused{Code: code, Words: fmt.Sprintf("短信平台拒绝发送，错误码 %s", code), text: text}
}

// quotedValue matches what could be a phone number, a sign-in code, or a parameter as it stands in a signed URL.
var quotedValue = regexp.MustCompile(`\d{4,}|(%[0-9A-Fa-f]{2})+`)

// explain adds the provider's text to a refusal's words, without what it quotes of the submission.
func (s *submission) explain(no *Refused) string {
	if no.text == "" || no.text == no.Code {
		return no.Words
	}
	text := quotedValue.ReplaceAllString(no.text, "*")
	for _, p := range s.params {
		if p.value != "" {
			text = strings.ReplaceAll(text, quotedValue.ReplaceAllString(p.value, "*"), "*")
		}
	}
	return fmt.Sprintf("%s (%.100s)", no.Words, text)
}

// alarmThrottled ends an alarm's message after alarmDelay. By then its escalation has moved on, and will repeat it.
var alarmThrottled = connect.Answer{Refusal: "短信平台限制了发送频率，警报短信没有发出。请把医生的号码加入白名单", Code: "throttled"}

// templateLetter implements connect.Letter.
type templateLetter struct {
	provider   provider
	submission submission
	wordings   []wording
	alert      bool // it has a number of its own, as an alarm has
	alarm      bool
	nextTag    string // of an alarm that may be sent again
	sent       bool   // the current attempt began at markedAt
	now        time.Time
	markedAt   time.Time
}

func (g *Gateway) letter(r protocol.Reader, it connect.Item, n care.Notice, phone string) (connect.Letter, error) {
	wordings := g.wordings(&n)
	if len(wordings) == 0 {
		return nil, protocol.Refuse("no-template", "这条验证码没有对应的短信模板，请联系运维人员")
	}
	d, err := care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef(string(care.Messenger), it.Rev).ID)
	if err != nil {
		return nil, err
	}
	if !it.Sent {
		d.Tries++ // as the loop is about to record
	}
	s := submission{tag: tag(it.Rev.String(), d.Tries), phone: phone}
	l := &templateLetter{
		provider:   g.provider,
		submission: s,
		wordings:   wordings,
		alert:      n.Phone != "",
		alarm:      n.About.Kind == care.KindEscalation,
		sent:       it.Sent,
		now:        r.Now(),
		markedAt:   d.At,
	}
	if l.alarm && it.Sent && d.Tries < maxAlarmTries {
		l.nextTag = tag(it.Rev.String(), d.Tries+1)
	}
	return l, nil
}

func (l *templateLetter) Repeatable() bool { return false }

func (l *templateLetter) Settle(context.Context, connect.Answer) error { return nil }

// Send tries the next wording only after a definite refusal of the one before, so at most one is delivered. An alert
// does so after any refusal, since providers also filter content and count a daily limit for each template.
func (l *templateLetter) Send(ctx context.Context) (a connect.Answer, err error) {
	if l.submission.phone == "" {
		return invalidPhone, nil
	}
	for _, l.submission.wording = range l.wordings {
		a, err = l.submit(ctx)
		tryNext := refusesTemplate(a.Code) || l.alert && !a.Accepted()
		if !tryNext {
			break
		}
	}
	throttled := errors.Is(err, connect.ErrLater) || a.Code == tencentFrequencyLimit
	switch recent := !l.sent || l.now.Sub(l.markedAt) < alarmDelay; {
	case !l.alarm || !throttled:
		return a, err
	case recent:
		return connect.Answer{}, connect.ErrLater
	}
	return alarmThrottled, nil
}

func (l *templateLetter) submit(ctx context.Context) (connect.Answer, error) {
	// A failure before there is a connection sent nothing, so it is safe to try again.
	var connecting, connected atomic.Bool
	serial, err := l.provider.send(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GetConn: func(string) { connecting.Store(true) },
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	}), l.submission)
	if no, refused := errors.AsType[*Refused](err); refused {
		return connect.Answer{Refusal: l.submission.explain(no), Code: no.Code}, nil
	}
	if err != nil && connecting.Load() && !connected.Load() {
		err = fmt.Errorf("%w: %w", connect.ErrAway, err)
	}
	return connect.Answer{Foreign: serial, Provisional: true}, err
}

// Ask lets only an alarm be sent again: neither provider promises that its records are complete.
func (l *templateLetter) Ask(ctx context.Context) (connect.Answer, bool, error) {
	found, err := l.provider.find(ctx, l.submission, "", l.now)
	_, refused := errors.AsType[*Refused](err)
	overdueAlarm := l.alarm && found.state == unlisted && l.now.Sub(l.markedAt) >= alarmDelay
	switch {
	case overdueAlarm && l.nextTag != "":
		l.submission.tag, l.markedAt = l.nextTag, l.now
		return connect.Answer{}, false, nil
	case overdueAlarm:
		return connect.Answer{}, false, connect.ErrCannotAsk
	case err != nil && !refused:
		return connect.Answer{}, false, err
	case found.state != unlisted:
		return connect.Answer{Foreign: cmp.Or(found.serial, l.submission.tag), Provisional: true}, true, nil
	case l.now.Sub(l.markedAt) < listingDelay:
		return connect.Answer{}, false, connect.ErrLater
	}
	return connect.Answer{}, false, connect.ErrCannotAsk
}
