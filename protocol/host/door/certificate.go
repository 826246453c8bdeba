package door

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/seal"
)

// passwordField brings the password of a signing certificate, instead of a PIN or code.
const passwordField = "again.password"

// byCertificate has the actor sign a challenge for one action, whose idempotency key is key.
func (d *Door) byCertificate(ctx context.Context, who protocol.Actor, password string, deed protocol.ActionName, key string) (protocol.Actor, error) {
	shown, err := d.Host.Engine.Show(ctx, care.Request{Actor: who, Name: signature.LockView, Input: []byte("{}")})
	if err != nil {
		return who, err
	}
	lock, _ := shown.(string)
	input, err := protocol.Encode(&signature.Attested{For: deed, Deed: key, Password: signature.Password{Text: password, Lock: lock}})
	if err != nil {
		return who, err
	}
	// A key of its own for each try: one derived from the password would put a cheap hash of it in the journal.
	try := seal.Sum([]byte(key), []byte(d.Host.Now().String())).String()[:32]
	_, err = d.Host.Do(ctx, care.Request{Actor: who, Name: signature.Attest, Input: input, Key: try})
	if refusal, refused := protocol.AsRefusal(err); refused && refusal.Field != "" {
		refusal.Field = passwordField
	}
	if err != nil {
		return who, err
	}
	who.Assurance, who.Method = care.Anew, signature.ByCertificate
	return who, nil
}
