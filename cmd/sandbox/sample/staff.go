package sample

import (
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/codec/otp"
)

var (
	supervisor = staff("supervisor")
	scheduler  = staff("scheduler")
	security   = staff("security")
	pharmacist = staff("pharmacist1")
	internist  = staff("county1")
	township   = staff("county5")
	hospital   = care.Machine("hospital")
)

func staff(login string) care.Actor {
	all := append(demo.People(), demo.Team()...)
	for i := range specialties {
		all = append(all, specialties[i].person())
	}
	p := all[slices.IndexFunc(all, func(p demo.Person) bool { return p.Login == login })]
	return care.Actor{ID: p.ID, Role: care.Role(p.Roles[0]), Method: care.ByPassword, Assurance: 2}
}

// verified is somebody who has just passed the real-name check.
func verified(who care.Actor) care.Actor {
	who.Assurance = care.Anew
	return who
}

func (h *history) sites() (out []protocol.Site) {
	for _, s := range h.stations {
		out = append(out, s.name)
	}
	return out
}

// foundCounty runs the sandbox's usual seeds, which the nodes then find by their keys, and certifies every signer.
// The weekly timetable starts today: a year of it would be 15,000 slots.
func (h *history) foundCounty() {
	first := map[string]string{}
	for _, a := range h.sandbox.Plan.Accounts {
		first[a.Login] = a.Password + "-first"
	}
	seeds := demo.Requests(h.sites(), first)
	if h.node != nil {
		seeds = append(seeds, demo.Township(first)...)
	}
	for _, q := range seeds {
		if slices.Contains(timetableActions, q.Name) {
			h.at(h.end.Add(-todaySpan), func() { h.request(h.county.site, q) })
		} else {
			h.seed(q)
		}
	}
	for _, a := range h.sandbox.Plan.Accounts {
		if who := staff(a.Login); slices.Contains(care.Signers, who.Role) {
			h.certify(who)
		}
	}
	h.filePastCredentials()
	h.runRegistrar()
	h.sync(h.stations...)
}

// seed runs one of the sandbox's seeds. Their dates count from today, so a county that is founded years ago refuses
// some as too far ahead, such as the agreements with external systems, and goes without them.
func (h *history) seed(q care.Request) {
	if h.err != nil {
		return
	}
	h.request(h.county.site, q)
	_, refused := protocol.AsRefusal(h.err)
	if refused && h.now.Before(h.daysAgo(foundingDays, 0)) {
		h.skipped, h.err = append(h.skipped, h.err), nil
	}
}

func (h *history) certify(who care.Actor) {
	in := secret(county.SigningPassword)
	key := h.do(h.county.site, who, signature.Ask, form{"seed": randomHex(), "secret": in})
	h.do(h.county.site, security, signature.Approve, form{"id": key})
	var hashed signature.Password
	if h.err == nil {
		h.err = protocol.Decode(fmt.Appendf(nil, `{"text":%q,"lock":%q}`, in["text"], in["salt"]), &hashed)
	}
	h.passwords[who.ID] = hashed
}

// filePastCredentials adds the training and licence checks that preceded those of the seeds.
func (h *history) filePastCredentials() {
	add := func(of string, id care.ID, e licensing.Entry) {
		e.Holder, e.Number = licensing.Holder{Of: of, ID: id}, "示例往年-"+string(id)
		e.From, e.Until = h.today(), h.daysAgo(60, 0).Format(time.DateOnly)
		h.do(h.county.site, care.Machine("setup"), "dossier.add", e)
	}
	for _, p := range demo.People() {
		if care.Role(p.Roles[0]) == care.CountyDoctor {
			add("staff", p.ID, licensing.Entry{Sort: care.Training})
		}
	}
	for _, id := range []care.ID{"c1", "c2"} {
		add("organisation", id, licensing.Entry{Sort: care.Verification})
	}
}

var timetableActions = []protocol.ActionName{"appointment.allot", "appointment.set-pattern", "appointment.plan"}

func randomHex() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // does not fail
	return hex.EncodeToString(b[:])
}

func secret(text string) form { return form{"text": text, "again": text, "salt": randomHex()} }

// runRegistrar issues certificates and timestamps signatures, as the leader does.
func (h *history) runRegistrar() {
	for h.err == nil {
		var due []care.Request
		h.view(h.county.site, func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: h.county.secrets.Key, Rand: rand.Reader}.Due(r)
			return err
		})
		if len(due) == 0 {
			return
		}
		for _, q := range due {
			h.request(h.county.site, q)
		}
	}
}

// signed is a record and the sense in which it is signed.
type signed struct {
	kind protocol.Kind
	id   care.ID
	as   string
}

// sign signs one or two records.
func (h *history) sign(at *site, who care.Actor, records ...signed) {
	in := form{}
	for i, s := range records {
		h.view(at, func(r protocol.Reader) error {
			rec, err := r.Get(protocol.Ref{Kind: s.kind, ID: s.id})
			if err != nil {
				return fmt.Errorf("sign %s: %w", s.kind, err)
			}
			if revision := rec.Head().String(); i == 0 {
				in["kind"], in["id"], in["revision"], in["as"] = s.kind, s.id, revision, s.as
			} else {
				in["also"] = []string{strings.Join([]string{string(s.kind), string(s.id), revision, s.as}, " ")}
			}
			return nil
		})
	}
	h.do(at, who, signature.Sign, in)
	for _, s := range h.stations {
		if s.site == at {
			h.sync(s)
		}
	}
	h.runRegistrar()
}

// prepareSignIn has everybody choose the password that the sandbox prints, and enrol the start page's browser key and
// one-time codes.
func (h *history) prepareSignIn() {
	for _, a := range h.sandbox.Plan.Accounts {
		h.prepareAccount(a, staff(a.Login))
	}
}

func (h *history) prepareAccount(a county.Account, who care.Actor) {
	h.do(h.county.site, care.Machine("door"), "identity.signin", identity.Entered{Holder: who.ID, Staff: true, Role: who.Role})
	h.do(h.county.site, who, "identity.set-password", form{"secret": secret(a.Password)})
	var key formclient.Computer
	if h.err == nil {
		key, h.err = formclient.ComputerOf(a.Staff)
	}
	seed := identity.Seed{Seed: hex.EncodeToString(a.FactorSecret()), Enrolment: demo.EnrolmentCode}
	h.do(h.county.site, who, "identity.begin-factor", seed)
	// The code before the current one, which stays unused for the visitor.
	h.do(h.county.site, who, "identity.confirm-factor", identity.Confirmation{Code: otp.Code(a.FactorSecret(), otp.Step(h.now)-1)})
	who.Assurance = care.TwoFactors
	h.do(h.county.site, who, "identity.bind-computer", identity.NewComputer{Public: key.Public, Name: "演示浏览器"})
}
