package signature

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

// KindCertificate is the kind of Certificate.
const KindCertificate protocol.Kind = "signing-certificate"

// Certificate is what signatures name, by its ID: the SM3 digest of the certificate. A Key reaches only its holder's
// workplaces, whereas a signature follows its patient, so every site holds this record. It never changes and is kept
// for good, because a signature's 15 years count from the patient's last visit.
type Certificate struct {
	PEM  string        `json:"certificate"`
	Rest protocol.Rest `json:",unknown"`
}

var CertificateKind = care.Declare[Certificate](KindCertificate, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Edits: care.EditedWhole, Decider: care.Security})

func certificateID(cert seal.Certificate) care.ID { return care.ID(cert.Digest().String()) }

const actPublishCertificate protocol.ActionName = "signature.publish-certificate"

// publishCertificate gives a key's certificate to every site. It is not part of Issue, because a Change travels whole:
// the Key, with the locked private key, would then reach every site too.
func publishCertificate() care.Action {
	a := act(actPublishCertificate, "下发签名证书", care.InCounty, care.System)
	return care.Do(a, func(d *care.Deed, in Named) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		if k.Certificate == "" { // the key ended before it was issued
			return protocol.Refuse("not-waiting", "这份申请已经处理过")
		}
		cert, err := seal.ParseCertificate([]byte(k.Certificate))
		if err != nil {
			return err
		}
		draft := protocol.Draft{Ref: CertificateKind.Ref(certificateID(cert)), Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, CertificateKind, draft, &Certificate{PEM: k.Certificate})
		return err
	})
}

// errNoCertificate passes with the next sync: a patient's records can arrive before the catalogue has caught up.
var errNoCertificate = errors.New("this site does not hold the signature's certificate")

// certificateOfSignature gives the signer's certificate in PEM. The signed text has its digest, so no other one verifies.
func certificateOfSignature(r protocol.Reader, s *attestation.Signature) (string, error) {
	if s.CertificateID == "" {
		return s.Certificate, nil
	}
	c, _, err := care.Read(r, CertificateKind, s.CertificateID)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", errNoCertificate
	}
	return c.PEM, err
}
