package signature

import (
	"os"
	"slices"
	"testing"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
)

func TestSignaturesHoldACertificateThatIsNotPublishedYet(t *testing.T) {
	s := newScene(t)
	id := s.ask(doctor, "kuaile2026")
	s.settle()
	s.county.Do(officer, Approve, Named{id})
	var due []care.Request
	s.county.Look(func(r protocol.Reader) (err error) {
		due, err = s.registrar.Due(r)
		return err
	})
	s.county.Run(slices.DeleteFunc(due, func(q care.Request) bool { return q.Name == actPublishCertificate })...) // as 0.6 did
	s.settle()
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

// Release 0.6 wrote the file's three records.
func TestAStoredSignatureVerifiesByItsOwnCopy(t *testing.T) {
	raw, err := os.ReadFile("testdata/signature_with_certificate.json")
	if err != nil {
		t.Fatal(err)
	}
	var stored struct {
		Content   jsontext.Value        `json:"content"`
		Signature attestation.Signature `json:"signature"`
		Issuer    Issuer                `json:"issuer"`
	}
	if err := json.Unmarshal(raw, &stored); err != nil {
		t.Fatal(err)
	}
	v, err := judgeSignature(nil, &stored.Signature, protocol.Value(stored.Content), &stored.Issuer)
	if err != nil {
		t.Fatal(err)
	}
	if v.Text != "签名有效" {
		t.Errorf("the signature is %+v", v)
	}
}
