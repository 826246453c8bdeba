// Package lands gives tests counties with a station each, for what counties say to each other.
package lands

import (
	"context"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

// People who work there, and a host.
var (
	Doctor   = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v01-desk"}
	Operator = protocol.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	Security = protocol.Actor{ID: "e01", Role: care.Security, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	Host     = care.Machine("neighbour")
)

// Granny exists nowhere: no division has the code 990101.
var Granny = identity.Card{Name: "王样例", Number: "990101195003071028", Sex: "2", Birth: "19500307"}

// Rand is what these counties draw from: the same at every run, and nothing to keep a secret with.
var Rand io.Reader = rand.NewChaCha8([32]byte{1})

// Land is a county with one station, and what its nodes hold.
type Land struct {
	*caretest.World
	t       testing.TB
	Name    neighbour.Name
	County  *caretest.Site
	Station *caretest.Site
	Key     *seal.PrivateKey
	Card    neighbour.Card
}

func must[T any](t testing.TB) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// New makes a county that knows nobody yet.
func New(t testing.TB, name neighbour.Name, title string) *Land {
	t.Helper()
	w := caretest.New(t, serviceregistry.Services()...)
	l := &Land{World: w, t: t, Name: name, County: w.County(), Station: w.Station("v01"), Key: must[*seal.PrivateKey](t)(seal.NewPrivateKey(Rand))}
	root := must[enrol.Authority](t)(enrol.Found(Rand, time.Now()))
	l.Card = neighbour.Card{Name: name, Title: title, Phone: "0000-000000", Key: l.Key.Public().Marshal(), Root: root.Cert.Raw, Doors: []string{"n1." + string(name) + ".example:7700"}}
	l.Plant(func(tx protocol.Tx) error {
		place := care.Organisation{Name: title + "青石村卫生站", Site: "v01"}
		if _, err := care.Write(tx, care.OrganisationKind, protocol.Draft{Ref: care.OrganisationKind.Ref("qingshi"), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &place); err != nil {
			return err
		}
		_, err := care.Write(tx, care.StaffKind, protocol.Draft{Ref: care.StaffKind.Ref(Doctor.ID), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &care.StaffMember{Name: "区村医", Organisation: "qingshi", Roles: []care.Role{care.Doctor}})
		return err
	})
	l.County.Do(Host, othercounty.ShowCard, othercounty.CardText{Text: l.Text()})
	w.Settle()
	return l
}

// Text is its card, printed.
func (l *Land) Text() string {
	l.t.Helper()
	return must[string](l.t)(l.Card.Print(Rand, l.Key))
}

// Plant writes records into the county.
func (l *Land) Plant(fn func(protocol.Tx) error) {
	l.t.Helper()
	order := protocol.Order{Actor: Host, Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	if _, err := l.County.Model.Do(context.Background(), order, fn); err != nil {
		l.t.Fatal(err)
	}
}

// Meets introduces another county, as people do it.
func (l *Land) Meets(o *Land) {
	l.t.Helper()
	l.County.Do(Operator, othercounty.Introduce, othercounty.CardText{Text: o.Text()})
	l.County.Do(Security, othercounty.Trust, othercounty.Compared{County: o.Name, Read: o.Card.Fingerprint()})
	l.County.Run(privacy.Agreed(privacy.NewUse{To: care.NeighbourPartner(string(o.Name)), Title: o.Card.Title, Data: "病历摘要", Why: "居民在外县看病", Ground: care.Ground(care.ConsentHealth),
		Contract: "示例-1", Until: l.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, "外县医生看到病历", "本人同意，每次留痕", "q01", Security.ID)...)
	l.Settle()
}

// Register has somebody sign in by their card at the station, and agree.
func (l *Land) Register(c identity.Card) care.ID {
	l.t.Helper()
	s, err := identity.ByCard(context.Background(), l.Station.Engine, "v01-kiosk", c)
	if err != nil {
		l.t.Fatal(err)
	}
	l.Settle()
	l.Agrees(s.Actor.ID, true)
	return s.Actor.ID
}

// Agrees records what somebody thinks of the use of their health records.
func (l *Land) Agrees(person care.ID, yes bool) {
	l.t.Helper()
	l.Plant(func(tx protocol.Tx) error {
		return care.Put(tx, care.ConsentKind, care.ConsentRef(person, care.ConsentHealth).ID, &care.Consent{Person: person, Purpose: care.ConsentHealth, Given: yes, At: tx.Now()})
	})
	l.Settle()
}

// Writes makes a letter.
func (l *Land) Writes(to neighbour.Name, about string, body any) neighbour.Signed {
	l.t.Helper()
	raw := must[[]byte](l.t)(json.Marshal(body))
	return must[neighbour.Signed](l.t)(neighbour.Write(Rand, l.Key, &neighbour.Letter{From: l.Name, To: to, Sent: l.Now(), About: about, Body: raw}))
}

// Asks has the doctor ask, and gives what they wrote.
func (l *Land) Asks(in othercounty.Asking) othercounty.Ask {
	l.t.Helper()
	id := l.Station.Do(Doctor, "away.ask", in).About.ID
	l.Settle()
	return Read[othercounty.Ask](l.County, othercounty.AskKind.Ref(id))
}

// Read gives a record that must be there.
func Read[T any](s *caretest.Site, ref protocol.Ref) (v T) {
	s.Look(func(r protocol.Reader) (err error) {
		v, _, err = care.Read(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return v
}

// Answers judges a letter as the host does, and writes what it says to it.
func (l *Land) Answers(from *Land, letter neighbour.Signed) neighbour.Signed {
	l.t.Helper()
	var q othercounty.Question
	claims := must[neighbour.Letter](l.t)(letter.Claims())
	if err := json.Unmarshal(claims.Body, &q); err != nil {
		l.t.Fatal(err)
	}
	_, err := l.County.Try(Host, othercounty.Judge, othercounty.Post{Letter: letter})
	r := othercounty.Reply{Ask: q.Ask}
	if refusal, refused := protocol.AsRefusal(err); refused {
		r.Code = refusal.Code
	} else if err != nil {
		l.t.Fatal(err)
	} else {
		r = caretest.Show[othercounty.Reply](l.County, Host, othercounty.Tell, othercounty.Look{Outside: othercounty.OutsideID(from.Name, q.Ask)})
	}
	l.Settle()
	return l.Writes(from.Name, othercounty.AboutReply, &r)
}

// Has reports whether the county has a record.
func (l *Land) Has(ref protocol.Ref) (there bool) {
	l.County.Look(func(r protocol.Reader) (err error) {
		there, err = care.Exists(r, ref)
		return err
	})
	return there
}
