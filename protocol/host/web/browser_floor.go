package web

import (
	"net/http"
	"strings"

	"xiangyi/protocol"
)

// floorCookie is set by floor.js in a browser that runs all of the staff pages' scripts.
const floorCookie = "xiangyi-floor"

// CheckBrowser refuses a browser that would neither ring nor save drafts: one below the floor, or without JavaScript.
// It is no access check. A program that does not call itself a browser has nobody sitting at it, and passes.
func CheckBrowser(r *http.Request) error {
	if !strings.HasPrefix(r.UserAgent(), "Mozilla/") {
		return nil
	}
	if _, err := r.Cookie(floorCookie); err == nil {
		return nil
	}
	return protocol.Refuse("old-browser",
		"此浏览器不能响铃和保存草稿，不能登录。请开启 JavaScript，并使用 Chromium 86 或 iOS 14.5 及以上的浏览器。360 浏览器须切换到「极速模式」。")
}
