package signature

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// Verdict is what a signature is worth, in words.
type Verdict struct {
	screen.Mark
	Why string
}

func bad(why string) Verdict {
	return Verdict{screen.Mark{Kind: screen.Bad, Text: "签名无效"}, why}
}
func unsure(why string) Verdict {
	return Verdict{screen.Mark{Kind: screen.Warn, Text: "签名待核实"}, why}
}

// skew is how far a station's clock may be ahead of the county's without a word about it.
const skew = 5 * time.Minute

// judgeSignature checks a signature as of when it was made. content is that of the revision.
func judgeSignature(r protocol.Reader, s *attestation.Signature, content protocol.Value, by *Issuer) (Verdict, error) {
	certificate, err := certificateOfSignature(r, s)
	if errors.Is(err, errNoCertificate) {
		return Verdict{screen.Mark{Kind: screen.Bad, Text: "签名无法核验"}, "本站尚未收到签名人的证书，请同步后再试"}, nil
	}
	if err != nil {
		return Verdict{}, err
	}
	cert, err := seal.ParseCertificate([]byte(certificate))
	if err != nil {
		return bad("证书读不出来"), nil
	}
	text, err := signedText(s, content, cert)
	if err != nil {
		return Verdict{}, err
	}
	if cert.Public().Verify(text, s.Signature) != nil {
		return bad("签名之后，内容或签名被改动过"), nil
	}
	roots, err := by.roots()
	if err != nil {
		return Verdict{}, err
	}
	issued, _ := cert.Valid()
	if cert.TrustedAt(s.At, signing(roots, issued)...) != nil {
		return bad("证书不是本县签发的"), nil
	}
	if cert.GoodAt(s.At) != nil {
		return bad("签名时证书不在有效期内"), nil
	}
	return judgeTime(s, cert, by, roots)
}

// judgeTime asks whether the certificate still counted. The place's own clock says when it was
// signed; only the county's time proves that it was not later.
func judgeTime(s *attestation.Signature, cert seal.Certificate, by *Issuer, roots []seal.Certificate) (Verdict, error) {
	ended := func(at time.Time) (bool, error) { return by.ended(cert, at, roots) }
	switch before, err := ended(s.At); {
	case err != nil:
		return Verdict{}, err
	case before:
		return bad("签名时证书已经停用"), nil
	case s.Time == nil:
		return Verdict{screen.Mark{Kind: screen.Calm, Text: "已签名"}, "县里收到后会加盖时间"}, nil
	case !stampHolds(s.Time, s.Signature, roots):
		return bad("县里加盖的时间被改动过"), nil
	case s.At.After(s.Time.At.Add(skew)):
		return unsure("签名的时间比县里收到的还晚，站点当时的时钟不准"), nil
	}
	after, err := ended(s.Time.At)
	if err != nil {
		return Verdict{}, err
	}
	if after {
		return unsure("县里收到以前证书已停用，只有站点的时钟说它签得更早"), nil
	}
	return Verdict{screen.Mark{Kind: screen.Good, Text: "签名有效"}, ""}, nil
}

// stampHolds reports whether the county gave this time to this signature.
func stampHolds(t *attestation.Time, signature []byte, roots []seal.Certificate) bool {
	text, err := stampedText(t, signature)
	if err != nil {
		return false
	}
	for _, root := range signing(roots, t.At) {
		if root.Public().Verify(text, t.Signature) == nil {
			return true
		}
	}
	return false
}

func stampedText(t *attestation.Time, signature []byte) ([]byte, error) {
	return protocol.Encode(&Stamped{timeFormat, seal.Sum(signature).String(), t.At})
}

// NewTime is the county's word that a signature is there now.
func NewTime(key *seal.PrivateKey, signature []byte, now time.Time) (attestation.Time, error) {
	t := attestation.Time{At: now.UTC().Truncate(time.Millisecond)}
	text, err := stampedText(&t, signature)
	if err == nil {
		t.Signature, err = key.SignSame(text)
	}
	return t, err
}

// overlap is how long the county's key of before may still have signed when the certificate of the next one begins: that is dated an hour back.
const overlap = 2 * time.Hour

// signing are the county's certificates of which the key signed at a time: when another key took its place, whoever copied the one before certifies
// nobody, and puts no time to anything.
func signing(roots []seal.Certificate, at time.Time) (out []seal.Certificate) {
	for i, root := range roots {
		if !slices.ContainsFunc(roots[i+1:], func(next seal.Certificate) bool {
			from, _ := next.Valid()
			return !next.Public().Equal(root.Public()) && at.After(from.Add(overlap))
		}) {
			out = append(out, root)
		}
	}
	return out
}

func (i *Issuer) roots() ([]seal.Certificate, error) {
	var out []seal.Certificate
	for _, text := range i.Certificates {
		c, err := seal.ParseCertificate([]byte(text))
		if err != nil {
			return nil, err
		}
		out = append(out, c)
	}
	return out, nil
}

// ended reports whether a certificate was on the county's list at a time.
func (i *Issuer) ended(cert seal.Certificate, at time.Time, roots []seal.Certificate) (bool, error) {
	if i.Revocations == "" {
		return false, nil
	}
	list, err := seal.ParseRevocations([]byte(i.Revocations), roots[len(roots)-1])
	if err != nil {
		return false, err
	}
	return errors.Is(list.Revoked(cert, at), seal.ErrRevoked), nil // an old list says nothing of later times, which is no accusation
}
