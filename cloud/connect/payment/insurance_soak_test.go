package payment

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

type seededVisit struct {
	sell
	n        int
	returned bool

	indicated, chronic bool // as the doctor confirms
}

// vary gives a fifth of the visits a restricted medicine, and a tenth a material that the platform refuses by line.
// The simulator pays from a relative's account for three in ten identity numbers.
func (v *seededVisit) vary(r *rand.Rand) {
	if r.IntN(5) == 0 {
		v.Sale.Lines[2].Code, v.indicated = "restricted", r.IntN(2) == 0
	}
	if r.IntN(10) == 0 {
		refused := billing.BillLine{Key: "d", Type: billing.LineMaterial, Code: "delisted", Price: 250, Quantity: 1, Fen: 250}
		v.Sale.Lines = append(v.Sale.Lines, refused)
	}
	v.chronic = r.IntN(6) == 0
}

var variedCodes = service.Mappings{Codes: []service.Mapping{
	{Type: service.CodeMedicine, Own: "restricted", Code: restrictedCode},
	{Type: service.CodeLot, Own: service.LotKey("restricted", "B1"), Code: "2020-01-01"},
	{Type: service.CodeService, Own: "delisted", Code: "001101000010000-" + insurer.Delisted},
}}

func (v *seededVisit) seedTerms(n *node) error {
	if !v.indicated && !v.chronic {
		return nil
	}
	terms := billing.ClaimTerms{Person: v.Sale.Person}
	if v.indicated {
		terms.Indicated = []string{"restricted"}
	}
	if v.chronic {
		terms.Cover = billing.ChronicCover{Code: "M03900", Name: "高血压（两病）"}
	}
	return n.seed(billing.ClaimTermsKind.Ref(v.Sale.Order), terms.Person, &terms)
}

// excluded is what the platform must have left wholly to the patient.
func (v *seededVisit) excluded() (fen care.Fen) {
	medicine := v.Sale.Lines[2]
	if medicine.Code == "restricted" && !v.indicated {
		if fen = medicine.Fen; v.returned {
			fen -= medicine.Price
		}
	}
	for _, refused := range v.Sale.Lines[3:] {
		fen += refused.Fen
	}
	return fen
}

// mapped is what the platform must have settled in the end.
func (v *seededVisit) mapped() int64 {
	fen := v.Sale.Total() - 300
	if v.returned {
		fen -= v.Sale.Lines[2].Price
	}
	return int64(fen)
}

type insuranceSoak struct {
	*cluster
	*gateway
	rand   *rand.Rand
	visits []*seededVisit

	// Guarded by the gateway.
	polling                *node
	outage                 bool
	crashIn, crashes, lost int

	resolved map[service.DifferenceType]int
}

// The seed fixes the visits. Which calls meet a fault is left to the scheduler.
func TestSeededVisitsAreSettledOnce(t *testing.T) {
	waves, size := 10, 200
	if testing.Short() {
		waves, size = 1, 40
	}
	s := &insuranceSoak{cluster: &cluster{t: t}, rand: rand.New(rand.NewPCG(40, 1)), resolved: map[service.DifferenceType]int{}}
	s.gateway = newGateway(t, s.now)
	s.national = s.client(t)
	s.injectFaults()
	s.open()
	first := s.now()
	each(s.cluster, []int{0}, func(n *node, _ int) error {
		return errors.Join(n.connector.offer(n.ctx), n.act(officer, service.ActMapCodes, testCodes),
			n.act(officer, service.ActMapCodes, variedCodes),
			n.seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline}),
			n.seed(care.UseKind.Ref(service.Insurer), "", &care.Use{Terms: []care.Term{{Since: first, Until: "2199-01-01"}}}),
			n.seed(chart.MedicineKind.Ref("metformin"), "", &chart.Medicine{Generic: "盐酸二甲双胍片", Supply: "rx"}),
			n.seed(chart.MedicineKind.Ref("restricted"), "", &chart.Medicine{Generic: "示例片", Supply: "rx"}),
			n.seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站"}),
			n.seed(care.StaffKind.Ref(villageDoctor.ID), "", &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}, Organisation: "v01"}))
	})
	for range waves {
		s.wave(size)
	}
	s.checkPlatform()
	s.checkAnswers()
	s.checkTotals(first)
	if s.crashes != 2*waves {
		t.Errorf("%d leaders crashed, want %d", s.crashes, 2*waves)
	}
	t.Logf("%d visits, %d calls, %d lost, %d leader crashes; finance staff resolved %v", len(s.visits), len(s.log), s.lost, s.crashes, s.resolved)
}

// injectFaults loses 4% of the replies and 1% of the requests. It crashes the leader after a settlement or cancellation.
func (s *insuranceSoak) injectFaults() {
	chance := rand.New(rand.NewPCG(40, 2))
	s.mishap = func(string) mishap {
		switch n := chance.IntN(100); {
		case s.outage:
			return requestLost
		case n >= 5:
			return delivered
		case n == 0:
			s.lost++
			return requestLost
		}
		s.lost++
		return replyLost
	}
	s.acted = func(infno string) {
		if infno != "2207" && infno != "2208" {
			return
		}
		if s.crashIn--; s.crashIn == 0 {
			s.crashes++
			s.crash(s.polling)
		}
	}
}

func (s *insuranceSoak) set(change func()) {
	s.Lock()
	defer s.Unlock()
	change()
}

func (s *insuranceSoak) wave(size int) {
	var authorised, atKiosk, returned []*seededVisit
	for range size {
		v := &seededVisit{n: len(s.visits), sell: newSale(len(s.visits), care.Fen(100+s.rand.IntN(9000)))}
		v.vary(s.rand)
		if s.visits = append(s.visits, v); s.rand.IntN(3) == 0 {
			v.Sale.Authorised, v.Sale.Takings.Cash = true, care.Fen(s.rand.IntN(3))*600
			authorised = append(authorised, v)
		} else {
			atKiosk = append(atKiosk, v)
		}
		if s.rand.IntN(4) == 0 {
			returned = append(returned, v)
		}
	}
	all := s.visits[len(s.visits)-size:]
	sellAll := func(visits []*seededVisit) {
		each(s.cluster, visits, func(n *node, v *seededVisit) error {
			p := residentOf(v.n)
			if err := v.seedTerms(n); err != nil {
				return err
			}
			return errors.Join(n.seed(care.ResidentKind.Ref(v.Sale.Person), v.Sale.Person, &p), n.act(care.Machine("counter"), "counter.sell", v.sell))
		})
	}
	s.set(func() { s.outage = true })
	sellAll(authorised)
	s.drain(authorised, func(_ *seededVisit, bill *billing.Invoice) bool { return bill.LastClaim().Active })
	s.poll()
	s.advance(3 * time.Hour)
	s.set(func() { s.outage, s.crashIn = false, 1+s.rand.IntN(size/2) })

	sellAll(atKiosk)
	each(s.cluster, atKiosk, func(n *node, v *seededVisit) error {
		return n.act(caretest.Resident(v.Sale.Person), "payment.start", service.Start{Order: v.Sale.Order, Shown: v.Sale.Total(), Method: billing.PayInsurance})
	})
	s.drain(atKiosk, func(_ *seededVisit, bill *billing.Invoice) bool {
		return bill.Payments[0].State == billing.PaymentPending
	})
	each(s.cluster, atKiosk, func(n *node, v *seededVisit) error {
		in := service.Confirmation{Order: v.Sale.Order, Payment: s.bill(n, v).Payments[0].Number}
		return n.act(caretest.Resident(v.Sale.Person), "payment.confirm-insurance", in)
	})
	insured := func(v *seededVisit, bill *billing.Invoice) bool {
		return bill.Insured && int64(bill.Owed) == v.mapped()+300
	}
	s.drain(all, insured)

	s.advance(2 * time.Hour) // some returns are on the next day
	s.set(func() { s.crashIn = 1 + s.rand.IntN(len(returned)) })
	each(s.cluster, returned, func(n *node, v *seededVisit) error {
		v.returned = true
		return n.act(care.Machine("counter"), "counter.sell", returnOf(v.sell))
	})
	s.drain(returned, insured)
	s.drain(all, func(v *seededVisit, _ *billing.Invoice) bool {
		return s.isUploaded(v.ID) && (!v.returned || s.isUploaded(returnOf(v.sell).ID))
	})
}

func (s *insuranceSoak) bill(n *node, v *seededVisit) (bill *billing.Invoice) {
	must(s.t, n.View(n.ctx, func(r protocol.Reader) (err error) {
		bill, err = n.connector.claims.books.Invoice(r, v.Sale.Order)
		return err
	}))
	return bill
}

func (s *insuranceSoak) isUploaded(sale string) bool {
	var u service.Upload
	n := s.leader()
	must(s.t, n.View(n.ctx, func(r protocol.Reader) (err error) {
		u, err = care.ReadOrNone(r, service.UploadKind, service.UploadRef(r, care.ID(sale)).ID)
		return err
	}))
	return u.Done
}

func (s *insuranceSoak) poll() {
	n := s.leader()
	s.set(func() { s.polling = n })
	_ = n.connector.claims.poll(n.ctx) // fails with each lost reply
	_ = n.connector.uploads.poll(n.ctx)
	s.advance(minInterval)
}

func (s *insuranceSoak) drain(visits []*seededVisit, done func(*seededVisit, *billing.Invoice) bool) {
	visits = slices.Clone(visits)
	for deadline := time.Now().Add(2 * time.Minute); len(visits) > 0; time.Sleep(20 * time.Millisecond) {
		if n := s.leader(); !s.outage {
			s.resolve(n)
		}
		s.poll()
		n := s.leader()
		visits = slices.DeleteFunc(visits, func(v *seededVisit) bool { return done(v, s.bill(n, v)) })
		if len(visits) > 0 && time.Now().After(deadline) {
			s.t.Fatalf("%d visits are stuck, such as %+v", len(visits), s.bill(n, visits[0]))
		}
		if len(visits) > 0 && s.isOnlyUploading(n, visits[0]) {
			s.advance(maxInterval)
		}
	}
}

func (s *insuranceSoak) isOnlyUploading(n *node, v *seededVisit) bool {
	return s.bill(n, v).Insured && len(collect[billing.Payment](s.t, n.Ledger, billing.KindPayment, "active", string(billing.PayInsurance), "true")) == 0
}

// resolve does what finance staff would: it looks parked items up at the platform.
func (s *insuranceSoak) resolve(n *node) {
	for _, found := range collect[service.Difference](s.t, n.Ledger, service.KindDifference, "state", "open") {
		d, in := found.Value, service.Resolution{Difference: found.Ref.ID, Note: "已核实 " + found.Head().Rev.String()}
		switch d.Type {
		case service.InDoubt:
			if slices.ContainsFunc(s.Books().Settlements, func(x *insurer.Settlement) bool { return x.Message == string(d.Number) && x.Stands() }) {
				continue
			}
		case service.UploadFailed:
			_, has := s.Books().Sales[d.Detail[:len(d.Number)+3]]
			in.Retry = !has
		case service.LeftRegistered, service.Underpaid:
		default:
			s.t.Fatalf("unexpected difference: %+v", d)
		}
		if n.act(officer, "payment.resolve", in) == nil && d.Type != service.Underpaid { // else the next round does it
			s.resolved[d.Type]++
		}
	}
}

func (s *insuranceSoak) checkPlatform() {
	books := s.Books()
	inForce, total, sent := map[string]int{}, map[string]int64{}, map[string]bool{}
	for _, x := range books.Settlements {
		if x.Cancels == "" && sent[x.Visit] {
			s.t.Errorf("settlement of %s was sent again", x.Visit)
		}
		if sent[x.Visit] = true; x.Reversed {
			continue
		}
		if total[x.Person] += x.Total; x.Cancels != "" {
			inForce[x.Person]--
		} else if inForce[x.Person]++; inForce[x.Person] > 1 {
			s.t.Errorf("%s was settled twice", x.Person)
		}
	}
	var uploads []string
	for _, v := range s.visits {
		if person := insurer.PersonNumber(residentOf(v.n).Document.Number); total[person] != v.mapped() {
			s.t.Errorf("visit %d: the platform has %d, want %d", v.n, total[person], v.mapped())
		}
		uploads = append(uploads, wantUploads(v.n, v.returned)...)
	}
	if got := uploaded(books); !slices.Equal(got, uploads) {
		s.t.Errorf("the platform has %d traceability codes, which differ from the %d sold and returned", len(got), len(uploads))
	}
}

// checkAnswers holds each visit's shares and verdicts against its own count.
func (s *insuranceSoak) checkAnswers() {
	n, family := s.leader(), map[string]care.Fen{}
	for _, x := range s.Books().Settlements {
		if x.Stands() {
			family[x.ID] = care.Fen(x.Family)
		}
	}
	seen := map[string]int{}
	for _, v := range s.visits {
		p := s.bill(n, v).LastClaim()
		answer, err := readRef[billing.ClaimAnswer](n.ctx, n.connector.config, billing.ClaimAnswerKind.Ref(p.Number))
		must(s.t, err)
		var excluded care.Fen
		for _, l := range answer.Lines {
			excluded += l.Excluded
			if l.Restricted {
				seen[fmt.Sprint("restricted, indicated ", l.Indicated)]++
			}
			if l.Memo != "" {
				seen["refused line"]++
			}
		}
		covered, rate := care.Fen(v.mapped())-v.excluded(), care.Fen(5)
		if v.chronic {
			rate = 6
			seen["chronic cover"]++
		}
		if answer.Family > 0 {
			seen["family account"]++
		}
		sharesRight := p.Fund == covered*rate/10 && p.Personal == covered*3/10
		if !sharesRight || excluded != v.excluded() || answer.Family != family[p.Reference] {
			s.t.Errorf("visit %d, of which %d is covered: %+v, %+v", v.n, covered, p, answer)
		}
	}
	if s.t.Logf("of the visits: %v", seen); len(seen) != 5 {
		s.t.Error("the seed leaves a case out")
	}
}

func (s *insuranceSoak) checkTotals(first time.Time) {
	s.set(func() { s.mishap = func(string) mishap { return delivered } })
	n := s.leader()
	for day := care.StartOfDay(first); day.Before(s.now()); day = day.AddDate(0, 0, 1) {
		must(s.t, n.connector.claims.reconcileDay(n.ctx, day))
	}
	var ours, theirs care.Fen
	for _, found := range collect[service.Statement](s.t, n.Ledger, service.KindStatement, "all") {
		if ours += found.Value.Books.In - found.Value.Books.Out; found.Value.Differences > 0 {
			s.t.Errorf("totals differ: %+v", found.Value)
		}
	}
	for _, x := range s.Books().Settlements {
		if x.Stands() {
			theirs += care.Fen(x.Fund + x.Account)
		}
	}
	if ours != theirs || ours == 0 {
		s.t.Errorf("statements add up to %d, the platform to %d", ours, theirs)
	}
}
