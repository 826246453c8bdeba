package enroltest

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"testing"

	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/edge/credentials"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
)

func TestOnlyAnAdmittedStationGetsADocumentCertificate(t *testing.T) {
	o := open(t)
	ask := func(uplink *tls.Config) (*tls.Certificate, error) {
		return credentials.DocumentCertificate(t.Context(), rand.Reader, []string{o.stations}, uplink, nil)
	}
	host := o.box()
	o.must(o.join(host, o.codes[0]))
	uplink, err := host.TLS()
	o.must(err)
	issued, err := ask(uplink)
	o.must(err)
	if name := issued.Leaf.Subject; name.CommonName != "示范村卫生站" || name.OrganizationalUnit[0] != "v01" {
		t.Errorf("issued to %s", name)
	}

	asUplink := uplink.Clone()
	asUplink.GetClientCertificate, asUplink.Certificates = nil, []tls.Certificate{*issued}
	o.refused(o.standing(asUplink), stations.CertificateForeign)

	otherCounty, err := pki.New()
	o.must(err)
	for _, c := range []struct {
		trust      *pki.Authority
		name, unit string
		want       protocol.Code
	}{
		{otherCounty, "v01", "station", stations.CertificateForeign},
		{o.trust, "n1", "node", stations.CertificateKind},
		{o.trust, "v07", "station", "site-unknown"},
		{o.trust, "v01", "station", "box-unknown"},
	} {
		uplink, err := c.trust.Issue(c.name, c.unit)
		o.must(err)
		uplink.RootCAs = x509.NewCertPool()
		uplink.RootCAs.AppendCertsFromPEM(o.trust.PEM())
		_, err = ask(uplink)
		o.refused(err, c.want)
	}
}
