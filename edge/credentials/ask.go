package credentials

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication/link"
)

// ErrNoCounty: nobody was told where the county is.
var ErrNoCounty = errors.New("it is not known where the county is: type its address behind the code, such as n1.county.example:4222")

// askTime is how long one question may take on a thin line.
const askTime = 30 * time.Second

// Join shows the county a code, and keeps what it gives for it. A refusal says what to do;
// any other error may pass, and the same code still counts.
func (p *Papers) Join(ctx context.Context, i enrol.Invitation) error {
	nodes := i.Nodes
	if len(nodes) == 0 {
		nodes = p.County()
	}
	if len(nodes) == 0 {
		return ErrNoCounty
	}
	request, err := enrol.Request(p.Rand, p.box)
	if err != nil {
		return err
	}
	// Whom we reached is for the county to judge: it is told under the code's key.
	var seen []byte
	look := &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS13, VerifyConnection: func(s tls.ConnectionState) error {
		seen = s.PeerCertificates[0].Raw
		return nil
	}}
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	conn, err := knock(ctx, p.Rand, nodes, look, p.Road)
	if err != nil {
		return err
	}
	defer conn.Close()
	raw, err := i.Code.Ask(p.Rand, enrol.Wish{Request: request, Seen: seen, Holds: p.site()})
	if err != nil {
		return err
	}
	a, err := ask(ctx, conn, enrol.Join, raw)
	if err != nil {
		return err
	}
	w, err := i.Code.OpenWelcome(raw, a.Welcome)
	if err != nil {
		return err
	}
	if err := p.fits(w.Certificate); err != nil {
		return err
	}
	p.Log.Info("the county accepted the enrolment", "site", string(w.Site), "fingerprint", p.Fingerprint())
	if p.Admitted != nil {
		if err := p.Admitted(w); err != nil {
			return err
		}
	}
	return p.change(func(h *held) { h.Welcome, h.Dialled = w, nodes })
}

func knock(ctx context.Context, rand io.Reader, nodes []string, c *tls.Config, road link.Road) (*link.Stranger, error) {
	var drawn [16]byte
	if _, err := io.ReadFull(rand, drawn[:]); err != nil {
		return nil, err
	}
	name := strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(drawn[:]))
	return link.Knock(ctx, nodes, name, c, road)
}

func ask(ctx context.Context, conn *link.Stranger, what string, request []byte) (a enrol.Answer, err error) {
	b, err := conn.Ask(ctx, what, request)
	if err != nil {
		return a, err
	}
	if err := protocol.Decode(b, &a); err != nil {
		return a, fmt.Errorf("the county's answer: %w", err)
	}
	if a.Refused != "" {
		return a, protocol.Refuse(a.Refused, a.Words)
	}
	return a, nil
}

// fits checks that a certificate is for this box's key.
func (p *Papers) fits(der []byte) error {
	c, err := x509.ParseCertificate(der)
	if err != nil || !p.box.PublicKey.Equal(c.PublicKey) {
		return errors.New("the county's certificate is not for this host: enrol it again")
	}
	return nil
}

// Ends is when the certificate ends; zero before there is one.
func (p *Papers) Ends() time.Time {
	c, err := x509.ParseCertificate(p.now().Welcome.Certificate)
	if err != nil {
		return time.Time{}
	}
	return c.NotAfter
}

// askOwn is how long a box waits until it asks again for the secret of its line.
const askOwn = 24 * time.Hour

// Due reports whether it is time for the next certificate.
func (p *Papers) Due() bool {
	ends := p.Ends()
	now := p.Now()
	own := p.now().Welcome.Own
	if own.Box == 0 && now.Add(enrol.Life-askOwn).After(ends) {
		return !ends.IsZero() // the county was not ready to give it what is its own
	}
	if told := p.told.Load(); told != 0 && own.Box != 0 && told != own.Box {
		return true // the county has another secret since
	}
	return !ends.IsZero() && now.Add(enrol.RenewAt).After(ends)
}

// Renew asks for the next certificate. One that has ended is no hindrance: the box's key
// is what the county admits.
func (p *Papers) Renew(ctx context.Context, nodes []string) error {
	request, err := enrol.Request(p.Rand, p.box)
	if err != nil {
		return err
	}
	c, err := p.TLS()
	if err != nil {
		return err
	}
	a, err := question(ctx, p.Rand, nodes, ops.WithFallbackTime(c, p.Now), p.Road, enrol.Renew, request)
	if err != nil {
		return err
	}
	if err := p.fits(a.Certificate); err != nil {
		return err
	}
	own := p.now().Welcome.Own
	if a.Own != nil {
		if own, err = enrol.OpenOwn(p.box, a.Own); err != nil {
			return err
		}
	}
	if err := p.change(func(h *held) { h.Welcome.Certificate, h.Welcome.Own = a.Certificate, own }); err != nil {
		return err
	}
	p.Log.Info("this station has its next certificate", "until", p.Ends())
	return nil
}

// question is one to a county that this box knows.
func question(ctx context.Context, rand io.Reader, nodes []string, c *tls.Config, road link.Road, what string, request []byte) (enrol.Answer, error) {
	c = c.Clone()
	c.Certificates, c.GetClientCertificate = nil, nil // the door for newcomers is for those who show none
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	conn, err := knock(ctx, rand, nodes, c, road)
	if err != nil {
		return enrol.Answer{}, err
	}
	defer conn.Close()
	return ask(ctx, conn, what, request)
}

// Standing asks the county how the holder of a certificate stands: nil is well, a refusal
// says what to do. The certificate may have come by a code or by hand. line is for Papers.Told.
func Standing(ctx context.Context, rand io.Reader, nodes []string, c *tls.Config, road link.Road) (line uint32, err error) {
	own := ops.Own(c)
	if own == nil {
		return 0, errors.New("this station has no certificate")
	}
	a, err := question(ctx, rand, nodes, c, road, enrol.Standing, own.Raw)
	return a.Line, err
}

// Told notes which secret of its line the county would give this box now: another one than it has is asked for.
func (p *Papers) Told(line uint32) { p.told.Store(line) }
