package identity

import (
	"context"
	"crypto/subtle"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

// Kinds of the phone channel.
const (
	KindHandover  protocol.Kind = "handover"   // a one-time link that continues a task on a phone
	KindPhoneLink protocol.Kind = "phone-link" // a WeChat account that signs a resident in
)

// Sign-in methods of the phone channel, beside care.BySMS and care.ByPassword.
const (
	MethodWeChat   protocol.Method = "wechat"
	MethodHostApp  protocol.Method = "host-app"
	MethodHandover protocol.Method = "handover"
)

// PhonePolicy is how long a session lives on a resident's own phone.
var PhonePolicy = Policy{Warn: 30 * time.Minute, Lifetime: 12 * time.Hour}

// HandoverLifetime replaces PhonePolicy's for a session that came by a kiosk's QR code, which is meant for one task.
const HandoverLifetime = time.Hour

// withPhone adds the phone channel's records, actions and pages to the service.
func withPhone(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		HandoverKind.Kind(),
		PhoneLinkKind.Kind())
	s.Contributes = append(s.Contributes, care.Mentions(phoneLinksOf), care.Recipients(appPartners))
	s.Actions = append(s.Actions, askPhoneCode(), tryPhoneCode(), linkWeChat(), signInWeChat(), revokePhones(),
		handOver(), handOverFromApp(), claimHandover(), endHandovers())
	s.Views = append(s.Views, offerView(), phoneFactsView(), handoverStateView(), handoverPage(), myMobile(), stationContact())
	s.Pages = append(s.Pages,
		care.Page{Path: HandoverPagePath + "{handover}", Channels: "kiosk", View: "identity.handover",
			Template: "identity/handover", Title: "用手机扫一扫", Live: []protocol.Kind{KindHandover}},
		care.Page{Path: myMobilePath, Channels: "kiosk", View: "identity.my-mobile",
			Template: "identity/mobile", Title: "在手机上办事", Back: "/identity/me"},
		care.Page{Path: "/identity/calling", Channels: "phone", View: "identity.station-contact",
			Template: "identity/station-contact", Title: "联系村医"})
	return withInvitations(withAccountSecurity(s))
}

// withAccountSecurity adds what confirms and announces changes to an account, and ends its sessions.
func withAccountSecurity(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, care.StaffCopyKind.Kind(), EndedSessionKind.Kind())
	s.Actions = append(s.Actions, confirmPhone(), announce(), endSession())
	s.Views = append(s.Views, sessionEnded(), wayIn())
	s.Reactions = append(s.Reactions, announceChanges())
	return withOutsideChanges(s)
}

// phoneHost is the actor of the phone channel's own sign-in steps.
var phoneHost = host("door", care.PhoneTerminal)

// phoneAction declares a sign-in step that only the county's hosts run.
func phoneAction(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.InCounty}
}

// ProofField is the form field in which a resident confirms their identity, see proves.
const ProofField = "proof"

// proves checks the last four characters of the registered document, or the birth year of somebody without one.
// It keeps the holder of a mistyped or recycled number, or of a photographed QR code, out of the record.
func proves(p *care.Person, proof string) bool {
	want := p.Birth[:min(4, len(p.Birth))]
	if n := p.Document.Number; n != "" {
		want = n[max(0, len(n)-4):]
	}
	return want != "" && equalSecret(strings.ToUpper(want), strings.ToUpper(compact(proof)))
}

func equalSecret(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

func compact(typed string) string { return strings.ReplaceAll(normal.Text(typed), " ", "") }

// checkProof refuses a malformed proof before it counts as a wrong try.
func checkProof(proof string) error {
	if len(compact(proof)) != 4 {
		return protocol.Refuse("proof-form", "请填写身份证号的最后 4 位，例如 102X").OnField(ProofField)
	}
	return nil
}

// signInOnPhone records a sign-in under the person's main record.
func signInOnPhone(d *care.Deed, person care.ID, method protocol.Method) error {
	person, err := care.Main(d, person)
	if err != nil {
		return err
	}
	if err := care.NeedNoDeath(d, person); err != nil {
		return err
	}
	return recognise(d, care.SignIn{Holder: person, Role: care.Resident, Method: method})
}

type phoneFacts struct {
	Mark      care.ID
	Assurance uint8 // of a sign-in that rests on the registered number
}

func phoneFactsView() care.View {
	return care.Show(care.View{
		Name: "identity.phone-facts", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.InCounty,
	}, func(l *care.Look, in care.AboutPerson) (phoneFacts, error) {
		out := phoneFacts{Assurance: 1}
		if err := care.NeedNoDeath(l, in.Person); err != nil {
			return out, err
		}
		p, _, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		if out.Mark, err = care.WayInNow(l, in.Person); err != nil || p.Phone == "" {
			return out, err
		}
		sharing, err := answering(l, idnumber.Phone(p.Phone))
		if len(sharing) == 1 && p.Document.Number != "" {
			out.Assurance = 2
		}
		return out, err
	})
}

// openPhone starts a session. Every phone session carries the way-in mark, so that the resident can end it from
// anywhere. An actor without an assurance gets that of their number.
func openPhone(ctx context.Context, door Door, who protocol.Actor) (Session, error) {
	facts, err := look[phoneFacts](ctx, door, phoneHost, "identity.phone-facts", care.AboutPerson{Person: who.ID})
	if err != nil {
		return Session{}, err
	}
	who.Role, who.Terminal = care.Resident, care.PhoneTerminal
	if who.Under == "" {
		who.Under = facts.Mark
	}
	if who.Assurance == 0 {
		who.Assurance = facts.Assurance
	}
	return open(ctx, door, who)
}

// ByPhonePIN is ByPIN on the phone channel.
func ByPhonePIN(ctx context.Context, door Door, phone, pin string) (Session, error) {
	s, err := ByPIN(ctx, door, care.PhoneTerminal, compact(phone), compact(pin))
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Code == "wrong-password" {
		err = protocol.Refuse(refusal.Code, "手机号或密码不对。忘了密码，可以用短信验证码登录").OnField("pin")
	}
	if err != nil {
		return Session{}, err
	}
	return openPhone(ctx, door, s.Actor)
}

func offerView() care.View {
	return care.Show(care.View{Name: "identity.offered", Roles: []care.Role{care.System}, Purpose: care.ForOperations},
		func(l *care.Look, _ struct{}) (Offer, error) { return offered(l) })
}

// Offered tells a host which ways of signing in the county offers.
func Offered(ctx context.Context, door Door) (Offer, error) {
	return look[Offer](ctx, door, host("door", ""), "identity.offered", struct{}{})
}
