package signature

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// signNote has the doctor sign a new revision of the note at the station.
func (s *scene) signNote(text, password string) (care.ID, attestation.Signature) {
	s.t.Helper()
	s.v01.Do(care.Machine("clerk"), "identity.note", words{text})
	ref := s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), password)).About
	s.settle()
	var stored attestation.Signature
	s.county.Look(func(r protocol.Reader) (err error) {
		stored, _, err = care.Read(r, attestation.SignatureKind, ref.ID)
		return err
	})
	return ref.ID, stored
}

func TestAnotherStationVerifiesAndExportsOfflineAfterTheSignerLeft(t *testing.T) {
	s := newScene(t)
	key := s.certified(doctor, "kuaile2026")
	id, stored := s.signNote("血压正常", "kuaile2026")
	if stored.Certificate != "" || stored.CertificateID == "" {
		t.Fatalf("the signature does not name its certificate: %+v", stored)
	}
	s.Advance(time.Hour)
	s.certified(doctor, "another2026")
	s.county.Do(care.Machine("clerk"), "identity.suspend-staff", words{string(doctor.ID)})
	s.Advance(14 * 365 * 24 * time.Hour)

	v02 := s.Station("v02")
	v02.Do(care.Machine("clerk"), "identity.follow", nil)
	s.settle()
	v02.Cut()
	v02.Look(func(r protocol.Reader) error {
		held, err := care.Exists(r, KeyKind.Ref(key))
		if held {
			t.Error("the locked private key reached another station")
		}
		return err
	})
	if row := s.page(v02, visitor).Rows[0]; row.Verdict.Text != "签名有效" {
		t.Errorf("the signature is %+v", row.Verdict)
	}
	file := caretest.Show[care.File](v02, visitor, "signature.file", signatureInput{id})
	z, err := zip.NewReader(bytes.NewReader(file.Data), int64(len(file.Data)))
	if err != nil {
		t.Fatal(err)
	}
	exported, err := fs.ReadFile(z, "certificate.pem")
	if err != nil {
		t.Fatal(err)
	}
	cert, err := seal.ParseCertificate(exported)
	if err != nil {
		t.Fatal(err)
	}
	if certificateID(cert) != stored.CertificateID {
		t.Error("the export has another certificate")
	}
}

func TestASignatureWhoseCertificateIsMissingStopsDispensing(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	id, stored := s.signNote("血压正常", "kuaile2026")
	stored.CertificateID = "absent"
	s.county.Seed(protocol.Ref{Kind: attestation.KindSignature, ID: id}, granny, &stored)
	if v := s.page(s.county, doctor).Rows[0].Verdict; v.Kind != screen.Bad || v.Text != "签名无法核验" {
		t.Errorf("the signature is %+v", v)
	}
	s.county.Look(func(r protocol.Reader) error {
		if _, refused := protocol.AsRefusal(needValid(r, note, stored.Revision)); !refused {
			t.Error("the signature counts as valid")
		}
		return nil
	})
}
