package identity

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// putAnew writes a credential with another password or factor, after which every session that began with the one before is over.
func putAnew(d *care.Deed, draft protocol.Draft, c *Credential) error {
	if _, err := care.Write(d, CredentialKind, draft, c); err != nil {
		return err
	}
	return signOut(d, draft.Ref, c.Holder)
}

// signOut ends the sessions of a credential's holder. Who does it themself goes on: their host learns the new mark (care.Answer). The mark
// lies wherever the credential does: nobody signs in with it elsewhere.
func signOut(d *care.Deed, credential protocol.Ref, holder care.ID) error {
	rec, err := d.Get(credential)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	draft := protocol.Draft{
		Ref:     care.WayInRef(holder),
		Subject: rec.Head().Subject,
		Scopes:  append([]protocol.Scope{}, rec.Head().Scopes...),
	}
	_, err = care.Write(d, wayInKind, draft, &care.WayIn{Holder: holder, Marks: []care.ID{d.NewID()}, At: d.Now()})
	return err
}

// mergeWayIn keeps the marks of both: who is sent out by one of two changes is out.
func mergeWayIn(a, b protocol.Value) (protocol.Value, bool) {
	var w, o care.WayIn
	if protocol.Decode(a, &w) != nil || protocol.Decode(b, &o) != nil {
		return nil, false
	}
	if o.At.After(w.At) {
		w.At = o.At
	}
	v, err := protocol.Encode(w.And(o))
	return v, err == nil
}
