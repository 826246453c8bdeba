package formclient

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
)

// Reply is the answer to a single request: no redirect is followed and no HTML is parsed, so a benchmark times the
// server alone.
type Reply struct {
	Status   int
	Location string
	Body     []byte
}

// Fetch gets a page in a single request. An answer other than 200 is an error.
func (b *Browser) Fetch(ctx context.Context, address string) ([]byte, error) {
	reply, err := b.once(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	if reply.Status != http.StatusOK {
		return nil, fmt.Errorf("%s answers %d", address, reply.Status)
	}
	return reply.Body, nil
}

// Post sends a form's values without opening its page.
func (b *Browser) Post(ctx context.Context, action string, values url.Values) (Reply, error) {
	return b.once(ctx, http.MethodPost, action, strings.NewReader(values.Encode()))
}

func (b *Browser) once(ctx context.Context, method, address string, form io.Reader) (Reply, error) {
	u, err := b.base.Parse(address)
	if err != nil {
		return Reply{}, fmt.Errorf("%s %s: %w", method, address, err)
	}
	req, err := http.NewRequestWithContext(ctx, method, u.String(), form)
	if err != nil {
		return Reply{}, fmt.Errorf("%s %s: %w", method, address, err)
	}
	if form != nil {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Header.Set("Origin", u.Scheme+"://"+u.Host)
	}
	client := *b.client
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	resp, err := client.Do(req)
	if err != nil {
		return Reply{}, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxPage))
	if err != nil {
		return Reply{}, fmt.Errorf("%s %s: read answer: %w", method, address, err)
	}
	return Reply{Status: resp.StatusCode, Location: resp.Header.Get("Location"), Body: body}, nil
}
