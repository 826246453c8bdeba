package web_test

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"io"
	"math/big"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/host/web"
)

// ownCertificate is a machine's, renewed by itself: it is asked for as a client's.
func ownCertificate(t *testing.T) *tls.Config {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	about := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "v01"}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}} // as stations have it
	raw, err := x509.CreateCertificate(rand.Reader, about, about, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	own := &tls.Certificate{Certificate: [][]byte{raw}, PrivateKey: key}
	return &tls.Config{GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return own, nil }}
}

// elsewhere gives an address of this machine that is not its own alone, as others reach it.
func elsewhere(t *testing.T) string {
	t.Helper()
	all, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && !n.IP.IsLoopback() && n.IP.To4() != nil {
			return n.IP.String()
		}
	}
	t.Skip("this machine has no address that others reach")
	return ""
}

func TestNobodyOnTheWayHearsAPassword(t *testing.T) {
	l, err := web.Listen("0.0.0.0:0", ownCertificate(t), web.Village)
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, "served") }), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(l) }()
	defer server.Close()
	_, port, err := net.SplitHostPort(l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	ask := func(url string) string {
		c := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}}
		r, err := c.Get(url)
		if err != nil {
			return err.Error()
		}
		defer r.Body.Close()
		b, _ := io.ReadAll(r.Body)
		return string(b)
	}
	if got := ask("http://127.0.0.1:" + port); got != "served" {
		t.Errorf("a browser on the machine itself: %q", got)
	}
	there := elsewhere(t)
	var shown [][]byte
	for range 2 {
		c, err := tls.Dial("tcp", there+":"+port, &tls.Config{InsecureSkipVerify: true})
		if err != nil {
			t.Fatal(err)
		}
		cert := c.ConnectionState().PeerCertificates[0]
		c.Close()
		trusted := x509.NewCertPool()
		trusted.AddCert(cert)
		if _, err := cert.Verify(x509.VerifyOptions{Roots: trusted, DNSName: there}); err != nil {
			t.Errorf("no browser can be told to trust it: %v", err)
		}
		shown = append(shown, cert.Raw)
	}
	if !bytes.Equal(shown[0], shown[1]) {
		t.Error("a browser asks its person each time")
	}
	if got := ask("https://" + there + ":" + port); got != "served" {
		t.Errorf("from another machine by TLS: %q", got)
	}
	if got := ask("http://" + there + ":" + port); strings.Contains(got, "served") {
		t.Error("pages are answered in clear to another machine")
	}
}
