package scripted

import (
	"fmt"
	"net/url"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

// The channels that As takes in place of a login.
const (
	Kiosk = "kiosk"
	Phone = "phone"
)

// Resident is somebody with an identity card, at their station.
type Resident struct {
	*Station
	Card        county.Card
	PhoneNumber string // that Register has the doctor enter; may be empty
	ID          string // from Register on

	phone *User
}

// Resident is the holder of the n-th of county.Cards.
func (s *Station) Resident(n int, phoneNumber string) *Resident {
	return &Resident{Station: s, Card: county.Cards()[n], PhoneNumber: phoneNumber}
}

// As is the resident on a channel, or a member of staff by login.
func (r *Resident) As(who string) *User {
	switch who {
	case Kiosk:
		return r.AtKiosk()
	case Phone:
		return r.OnPhone()
	}
	return r.Staff(who)
}

// Register signs the resident in by card for the first time, and agrees to each purpose on its own page.
func (r *Resident) Register() (detail string) {
	began := time.Now()
	kiosk := r.PresentCard()
	recognised := time.Since(began)
	var agreed []string
	for _, l := range kiosk.All("/identity/consent", "/identity/consent/") {
		if p := kiosk.Open(l.Href); p.Offers("identity.consent") {
			f := p.Form("identity.consent")
			kiosk.Send(f, nil)
			r.ID, agreed = f.Get("person"), append(agreed, f.Get("purpose"))
		}
	}
	if len(agreed) == 0 {
		Failf("%s was asked for no consent", r.Card.Name)
	}
	kiosk.Open("/identity/me").Expect(LastFour(r.Card.Number))
	if r.PhoneNumber != "" {
		r.SignIn(r.Desk, r.Doctor).Press("/identity/person/"+r.ID+"/edit", "identity.edit", Fields{"phone": r.PhoneNumber})
	}
	return fmt.Sprintf("recognised after %.1f s, agreed to %s", recognised.Seconds(), strings.Join(agreed, ", "))
}

// PresentCard lays the card on the reader, and waits until the kiosk has let its holder in. The previous card is lifted
// first, for long enough that the reader notices.
func (r *Resident) PresentCard() *User {
	kiosk := r.Screen()
	r.Tell(r.Reader.Admin, "/remove", struct{}{})
	kiosk.Leave()
	Check(protocol.Pause(r.Ctx, 1500*time.Millisecond))
	r.Tell(r.Reader.Admin, "/place", r.Card)
	r.Eventually(func() { kiosk.Open("/arrived?back=" + url.QueryEscape("/identity/me")).IDUnder("/identity/") })
	return kiosk
}

// AtKiosk presents the card unless the resident is still signed in: an idle kiosk signs people out.
func (r *Resident) AtKiosk() *User {
	signedIn := func() {
		p := r.Screen().Open("/identity/me").Accepted()
		Expect("the page", p.URL.Path, "/identity/me")
		p.Expect(LastFour(r.Card.Number))
	}
	if Try(signedIn) != nil {
		return r.PresentCard()
	}
	return r.Screen()
}

// OnPhone signs the resident in at the first node, at the first use.
func (r *Resident) OnPhone() *User {
	if r.phone == nil {
		r.phone = r.PhoneSignIn(r.County.Plan.Nodes[0].Phone)
	}
	return r.phone
}

// PhoneSignIn opens a new session with the code that the SMS simulator delivers.
func (r *Resident) PhoneSignIn(at county.Address) *User {
	u, p := r.RequestCode(at, r.PhoneNumber)
	var code string
	r.Eventually(func() { code = Must(r.County.SignInCode(r.PhoneNumber)) })
	u.Send(firstForm(p), Fields{"secret": code, "proof": LastFour(r.Card.Number)})
	return u
}

// RequestCode enters a number on the phone's sign-in page, and returns the page that asks for the code.
func (s *Script) RequestCode(at county.Address, number string) (*User, Page) {
	u := s.use(formclient.NewBrowserBy(string(at), newPacedTransport()))
	return u, u.Send(firstForm(u.Sees("/identity/signin")), Fields{"phone": number})
}

func firstForm(p Page) *formclient.Form {
	if len(p.Forms) == 0 {
		Failf("%s has no form: %s", p.URL.Path, p.Short())
	}
	return p.Forms[0]
}

// LastFour is what pages show of a number.
func LastFour(number string) string { return number[len(number)-4:] }
