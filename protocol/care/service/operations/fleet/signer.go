package fleet

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// KindSigner is the kind of the county's one record of who may sign updates.
const KindSigner protocol.Kind = "update-signer"

// SetSigner is run from a node's console only, so that no portal account can add a signer.
const SetSigner protocol.ActionName = "fleet.set-signer"

var signerRef = protocol.Ref{Kind: KindSigner, ID: "county"}

// Signer is the certificate that signs updates, or issues the certificates that do. Stations pin the first they see.
type Signer struct {
	Certificate string        `json:"certificate"` // PEM
	At          time.Time     `json:"at"`
	Rest        protocol.Rest `json:",unknown"`
}

var SignerKind = care.Declare[Signer](KindSigner, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Edits: care.EditedWhole, Decider: care.Operator})

// NewSigner is the input of SetSigner.
type NewSigner struct {
	Certificate string `json:"certificate"` // PEM
	Replace     bool   `json:"replace,omitzero"`
}

// ReadSigner gives the county's update signer, or none. A revision that a station wrote does not count.
func ReadSigner(r protocol.Reader) ([]seal.Certificate, error) {
	s, rec, err := care.Read(r, SignerKind, signerRef.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the update signer: %w", err)
	}
	if !fromCounty(&rec) {
		return nil, errSignerForged
	}
	return seal.ParseCertificates([]byte(s.Certificate))
}

var errSignerForged = errors.New("the update signer was not written by the county: run xyctl update key --replace")

func setSigner() care.Action {
	return care.Do(systemStep(SetSigner, "登记升级签名证书"), func(d *care.Deed, in NewSigner) error {
		cert, err := seal.ParseCertificate([]byte(in.Certificate))
		if err != nil {
			return protocol.Refuse("bad-signer", "这不是有效的升级签名证书")
		}
		if cert.TrustedAt(d.Now(), cert) != nil {
			return protocol.Refuse("bad-signer", "这不是有效的升级签名证书")
		}
		old, err := ReadSigner(d)
		forged := errors.Is(err, errSignerForged)
		if err != nil && !forged {
			return err
		}
		if len(old) > 0 && old[0].Digest() == cert.Digest() {
			return nil
		}
		replaces := len(old) > 0 || forged
		if replaces && !in.Replace {
			return protocol.Refuse("other-signer", "本县已经登记了另一张升级签名证书。卫生站只认它们见到的第一张；确实要换，请加 --replace")
		}
		draft := protocol.Draft{Ref: signerRef, Scopes: published}
		if _, err := care.Write(d, SignerKind, draft, &Signer{Certificate: string(cert.MarshalPEM()), At: d.Now()}); err != nil {
			return err
		}
		if !replaces {
			return nil
		}
		return announce(d, Announcement{Event: signerReplaced, Subject: cert.Subject()})
	})
}

// ReasonNoKey is why a county or station without an update signer takes no release.
const ReasonNoKey = "本县尚无升级密钥，不能远程升级。请带上恢复包，在节点上运行 xyctl update key"

// checkSigner refuses a release that the county's signer did not sign.
func checkSigner(r protocol.Reader, v *Release) error {
	signer, err := ReadSigner(r)
	if err != nil {
		return err
	}
	if len(signer) == 0 {
		return protocol.Refuse("no-update-key", ReasonNoKey)
	}
	h, err := v.head()
	if err != nil {
		return errNoPackage()
	}
	if h.Trusted(r.Now(), signer...) != nil {
		return protocol.Refuse("other-signer", "这个升级包不是用本县的升级密钥签名的。请用存有现用密钥的恢复包重新发布")
	}
	return nil
}
