package reuse

import (
	"crypto/rand"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const day = 24 * time.Hour

var (
	doctor     = caretest.Staff("vd01", care.Doctor)
	pharmacist = caretest.Staff("ph01", care.Pharmacist)
	secret     = map[string]string{"text": "sample-key-2030", "again": "sample-key-2030", "salt": strings.Repeat("01", 16)}
)

type product struct{ id, name, milligrams string }

var products = []product{
	{"amlodipine", "苯磺酸氨氯地平片", "5"},
	{"metformin", "盐酸二甲双胍片", "500"},
	{"atorvastatin", "阿托伐他汀钙片", "20"},
	{"valsartan", "缬沙坦胶囊", "80"},
	{"gliclazide", "格列齐特缓释片", "30"},
}

func (p product) medicine() *chart.Medicine {
	dose := protocol.Decimal(p.milligrams)
	return &chart.Medicine{
		Generic: p.name, Strength: p.milligrams + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
		Each: dose, Usual: dose, Ingredients: []string{p.id}, Routes: []string{"1"}, Keys: pinyin.Index(p.name),
	}
}

// patient IDs are minted at the station, which therefore has no history to fetch.
func patient(n int) care.ID { return care.ID(fmt.Sprint("v01.p", n)) }

// clinic is a station with a doctor, a formulary and some patients, and its county.
type clinic struct {
	*caretest.World
	t        testing.TB
	services []care.Service
	station  *caretest.Site
}

func newClinic(t testing.TB, patients int) *clinic {
	c := &clinic{t: t, services: slices.Clone(serviceregistry.Services())}
	var hashed signature.Password
	c.must(protocol.Decode(fmt.Appendf(nil, `{"text":%q,"lock":%q}`, secret["text"], secret["salt"]), &hashed))
	for i, s := range c.services {
		if n := slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == signature.Sign }); n >= 0 {
			c.services[i].Actions = slices.Clone(s.Actions)
			c.services[i].Actions[n] = signature.SignWithPasswords(c.services, map[care.ID]signature.Password{doctor.ID: hashed})
		}
	}
	c.World = caretest.New(t, c.services...)
	c.station = c.Station("v01")
	county := c.County()
	county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	county.Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: []care.Role{care.Doctor}})
	for _, p := range products {
		county.Seed(chart.MedicineKind.Ref(care.ID(p.id)), "", p.medicine())
	}
	for n := range patients {
		who := care.Person{Name: "王样例", Sex: "2", Birth: "1965-03-07", Keys: pinyin.Index("王样例")}
		c.station.Register(patient(n), who, care.ConsentBasic, care.ConsentHealth)
	}
	c.Settle()
	return c
}

func (c *clinic) must(err error) {
	c.t.Helper()
	if no, refused := protocol.AsRefusal(err); refused {
		c.t.Fatalf("%v: %s (%s)", err, fmt.Sprintf(no.Words, no.Args...), no.Field)
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

// certify gives the doctor a signing certificate.
func (c *clinic) certify() {
	key, err := seal.NewPrivateKey(rand.Reader)
	c.must(err)
	id := c.station.Do(doctor, signature.Ask, map[string]any{"seed": secret["salt"], "secret": secret}).About.ID
	c.Settle()
	c.County().Do(caretest.Staff("s1", care.Security), signature.Approve, map[string]any{"id": id})
	for range 2 { // the issuer, then the certificate
		var due []care.Request
		c.County().Look(func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: key, Rand: rand.Reader}.Due(r)
			return err
		})
		c.County().Run(due...)
	}
	c.Settle()
}

func (c *clinic) storeOptions(dir string) store.CoreOptions {
	return store.CoreOptions{
		Dir:   dir,
		Site:  "v01",
		Keys:  seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte(seal.Sum([]byte("v01")))}),
		Rand:  rand.Reader,
		Kinds: care.Kinds(c.services),
		Small: true,
	}
}

// copyToDisk adds what the station's model holds to a real store, and opens that.
func (c *clinic) copyToDisk(dir string) *store.DB {
	core, err := store.OpenCore(c.storeOptions(filepath.Join(dir, "records")))
	c.must(err)
	for _, change := range c.station.Changes() {
		c.must(core.Update(func(b *store.Batch) error { return b.Accept(&change, 0, true) }))
	}
	c.must(core.Close())
	db, err := store.Open(store.Options{CoreOptions: c.storeOptions(dir), Now: c.Now, Ballast: -1, Inline: true})
	c.must(err)
	c.t.Cleanup(func() { c.must(db.Close()) })
	return db
}

// desk is the doctor at work on one store.
type desk struct {
	*clinic
	store   protocol.Store
	engine  *care.Engine
	reacted protocol.Cursor
}

func (c *clinic) deskOn(s protocol.Store) *desk {
	d := &desk{clinic: c, store: s, reacted: s.Last()}
	d.engine = d.newEngine()
	return d
}

// newEngine has derived nothing yet.
func (d *desk) newEngine() *care.Engine {
	e, err := care.NewEngine(d.store, care.AtStation, nil, d.services)
	d.must(err)
	return e
}

func (d *desk) submit(name protocol.ActionName, fields string) (care.ID, error) {
	form, err := url.ParseQuery(fields)
	d.must(err)
	action, _ := d.engine.Action(name)
	input, err := action.FromForm(form)
	d.must(err)
	answer, err := d.engine.Do(d.t.Context(), care.Request{Actor: doctor, Name: name, Input: input})
	return answer.About.ID, err
}

func (d *desk) do(name protocol.ActionName, fields string) care.ID {
	d.t.Helper()
	id, err := d.submit(name, fields)
	d.must(err)
	return id
}

func (d *desk) stock(packs int) {
	for _, p := range products {
		batch, expires := d.Now().Format("B20060102"), d.Now().AddDate(2, 0, 0).Format(time.DateOnly)
		d.do("prescription.stock-in", fmt.Sprintf("place=v01&medicine=%s&batch=%s&packs=%d&expires=%s", p.id, batch, packs, expires))
	}
}

// noteForm is the visit form with four weeks of some products.
func noteForm(person care.ID, prescribed []product) string {
	form := "person=" + string(person) + "&complaint=复诊配药&illness=规律服药，无头晕胸闷&past=高血压、糖尿病十年&allergies=青霉素" +
		"&findings=神清，心肺未见异常&plan=按时服药&diagnosis=原发性高血压；2型糖尿病；高脂血症&code=I10,E11.9,E78.5"
	if len(prescribed) > 0 {
		form += "&rx.where=here&rx.asked=true&rx.valid=1&rx.why=病情稳定"
	}
	for i, p := range prescribed {
		line := fmt.Sprintf("&_medicine=%s&_dose=%s&_days=28&_route=1&_often=qd", p.name, p.milligrams)
		form += strings.ReplaceAll(line, "_", fmt.Sprintf("rx.%d.", i+1))
	}
	return form
}

// signingForm is what a saved visit's page sends to sign it, and its prescription.
func (d *desk) signingForm(note care.ID) (form string, rx protocol.Ref) {
	body, err := d.engine.Show(d.t.Context(), care.Request{Actor: doctor, Name: "visit.review", Input: fmt.Appendf(nil, `{"note":%q}`, note)})
	d.must(err)
	page := body.(visit.Page)
	batch := page.Signing.(*signature.Batch)
	form = "password.text=known"
	if batch.Further.Also != "" {
		form += "&also=" + batch.Further.Also
	}
	for _, h := range batch.Hidden {
		if h.Name != "password.lock" { // which would have the password hashed
			form += "&" + h.Name + "=" + h.Value
		}
	}
	return form, protocol.Ref{Kind: chart.KindPrescription, ID: page.Orders.(*prescription.OrderForm).ID}
}

// sign stores the effect of a signature under a prescription, without a certificate.
func (d *desk) sign(rx protocol.Ref, who care.Actor) error {
	kinds := care.AllKinds(d.services)
	signs := kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == rx.Kind })].Signs
	reviews := who.Role == care.Pharmacist
	signing := signs[slices.IndexFunc(signs, func(s care.Signing) bool { return (s.As == prescription.AsReviewer) == reviews })]
	order := protocol.Order{Actor: who, Action: "test.sign", Purpose: care.ForCare, Lane: protocol.Clinical}
	_, err := d.store.Do(d.t.Context(), order, func(tx protocol.Tx) error {
		rec, err := tx.Get(rx)
		if err != nil {
			return err
		}
		return signing.Then(care.NewDeed(tx, who), rec.Head())
	})
	return err
}

// react runs the station's reactions to the end of the feed.
func (d *desk) react() {
	reactions := care.Reactions(d.services, care.AtStation)
	for d.reacted < d.store.Last() {
		items, err := d.store.Next(d.t.Context(), d.reacted, 1, protocol.AllValues)
		d.must(err)
		change := items[0].Change
		d.reacted = items[0].Cursor
		for _, reaction := range reactions {
			if !reaction.Answers(&change) {
				continue
			}
			var requests []care.Request
			d.must(d.store.View(d.t.Context(), func(r protocol.Reader) (err error) {
				requests, err = reaction.Do(d.engine.Linked(r), change)
				return err
			}))
			for _, q := range requests {
				if _, err := d.engine.Do(d.t.Context(), q); !care.IsRefusal(err) {
					d.must(err)
				}
			}
		}
	}
}

// refill is a whole visit, up to the hand-over.
func (d *desk) refill(person care.ID, prescribed []product) (note care.ID, err error) {
	note, err = d.submit("record.write", noteForm(person, prescribed))
	if err != nil {
		return "", err
	}
	for _, step := range d.stepsAfterSaving(person, note) {
		if err := step(); err != nil {
			return note, err
		}
	}
	return note, nil
}

// stepsAfterSaving are the signature, the review and the checkout of the visit that was saved last.
func (d *desk) stepsAfterSaving(person, note care.ID) []func() error {
	var rx care.Found[struct{}]
	d.must(d.store.View(d.t.Context(), func(r protocol.Reader) (err error) {
		rx, _, err = care.One(r, care.As[struct{}](chart.KindPrescription), chart.PrescriptionsByPerson.For(person).NewestFirst())
		return err
	}))
	return []func() error{
		func() error { return d.sign(rx.Ref, doctor) },
		func() error { return d.sign(rx.Ref, pharmacist) },
		func() error {
			d.Advance(time.Minute)
			_, err := d.submit("prescription.checkout", "paid=cash&note="+string(note))
			return err
		},
	}
}
