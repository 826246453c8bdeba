package formclient

import (
	"context"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
)

var viewerAttribute = regexp.MustCompile(`data-viewer="([^"]+)"`)

// SharedStream opens the one event stream that a staff browser keeps for its visible pages and the alarms. An update
// of a page is an event whose name is the page's index among the live ones. It lasts until the context ends.
func (b *Browser) SharedStream(ctx context.Context, pages ...*Page) (io.ReadCloser, error) {
	form := url.Values{"alarms": {"1"}}
	for _, p := range pages {
		if address := p.submatch(liveAddress); address != "" {
			form.Add("page", html.UnescapeString(address))
			form.Add("viewer", p.submatch(viewerAttribute))
		}
	}
	to := b.base.JoinPath("live/").String()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, fmt.Errorf("open the shared stream: %w", err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Origin", b.base.Scheme+"://"+b.base.Host)
	client := *b.client
	client.Timeout = 0
	resp, err := client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("open the shared stream: %w", err)
	}
	if resp.StatusCode != http.StatusOK {
		resp.Body.Close()
		return nil, fmt.Errorf("open the shared stream: %s", resp.Status)
	}
	return resp.Body, nil
}
