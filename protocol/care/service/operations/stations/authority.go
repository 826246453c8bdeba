package stations

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/enrol"
)

// KindAuthority is the kind of the one record that holds the county's authorities for
// stations. It never leaves the county.
const KindAuthority protocol.Kind = "authority"

// Found is the action by which the leading node founds an authority.
const Found protocol.ActionName = "stations.found"

var authoritiesRef = protocol.Ref{Kind: KindAuthority, ID: "stations"}

// Issuer is an authority: its certificate, and its key, sealed for the nodes alone.
type Issuer struct {
	Certificate []byte    `json:"certificate"` // DER
	Key         []byte    `json:"key"`
	At          time.Time `json:"at"`
}

// Authorities are all of them, the newest last. That one issues; the others count until
// what they issued has ended.
type Authorities struct {
	Issuers []Issuer      `json:"issuers"`
	Rest    protocol.Rest `json:",unknown"`
}

// ReadAuthorities gives them; none when the county is new.
func ReadAuthorities(r protocol.Reader) (Authorities, error) {
	all, _, err := care.Read(r, AuthorityKind, authoritiesRef.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return Authorities{}, nil
	}
	return all, err
}

// Founded is the input of stations.found.
type Founded struct {
	Issuer
	After int `json:"after"` // how many there were: two leaders found no two
}

func found() care.Action {
	return care.Do(step(Found, "县里签发村站证书的机构", care.System), func(d *care.Deed, in Founded) error {
		all, err := ReadAuthorities(d)
		if err != nil {
			return err
		}
		if len(all.Issuers) != in.After {
			return protocol.Refuse("done-already", "已经有了")
		}
		in.At = d.Now()
		all.Issuers = append(all.Issuers, in.Issuer)
		return care.Put(d, AuthorityKind, authoritiesRef.ID, &all)
	})
}

// Home is what the county's records tell a station of itself.
func Home(r protocol.Reader, site protocol.Site) (enrol.Welcome, error) {
	where, screen, err := place(r, site)
	return enrol.Welcome{Site: site, Name: where.Name, Terminal: screen.Ref.ID, Theme: screen.Value.Theme}, err
}
