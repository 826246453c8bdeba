package signature

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

// After mostWrong passwords a key rests for restTime before each further try.
const (
	mostWrong = 5
	restTime  = 15 * time.Minute
)

// Signed is the input of signature.sign: a record as its reader saw it, in which sense it is
// signed, and what opens the key.
type Signed struct {
	Kind     protocol.Kind `json:"kind"`
	ID       care.ID       `json:"id"`
	Revision string        `json:"revision"`
	As       string        `json:"as"`
	Password Password      `json:"password"`
}

// desk knows which kinds are signed.
type desk map[protocol.Kind][]care.Signing

func deskOf(services []care.Service) desk {
	out := desk{}
	for _, s := range services {
		for _, k := range s.Kinds {
			if len(k.Signs) > 0 {
				out[k.Kind] = k.Signs
			}
		}
	}
	return out
}

func (t desk) sense(kind protocol.Kind, as string) (care.Signing, error) {
	for _, s := range t[kind] {
		if s.As == as {
			return s, nil
		}
	}
	return care.Signing{}, protocol.Refuse("not-signed", "这类记录不需要签名")
}

// sign puts the actor's signature to a record.
func (t desk) sign() care.Action {
	return t.signWith(func(_ care.ID, typed Password) Password { return typed })
}

// SignWithPasswords is signature.sign for a simulation that knows the signers' passwords, and hashes each only once.
// It makes the same checks. No host may serve it, because it does not ask the signer.
func SignWithPasswords(services []care.Service, passwords map[care.ID]Password) care.Action {
	return deskOf(services).signWith(func(signer care.ID, _ Password) Password { return passwords[signer] })
}

func (t desk) signWith(password func(signer care.ID, typed Password) Password) care.Action {
	a := act(Sign, "电子签名", care.Everywhere, care.Signers...)
	a.Purpose, a.Lane = care.ForCare, protocol.Clinical
	return care.Do(a, func(d *care.Deed, in signInput) error {
		records, err := in.records()
		if err != nil {
			return err
		}
		if err := needOnePatient(d, records); err != nil {
			return err
		}
		open := sync.OnceValues(func() (*pen, error) {
			key, err := own(d, password(d.Actor.ID, in.Password))
			return &key, err
		})
		for i := 0; i < len(records) && err == nil; i++ {
			err = t.signOne(d, &records[i], &in, open)
		}
		return err
	})
}

func (t desk) signOne(d *care.Deed, in *Signed, form *signInput, open func() (*pen, error)) error {
	sense, err := t.sense(in.Kind, in.As)
	if err != nil {
		return err
	}
	if !slices.Contains(sense.Roles, d.Actor.Role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	need := func(person care.ID, p care.ConsentPurpose) error { return care.NeedConsent(d, d.Actor, person, p) }
	head, err := readable(d, d.Actor.ID, protocol.Ref{Kind: in.Kind, ID: in.ID}, need)
	if err != nil {
		return err
	}
	if head.String() != in.Revision {
		return protocol.Refuse("changed", "这条记录刚刚有改动，请重新看一遍再签名")
	}
	if done, err := signedBy(d, head, in.As, d.Actor.ID); err != nil {
		return err
	} else if done {
		return protocol.Refuse("signed-already", "您已经签过这一版")
	}
	if err := sense.Allows(d, d.Actor, &head); err != nil {
		return err
	}
	if form.Queue || form.List != "" {
		if err := mayFinishInQueue(d, in, form.List); err != nil {
			return err
		}
	}
	key, err := open()
	if err != nil {
		return err
	}
	if err := key.put(d, head, in.As); err != nil || sense.Then == nil {
		return err
	}
	return sense.Then(d, &head)
}

// authorsKinds are the records whose author is not asked for the patient's consent here. A note needs none, and a
// referral's own Signing.May asks for consent or emergency access.
var authorsKinds = []protocol.Kind{chart.KindVisitNote, "referral"}

// readable reads the newest revision of a record, for who may know what it says.
func readable(r protocol.Reader, who care.ID, ref protocol.Ref, need func(care.ID, care.ConsentPurpose) error) (protocol.Head, error) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("no-such-record", "没有这条记录")
	}
	if err != nil {
		return protocol.Head{}, err
	}
	head := *rec.Head()
	author, _ := head.Value.Text("by") // empty if the reader may not see it
	exempt := slices.Contains(authorsKinds, ref.Kind) && care.ID(author) == who
	if head.Class >= protocol.ClassHealth && head.Subject != "" && !exempt {
		err = need(head.Subject, care.ConsentHealth)
	}
	return head, err
}

func signedBy(r protocol.Reader, head protocol.Head, as string, who care.ID) (bool, error) {
	found, err := signatures(r, head.Ref)
	return slices.ContainsFunc(found, func(f care.Found[attestation.Signature]) bool {
		return f.Value.Revision == head.String() && f.Value.As == as && f.Value.Signer == who
	}), err
}

func signatures(r protocol.Reader, ref protocol.Ref) ([]care.Found[attestation.Signature], error) {
	return care.All(r, attestation.SignatureKind, attestation.SignaturesByRecord.Where(ref.String()))
}

// pen is a key that its holder opened.
type pen struct {
	private *seal.PrivateKey
	cert    seal.Certificate
	text    string
	tries   care.ID
	wrong   Tries
}

// own opens the actor's key. A wrong password is counted by a reaction, since what a refused
// action writes is not kept.
func own(d *care.Deed, given Password) (pen, error) {
	id, k, err := current(d, d.Actor.ID)
	if err != nil {
		return pen{}, err
	}
	out := pen{text: k.Certificate, tries: triesID(id, d.Site())}
	if out.wrong, _, err = care.Read(d, TriesKind, out.tries); err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return out, err
	}
	if wait := out.wrong.Last.Add(restTime).Sub(d.Now()); out.wrong.Wrong >= mostWrong && wait > 0 {
		return out, protocol.Refuse("password-locked", "签名密码输错太多次，请 %d 分钟后再试；忘记了可以重新申请证书", int(wait/time.Minute)+1)
	}
	if out.cert, err = seal.ParseCertificate([]byte(k.Certificate)); err != nil {
		return out, err
	}
	switch err := out.cert.GoodAt(d.Now()); {
	case errors.Is(err, seal.ErrNotYetValid): // it was made in the past, so this place's clock is wrong
		return out, protocol.Refuse("clock", "本站的时间比证书签发的时间还早，请先校准时间再签名")
	case err != nil:
		return out, protocol.Refuse("certificate-ended", "您的签名证书已到期，请重新申请").Offer("/signature/mine")
	}
	if out.private, err = unlock(given.opens, &k); err != nil {
		return out, protocol.Refuse(wrongPassword, "签名密码有误，未签名。请重新输入").OnField("password.text")
	}
	return out, nil
}

const wrongPassword protocol.Code = "signing-password"

// IsKeyRefusal reports whether signing was refused for the signer's key or password, and so would be for any record.
func IsKeyRefusal(no *protocol.Refusal) bool {
	return slices.Contains([]protocol.Code{wrongPassword, "password-locked", "clock", "certificate-ended", "no-certificate"}, no.Code)
}

func triesID(key care.ID, site protocol.Site) care.ID {
	return key + "." + care.ID(site)
}

// current is the key that somebody signs with.
func current(r protocol.Reader, holder care.ID) (care.ID, Key, error) {
	all, err := keysOf(r, holder)
	for _, k := range all {
		if k.Value.State == Good {
			return k.Ref.ID, k.Value, nil
		}
	}
	if err == nil {
		err = protocol.Refuse("no-certificate", "您尚无签名证书，请先申请").Offer("/signature/mine")
	}
	return "", Key{}, err
}

// put signs and writes.
func (p *pen) put(d *care.Deed, head protocol.Head, as string) error {
	signer, _, err := care.Read(d, care.StaffKind, d.Actor.ID)
	if err != nil {
		return err
	}
	s := attestation.Signature{Record: head.Ref.String(), Revision: head.String(), As: as, Signer: d.Actor.ID, Name: signer.Name,
		At: d.Now().UTC().Truncate(time.Millisecond), CertificateID: certificateID(p.cert), Untimed: "yes"}
	if err := copyIfUnpublished(d, &s, p.text); err != nil {
		return err
	}
	text, err := signedText(&s, head.Value, p.cert)
	if err != nil {
		return err
	}
	if s.Signature, err = p.private.SignSame(text); err != nil {
		return err
	}
	draft := protocol.Draft{
		Ref:     attestation.SignatureKind.Ref(d.NewID()),
		Subject: head.Subject,
		Class:   max(head.Class, protocol.ClassPersonal),
	}
	if _, err := care.Write(d, attestation.SignatureKind, draft, &s); err != nil {
		return err
	}
	return p.resetTries(d)
}

func (p *pen) resetTries(d *care.Deed) error {
	if p.wrong.Wrong == 0 {
		return nil
	}
	p.wrong.Wrong = 0
	return care.Put(d, TriesKind, p.tries, &p.wrong)
}

// signedText is what the signature covers.
func signedText(s *attestation.Signature, content protocol.Value, cert seal.Certificate) ([]byte, error) {
	return protocol.Encode(&Document{Format: documentFormat, Record: s.Record, Revision: s.Revision, Content: jsontext.Value(content),
		As: s.As, Signer: s.Signer, Name: s.Name, Certificate: cert.Digest().String(), At: s.At})
}

// Missed is the input of signature.failed.
type Missed struct {
	Holder care.ID `json:"holder"`
}

// failed counts a wrong password.
func failed() care.Action {
	return care.Do(act("signature.failed", "签名密码输错", care.Everywhere, care.System), func(d *care.Deed, in Missed) error {
		id, _, err := current(d, in.Holder)
		if err != nil {
			return err
		}
		t, _, err := care.Read(d, TriesKind, triesID(id, d.Site()))
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		t.Wrong, t.Last = t.Wrong+1, d.Now()
		return care.Put(d, TriesKind, triesID(id, d.Site()), &t)
	})
}

// count has each place count its own wrong passwords.
func count() care.Reaction {
	return care.Reaction{Name: "signing-password", Place: care.Everywhere, Refusal: wrongPassword,
		On: []protocol.ActionName{Sign, Attest, "consult.close"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if c.Site != r.Site() {
				return nil, nil
			}
			in, err := protocol.Encode(Missed{c.Actor.ID})
			return []care.Request{{Actor: care.Machine("signature"), Name: "signature.failed", Input: in}}, err
		}}
}

// Timed is the input of signature.stamp.
type Timed struct {
	Signature care.ID          `json:"signature"`
	Time      attestation.Time `json:"time"`
	More      []Timed          `json:"more,omitempty"` // further signatures about the same patient
}

// stamp is the leader's: the county saw the signature at a time.
func stamp() care.Action {
	return care.Do(act(Stamp, "加盖县里的时间", care.InCounty, care.System), func(d *care.Deed, in Timed) error {
		stamped := false
		for _, one := range append([]Timed{in}, in.More...) {
			s, _, err := care.Read(d, attestation.SignatureKind, one.Signature)
			if err != nil {
				return err
			}
			if s.Time != nil {
				continue
			}
			s.Time, s.Untimed, stamped = &one.Time, "", true
			if err := care.Put(d, attestation.SignatureKind, one.Signature, &s); err != nil {
				return err
			}
		}
		if !stamped {
			return protocol.Refuse("done-already", "已经有了")
		}
		return nil
	})
}
