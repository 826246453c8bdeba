// Package wechat is the client side of WeChat's web authorisation for service accounts, with the scope snsapi_base,
// and of their template messages. It is not OpenID Connect: errors come with HTTP 200, and the secret travels in the query.
package wechat

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync"
	"time"

	"xiangyi/protocol/cache"
)

// Client signs users in for one service account.
type Client struct {
	AppID, Secret string
	Open, API     string // origins of the authorisation page and the API; empty: WeChat's own

	makeRecent sync.Once
	recent     *cache.Cache[[2]string, onceExchange] // by state and code
}

// onceExchange asks WeChat at its first call, and then repeats the result.
type onceExchange = func() (string, error)

// ErrSnapshot is the virtual user of WeChat's snapshot mode, who must never be linked to a resident.
var ErrSnapshot = errors.New("wechat: snapshot user")

const (
	timeout        = 8 * time.Second
	repeatGrace    = 30 * time.Second
	maxRecentBytes = 4 << 20
	maxAnswer      = 16 << 10
	maxCode        = 256
	defaultAPI     = "https://api.weixin.qq.com"
)

var httpClient = http.Client{Timeout: timeout,
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

// AuthorizeURL is where the browser is sent. WeChat insists on this order of parameters, which is alphabetical.
func (c *Client) AuthorizeURL(callback, state string) string {
	query := url.Values{"appid": {c.AppID}, "redirect_uri": {callback}, "response_type": {"code"},
		"scope": {"snsapi_base"}, "state": {state}}
	return cmp.Or(c.Open, "https://open.weixin.qq.com") + "/connect/oauth2/authorize?" + query.Encode() + "#wechat_redirect"
}

// Account exchanges a code for the user's openid, prefixed with the app's ID. A code works once but WeChat's browser
// repeats callbacks, so a repeat with the same state, which the caller has verified, shares the first result.
func (c *Client) Account(ctx context.Context, code, state string) (string, error) {
	if code == "" || len(code) > maxCode {
		return "", errors.New("wechat: no usable code in the callback")
	}
	c.makeRecent.Do(func() { c.recent = cache.New(maxRecentBytes, repeatGrace, cache.SizeOf[[2]string, onceExchange]) })
	exchange := sync.OnceValues(func() (string, error) { return c.exchange(context.WithoutCancel(ctx), code) })
	return c.recent.GetOrSet([2]string{state, code}, exchange)()
}

func (c *Client) exchange(ctx context.Context, code string) (string, error) {
	query := url.Values{"appid": {c.AppID}, "secret": {c.Secret}, "code": {code}, "grant_type": {"authorization_code"}}
	answer, err := c.call(ctx, http.MethodGet, "/sns/oauth2/access_token?"+query.Encode(), nil)
	switch {
	case err != nil:
		return "", err
	case answer.OpenID == "":
		return "", errors.New("wechat: no openid in the answer")
	case answer.Snapshot != 0:
		return "", ErrSnapshot
	}
	return c.AppID + " " + answer.OpenID, nil
}

// apiAnswer has the fields of every answer that this package reads.
type apiAnswer struct {
	Code     int         `json:"errcode"`
	Text     string      `json:"errmsg"`
	OpenID   string      `json:"openid"`
	Snapshot int         `json:"is_snapshotuser"`
	Token    string      `json:"access_token"`
	Seconds  int         `json:"expires_in"`
	Message  json.Number `json:"msgid"`
}

// call returns an *Error if WeChat answers with an error code. A body is JSON.
func (c *Client) call(ctx context.Context, method, path string, body io.Reader) (answer apiAnswer, err error) {
	req, err := http.NewRequestWithContext(ctx, method, cmp.Or(c.API, defaultAPI)+path, body)
	if err != nil {
		return answer, withoutURL(err)
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := httpClient.Do(req)
	if err != nil {
		return answer, withoutURL(err)
	}
	defer resp.Body.Close()
	err = json.NewDecoder(io.LimitReader(resp.Body, maxAnswer)).Decode(&answer)
	switch {
	case err != nil || resp.StatusCode != http.StatusOK:
		return answer, fmt.Errorf("wechat: unreadable answer with HTTP status %d", resp.StatusCode)
	case answer.Code != 0:
		return answer, &Error{Code: answer.Code, Text: answer.Text}
	}
	return answer, nil
}

// withoutURL drops the request's URL, which holds the secret, from an error.
func withoutURL(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err
	}
	return fmt.Errorf("call WeChat: %w", err)
}
