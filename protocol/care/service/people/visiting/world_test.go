package visiting_test

import (
	"crypto/rand"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/seal"
)

const (
	day      = 24 * time.Hour
	password = "Sample-key-2030"
	history  = "慢性胃炎" // the diagnosis that only the home station may read
)

type form = map[string]any

var (
	ownDoctor  = caretest.Staff("vd01", care.Doctor)
	hostDoctor = caretest.Staff("vd02", care.Doctor)
	supervisor = caretest.Staff("s01", care.Supervisor)
	secret     = form{"text": password, "again": password, "salt": strings.Repeat("01", 16)}
	card       = identity.Card{Name: "岑示例", Number: "990101195203090020"}
)

// villages is a resident with a penicillin allergy at her home station, and a host station that does not know her.
type villages struct {
	*caretest.World
	t            *testing.T
	home, host   *caretest.Site
	person, note care.ID
}

func newVillages(t *testing.T) *villages {
	identity.CheapSecrets(t)
	w := &villages{World: caretest.New(t, serviceregistry.Services()...), t: t}
	w.home, w.host = w.Station("v01"), w.Station("v02")
	county := w.County()
	county.Run(slices.Concat(catalogue.Initial(), identity.Initial())...)
	for id, name := range map[care.ID]string{"v01": "青石村卫生站", "v02": "白水村卫生站"} {
		county.Seed(care.OrganisationKind.Ref(id), "", &care.Organisation{Name: name, Type: "village", Site: protocol.Site(id)})
	}
	for _, row := range []string{"vd01 石医生 v01 doctor", "vd02 白医生 v02 doctor", "d01 镇医生 c1 county-doctor"} {
		f := strings.Fields(row)
		county.Do(care.Machine("setup"), "identity.enrol-staff", form{
			"id": f[0], "login": f[0], "name": f[1], "organisation": f[2], "roles": f[3:], "secret": secret,
			"phone": "13800000911",
		})
	}
	for id, name := range map[string]string{
		"amoxicillin": "阿莫西林胶囊", "amlodipine": "苯磺酸氨氯地平片", "warfarin": "华法林钠片", "rifampicin": "利福平胶囊",
	} {
		county.Seed(chart.MedicineKind.Ref(care.ID(id)), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: "5", Usual: "5", Most: "5", Ingredients: []string{id}, Routes: []string{"1"}, Keys: pinyin.Index(name),
		})
	}
	county.Do(supervisor, "prescription.offline-policy", form{"enabled": true, "days": 7, "medicines": []string{"amlodipine"}})
	w.sync()
	w.person = w.register(w.home, ownDoctor)
	w.sync()
	w.note = w.write(w.home, ownDoctor, "allergies=青霉素&past="+history+"&diagnosis="+history)
	w.sync()
	return w
}

func (w *villages) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *villages) sync() {
	w.Advance(time.Minute)
	w.Settle()
	w.Advance(time.Minute)
}

func (w *villages) register(at *caretest.Site, doctor care.Actor) care.ID {
	return w.registerAs(at, doctor, card.Name)
}

func (w *villages) registerAs(at *caretest.Site, doctor care.Actor, name string) care.ID {
	return at.Do(doctor, "identity.register", form{"name": name, "number": card.Number, "chosen": w.consents(at)}).About.ID
}

func (w *villages) consents(at *caretest.Site) (chosen []string) {
	at.Look(func(r protocol.Reader) error {
		for _, purpose := range []care.ID{"basic", "health"} {
			text, _, err := care.Read(r, care.As[identity.ConsentForm](care.KindConsentForm), purpose)
			w.must(err)
			chosen = append(chosen, string(purpose)+"@"+text.Version)
		}
		return nil
	})
	return chosen
}

func (w *villages) submit(at *caretest.Site, who care.Actor, name protocol.ActionName, fields string) care.ID {
	w.t.Helper()
	values, err := url.ParseQuery(fields)
	w.must(err)
	action, _ := at.Engine.Action(name)
	input, err := action.FromForm(values)
	w.must(err)
	return at.Do(who, name, input).About.ID
}

// write saves a visit. fields take precedence over those of a plain one.
func (w *villages) write(at *caretest.Site, who care.Actor, fields string) care.ID {
	w.t.Helper()
	return w.submit(at, who, "record.write", fields+"&person="+string(w.person)+
		"&complaint=头晕&illness=两天&allergies=无&findings=神清&plan=休息&diagnosis=原发性高血压&rx.where=here&rx.asked=true&rx.valid=1")
}

func (w *villages) prescribe(at *caretest.Site, who care.Actor, medicine string) (visit.Page, form) {
	w.t.Helper()
	note := w.write(at, who, "rx.1.dose=5&rx.1.days=3&rx.1.route=1&rx.1.often=qd&rx.1.medicine="+medicine)
	page := caretest.Show[visit.Page](at, who, "visit.review", form{"note": note})
	return page, form{"prescription": page.Orders.Records()[0].ID}
}

func (w *villages) sign(at *caretest.Site, who care.Actor, page visit.Page) {
	w.t.Helper()
	w.submit(at, who, signature.Sign, signingFields(page))
}

func signingFields(page visit.Page) string {
	fields := "password.text=" + password
	for _, h := range page.Signing.(*signature.Batch).Hidden {
		fields += "&" + h.Name + "=" + h.Value
	}
	return fields
}

func (w *villages) certify(at *caretest.Site, who care.Actor) {
	key, err := seal.NewPrivateKey(rand.Reader)
	w.must(err)
	id := at.Do(who, signature.Ask, form{"seed": secret["salt"], "secret": secret}).About.ID
	w.Settle()
	w.County().Do(caretest.Staff("e01", care.Security), signature.Approve, form{"id": id})
	for range 2 { // the issuer, then the certificate
		var due []care.Request
		w.County().Look(func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: key, Rand: rand.Reader}.Due(r)
			return err
		})
		w.County().Run(due...)
	}
	w.sync()
}

// shows checks that a view with its banner has each phrase, and lacks those that begin with "!".
func (w *villages) shows(at *caretest.Site, who care.Actor, view protocol.ActionName, in form, phrases ...string) {
	w.t.Helper()
	input, err := json.Marshal(in)
	w.must(err)
	var text string
	err = chart.ShowWhile(w.t.Context(), at.Engine, care.Request{Actor: who, Name: view, Input: input}, func(body any, head *chart.Banner) {
		raw, err := json.Marshal([]any{body, head})
		w.must(err)
		text = string(raw)
	})
	if err != nil {
		w.must(fmt.Errorf("%s: %w", view, err))
	}
	for _, p := range phrases {
		if phrase, absent := strings.CutPrefix(p, "!"); strings.Contains(text, phrase) == absent {
			w.t.Errorf("%s: want %q in %.1500s", view, p, text)
		}
	}
}

func (w *villages) hostReads(note care.ID, want bool) {
	w.t.Helper()
	if want {
		w.shows(w.host, hostDoctor, "record.note", form{"note": note})
	} else {
		w.host.ShowRefused("visit-only", hostDoctor, "record.note", form{"note": note})
	}
}

func (w *villages) hostFollow() (f care.Follow) {
	w.County().Look(func(r protocol.Reader) (err error) {
		f, err = care.FollowOf(r, "v02", w.person)
		return err
	})
	return f
}

// followAsBefore gives the host station a permanent follow as a released program writes it.
func (w *villages) followAsBefore() {
	w.BeforeUpgrade(func() {
		w.host.Seed(care.FollowRef("v02", w.person), "", &protocol.Follow{Site: "v02", Scope: protocol.PersonScope(w.person)})
		w.sync()
	})
}

func (w *villages) tasks(at *caretest.Site, role care.Role, reason string) (open []care.Found[care.Task]) {
	at.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: reason, For: []care.Role{role}}.List(r, "")
		return err
	})
	return open
}
