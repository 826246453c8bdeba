package platform

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/soapcall"
	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/markup"
	"xiangyi/protocol/seal"
)

// Config describes one platform.
type Config struct {
	URL      string
	Sender   string            // our system's number there
	Receiver string            // the platform's own
	Road     http.RoundTripper // nil: the default transport
	Now      func() time.Time

	Organisation care.ID // the county's hospital: it answers for stations without a code of their own

	ID      string        // tells several platforms apart; one may have none
	As      care.ID       // the recipient, where it is not a platform but the hospital
	Title   string        // as staff see it
	Timeout time.Duration // for one response; zero is 30 s
	Mapping *Mapping      // nil is the zero Mapping
}

// Partner names the platform in receipts and in the register of recipients.
func (c Config) Partner() care.ID {
	if c.ID == "" {
		return cmp.Or(c.As, care.Platform)
	}
	return care.Platform + "." + care.ID(c.ID)
}

// Platform implements connect.Connector.
type Platform struct {
	Config
	client   *soapcall.Client
	standard standard
	// partial holds the accepted messages of letters that have more to send.
	partial *cache.Cache[string, bool]
}

// A message that was forgotten is sent again under the same ID, as after a restart.
const (
	maxPartialBytes = 4 << 20
	partialAge      = 7 * 24 * time.Hour
)

// New makes the connector. It connects when there is something to send.
func New(c Config) *Platform {
	c.Mapping = cmp.Or(c.Mapping, &Mapping{})
	p := &Platform{Config: c, client: soapcall.New(c.Road, c.Timeout, &c.Mapping.SOAP)}
	p.partial = cache.New(maxPartialBytes, partialAge, cache.SizeOf[string, bool])
	p.standard = wst846{p}
	if c.Mapping.Standard == WST790 {
		p.standard = newWST790(p)
	}
	return p
}

// Name implements connect.Connector.
func (p *Platform) Name() string { return string(p.Partner()) }

var registryKinds = []protocol.Kind{care.KindOrganisation, care.KindStaff, care.KindDossier, care.KindResident, care.KindSame}

// Wants implements connect.Connector.
func (p *Platform) Wants(c *protocol.Change) (out []int) {
	for n := range c.Writes {
		if kind := c.Writes[n].Ref.Kind; slices.Contains(registryKinds, kind) || connect.ClassOf(p, kind) != nil {
			out = append(out, n)
		}
	}
	return out
}

// MaxParallel bounds Mapping.Parallel.
const MaxParallel = 64

// Width implements connect.Parallel. The hospital gets one request at a time.
func (p *Platform) Width() int {
	if p.As != "" {
		return 1
	}
	return min(cmp.Or(p.Mapping.Parallel, 16), MaxParallel)
}

// Alone implements connect.Parallel. Documents name institutions and clinicians, and a merge names two patients.
func (*Platform) Alone(it connect.Item) bool {
	return it.Subject == "" || it.Ref.Kind != care.KindResident && slices.Contains(registryKinds, it.Ref.Kind)
}

// BatchSize implements connect.Batching. A platform that recognises repeats is asked by sending again, so its batch is
// no larger than what may be in flight anyway.
func (p *Platform) BatchSize(it connect.Item) int {
	switch {
	case !p.Mapping.NoRepeat:
		return p.Width()
	case p.Mapping.Standard == WST790, slices.Contains(registryKinds, it.Ref.Kind):
		return 1
	}
	return 16
}

// Reach implements connect.Connector.
func (p *Platform) Reach(ctx context.Context) error { return p.client.Reach(ctx, p.URL) }

// Close implements connect.Connector.
func (p *Platform) Close() { p.client.Close() }

// Letter implements connect.Connector.
func (p *Platform) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	compose := p.documents
	if slices.Contains(registryKinds, it.Ref.Kind) {
		compose = p.registration
	}
	messages, err := compose(r, it)
	if err != nil || len(messages) == 0 {
		return nil, err
	}
	for _, m := range messages {
		if m.request, err = p.standard.write(p.envelope(m), m.subject); err != nil {
			return nil, err
		}
	}
	return &letter{p, messages}, nil
}

func (p *Platform) envelope(m *message) hip.Envelope {
	return hip.Envelope{
		ID: m.id, At: p.Now(), Sender: p.Sender, Receiver: p.Receiver,
		Namespace: p.Mapping.SOAP.MessageNamespace, Update: m.update,
	}
}

type message struct {
	id      string
	subject any // hip.Institution, hip.Provider, *hip.Patient, merge or file
	update  bool
	request hip.Request

	digest    string // of a document
	withdraws bool
	sentAs    care.SentIdentity
}

// letter is what one revision sends: one message, or two for a follow-up of two conditions.
type letter struct {
	p        *Platform
	messages []*message
}

// Digest implements connect.Digested.
func (l *letter) Digest() string { return l.messages[0].digest }

// SentAs implements connect.Identified.
func (l *letter) SentAs() care.SentIdentity { return l.messages[0].sentAs }

// Cancels implements connect.Cancelling.
func (l *letter) Cancels() bool { return l.messages[0].withdraws }

// Repeatable implements connect.Letter. Every upload needs a receipt.
func (*letter) Repeatable() bool { return false }

// Ask implements connect.Letter. A registry recognises a repeat by its identifiers, unless the Mapping denies that.
// Then only documents under WS/T 846 can be looked up.
func (l *letter) Ask(ctx context.Context) (connect.Answer, bool, error) {
	if !l.p.Mapping.NoRepeat {
		return connect.Answer{}, false, nil
	}
	for _, m := range l.messages {
		d, isDocument := m.subject.(file)
		if !isDocument || l.p.Mapping.Standard == WST790 {
			return connect.Answer{}, false, connect.ErrCannotAsk
		}
		e := l.p.envelope(&message{id: seal.Sum([]byte(m.id + l.p.Now().String())).String()[:32]})
		response, _, err := l.p.client.HIP(ctx, l.p.URL, e.ID, e.Retrieve(d.ID, d.Patient.ID))
		isIt := func(id *markup.Element) bool { return id.Attr("extension") == d.ID }
		switch {
		case err != nil:
			return connect.Answer{}, false, err
		case slices.ContainsFunc(response.Find("clinicalDocument").At("id").All("*"), isIt):
			l.p.partial.Set(m.id, true) // so Send has nothing to do for it
		case !hip.NothingFound(response):
			return connect.Answer{}, false, connect.ErrCannotAsk
		}
	}
	return connect.Answer{}, false, nil
}

// Settle implements connect.Letter.
func (*letter) Settle(context.Context, connect.Answer) error { return nil }

// Send implements connect.Letter.
func (l *letter) Send(ctx context.Context) (a connect.Answer, err error) {
	for i, m := range l.messages {
		if _, sent := l.p.partial.Get(m.id); sent {
			continue
		}
		if a, err = l.p.send(ctx, m); err != nil || !a.Accepted() {
			if i > 0 {
				a.Foreign = l.messages[0].id // which the platform holds, and a withdrawal must reach
			}
			return a, err
		}
		l.p.partial.Set(m.id, true)
	}
	for _, m := range l.messages {
		l.p.partial.Delete(m.id)
	}
	return a, nil
}

// send takes "I have this already" as the receipt of a document, and as the cue to update a registration.
func (p *Platform) send(ctx context.Context, m *message) (connect.Answer, error) {
	a, err := p.standard.post(ctx, m.id, m.request)
	if err != nil || m.update || p.Mapping.Duplicate == "" || !strings.Contains(a.Refusal, p.Mapping.Duplicate) {
		return a, err
	}
	switch m.subject.(type) {
	case file, merge:
		return connect.Answer{}, nil
	}
	update := &message{id: m.id + "-u", subject: m.subject, update: true}
	if update.request, err = p.standard.write(p.envelope(update), m.subject); err != nil {
		return a, err
	}
	return p.send(ctx, update)
}
