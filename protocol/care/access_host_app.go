package care

import (
	"cmp"
	"net/url"
	"strings"

	"xiangyi/protocol/seal"
)

const (
	appPrefix     = "app."
	maxAppActor   = 96 // the longest ID
	maxAppPartner = 40 // leaves room in the IDs of the tasks about a partner
)

// An ID takes few characters, so an issuer is percent-encoded, with "_" for "%".
var issuerAsID = strings.NewReplacer("%", "_", "_", "_5F", "~", "_7E", "+", "_20")

// AppActor is the ID under which a host app acts, so that the audit names it.
func AppActor(issuer string) ID {
	id := appPrefix + issuerAsID.Replace(url.QueryEscape(issuer))
	return ID(id[:min(len(id), maxAppActor)])
}

// AppIssuer reverses AppActor. An issuer that was cut inside an escape stays encoded.
func AppIssuer(actor ID) string {
	encoded := strings.TrimPrefix(string(actor), appPrefix)
	issuer, _ := url.PathUnescape(strings.ReplaceAll(encoded, "_", "%"))
	return cmp.Or(issuer, encoded)
}

// AppPartner names a host app in the register of partners: as its actor, or by a digest if that is long.
func AppPartner(issuer string) ID {
	if id := AppActor(issuer); len(id) <= maxAppPartner {
		return id
	}
	return ID(appPrefix + seal.Sum([]byte(issuer)).String())[:maxAppPartner]
}
