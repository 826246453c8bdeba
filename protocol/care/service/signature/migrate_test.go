package signature

import (
	"fmt"
	"os"
	"testing"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
)

func TestSignaturesHoldTheirCertificateUntilTheUpgradeIsFinished(t *testing.T) {
	s := newScene(t)
	s.county.Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: publishingFeature.Level - 1})
	s.certified(doctor, "kuaile2026")
	if _, during := s.signNote("血压正常", "kuaile2026"); during.Certificate == "" || during.CertificateID != "" {
		t.Errorf("during the upgrade: %+v", during)
	}
	if items := s.UpgradePreview(unpublishedCertificates.Name); len(items) != 1 {
		t.Errorf("the pass lists %+v", items)
	}
	s.FinishUpgrade()
	if items := s.UpgradePreview(unpublishedCertificates.Name); len(items) != 0 {
		t.Errorf("the pass still lists %+v", items)
	}
	if _, after := s.signNote("继续服药", "kuaile2026"); after.Certificate != "" || after.CertificateID == "" {
		t.Errorf("after the upgrade: %+v", after)
	}
	rows := s.page(s.v01, doctor).Rows
	if len(rows) != 2 {
		t.Fatalf("%d signatures", len(rows))
	}
	for _, row := range rows {
		if row.Verdict.Text != "签名有效" {
			t.Errorf("a signature is %+v", row.Verdict)
		}
	}
}

func TestSignaturesHoldTheirCertificateWhileAStationIsBehind(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	for _, level := range []int{protocol.SupportedLevel() - 1, protocol.SupportedLevel()} {
		s.county.Seed(stationlevel.Ref("v02"), "", &stationlevel.Record{Level: level})
		var due []care.Request
		s.county.Look(func(r protocol.Reader) (err error) {
			due, err = copiesDue(r)
			return err
		})
		s.county.Run(due...)
		s.settle()
		_, signed := s.signNote(fmt.Sprint("血压正常", level), "kuaile2026")
		if holds, behind := signed.Certificate != "", level < protocol.SupportedLevel(); holds != behind {
			t.Errorf("with a station at level %d, the signature holds its certificate: %t", level, holds)
		}
	}
}

// Release 0.6 wrote the file's three records.
func TestAStoredSignatureVerifiesByItsOwnCopy(t *testing.T) {
	raw, err := os.ReadFile("testdata/signature_with_certificate.json")
	if err != nil {
		t.Fatal(err)
	}
	var stored struct {
		Content   jsontext.Value `json:"content"`
		Signature Signature      `json:"signature"`
		Issuer    Issuer         `json:"issuer"`
	}
	if err := json.Unmarshal(raw, &stored); err != nil {
		t.Fatal(err)
	}
	v, err := stored.Signature.judge(nil, protocol.Value(stored.Content), &stored.Issuer)
	if err != nil {
		t.Fatal(err)
	}
	if v.Text != "签名有效" {
		t.Errorf("the signature is %+v", v)
	}
}
