package credentials

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"

	"xiangyi/protocol/host/doccert"
	"xiangyi/replication/link"
)

// DocumentCertificate draws a key for signing PDF files, and has the county certify it. The uplink certificate in c
// may have come by a code or by hand.
func DocumentCertificate(ctx context.Context, rand io.Reader, nodes []string, c *tls.Config, road link.Road) (*tls.Certificate, error) {
	uplink, err := clientCertificate(c)
	if err != nil {
		return nil, fmt.Errorf("read the uplink certificate: %w", err)
	}
	key, err := doccert.NewKey(rand)
	if err != nil {
		return nil, fmt.Errorf("draw a document key: %w", err)
	}
	request, err := doccert.Request(rand, uplink, &key.PublicKey)
	if err != nil {
		return nil, err
	}
	answer, err := question(ctx, rand, nodes, c, road, doccert.Topic, request)
	if err != nil {
		return nil, fmt.Errorf("ask for a document certificate: %w", err)
	}
	issued, err := x509.ParseCertificates(answer.Certificate)
	if err != nil {
		return nil, fmt.Errorf("parse the county's answer: %w", err)
	}
	var chain [][]byte
	for _, certificate := range issued {
		chain = append(chain, certificate.Raw)
	}
	return doccert.Pair(key, chain)
}

func clientCertificate(c *tls.Config) (*tls.Certificate, error) {
	if len(c.Certificates) > 0 {
		return &c.Certificates[0], nil
	}
	if c.GetClientCertificate != nil {
		return c.GetClientCertificate(&tls.CertificateRequestInfo{})
	}
	return &tls.Certificate{}, nil
}
