package clinic

import (
	"context"
	"crypto/rand"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

// population is small enough that some patients come back within 30 visits.
const population = 24

// The sample county's staff.
var (
	colleagues   = []care.Actor{caretest.Staff("v21", care.Doctor), caretest.Staff("v22", care.Doctor)} // they only look
	doctors      = []care.Actor{caretest.Staff("v11", care.Doctor), caretest.Staff("v12", care.Doctor)}
	pharmacist   = caretest.Staff("y01", care.Pharmacist)
	checker      = caretest.Staff("y02", care.Pharmacist)
	finance      = caretest.Staff("f01", care.Finance)
	supervisor   = caretest.Staff("q01", care.Supervisor)
	township     = caretest.Staff("d05", care.CountyDoctor)
	countyDoctor = caretest.Staff("d01", care.CountyDoctor)
)

// organisations gives each station's. The second has two numbers, so that code which takes a site for an ID fails.
var organisations = map[protocol.Site]string{"v01": "v01", "v02": "zhuxi"}

// secondOrganisation matches where the sample county's requests name that station's organisation.
var secondOrganisation = regexp.MustCompile(`"(id|organisation|own|station)":"v02"`)

// input is that of an action which set-up runs without its page.
type input = map[string]any

type patient struct {
	id       care.ID
	station  int
	relative care.ID // who may act for them
}

// Simulator holds a county that is set up once. Each story plays on a copy, so stories can run concurrently.
type Simulator struct {
	origin     *world
	screens    *screen.Set
	routes     []route
	patients   []patient
	deliveries []string // the receipts of openingStock
	passwords  map[care.ID]signature.Password
}

// New sets the sample county up. It briefly lowers the cost of password hashes for the whole process.
func New(ctx context.Context) (*Simulator, error) {
	s := &Simulator{passwords: map[care.ID]signature.Password{}}
	s.origin = &world{ctx: ctx, services: demo.WithSigningPasswords(s.passwords), now: firstDay(democlock.Now())}
	s.routes = routesOf(s.origin.services)
	for _, step := range []func() error{
		s.loadScreens, s.foundCounty, s.listAmpoules, s.certify, s.register, s.entrust, s.stock, s.bindCards,
	} {
		if err := step(); err != nil {
			return nil, fmt.Errorf("set up the clinic: %w", err)
		}
	}
	return s, nil
}

// firstDay is the first Monday of next month. The sample county's licences go by the real date, and this keeps weekdays
// and the month's end out of a seed's outcome.
func firstDay(now time.Time) time.Time {
	day := time.Date(now.Year(), now.Month()+1, 1, 8, 0, 0, 0, care.Zone)
	return day.AddDate(0, 0, (8-int(day.Weekday()))%7)
}

func (s *Simulator) loadScreens() error {
	folders := serviceregistry.Screens(s.origin.services)
	words, err := screen.LoadWords(folders...)
	if err != nil {
		return err
	}
	for i := range folders {
		folders[i] = foldingFS{folders[i]}
	}
	s.screens, err = screen.Load(words, folders...)
	return err
}

type cleanup struct{ run func() }

func (c *cleanup) Cleanup(f func()) { c.run = f }

func (s *Simulator) foundCounty() error {
	w, names := s.origin, []protocol.Site{protocol.County, "v01", "v02"}
	for i, name := range names {
		place := care.AtStation
		if name == protocol.County {
			place = care.InCounty
		}
		store := caretest.NewModel(name, protocol.Incarnation(i+1), care.Kinds(w.services), w.clock)
		if err := w.add(site{name: name, place: place, store: store, reactions: care.Reactions(w.services, place)}); err != nil {
			return err
		}
	}
	var restore cleanup
	identity.CheapSecrets(&restore)
	defer restore.run()
	passwords := map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Demo-pass-1"
	}
	for _, q := range demo.Requests(names[1:], passwords) {
		service, _, _ := strings.Cut(string(q.Name), ".")
		unused := slices.Contains([]string{"appointment", "advice", "order", "lecture"}, service)
		if unused || strings.HasPrefix(string(q.Name), "prescription.stock") {
			continue
		}
		q.Input = secondOrganisation.ReplaceAll(q.Input, fmt.Appendf(nil, `"$1":%q`, organisations["v02"]))
		if err := reprice(&q); err != nil {
			return err
		}
		if _, err := w.county().engine.Do(w.ctx, q); err != nil {
			return err
		}
	}
	return w.settle()
}

// reprice enters a sample medicine at the model's price.
func reprice(q *care.Request) error {
	if q.Name != "medicine.enter" {
		return nil
	}
	var entry medicine.Entry
	if err := protocol.Decode(q.Input, &entry); err != nil {
		return fmt.Errorf("read a sample medicine: %w", err)
	}
	p := productOf(string(entry.ID))
	if p.id == "" {
		return nil
	}
	if entry.Price = p.price.String(); p.herb() {
		entry.Price += "/kg"
	}
	raw, err := protocol.Encode(&entry)
	q.Input = raw
	return err
}

func (s *Simulator) listAmpoules() error {
	w, p := s.origin, ampoules
	_, err := w.do(w.county(), pharmacist, "medicine.enter", medicine.Entry{
		ID:          care.ID(p.id),
		Generic:     p.name,
		Form:        "16",
		Strength:    "1ml:50mg",
		Unit:        "mg",
		Piece:       "支",
		Each:        protocol.Decimal(p.each),
		Pack:        p.perPack,
		Approval:    "国药准字H99019999",
		Supply:      "rx",
		Ingredients: "维生素B6",
		Routes:      []string{p.route},
		Usual:       protocol.Decimal(p.each),
		Often:       p.often,
		Most:        "200",
		Price:       p.price.String(),
		For:         "补充维生素。",
		How:         "由医生注射。",
		Heed:        "不舒服时告诉医生。",
	})
	if err != nil {
		return err
	}
	if _, err := w.do(w.county(), checker, "medicine.accept", medicine.Reviewed{Drafts: []string{p.id + "/1"}}); err != nil {
		return err
	}
	return w.settle()
}

func (s *Simulator) certify() error {
	const text, salt = "Demo-sign-1", "000102030405060708090a0b0c0d0e0f"
	w := s.origin
	var hashed signature.Password
	if err := protocol.Decode(fmt.Appendf(nil, `{"text":%q,"lock":%q}`, text, salt), &hashed); err != nil {
		return err
	}
	for i, who := range slices.Concat([]care.Actor{pharmacist}, doctors, []care.Actor{checker, countyDoctor, township}) {
		s.passwords[who.ID] = hashed
		in := input{"seed": fmt.Sprintf("%032x", i+1), "secret": input{"text": text, "again": text, "salt": salt}}
		at := w.county()
		if who == checker { // who also reviews at a station
			at = w.stations()[0]
		}
		key, err := w.do(at, who, signature.Ask, in)
		if err != nil {
			return err
		}
		if err := w.settle(); err != nil {
			return err
		}
		if _, err := w.do(w.county(), caretest.Staff("e01", care.Security), signature.Approve, input{"id": key}); err != nil {
			return err
		}
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return err
	}
	for range 2 { // the root certificate, then the signers'
		if err := w.runDue(w.county(), signature.Registrar{Key: key, Rand: rand.Reader}.Due); err != nil {
			return err
		}
	}
	return w.settle()
}

// villager numbers the sample cards so that patients are born from 1962 on.
func villager(patient int) int { return 32 + patient }

func (s *Simulator) register() error {
	w := s.origin
	for n := range population {
		station := n / 2 % len(doctors)
		who, err := demo.Villager(w.ctx, w.stations()[station].engine, villager(n))
		if err != nil {
			return err
		}
		s.patients = append(s.patients, patient{id: who.ID, station: station})
	}
	return w.settle()
}

// entrust pairs the patients, and lets each act for the other.
func (s *Simulator) entrust() error {
	w := s.origin
	for n := range s.patients {
		p, door := &s.patients[n], care.Machine("door")
		home, who := w.stations()[p.station], caretest.Resident(p.id)
		p.relative, door.Terminal = s.patients[n^1].id, who.Terminal
		if _, err := w.do(home, door, "identity.signin", identity.Entered{Holder: p.id, Method: who.Method}); err != nil {
			return err
		}
		_, err := w.do(home, who, "identity.entrust", identity.Entrusting{
			Person:   p.id,
			Number:   demo.Card(villager(n ^ 1)).Number,
			Relation: "30",
			Lasts:    "year",
			Errands:  []string{string(care.ErrandResults)},
		})
		if err != nil {
			return err
		}
	}
	return w.settle()
}

func (s *Simulator) stock() error {
	w := s.origin
	for _, l := range openingStock(w.now) {
		in := input{
			"place":    l.place,
			"medicine": l.medicine,
			"batch":    l.batch,
			"expires":  l.expires,
			"made":     w.now.AddDate(-1, 0, 0).Format(time.DateOnly),
			"codes":    l.codes(),
			"packs":    l.pieces / productOf(l.medicine).perPack,
		}
		before := w.county().store.Last()
		if _, err := w.do(w.county(), pharmacist, "prescription.stock-in", in); err != nil {
			return err
		}
		items, err := w.changes(w.county(), before)
		if err != nil {
			return err
		}
		s.deliveries = append(s.deliveries, receiptIn(&items[0].Change))
	}
	return w.settle()
}

// bindCards gives half of the patients a bank card.
func (s *Simulator) bindCards() (err error) {
	w := s.origin
	if w.payers, err = openPayers(w); err != nil {
		return err
	}
	defer w.payers.server.Close()
	if err := w.settle(); err != nil {
		return err
	}
	for _, p := range s.patients[:population/2] {
		if _, err := w.do(w.stations()[p.station], caretest.Resident(p.id), "payment.bind", input{"method": billing.PayUnionPay}); err != nil {
			return err
		}
	}
	return w.settle()
}
