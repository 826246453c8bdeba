package wechat

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// OpenID returns the user of an account that Account gave, or "" if it belongs to another app.
func (c *Client) OpenID(account string) string {
	if app, user, _ := strings.Cut(account, " "); app == c.AppID {
		return user
	}
	return ""
}

// Message is a template message.
type Message struct {
	ID       string // WeChat drops a repetition within ten minutes
	OpenID   string
	Template string
	Link     string
	Values   map[string]string // by the template's keyword
}

// Error is a definite refusal by WeChat: nothing was sent.
type Error struct {
	Code int
	Text string // for staff, not for logs
}

func (e *Error) Error() string { return fmt.Sprintf("wechat: errcode %d", e.Code) }

// Temporary reports whether the same message may pass later.
func (e *Error) Temporary() bool {
	return e.Code == -1 || e.Code == 45009 || e.Code == 45011 || e.staleToken()
}

// Unwanted reports whether the user does not follow the account, or has switched its messages off.
func (e *Error) Unwanted() bool { return e.Code == 43004 || e.Code == 43101 }

func (e *Error) staleToken() bool { return e.Code == 40001 || e.Code == 40014 || e.Code == 42001 }

// Sender sends an official account's template messages. It is for one goroutine.
type Sender struct {
	*Client

	token   string
	expires time.Time
}

// tokenMargin is within the last five minutes of a token, in which WeChat issues the next.
const tokenMargin = 4 * time.Minute

// Authorize fetches an access token unless the last one is still good. A stable token leaves those of the account's
// other systems valid.
func (s *Sender) Authorize(ctx context.Context) error {
	if time.Now().Before(s.expires) {
		return nil
	}
	answer, err := s.post(ctx, "/cgi-bin/stable_token", map[string]any{"grant_type": "client_credential", "appid": s.AppID, "secret": s.Secret})
	if err != nil {
		return err
	}
	if answer.Token == "" {
		return errors.New("wechat: no access token in the answer")
	}
	s.token, s.expires = answer.Token, time.Now().Add(time.Duration(answer.Seconds)*time.Second-tokenMargin)
	return nil
}

// Send returns WeChat's number for the message. Call Authorize first.
func (s *Sender) Send(ctx context.Context, m Message) (string, error) {
	data := map[string]any{}
	for keyword, value := range m.Values {
		data[keyword] = map[string]string{"value": value}
	}
	answer, err := s.post(ctx, "/cgi-bin/message/template/send?access_token="+url.QueryEscape(s.token),
		map[string]any{"touser": m.OpenID, "template_id": m.Template, "url": m.Link, "client_msg_id": m.ID, "data": data})
	if refusal, ok := errors.AsType[*Error](err); ok && refusal.staleToken() {
		s.expires = time.Time{}
	}
	if err == nil && answer.Message == "" {
		err = errors.New("wechat: no message ID in the answer")
	}
	return answer.Message.String(), err
}

func (c *Client) post(ctx context.Context, path string, in any) (apiAnswer, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return apiAnswer{}, err
	}
	return c.call(ctx, http.MethodPost, path, bytes.NewReader(body))
}
