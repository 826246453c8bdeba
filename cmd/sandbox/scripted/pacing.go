package scripted

import (
	"net/http"
	"time"

	"xiangyi/protocol"
)

// Just under the phone channel's default limit of 20 requests a second, with a burst of 200.
const (
	requestInterval = 52 * time.Millisecond
	requestBurst    = 170
)

// pacedTransport keeps one browser within that limit, which a script could exceed on a fast machine.
type pacedTransport struct {
	*http.Transport
	next time.Time // when the next request may leave
}

func newPacedTransport() *pacedTransport {
	return &pacedTransport{Transport: &http.Transport{IdleConnTimeout: 30 * time.Second}}
}

func (t *pacedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	wait := max(time.Until(t.next), -requestBurst*requestInterval)
	t.next = time.Now().Add(wait + requestInterval)
	if err := protocol.Pause(r.Context(), max(wait, 0)); err != nil {
		return nil, err
	}
	return t.Transport.RoundTrip(r)
}
