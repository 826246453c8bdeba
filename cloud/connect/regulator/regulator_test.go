package regulator_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"io"
	"log/slog"
	"math/big"
	"net/http"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/enrol"
)

func identity(t *testing.T) (tls.Certificate, enrol.Box, string) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	form := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Date(2040, 1, 1, 0, 0, 0, 0, time.UTC)}
	raw, err := x509.CreateCertificate(rand.Reader, form, form, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	c, err := x509.ParseCertificate(raw)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{raw}, PrivateKey: key}, enrol.BoxOf(c), string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: raw}))
}

// province is a county that let a platform in, with a doctor's papers and a note of a visit.
func province(t *testing.T, certificate string) *caretest.Site {
	t.Helper()
	c := caretest.New(t, serviceregistry.Services()...).County()
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	if _, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		for ref, v := range map[protocol.Ref]any{
			care.ResidentKind.Ref("p1"):                          &care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02"},
			care.StaffKind.Ref("d01"):                            &care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"},
			care.UseKind.Ref(care.SubscriberPartner("province")): &care.Use{Terms: []care.Term{{Since: tx.Now(), Until: "9999-12-31"}}},
		} {
			if _, err := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref}, &v); err != nil {
				return err
			}
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	splittest.Split(t, c.Model, "p1")
	c.Do(care.Actor{ID: "q01", Role: care.Supervisor}, "dossier.add", licensing.Entry{Holder: licensing.Holder{Of: "staff", ID: "d01"}, Sort: care.Qualification, Number: "Q-1", From: "2010-07-01"})
	author := care.Actor{ID: "d01", Role: care.CountyDoctor, Assurance: 2}
	c.StateReason(author, "p1")
	c.Do(author, "record.write", record.Written{Person: "p1", Words: record.Words{Complaint: "咳嗽", Illness: "三天", Allergies: "无", Findings: "咽红", Diagnosis: "感冒", Code: "J06.9", Plan: "多喝水"}})
	c.Do(care.Actor{ID: "e01", Role: care.Security, Assurance: 2}, "subscribers.admit", subscribers.Newcomer{Name: "province", Title: "省监管平台", Why: "互联网诊疗监管", Certificate: certificate,
		Reads: []string{"staff", "records", "diseases", "prescriptions"}})
	return c
}

func TestARegulatorFetchesWhatItWasLetAndNoResident(t *testing.T) {
	theirs, box, certificate := identity(t)
	stranger, _, _ := identity(t)
	own, _, _ := identity(t)
	c := province(t, certificate)
	node := &tls.Config{Certificates: []tls.Certificate{own}, ClientCAs: x509.NewCertPool()}
	node.ClientCAs.AddCert(&x509.Certificate{RawSubject: []byte("the county's CA, which issues no subscriber's certificate")})
	d, err := regulator.Open(regulator.Config{Listen: "127.0.0.1:0", TLS: node, Engine: c.Engine, Log: slog.New(slog.DiscardHandler), Who: func(b enrol.Box) string {
		if b == box {
			return "province"
		}
		return ""
	}})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- d.Run(ctx) }()
	t.Cleanup(func() { stop(); <-ended })
	ask := func(path string, with ...tls.Certificate) (int, string) {
		client := http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true, Certificates: with}}}
		r, err := client.Get("https://" + d.Addr() + "/v1/" + path)
		if err != nil {
			return 0, ""
		}
		defer r.Body.Close()
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Fatal(err)
		}
		return r.StatusCode, string(body)
	}
	for _, try := range []struct {
		path, says string
		status     int
		with       []tls.Certificate
	}{
		{"staff", "", 0, nil},
		{"staff", "no-subscriber", 403, []tls.Certificate{stranger}},
		{"staff", "Q-1", 200, []tls.Certificate{theirs}},
		{"diseases", `["J06.9","1"]`, 200, []tls.Certificate{theirs}},
		{"diseases", `"columns":["诊断代码","人次"],"count":1,"keys":["diagnosis_code","visit_count"]`, 200, []tls.Certificate{theirs}},
		{"records?from=2030-01-01&until=2030-01-31", "J06.9", 200, []tls.Certificate{theirs}},
		{"records?from=2029-01-01&until=2029-01-31", `"columns"`, 200, []tls.Certificate{theirs}},
		{"records?from=yesterday", "bad-span", 400, []tls.Certificate{theirs}},
		{"institutions", "not-let", 403, []tls.Certificate{theirs}},
		{"prescriptions", "审核药师工号", 200, []tls.Certificate{theirs}},
		{"people", "no-class", 404, []tls.Certificate{theirs}},
	} {
		status, body := ask(try.path, try.with...)
		if status != try.status || !strings.Contains(body, try.says) {
			t.Errorf("%s: %d %s, want %d with %q", try.path, status, body, try.status, try.says)
		}
		for _, secret := range []string{"石大妹", "p1", "感冒", "咳嗽", "多喝水"} {
			if strings.Contains(body, secret) {
				t.Errorf("%s tells %q", try.path, secret)
			}
		}
	}
	var index subscribers.Answer
	if _, body := ask("", theirs); json.Unmarshal([]byte(body), &index) != nil || len(index.Classes) != 10 {
		t.Errorf("the index has %+v", index)
	}
	items, err := c.Next(t.Context(), c.Last()-1, 1, nil)
	if err != nil || items[0].Change.Actor.ID != "subscriber.province" || items[0].Change.Action != subscribers.Data {
		t.Errorf("the last fetch is on record as %+v, %v", items, err)
	}
}
