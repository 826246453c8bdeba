package formclient

import (
	"context"
	"fmt"
	"html"
	"io"
	"net/http"
	"regexp"
)

var liveAddress = regexp.MustCompile(`hx-sse:connect="([^"]+)"`)

// Live opens a page's event stream, as its script would. It lasts until it is closed or the context ends.
func (b *Browser) Live(ctx context.Context, p *Page) (io.ReadCloser, error) {
	found := liveAddress.FindSubmatch(p.Body)
	if found == nil {
		return nil, fmt.Errorf("%s has no event stream", p.URL.Path)
	}
	to, err := p.URL.Parse(html.UnescapeString(string(found[1])))
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, to.String(), nil)
	if err != nil {
		return nil, err
	}
	client := *b.client
	client.Timeout = 0
	resp, err := client.Do(req)
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}
