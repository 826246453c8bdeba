package formclient

import "net/http"

// Cookies returns the session, so that a real browser can continue it.
func (b *Browser) Cookies() []*http.Cookie { return b.client.Jar.Cookies(b.base) }
