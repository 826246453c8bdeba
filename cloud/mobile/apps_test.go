package mobile_test

import (
	"net/http"
	"testing"

	"xiangyi/cloud/channel"
	"xiangyi/cloud/mobile"
)

func TestInterfaceSharesThePagesRateLimit(t *testing.T) {
	p := newCounty(t, mobile.Options{Rate: 1}).phone()
	for range 10 {
		p.get(channel.Prefix + "departments").says(`"code":"invalid-token"`)
	}
	refused := p.get(channel.Prefix + "departments").says(`"status":429,"code":"too-many"`)
	if refused.StatusCode != http.StatusTooManyRequests || refused.Header.Get("Retry-After") != "1" {
		t.Errorf("status %d, header %v", refused.StatusCode, refused.Header)
	}
	if status := p.get("/").StatusCode; status != http.StatusTooManyRequests {
		t.Errorf("a page has status %d", status)
	}
}
