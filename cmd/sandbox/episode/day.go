package episode

import (
	"context"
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
	d, step := newDay(ctx, c), scripted.NewStep
	defer d.Close()
	return d.Play(report, []scripted.Step{
		step("a delivery is scanned into stock", 2*time.Minute, d.receive),
		step("18 visits are reviewed, charged and dispensed", 4*time.Minute, func() string { return d.see(18) }),
		step("a positive skin test stops an infusion", 2*time.Minute, d.skinTest),
		step("an outage: 12 visits, one of them left for the insurer", 4*time.Minute, d.outage),
		step("a return of one line, still offline", time.Minute, d.returnLine),
		step("the uplink is back: 9 more visits", 4*time.Minute, d.afternoon),
		step("a withdrawn note: its medicine and money come back", 2*time.Minute, d.withdraw),
		step("a debt is collected", time.Minute, d.collect),
		step("the register agrees", time.Minute, d.checkRegister),
		step("the stock agrees", time.Minute, d.checkStock),
		step("the cash close agrees", time.Minute, d.checkClose),
		step("the monthly report agrees", 2*time.Minute, d.checkReport),
		step("digests equal everywhere, chains verify", 2*time.Minute, d.Converge),
	})
}

func newDay(ctx context.Context, c *county.County) *day {
	return &day{episode: newEpisode(ctx, c), began: time.Now(), pieces: map[string]int{}, takings: map[string]care.Fen{}}
}

func packCode(n int) string { return fmt.Sprintf("8990002%09d0000", n) }

func (d *day) receive() string {
	d.Register()
	d.Certify(villageDoctor)
	d.Certify(pharmacist)
	for _, m := range dayDrugs {
		d.pieces[m.id] = d.onShelf(m) + deliveredPacks*m.perPack
		delivery := fields{
			"medicine": m.id, "batch": "D01", "expires": d.began.AddDate(2, 0, 0).Format("2006-01"),
			"made": d.began.AddDate(0, -3, 0).Format(time.DateOnly), "packs": strconv.Itoa(deliveredPacks),
			"supplier": "示例医药公司", "cost": m.price.Yuan(),
		}
		for n := 1; m == paracetamol && n <= deliveredPacks; n++ {
			delivery["codes"] += packCode(n) + "\n"
		}
		d.As(villageDoctor).Do("/prescription/receiving", "prescription.stock-in", delivery)
	}
	return fmt.Sprintf("%d medicines, %d codes", len(dayDrugs), deliveredPacks)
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
func (d *day) see(count int) string {
	for range count {
		d.visit(routine(len(d.visits)))
	}
	return d.soFar()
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

func (d *day) skinTest() string {
	v := plannedVisit{
		diagnosis: "急性扁桃体炎", drugs: []drug{paracetamol, penicillin, saline}, extra: "ps", extraFee: skinTestFee, paid: billing.SoldCash,
	}
	note, rx := d.writeNote(d.newPatient(), v)
	d.As(villageDoctor).Sees(notePath(note), "等皮试结果，暂不能发药").Lacks("患者选择本站取药")
	d.As(villageDoctor).Do("/prescription/treatment/"+rx, "prescription.skin-test", fields{"result": "positive"})
	d.checkout(v, note)
	return "nothing went out before the result; then only the tablets did"
}

func (d *day) outage() string {
	d.Cut()
	d.offline = true
	d.visit(plannedVisit{person: d.ID, diagnosis: "手擦伤", extra: "hy", extraFee: dressingFee, paid: billing.SoldInsurance})
	return d.see(11)
}

// returnLine takes back the first patient's paracetamol by its code, and one of their two packs of ambroxol.
func (d *day) returnLine() string {
	fen := paracetamol.price + ambroxol.price
	d.pieces[paracetamol.id] += paracetamol.perPack
	d.pieces[ambroxol.id] += ambroxol.perPack
	d.takeBack(&d.visits[0], fen, "家里还有", "", "1")
	return fen.Yuan() + " yuan in cash"
}

// takeBack returns lines of a cash sale. Its pack of paracetamol is scanned.
func (d *day) takeBack(v *playedVisit, fen care.Fen, why string, packs ...string) {
	desk := d.As(villageDoctor)
	f := desk.Form(v.sale, "prescription.return-sale")
	column(f, "packs", packs...)
	desk.Send(f, fields{"codes": v.code, "why": why})
	v.fen -= fen
	d.cash(-fen)
	desk.Sees(v.sale, "退现金 "+fen.Yuan()+" 元")
}

func (d *day) afternoon() string {
	d.Restore()
	d.offline = false
	return d.see(dayVisits - len(d.visits))
}

// withdraw finds that a headache, paid in cash, was written in the wrong patient's record.
func (d *day) withdraw() string {
	const n = 35
	v := &d.visits[n]
	d.As(villageDoctor).Do("/correction/record/visit-note/"+v.note, "correction.withdraw", fields{"reason": "wrong-patient"})
	d.pieces[paracetamol.id] += paracetamol.perPack
	detail := v.fen.Yuan() + " yuan, with the visit fee"
	d.takeBack(v, v.fen, "病历写错了人", "", "1")
	d.visits = slices.Delete(d.visits, n, n+1)
	return detail
}

// collect takes the first debt of the day in cash. That fills the drawer, but is no new revenue.
func (d *day) collect() string {
	v, desk := d.visits[4], d.As(villageDoctor)
	d.cash(v.fen)
	d.takings["记账"] -= v.fen
	desk.Links("/payment/debts", v.order, 1)
	desk.Do(v.order, "payment.tender", fields{"paid": "cash"})
	desk.Links("/payment/debts", v.order, 0)
	return v.fen.Yuan() + " yuan"
}
