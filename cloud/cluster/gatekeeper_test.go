package cluster

import (
	"crypto/rand"
	"crypto/x509"
	"errors"
	"log/slog"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

func TestAStartingNodeDoesNotCallItsStationsForeign(t *testing.T) {
	county := caretest.New(t, stations.Service()).County()
	k := newGatekeeper(&Config{Now: time.Now, Log: slog.New(slog.DiscardHandler)}, county.Model)
	authority, err1 := enrol.Found(rand.Reader, time.Now())
	key, err2 := enrol.NewKey(rand.Reader)
	cert, err3 := authority.Issue(rand.Reader, &x509.CertificateRequest{PublicKey: key.Public()}, "v01", time.Now())
	plain, err4 := authority.MarshalKey()
	sealed, err5 := seal.Seal(k.secret, rand.Reader, plain, authority.Cert.Raw)
	if err := errors.Join(err1, err2, err3, err4, err5); err != nil {
		t.Fatal(err)
	}
	_, err := k.Admit(cert)
	if k.Refused(cert, "127.0.0.1", err); !errors.Is(err, errStarting) || len(k.refused.list()) > 0 {
		t.Errorf("before the ledger is replayed: %v, reported %v", err, k.refused.list())
	}
	issuer := stations.Issuer{Certificate: authority.Cert.Raw, Key: sealed}
	county.Do(care.Machine("gateway"), stations.Found, stations.Founded{Issuer: issuer})
	if claim, err := k.claim(cert); err != nil || claim.Site != "v01" {
		t.Errorf("before the first periodic refresh: %+v, %v", claim, err)
	}
	for off, admitted := range map[time.Duration]bool{-8 * time.Hour: true, -enrol.Life: true, enrol.Life + time.Hour: false} {
		k.now = func() time.Time { return time.Now().Add(off) }
		if _, err := k.claim(cert); (err == nil) != admitted {
			t.Errorf("%v after the certificate was issued: %v", off, err)
		}
	}
}
