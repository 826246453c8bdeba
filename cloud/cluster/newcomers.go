package cluster

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/nodejoin"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/doccert"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/seal"
)

// What boxes ask at the door that needs no certificate (enrol). Only the leader answers.

// newcomer answers one request. Whatever is refused is answered with why.
func (n *Node) newcomer(ctx context.Context, what string, request []byte) ([]byte, error) {
	if err := n.restoreRevocations(ctx); err != nil { // these requests are judged by the ledger alone
		return nil, err
	}
	var a enrol.Answer
	err := error(protocol.Refuse("too-large", "请求太长"))
	if len(request) <= enrol.MostMessage {
		switch what {
		case enrol.Join:
			a, err = n.join(ctx, request)
		case nodejoin.Subject:
			admit := func(who nodejoin.Applicant) (nodejoin.Grant, error) { return n.admitNode(ctx, who) }
			return nodejoin.Answer(&n.Secrets, request, admit)
		case escrow.TopicUnlock:
			return escrow.Reply(n.unlock(ctx, request))
		case escrow.TopicCheckIn:
			return escrow.Reply(n.checkIn(ctx, request))
		case enrol.Renew:
			a, err = n.renew(ctx, request)
		case doccert.Topic:
			a.Certificate, err = n.certifyStationDocuments(ctx, request)
		case enrol.Standing:
			a.Line, err = n.standing(ctx, request)
		default:
			return nil, fmt.Errorf("request %q of a newcomer: unknown", what)
		}
	}
	refusal, refused := protocol.AsRefusal(err)
	if err != nil && !refused {
		return nil, err // it asks again
	}
	if refused {
		a = enrol.Answer{Refused: refusal.Code, Words: refusal.Words}
	}
	return protocol.Encode(&a)
}

// join lets in a box that has a code.
func (n *Node) join(ctx context.Context, request []byte) (a enrol.Answer, err error) {
	var ask enrol.Ask
	if err := protocol.Decode(request, &ask); err != nil {
		return a, stations.Bar(stations.CodeForged)
	}
	var admission care.Admission
	var welcome enrol.Welcome
	if err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		if admission, err = stations.CodeNamed(r, ask.Code); err == nil {
			welcome, err = stations.Home(r, admission.Site)
		}
		return err
	}); err != nil {
		n.keeper.refused.note("", "a newcomer", err)
		return a, err
	}
	defer func() {
		if _, refused := protocol.AsRefusal(err); refused {
			n.keeper.refused.note(admission.Site, "a newcomer", err)
		}
	}()
	wish, err := admission.Code.Open(ask)
	if err != nil {
		return a, stations.Bar(stations.CodeForged)
	}
	if !n.oneOfUs(wish.Seen) {
		return a, stations.Bar(stations.LineWatched)
	}
	if wish.Holds != "" && wish.Holds != admission.Site {
		return a, stations.Bar(stations.OtherSite)
	}
	box, asked, err := enrol.Asks(wish.Request)
	if err != nil {
		return a, stations.Bar(stations.CodeForged)
	}
	cert, err := n.issue(asked, admission.Site)
	if err != nil {
		return a, err
	}
	arrival := stations.Arrival{Code: ask.Code, Box: box.String(), Until: cert.NotAfter, Uploaded: n.lastHeardOf(admission.Site).DeliveredBefore()}
	if err := n.system(ctx, stations.Admit, arrival); err != nil {
		return a, err
	}
	welcome.Check, welcome.Nodes, welcome.Certificate, welcome.Roots = n.Check, n.doors(ctx), cert.Raw, n.Roots
	welcome.CountyKey, welcome.Secret, welcome.At = n.ledger.Signs().Marshal(), n.Secrets.County[:], n.Now()
	if welcome.Refill, err = n.heardOf(admission.Site); err != nil {
		return a, err
	}
	if welcome.Own, err = n.ownOf(ctx, admission.Site); err != nil {
		return a, err
	}
	a.Welcome, err = admission.Code.Welcome(n.Rand, request, &welcome)
	return a, err
}

// ownOf is what the machine that a site has now gets, and none before or after it.
func (n *Node) ownOf(ctx context.Context, site protocol.Site) (own enrol.Own, err error) {
	secret := n.ledger.Secret()
	escrow, err := seal.Escrow(n.Secrets, secret)
	if err != nil {
		return own, err
	}
	own.Escrow = escrow.Public().Marshal()
	if secret == 0 {
		return own, nil // an older node could not open its line; it gets the secret with its next certificate
	}
	var at care.Admission
	if err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		at, _, err = care.Read(r, care.AdmissionKind, care.AdmissionRef(site).ID)
		return err
	}); err != nil {
		return own, err
	}
	line := seal.LineUnder(n.Secrets, secret, string(site), at.Place())
	own.Box, own.Line = line.Box, line.Secret[:]
	return own, nil
}

// oneOfUs reports whether a certificate is that of a node of this county. A box that saw
// another one is talked to by somebody in between.
func (n *Node) oneOfUs(der []byte) bool {
	c, err := x509.ParseCertificate(der)
	if err != nil || !slices.Equal(c.Subject.OrganizationalUnit, []string{enrol.UnitNode}) {
		return false
	}
	_, err = c.Verify(x509.VerifyOptions{Roots: n.TLS.RootCAs, CurrentTime: n.Now()})
	return err == nil
}

func (n *Node) issue(asked *x509.CertificateRequest, site protocol.Site) (*x509.Certificate, error) {
	authority := n.keeper.issued.Load().last
	if authority.Cert == nil {
		return nil, errors.New("there is no authority for stations yet")
	}
	return authority.Issue(n.Rand, asked, site, n.Now())
}

// heardOf reports whether the county holds anything of a site.
func (n *Node) heardOf(site protocol.Site) (bool, error) {
	held, err := n.ledger.LanesOf(site)
	for _, l := range held {
		if l.Held.Seq > 0 {
			return true, err
		}
	}
	return false, err
}

// renew gives a box its next certificate: it proves that it has the key which the ledger
// admits, and that is all that counts. So one that was off for a year comes back by itself.
func (n *Node) renew(ctx context.Context, request []byte) (a enrol.Answer, err error) {
	box, asked, err := enrol.Asks(request)
	if err != nil {
		return a, stations.Bar(stations.CertificateKind)
	}
	claim := stations.Claim{Box: box.String()}
	if err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		if claim.Site, err = stations.Holder(r, claim.Box); err == nil {
			err = stations.Renews(r, claim)
		}
		return err
	}); err != nil {
		return a, err
	}
	cert, err := n.issue(asked, claim.Site)
	if err != nil {
		return a, err
	}
	own, err := n.ownOf(ctx, claim.Site)
	if err != nil {
		return a, err
	}
	if a.Own, err = enrol.SealOwn(n.Rand, asked.PublicKey, &own); err != nil {
		return a, err
	}
	a.Certificate = cert.Raw
	return a, n.system(ctx, stations.Renew, stations.Renewal{Site: claim.Site, Box: claim.Box, Until: cert.NotAfter})
}

// standing tells the holder of a certificate why it is not let in, or why what it sends
// is not taken; to who is, which secret its line would have now.
func (n *Node) standing(ctx context.Context, request []byte) (line uint32, err error) {
	c, err := x509.ParseCertificate(request)
	if err != nil {
		return 0, stations.Bar(stations.CertificateKind)
	}
	claim, err := n.keeper.claim(c)
	if err != nil {
		return 0, err
	}
	if err := n.keeper.judge(ctx, claim); err != nil {
		return 0, err
	}
	if said, there := n.keeper.refused.of(claim.Site, stations.FrameFormat, stations.FrameForged, stations.FrameForeign); there && n.Now().Sub(said.At) < saidLately {
		return 0, protocol.Refuse(said.Code, said.Words)
	}
	if err := n.ledger.View(ctx, func(r protocol.Reader) error { return stations.Open(r, claim.Site) }); err != nil {
		return 0, err
	}
	own, err := n.ownOf(ctx, claim.Site)
	if errors.Is(err, protocol.ErrNotFound) { // set up by hand: it asks for none
		return 0, nil
	}
	return own.Box, err
}

// saidLately is how long a refused frame counts: the station sends it again and again.
const saidLately = 5 * time.Minute

// system does something in the county's own name.
func (n *Node) system(ctx context.Context, name protocol.ActionName, in any) error {
	raw, err := protocol.Encode(in)
	if err == nil {
		_, err = n.local.Do(ctx, care.Request{Actor: care.Machine("gateway"), Name: name, Input: raw})
	}
	return err
}

// foundAuthority sees that there is an authority that will outlive what it issues. It runs
// on the leader.
func (n *Node) foundAuthority(ctx context.Context) {
	for try := 0; ctx.Err() == nil; try++ {
		err := n.foundOnce(ctx)
		if err == nil {
			try = 0
			protocol.Pause(ctx, authorityTime)
			continue
		}
		n.Log.Warn("the authority for stations is looked at again", "err", err)
		_ = backOff(ctx, try) // the loop's condition says when to end
	}
}

const authorityTime = 24 * time.Hour

func (n *Node) foundOnce(ctx context.Context) error {
	if err := n.keeper.refresh(ctx); err != nil {
		return err
	}
	now := n.keeper.issued.Load()
	if now.last.Cert != nil && !now.last.Fading(n.Now()) {
		return nil
	}
	a, err := enrol.Found(n.Rand, n.Now())
	if err != nil {
		return err
	}
	key, err := a.MarshalKey()
	if err != nil {
		return err
	}
	sealed, err := seal.Seal(n.keeper.secret, n.Rand, key, a.Cert.Raw)
	if err != nil {
		return err
	}
	err = n.system(ctx, stations.Found, stations.Founded{Issuer: stations.Issuer{Certificate: a.Cert.Raw, Key: sealed}, After: now.count})
	if _, refused := protocol.AsRefusal(err); err != nil && !refused {
		return err
	}
	return n.keeper.refresh(ctx)
}
