package signature

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindChallenge is the kind of Challenge.
const KindChallenge protocol.Kind = "signing-challenge"

// What a host runs before an action that asks for its actor anew.
const (
	Attest   protocol.ActionName = "signature.attest"
	LockView protocol.ActionName = "signature.lock" // gives the Password.Lock of the actor's key
)

// ByCertificate is the method of an actor who has just signed a challenge.
const ByCertificate protocol.Method = "certificate"

const challengeFormat = "xiangyi/challenge/1"

// Challenge shows that a certificate's holder was present for one action. The signature covers the canonical text of the
// record without it. ID: holder.site, with a revision for each action.
type Challenge struct {
	Format      string              `json:"format"`
	Holder      care.ID             `json:"holder"`
	For         protocol.ActionName `json:"for"`
	Deed        string              `json:"deed"` // the idempotency key of that action's Change, which covers its input
	At          time.Time           `json:"at"`
	Certificate string              `json:"certificate"`         // PEM
	Signature   []byte              `json:"signature,omitempty"` // SM2 with SM3, DER
	Rest        protocol.Rest       `json:",unknown"`
}

var ChallengeKind = care.Declare[Challenge](KindChallenge, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Security})

// Attested is the input of Attest.
type Attested struct {
	For      protocol.ActionName `json:"for"`
	Deed     string              `json:"deed"`
	Password Password            `json:"password"`
}

func attest() care.Action {
	a := act(Attest, "证书签名核对本人", care.Everywhere, care.Signers...)
	a.Purpose, a.Lane = care.ForIdentity, protocol.Clinical
	return care.Do(a, func(d *care.Deed, in Attested) error {
		key, err := own(d, in.Password)
		if err != nil {
			return err
		}
		if err := key.trusted(d); err != nil {
			return err
		}
		c := Challenge{
			Format: challengeFormat, Holder: d.Actor.ID, For: in.For, Deed: in.Deed,
			At: d.Now().UTC().Truncate(time.Millisecond), Certificate: key.text,
		}
		text, err := protocol.Encode(&c)
		if err != nil {
			return err
		}
		if c.Signature, err = key.private.SignSame(text); err != nil {
			return err
		}
		if err := key.cert.Public().Verify(text, c.Signature); err != nil {
			return err
		}
		id := d.Actor.ID + "." + care.ID(d.Site())
		if err := care.Put(d, ChallengeKind, id, &c); err != nil {
			return err
		}
		return key.resetTries(d)
	})
}

// trusted refuses a certificate that the county did not issue, or has revoked.
func (p *pen) trusted(r protocol.Reader) error {
	by, err := ReadIssuer(r)
	if err != nil {
		return err
	}
	roots, err := by.roots()
	if err != nil {
		return err
	}
	invalid := protocol.Refuse("certificate-invalid", "您的签名证书无效，请重新申请").Offer("/signature/mine")
	if issued, _ := p.cert.Valid(); p.cert.TrustedAt(r.Now(), signing(roots, issued)...) != nil {
		return invalid
	}
	ended, err := by.ended(p.cert, r.Now(), roots)
	if ended {
		return invalid
	}
	return err
}

func lockView() care.View {
	v := care.View{Name: LockView, Reads: 5, Roles: care.Signers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (string, error) {
		_, key, err := current(l, l.Actor.ID)
		return key.Lock, err
	})
}
