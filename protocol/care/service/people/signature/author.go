package signature

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// SignAsAuthor signs a record that the running action has just written from the signer's own form, under the rules of
// signature.sign. The action must be listed in count, so that a wrong password counts towards the lockout.
func SignAsAuthor(d *care.Deed, password Password, ref protocol.Ref) error {
	rec, err := d.Get(ref)
	if err != nil {
		return err
	}
	in := Signed{Kind: ref.Kind, ID: ref.ID, Revision: rec.Head().String(), As: "author"}
	return deskOf(d.Roster()).signOne(d, &in, &signInput{}, func() (*pen, error) {
		key, err := own(d, password)
		return &key, err
	})
}

// OwnLock is the Password.Lock of the viewer's key, or "" if they have no valid certificate. The view must read level 5.
func OwnLock(l *care.Look) (string, error) {
	_, key, err := current(l, l.Actor.ID)
	if _, refused := protocol.AsRefusal(err); refused {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	if key.passed(l.Now()) {
		return "", nil
	}
	return key.Lock, nil
}
