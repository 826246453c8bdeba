package cluster

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

// gatekeeper says who may connect to this node: by the certificate, and by how the site
// stands in the ledger at that moment. It implements gateway.Stations.
type gatekeeper struct {
	ledger  protocol.Store
	nodes   *x509.CertPool  // the root of the nodes; it may have issued stations' certificates by hand
	listed  []protocol.Site // whose stations such a certificate lets in
	secret  seal.Key        // under which the authorities' keys rest
	now     func() time.Time
	log     *slog.Logger
	refused refusals
	revoked revocationList

	issued atomic.Pointer[authorities]
}

// authorities are those of the ledger, opened.
type authorities struct {
	pool  *x509.CertPool
	count int
	last  enrol.Authority // issues; zero: there is none yet
}

// labelAuthority is part of the stored format.
const labelAuthority = "xiangyi authority"

func newGatekeeper(c *Config, store protocol.Store) *gatekeeper {
	k := &gatekeeper{ledger: store, listed: c.Sites, secret: seal.Derive(c.Secrets.Site[:], labelAuthority), now: c.Now, log: c.Log,
		refused: refusals{now: c.Now, log: c.Log}}
	if c.TLS != nil {
		k.nodes = c.TLS.ClientCAs
	}
	k.issued.Store(&authorities{pool: x509.NewCertPool()})
	return k
}

// refresh reads the county's authorities.
func (k *gatekeeper) refresh(ctx context.Context) error {
	var all stations.Authorities
	err := k.ledger.View(ctx, func(r protocol.Reader) (err error) {
		all, err = stations.ReadAuthorities(r)
		return err
	})
	if err != nil || len(all.Issuers) == k.issued.Load().count {
		return err
	}
	next := &authorities{pool: x509.NewCertPool(), count: len(all.Issuers)}
	for _, i := range all.Issuers {
		key, err := seal.Open(k.secret, i.Key, i.Certificate)
		if err != nil {
			return errors.New("the county's authority for stations does not open: this node has other secrets than those before it")
		}
		if next.last, err = enrol.ParseAuthority(i.Certificate, key); err != nil {
			return err
		}
		next.pool.AddCert(next.last.Cert)
	}
	k.issued.Store(next)
	return nil
}

// Admit implements gateway.Stations.
func (k *gatekeeper) Admit(c *x509.Certificate) (protocol.Site, error) {
	claim, err := k.claim(c)
	if err != nil {
		return "", err
	}
	return claim.Site, k.judge(context.Background(), claim)
}

func (k *gatekeeper) judge(ctx context.Context, claim stations.Claim) error {
	return k.ledger.View(ctx, func(r protocol.Reader) error {
		lost, err := k.revoked.lost(r, claim.Site)
		if err != nil {
			return err
		}
		if len(lost) > 0 {
			return stations.Bar(stations.SiteRevoked)
		}
		return stations.Judge(r, claim)
	})
}

// errStarting is no verdict on a certificate: the station simply tries again.
var errStarting = errors.New("this node has not loaded the station authorities yet")

// claim is what a certificate says, if one of the county's authorities stands behind it.
func (k *gatekeeper) claim(c *x509.Certificate) (stations.Claim, error) {
	return k.claimAt(c, k.now(), false)
}

// claimAt is claim at a time. With renewable, an enrolled host's certificate may have ended, as it may for a renewal.
func (k *gatekeeper) claimAt(c *x509.Certificate, now time.Time, renewable bool) (stations.Claim, error) {
	issued := k.verified(c, k.issued.Load().pool)
	byHand := !issued && k.verified(c, k.nodes)
	if !issued && !byHand { // stations reconnect before a starting node has read the authorities
		if err := k.refresh(context.Background()); err != nil || k.issued.Load().count == 0 {
			return stations.Claim{}, errStarting
		}
		issued = k.verified(c, k.issued.Load().pool)
	}
	site := protocol.Site(c.Subject.CommonName)
	switch {
	case !issued && !byHand:
		return stations.Claim{}, stations.Bar(stations.CertificateForeign)
	case !site.Valid() || !slices.Equal(c.Subject.OrganizationalUnit, []string{enrol.UnitStation}):
		return stations.Claim{}, stations.Bar(stations.CertificateKind)
	case now.After(c.NotAfter) && (byHand || !renewable):
		return stations.Claim{}, stations.Bar(stations.CertificateEnded)
	case byHand && now.Before(c.NotBefore): // the county postdates none of its own, unless its clock is or was wrong
		return stations.Claim{}, stations.Bar(stations.CertificateEarly)
	}
	return stations.Claim{Site: site, Box: enrol.BoxOf(c).String(), Listed: byHand && slices.Contains(k.listed, site)}, nil
}

// verified reports whether one of the roots issued a certificate, whenever it is good.
func (k *gatekeeper) verified(c *x509.Certificate, roots *x509.CertPool) bool {
	if roots == nil {
		return false
	}
	_, err := c.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: c.NotBefore.Add(time.Second), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	return err == nil
}

// Refused implements gateway.Stations.
func (k *gatekeeper) Refused(c *x509.Certificate, from string, why error) {
	if errors.Is(why, errStarting) {
		return
	}
	site := protocol.Site("")
	if c != nil {
		site = protocol.Site(c.Subject.CommonName) // as it says
	}
	k.refused.note(site, from, why)
}

// nodesOnly makes a node's door for other nodes: the same root may have issued stations'
// certificates, and a stolen box must not speak as a node.
func nodesOnly(c *tls.Config) *tls.Config {
	if c == nil {
		return nil
	}
	c = c.Clone()
	c.VerifyConnection = func(s tls.ConnectionState) error {
		if len(s.PeerCertificates) == 0 || !slices.Equal(s.PeerCertificates[0].Subject.OrganizationalUnit, []string{enrol.UnitNode}) {
			return errors.New("the other side is no node of this county")
		}
		return nil
	}
	return c
}

// watchAdmissions closes the connections of those whose standing changed, and learns of
// new authorities.
func (n *Node) watchAdmissions(ctx context.Context) error {
	cursor := n.ledger.Last()
	for ctx.Err() == nil {
		if err := n.keeper.refresh(ctx); err != nil && ctx.Err() == nil {
			n.Log.Error("stations' certificates cannot be issued here", "err", err)
		}
		n.gate.Recheck()
		cursor = n.nextAdmission(ctx, cursor)
	}
	return ctx.Err()
}

// recheckTime is how long a certificate may serve after its end, and a newcomer stay.
const recheckTime = time.Minute

// nextAdmission ends when the standing of a site changed, or after recheckTime.
func (n *Node) nextAdmission(ctx context.Context, cursor protocol.Cursor) protocol.Cursor {
	ctx, cancel := context.WithTimeout(ctx, recheckTime)
	defer cancel()
	cursor, err := protocol.News(ctx, n.ledger, cursor, func(c *protocol.Change) bool {
		kind := c.About().Kind
		return kind == care.KindAdmission || kind == stations.KindAuthority
	})
	if err != nil && ctx.Err() == nil {
		protocol.Pause(ctx, time.Second)
	}
	return cursor
}
