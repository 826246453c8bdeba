package episode

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// drug is a medicine of the demo's catalogue, with a usual order.
type drug struct {
	id, name           string
	price              care.Fen // of a pack
	perPack            int
	dose, often, route string
	days, packs        int
}

var (
	paracetamol = drug{"paracetamol-500", "对乙酰氨基酚片", 250, 10, "0.5", "tid", "1", 3, 1}
	ambroxol    = drug{"ambroxol-30", "盐酸氨溴索片", 920, 20, "30", "tid", "1", 7, 2}
	omeprazole  = drug{"omeprazole-20", "奥美拉唑肠溶胶囊", 770, 14, "20", "qd", "1", 5, 1}
	penicillin  = drug{"penicillin-g", "注射用青霉素钠", 90, 1, "1.92", "qd", "404", 1, 4}
	saline      = drug{"saline-250", "0.9%氯化钠注射液", 350, 1, "250", "qd", "404", 1, 1}
	dayDrugs    = []drug{paracetamol, ambroxol, omeprazole, penicillin, saline}
)

// The demo's prices at a station, and what the day books in of each medicine.
const (
	visitFee, dressingFee, skinTestFee care.Fen = 1000, 800, 200
	deliveredPacks                              = 40
	dayVisits                                   = 40
)

// plannedVisit is what one patient needs.
type plannedVisit struct {
	person    string // empty: a new patient
	diagnosis string
	drugs     []drug
	pieces    int    // of the first medicine, in place of whole packs
	extra     string // a code of the price list
	extraFee  care.Fen
	paid      string
}

// playedVisit is one that has been charged.
type playedVisit struct {
	note, sale, order string
	fen               care.Fen
	code              string // of its pack of paracetamol
}

// day keeps its own accounts of what it did, and compares the station's with them at the end.
type day struct {
	*episode
	began   time.Time
	offline bool
	visits  []playedVisit
	scanned int

	pieces  map[string]int      // on the shelf, by medicine
	takings map[string]care.Fen // by a key of payerLabels
	drawer  care.Fen
}

// Day plays a village doctor's day of 40 visits in a new county that is ready, and reports each part.
func Day(ctx context.Context, c *county.County, report scripted.Report) error {
	e, err := newEpisode(c)
	if err != nil {
		return err
	}
	defer e.close()
	d := &day{episode: e, began: time.Now(), pieces: map[string]int{}, takings: map[string]care.Fen{}}
	step := func(name string, minutes time.Duration, play func(context.Context) (string, error)) chapter {
		return chapter{name, minutes * time.Minute, func(ctx context.Context, _ *episode) (string, error) { return play(ctx) }}
	}
	return e.play(ctx, []chapter{
		step("a delivery is scanned into stock", 2, d.receive),
		step("18 visits are reviewed, charged and dispensed", 4, func(ctx context.Context) (string, error) { return d.see(ctx, 18) }),
		step("a positive skin test stops an infusion", 2, d.skinTest),
		step("an outage: 12 visits, one of them left for the insurer", 4, d.outage),
		step("a return of one line, still offline", 1, d.returnLine),
		step("the uplink is back: 9 more visits", 4, d.afternoon),
		step("a withdrawn note: its medicine and money come back", 2, d.withdraw),
		step("a debt is collected", 1, d.collect),
		step("the register agrees", 1, d.checkRegister),
		step("the stock agrees", 1, d.checkStock),
		step("the cash close agrees", 1, d.checkClose),
		step("the monthly report agrees", 2, d.checkReport),
		step("digests equal everywhere, chains verify", 2, e.Converged),
	}, report)
}

func packCode(n int) string { return fmt.Sprintf("8990002%09d0000", n) }

func (d *day) receive(ctx context.Context) (string, error) {
	if _, err := d.Register(ctx); err != nil {
		return "", err
	}
	if err := errors.Join(d.certify(ctx, villageDoctor), d.certify(ctx, pharmacist)); err != nil {
		return "", err
	}
	for _, m := range dayDrugs {
		opening, err := d.onShelf(ctx, m)
		if err != nil {
			return "", err
		}
		d.pieces[m.id] = opening + deliveredPacks*m.perPack
		delivery := fields{
			"medicine": m.id, "batch": "D01", "expires": d.began.AddDate(2, 0, 0).Format("2006-01"),
			"made": d.began.AddDate(0, -3, 0).Format(time.DateOnly), "packs": strconv.Itoa(deliveredPacks),
			"supplier": "示例医药公司", "cost": m.price.Yuan(),
		}
		for n := 1; m == paracetamol && n <= deliveredPacks; n++ {
			delivery["codes"] += packCode(n) + "\n"
		}
		if err := d.do(ctx, villageDoctor, "/prescription/stock", "prescription.stock-in", delivery); err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("%d medicines, %d codes", len(dayDrugs), deliveredPacks), nil
}

// routine is the nth visit of the day. The four cases and five ways to pay go through all their pairs.
func routine(n int) plannedVisit {
	v := []plannedVisit{
		{diagnosis: "急性上呼吸道感染", drugs: []drug{paracetamol, ambroxol}},
		{diagnosis: "慢性胃炎", drugs: []drug{omeprazole}, pieces: 5},
		{diagnosis: "手擦伤", extra: "hy", extraFee: dressingFee},
		{diagnosis: "头痛", drugs: []drug{paracetamol}},
	}[n%4]
	v.paid = []string{billing.SoldCash, billing.SoldQR, billing.SoldTerminal, billing.SoldCash, billing.SoldOnAccount}[n%5]
	return v
}

// see plays routine visits.
func (d *day) see(ctx context.Context, count int) (string, error) {
	for range count {
		if err := d.visit(ctx, routine(len(d.visits)), nil); err != nil {
			return "", fmt.Errorf("visit %d: %w", len(d.visits)+1, err)
		}
	}
	return d.soFar(), nil
}

func (d *day) soFar() string {
	return fmt.Sprintf("%d visits, %s yuan", len(d.visits), d.revenue().Yuan())
}

func (d *day) revenue() (sum care.Fen) {
	for _, fen := range d.takings {
		sum += fen
	}
	return sum
}

func (d *day) skinTest(ctx context.Context) (string, error) {
	v := plannedVisit{
		diagnosis: "急性扁桃体炎", drugs: []drug{paracetamol, penicillin, saline}, extra: "ps", extraFee: skinTestFee, paid: billing.SoldCash,
	}
	return "nothing went out before the result; then only the tablets did", d.visit(ctx, v, func(note, rx string) error {
		p, err := d.page(ctx, villageDoctor, notePath(note), "等皮试结果，暂不能发药")
		if err != nil {
			return err
		}
		if p.Says("患者选择本站取药") {
			return errors.New("penicillin is offered without a skin test")
		}
		return d.do(ctx, villageDoctor, "/prescription/treatment/"+rx, "prescription.skin-test", fields{"result": "positive"})
	})
}

func (d *day) outage(ctx context.Context) (string, error) {
	if err := d.Cut(ctx); err != nil {
		return "", err
	}
	d.offline = true
	insured := plannedVisit{person: d.Person(), diagnosis: "手擦伤", extra: "hy", extraFee: dressingFee, paid: billing.SoldInsurance}
	if err := d.visit(ctx, insured, nil); err != nil {
		return "", err
	}
	return d.see(ctx, 11)
}

// returnLine takes back the first patient's paracetamol by its code, and one of their two packs of ambroxol.
func (d *day) returnLine(ctx context.Context) (string, error) {
	v, fen := &d.visits[0], paracetamol.price+ambroxol.price
	d.pieces[paracetamol.id] += paracetamol.perPack
	d.pieces[ambroxol.id] += ambroxol.perPack
	return fen.Yuan() + " yuan in cash", d.takeBack(ctx, v, fen, "家里还有", "", "1")
}

// takeBack returns lines of a cash sale. Its pack of paracetamol is scanned.
func (d *day) takeBack(ctx context.Context, v *playedVisit, fen care.Fen, why string, packs ...string) error {
	b, f, err := d.form(ctx, villageDoctor, v.sale, "prescription.return-sale")
	if err != nil {
		return err
	}
	column(f, "packs", packs...)
	if err := accepted(b.Submit(ctx, f, fields{"codes": v.code, "why": why})); err != nil {
		return err
	}
	v.fen -= fen
	d.cash(-fen)
	return d.sees(ctx, villageDoctor, v.sale, "退现金 "+fen.Yuan()+" 元")
}

func (d *day) afternoon(ctx context.Context) (string, error) {
	if err := d.Restore(ctx); err != nil {
		return "", err
	}
	d.offline = false
	return d.see(ctx, dayVisits-len(d.visits))
}

// withdraw finds that a headache, paid in cash, was written in the wrong patient's record.
func (d *day) withdraw(ctx context.Context) (string, error) {
	const n = 35
	v := &d.visits[n]
	err := d.do(ctx, villageDoctor, "/correction/record/visit-note/"+v.note, "correction.withdraw", fields{"reason": "wrong-patient"})
	if err != nil {
		return "", err
	}
	d.pieces[paracetamol.id] += paracetamol.perPack
	detail := v.fen.Yuan() + " yuan, with the visit fee"
	if err := d.takeBack(ctx, v, v.fen, "病历写错了人", "", "1"); err != nil {
		return "", err
	}
	d.visits = slices.Delete(d.visits, n, n+1)
	return detail, nil
}

// collect takes the first debt of the day in cash. That fills the drawer, but is no new revenue.
func (d *day) collect(ctx context.Context) (string, error) {
	v := d.visits[4]
	d.cash(v.fen)
	d.takings["记账"] -= v.fen
	return v.fen.Yuan() + " yuan", inOrder(
		func() error { _, err := d.links(ctx, villageDoctor, "/payment/debts", v.order, 1); return err },
		func() error { return d.do(ctx, villageDoctor, v.order, "payment.tender", fields{"paid": "cash"}) },
		func() error { _, err := d.links(ctx, villageDoctor, "/payment/debts", v.order, 0); return err },
	)
}
