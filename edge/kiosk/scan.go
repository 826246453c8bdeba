package kiosk

import (
	"context"
	"net/url"
	"strings"

	"xiangyi/protocol"
)

// Scanner gives the codes that are held before it, one at a time. It opens its
// line anew when it broke.
type Scanner interface {
	Next(ctx context.Context) (string, error)
}

// watchScanner turns the screen to what a paper's code stands for.
func (k *Kiosk) watchScanner(ctx context.Context) error {
	if k.Scanner == nil {
		<-ctx.Done()
		return ctx.Err()
	}
	for {
		code, err := k.Scanner.Next(ctx)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			k.Log.Debug("code scanner", "err", err)
			if err := protocol.Pause(ctx, faultPause); err != nil {
				return err
			}
			continue
		}
		page := pageOf(code)
		k.mu.Lock()
		k.scanned, k.unseen = page, nil
		if page == "" {
			k.unseen = protocol.Refuse("unknown-code", "这个码在这里用不了。可以扫预约单或报告上的码；扫码不能登录").Offer("/identity/signin")
		}
		k.tell()
		k.mu.Unlock()
	}
}

// pageOf is the page of a code that stands on one of our papers; empty for any
// other. A booking opens only to whose it is.
func pageOf(code string) string {
	if id, is := strings.CutPrefix(code, "xiangyi:appointment/"); is && protocol.ID(id).Valid() {
		return "/appointment/mine/" + id
	}
	u, err := url.Parse(code)
	if err == nil && u.Path == "/verify" && u.Query().Get("code") != "" {
		return "/verify?code=" + url.QueryEscape(u.Query().Get("code"))
	}
	return ""
}
