package cluster

import (
	"context"
	"crypto/tls"
	"fmt"
	"slices"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/doccert"
)

// documentCertificate signs the PDF files of portal and phone, in the name of the county's hospital. A node issues
// its own, and keeps it in memory only.
func (n *Node) documentCertificate() (*tls.Certificate, error) {
	var hospital care.Organisation
	err := n.ledger.View(context.Background(), func(r protocol.Reader) (err error) {
		hospital, err = care.ReadOrNone(r, care.OrganisationKind, nodeapi.FoundingPlace)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the hospital's name: %w", err)
	}
	subject := doccert.Subject{Institution: hospital.Name, Unit: n.Node()}
	if held := n.documents.Load(); !doccert.Due(held, subject, n.Now()) {
		return held, nil
	}
	authority, err := doccert.NewAuthority(n.Secrets.Site)
	if err != nil {
		return nil, err
	}
	key, err := doccert.NewKey(n.Rand)
	if err != nil {
		return nil, fmt.Errorf("draw a document key: %w", err)
	}
	chain, err := authority.Issue(n.Rand, key.Public(), subject, n.Now())
	if err != nil {
		return nil, err
	}
	issued, err := doccert.Pair(key, chain)
	if err != nil {
		return nil, err
	}
	n.documents.Store(issued)
	return issued, nil
}

// certifyStationDocuments answers a station that is admitted and not retired. The catalogue decides its name.
func (n *Node) certifyStationDocuments(ctx context.Context, request []byte) ([]byte, error) {
	uplink, key, err := doccert.OpenRequest(request)
	if err != nil {
		return nil, stations.Bar(stations.CertificateKind)
	}
	claim, err := n.keeper.claim(uplink)
	if err != nil {
		return nil, err
	}
	var subject doccert.Subject
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		if err := stations.Renews(r, claim); err != nil {
			return err
		}
		subject, err = doccert.StationSubject(r, claim.Site)
		return err
	})
	if err != nil {
		return nil, err
	}
	authority, err := doccert.NewAuthority(n.Secrets.Site)
	if err != nil {
		return nil, err
	}
	chain, err := authority.Issue(n.Rand, key, subject, n.Now())
	if err != nil {
		return nil, err
	}
	n.Log.Info("issued a document certificate", "site", string(claim.Site))
	return slices.Concat(chain...), nil
}
