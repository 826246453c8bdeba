package signature

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

// kindCopies is the kind of the record in which a county of 0.7 told its sites that a station was behind. Nothing reads
// or writes it, but ledgers hold it.
const kindCopies protocol.Kind = "signing-copies"

type copies struct {
	Needed bool          `json:"needed"`
	Rest   protocol.Rest `json:",unknown"`
}

var copiesKind = care.Declare[copies](kindCopies, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Edits: care.EditedWhole, Decider: care.Security})

// copyIfUnpublished has a new signature hold its certificate if this site has no record of it to name. That is so for
// a certificate from release 0.6 or earlier, until unpublishedCertificates has run and its records have arrived.
func copyIfUnpublished(r protocol.Reader, s *attestation.Signature, certificate string) error {
	published, err := care.Exists(r, CertificateKind.Ref(s.CertificateID))
	if err != nil {
		return err
	}
	if !published {
		s.CertificateID, s.Certificate = "", certificate
	}
	return nil
}

var unpublishedCertificates = care.UpgradePass{
	Name:    "signature.certificates",
	Effect:  "The certificates in use go to every station, and new signatures name them instead of holding a copy",
	Pending: pendingCertificates,
}

func pendingCertificates(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	keys, err := care.All(r, KeyKind, KeysByState.Where(string(Good)))
	if err != nil {
		return nil, fmt.Errorf("list the signing keys: %w", err)
	}
	for _, k := range keys {
		cert, err := seal.ParseCertificate([]byte(k.Value.Certificate))
		if err != nil {
			return nil, fmt.Errorf("read the certificate of %s: %w", k.Ref, err)
		}
		published, err := care.Exists(r, CertificateKind.Ref(certificateID(cert)))
		if err != nil {
			return nil, err
		}
		if published {
			continue
		}
		due, err := requests(nil, actPublishCertificate, &Named{k.Ref.ID})
		if err != nil {
			return nil, err
		}
		items = append(items, care.UpgradeItem{About: k.Ref, Request: due[0]})
	}
	return items, nil
}
