package install

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/cmd/internal/boot"
)

// trusts asks crypto/x509, and OpenSSL where it is installed. The two must agree.
func trusts(t *testing.T, root []byte, cert *tls.Certificate, host string) bool {
	t.Helper()
	leaf, err := x509.ParseCertificate(cert.Certificate[0])
	must(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(root)
	_, refused := leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: host})
	if _, err := exec.LookPath("openssl"); err != nil {
		return refused == nil
	}
	rootFile, leafFile := filepath.Join(t.TempDir(), "root"), filepath.Join(t.TempDir(), "leaf")
	must(t, os.WriteFile(rootFile, root, 0o600))
	must(t, os.WriteFile(leafFile, encodeCertificate(leaf.Raw), 0o600))
	said, err := exec.Command("openssl", "verify", "-purpose", "sslserver", "-CAfile", rootFile, leafFile).CombinedOutput()
	if (err == nil) != (refused == nil) {
		t.Errorf("%s: crypto/x509 says %v, and OpenSSL %s", host, refused, said)
	}
	return refused == nil
}

func TestPortalRootVouchesOnlyForTheCountysHosts(t *testing.T) {
	_, c, f := installed(t, nil)
	secrets, err := boot.UnmarshalSecrets(c.Secrets)
	must(t, err)
	root, err := NewPortalRoot(&secrets)
	must(t, err)
	own, err := f.TLS.Config(nil)
	must(t, err)

	for _, c := range []struct {
		hosts []string
		valid map[string]bool
	}{
		{[]string{"cloud", "N1.county.example"}, map[string]bool{
			"n1.county.example": true, "cloud": true,
			"county.example": false, "bank.example": false, "bank.cloud": false, "10.0.0.1": false, "fd00::1": false,
		}},
		{[]string{"n1", "10.0.0.1"}, map[string]bool{
			"10.0.0.1": true, "10.0.0.2": false, "fd00::1": false, "bank.example": false,
		}},
	} {
		pem, err := root.Certificate(c.hosts, time.Now())
		must(t, err)
		for host, want := range c.valid {
			names, addresses := splitHosts([]string{host})
			leaf, err := root.issue(own.Certificates[0], names, addresses, time.Now())
			must(t, err)
			if got := trusts(t, pem, leaf, host); got != want {
				t.Errorf("the root for %v trusts %s: %v", c.hosts, host, got)
			}
		}
	}
}

func TestAnAddedNameNeedsANewRootAndOthersDoNot(t *testing.T) {
	_, c, f := installed(t, nil)
	secrets, err := boot.UnmarshalSecrets(c.Secrets)
	must(t, err)
	export := func() ([]byte, *tls.Config) {
		root, err := NewPortalRoot(&secrets)
		must(t, err)
		own, err := f.TLS.Config(nil)
		must(t, err)
		pem, err := root.Certificate(Hosts(own.Certificates[0].Leaf), time.Now())
		must(t, err)
		served, err := root.Serve(own.Certificates[0], time.Now)
		must(t, err)
		return pem, served
	}
	earlier, _ := export()
	must(t, c.CA.Renew(f.TLS.Cert, []string{"portal.example"}, time.Now()))
	later, served := export()
	for host, sent := range map[string]string{"n1.example": "n1.example", "127.0.0.1": "", "portal.example": "portal.example"} {
		cert, err := served.GetCertificate(&tls.ClientHelloInfo{ServerName: sent})
		must(t, err)
		if !trusts(t, later, cert, host) {
			t.Errorf("the new root does not trust %s", host)
		}
		if got := trusts(t, earlier, cert, host); got != (host != "portal.example") {
			t.Errorf("the earlier root trusts %s: %v", host, got)
		}
	}
}

func TestBrowsersCertificatesLastAtMost398DaysAndFollowTheClock(t *testing.T) {
	_, c, f := installed(t, nil)
	secrets, err := boot.UnmarshalSecrets(c.Secrets)
	must(t, err)
	root, err := NewPortalRoot(&secrets)
	must(t, err)
	own, err := f.TLS.Config(nil)
	must(t, err)
	now := time.Now()
	served, err := root.Serve(own.Certificates[0], func() time.Time { return now })
	must(t, err)

	const day = 24 * time.Hour
	for _, step := range []time.Duration{0, time.Hour, 400 * day, 1000 * day, -1400 * day} {
		now = now.Add(step)
		for _, name := range []string{"n1.example", ""} {
			cert, err := served.GetCertificate(&tls.ClientHelloInfo{ServerName: name})
			must(t, err)
			leaf, err := x509.ParseCertificate(cert.Certificate[0])
			must(t, err)
			if span := leaf.NotAfter.Sub(leaf.NotBefore); span > 398*day {
				t.Errorf("after %v, the certificate for %q lasts %v", step, name, span)
			}
			if leaf.NotBefore.After(now.Add(-day)) || leaf.NotAfter.Before(now.Add(300*day)) {
				t.Errorf("at %v, the certificate for %q is valid from %v to %v", now, name, leaf.NotBefore, leaf.NotAfter)
			}
		}
	}
}
