package signature

import (
	"io"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

const (
	issuerYears = 20
	keyYears    = 3
	listDays    = 30 // a list of ended certificates says when the next is due; a new one comes four times as often
	maxStamps   = 64 // in one call of Due, so that a revocation or a new certificate does not wait for a backlog
)

// Registrar is the county's hand in this service: it certifies keys that were approved, puts the
// time to signatures, and publishes which certificates have ended. One runs, where the leader is.
type Registrar struct {
	Key  *seal.PrivateKey // the county's
	Rand io.Reader
}

// Due lists what is to be done now. What must come first comes alone. Call it until nothing is due.
func (g Registrar) Due(r protocol.Reader) ([]care.Request, error) {
	by, err := ReadIssuer(r)
	if err != nil {
		return nil, err
	}
	authority, err := g.authority(&by, r.Now())
	if err != nil {
		return nil, err
	}
	ended, err := endedKeys(r)
	if err != nil {
		return nil, err
	}
	if by.Revocations == "" || by.Ended != len(ended) || r.Now().After(by.At.AddDate(0, 0, listDays/4)) {
		revoked, err := revocations(ended)
		if err != nil {
			return nil, err
		}
		list, err := authority.Revoke(r.Now(), r.Now().AddDate(0, 0, listDays), by.Number+1, revoked...)
		if err != nil {
			return nil, err
		}
		by.Revocations, by.Number, by.Ended = string(list), by.Number+1, len(ended)
		return requests(nil, Publish, &by)
	}
	due, err := g.issues(r, authority)
	if err != nil {
		return nil, err
	}
	return g.stamps(r, due)
}

// authority is the county's certificate, made anew when its key is another: after all nodes were
// lost, for instance. What the earlier one signed goes on counting.
func (g Registrar) authority(by *Issuer, now time.Time) (seal.Authority, error) {
	roots, err := by.roots()
	if err != nil {
		return seal.Authority{}, err
	}
	if n := len(roots); n > 0 && roots[n-1].Belongs(g.Key) == nil {
		if _, to := roots[n-1].Valid(); now.AddDate(keyYears+1, 0, 0).Before(to) {
			return seal.Authority{Key: g.Key, Cert: roots[n-1], Rand: g.Rand}, nil
		}
	}
	a, err := seal.Self(g.Key, g.Rand, seal.Holder{Name: "County signing authority", From: now.Add(-time.Hour), To: now.AddDate(issuerYears, 0, 0)})
	if err == nil {
		by.Certificates, by.Revocations = append(slices.Clip(by.Certificates), string(a.Cert.MarshalPEM())), ""
	}
	return a, err
}

// endedKeys are those that had a certificate. They are read whenever somebody signs, and opened when a list is due.
func endedKeys(r protocol.Reader) ([]care.Found[Key], error) {
	found, err := care.All(r, KeyKind, KeysByState.Where(string(Ended)))
	return slices.DeleteFunc(found, func(k care.Found[Key]) bool { return k.Value.Certificate == "" }), err
}

func revocations(ended []care.Found[Key]) (out []seal.Revocation, err error) {
	for _, k := range ended {
		cert, err := seal.ParseCertificate([]byte(k.Value.Certificate))
		if err != nil {
			return nil, err
		}
		out = append(out, seal.Revocation{Certificate: cert, Since: k.Value.Ended})
	}
	return out, nil
}

func (g Registrar) issues(r protocol.Reader, authority seal.Authority) (due []care.Request, err error) {
	found, err := care.All(r, KeyKind, KeysByState.Where(string(Approved)))
	for _, k := range found {
		name, err := nameOf(r, k.Value.Holder)
		if err != nil {
			return nil, err
		}
		public, err := seal.ParsePublicKey(k.Value.Public)
		if err != nil {
			return nil, err
		}
		cert, err := authority.Issue(public, seal.Holder{Name: name, Organisation: string(k.Value.Holder), From: r.Now().Add(-time.Minute), To: r.Now().AddDate(keyYears, 0, 0)})
		if err != nil {
			return nil, err
		}
		if due, err = requests(due, Issue, &Issued{k.Ref.ID, string(cert.MarshalPEM())}); err != nil {
			return nil, err
		}
		if due, err = requests(due, actPublishCertificate, &Named{k.Ref.ID}); err != nil {
			return nil, err
		}
	}
	return due, err
}

// stamps puts a patient's signatures into one Change: a doctor signs note and prescription together.
func (g Registrar) stamps(r protocol.Reader, due []care.Request) ([]care.Request, error) {
	oldest := attestation.SignaturesByUntimed.Where("yes")
	found, _, err := care.First(r, attestation.SignatureKind, oldest, maxStamps) // the next run takes the rest
	if err != nil {
		return nil, err
	}
	var all []*Timed
	byPatient := map[care.ID]*Timed{}
	for _, s := range found {
		one := Timed{Signature: s.Ref.ID}
		if one.Time, err = NewTime(g.Key, s.Value.Signature, r.Now()); err != nil {
			return nil, err
		}
		patient := s.Head().Subject
		if first := byPatient[patient]; first != nil && patient != "" {
			first.More = append(first.More, one)
			continue
		}
		all, byPatient[patient] = append(all, &one), &one
	}
	for _, in := range all {
		if due, err = requests(due, Stamp, in); err != nil {
			return nil, err
		}
	}
	return due, nil
}

func requests(due []care.Request, name protocol.ActionName, in any) ([]care.Request, error) {
	raw, err := protocol.Encode(in)
	return append(due, care.Request{Actor: care.Machine("registrar"), Name: name, Input: raw}), err
}

// Stirs reports whether a Change gives the registrar something to do.
func Stirs(c *protocol.Change) bool {
	return c.Outcome == protocol.Done && slices.Contains([]protocol.ActionName{Approve, End, Issue, Publish, Sign}, c.Action)
}
