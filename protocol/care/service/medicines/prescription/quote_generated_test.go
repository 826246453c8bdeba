package prescription_test

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/codec/pinyin"
)

// generatedLine is a medicine, its order, and what that should come to. The test works this out in integers of its own.
type generatedLine struct {
	id                   care.ID
	name, piece          string
	injected             bool
	perPack, price       int // fen
	perDose, times, days int // pieces a dose, doses a day
	codes                []string
}

const generatedPacks = 30 // on the shelf, in two batches

func (l *generatedLine) pieces() int {
	course := l.perDose * l.times * l.days
	if l.injected || l.perPack == 100 && course < 100 {
		return course
	}
	return (course + l.perPack - 1) / l.perPack * l.perPack
}

func (l *generatedLine) cost(pieces int) care.Fen {
	return care.Fen((2*l.price*pieces + l.perPack) / (2 * l.perPack))
}

func (l *generatedLine) words(pieces int) string {
	packs, loose := fmt.Sprint(pieces/l.perPack, " 盒"), fmt.Sprint(pieces%l.perPack, " ", l.piece)
	switch {
	case pieces%l.perPack == 0:
		return packs
	case pieces < l.perPack:
		return loose
	}
	return packs + " " + loose
}

func (l *generatedLine) typed() url.Values {
	route := map[bool]string{true: rx.Intramuscular, false: "1"}[l.injected]
	return url.Values{
		"medicine": {l.name}, "dose": {strconv.Itoa(10 * l.perDose)}, "route": {route},
		"often": {[]string{"qd", "bid", "tid"}[l.times-1]}, "days": {strconv.Itoa(l.days)},
	}
}

// generatedVisit plays one case at a station that charges 10.00 a visit, 2.00 an injection and 0.50 a syringe.
type generatedVisit struct {
	*Village
	random   *rand.Rand
	perDose  care.Fen // in fees
	lines    []*generatedLine
	note, id care.ID
	sales    []care.ID
}

// TestEveryPlaceStatesOneQuantityAndPrice compares the order form, the signed content, the paper, the pages, the estimate
// and the sale, and then returns everything.
func TestEveryPlaceStatesOneQuantityAndPrice(t *testing.T) {
	const casesPerSeed = 5
	seeds := 10_000 / casesPerSeed
	if testing.Short() {
		seeds = 10
	}
	for seed := range seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			v, random, perDose := InsuredClinic(t), rand.New(rand.NewPCG(uint64(seed), 0)), care.Fen(250)
			if seed%2 == 0 {
				v.County.Run(NationalFeePolicy())
				perDose = 50
			}
			for n := range casesPerSeed {
				g := &generatedVisit{Village: v, random: random, perDose: perDose}
				g.stockMedicines(n)
				g.order()
				dosesGiven := g.dispense()
				g.returnAll(dosesGiven)
				v.Advance(10 * Day)
			}
		})
	}
}

func (g *generatedVisit) expect(what string, got, want any) {
	g.T.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		g.T.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func (g *generatedVisit) expectText(what, text, want string) {
	g.T.Helper()
	if !strings.Contains(text, want) {
		g.T.Fatalf("%s lacks %q: %s", what, want, text)
	}
}

func (g *generatedVisit) stockMedicines(n int) {
	r := g.random
	for i := range 1 + r.IntN(3) {
		l := &generatedLine{
			id: care.ID(fmt.Sprintf("m%d-%d", n, i)), name: "示例" + string([]rune("甲乙丙丁戊")[n]) + string([]rune("子丑寅")[i]), piece: "片",
			injected: i == 0 && r.IntN(2) == 0, perPack: []int{3, 6, 7, 10, 24, 100}[r.IntN(6)], price: 1 + r.IntN(5000),
			perDose: 1 + r.IntN(2), times: 1 + r.IntN(3), days: 1 + r.IntN(3),
		}
		m := chart.Medicine{
			Generic: l.name, Strength: "10mg", Form: "01", Unit: "mg", Each: "10", Most: "100", Pack: l.perPack, Fen: care.Fen(l.price),
			Ingredients: []string{string(l.id)}, Routes: l.typed()["route"], Keys: pinyin.Index(l.name),
		}
		if l.injected {
			l.piece, m.Form = "支", "16"
		}
		m.Piece = l.piece
		g.County.Seed(chart.MedicineKind.Ref(l.id), "", &m)
		g.lines = append(g.lines, l)
	}
	g.Settle()
	for i, l := range g.lines {
		first := 1 + r.IntN(3)
		for batch, packs := range []int{first, generatedPacks - first} {
			in := StockDelivery{StockIn: StockIn{Place: "v01", Medicine: l.id, Lot: medicationdispense.Lot{Batch: "B" + strconv.Itoa(batch), Expires: rx.DayOf(g.Now().AddDate(1+batch, 0, 0)), Packs: packs}}}
			for range min(packs, 3) {
				code := fmt.Sprintf("89900%d%d%09d0000", n, i, len(l.codes))
				l.codes, in.Codes = append(l.codes, code), in.Codes+code+"\n"
			}
			g.V01.Do(Doctor, "prescription.stock-in", in)
		}
	}
}

// price is that of a visit whose lines have so many pieces.
func (g *generatedVisit) price(pieces func(*generatedLine) int) (medicines, total care.Fen) {
	total = 1000
	for _, l := range g.lines {
		medicines += l.cost(pieces(l))
		if l.injected {
			total += g.perDose * care.Fen(pieces(l)/l.perDose)
		}
	}
	return medicines, total + medicines
}

func (g *generatedVisit) order() {
	g.note = g.Village.Note()
	form := url.Values{"note": {string(g.note)}, "rx.where": {Here}, "rx.asked": {"true"}, "rx.valid": {"1"}}
	var typed []string
	for i, l := range g.lines {
		typed = append(typed, l.typed().Encode())
		for name, value := range l.typed() {
			form[fmt.Sprintf("rx.%d.%s", i+1, name)] = value
		}
	}
	medicines, total := g.price((*generatedLine).pieces)
	shown := AnswerOf[OrderQuote](g.Village, "people.quote", OrderInput{Order: true, Lines: strings.Join(typed, "\n"), VisitFee: true})
	g.expect("the order form", []any{shown.Medicines, shown.Total, shown.Unpriced}, []any{medicines.Yuan(), total.Yuan(), false})

	g.id = g.MustSubmit("prescription.compose", form)
	g.ExpectWholeOrder(g.note, total.Yuan())
	g.Approve(g.id)
	g.expect("the checkout's whole order", g.Bill(g.note).Whole.Due, total)
	signed, paper := signedText(g.Village, g.id), paperOf(g.Village, g.id)
	sheet := caretest.Show[SheetPage](g.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: g.id})
	own := caretest.Show[ReadPage](g.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: g.id})
	for i, l := range g.lines {
		want := []string{l.words(l.pieces()), l.cost(l.pieces()).Yuan()}
		g.expectText("the signed content", signed, fmt.Sprintf("%s 10mg（%d %s装） × %s；", l.name, l.perPack, l.piece, want[0]))
		g.expect("the paper", paper.Rows[i][2:], want)
		g.expect("the sheet", []string{quote.Words(&sheet.Rows[i].Ordered), sheet.Rows[i].Total}, want)
		g.expect("the resident's page", []string{quote.Words(&own.Rows[i].Ordered), own.Rows[i].Total}, want)
	}
	g.expect("the totals", []string{paper.Sections[0][1], sheet.Fee, own.Fee}, []string{medicines.Yuan() + " 元", medicines.Yuan(), medicines.Yuan()})
}

// dispense hands out the whole order, a part of it, or a course day by day. It reports whether doses were given.
func (g *generatedVisit) dispense() bool {
	handed, booked, first := map[care.ID]int{}, care.Fen(0), g.lines[0]
	way := g.random.IntN(3)
	for _, l := range g.lines {
		if handed[l.id] = l.pieces(); way == 1 {
			handed[l.id] = 1 + g.random.IntN(l.pieces())
		}
	}
	daily := way == 2 && first.injected
	if !daily {
		booked = g.checkOut(handed)
	}
	for today := 0; daily && today < first.days; today++ {
		booked += g.checkOut(nil)
		for n := range first.times {
			g.GiveDose(g.id, first.id, today*first.times+n+1)
			g.Advance(Day / time.Duration(first.times))
		}
	}
	medicines, total := g.price(func(l *generatedLine) int { return handed[l.id] })
	g.expect("the booked total", booked, total)

	partial, want := false, ""
	for _, l := range g.lines {
		partial = partial || handed[l.id] != l.pieces()
	}
	if partial {
		want = medicines.Yuan()
		g.expectText("the paper", fmt.Sprint(paperOf(g.Village, g.id).Sections), first.name+" "+first.words(handed[first.id]))
	}
	g.expect("the sheet's hand-over", caretest.Show[SheetPage](g.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: g.id}).HandedFee, want)
	g.expect("the resident's hand-over", caretest.Show[ReadPage](g.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: g.id}).HandedFee, want)
	return daily
}

// checkOut types the quantities, or leaves the proposal, and books what the page and the estimate show.
func (g *generatedVisit) checkOut(pieces map[care.ID]int) care.Fen {
	page, form := g.Bill(g.note), g.FormOf(g.note)
	var codes []string
	for i, l := range g.lines {
		if pieces == nil {
			continue
		}
		form["packs"][i], form["pieces"][i] = strconv.Itoa(pieces[l.id]/l.perPack), strconv.Itoa(pieces[l.id]%l.perPack)
		scanned := g.random.IntN(1 + min(rx.DivideUp(pieces[l.id], l.perPack), len(l.codes)))
		codes = append(codes, l.codes[len(l.codes)-scanned:]...)
	}
	shown := AnswerOf[counter.Requote](g.Village, counter.ViewRequote, counter.RequoteInput{Action: counter.ActCheckout, Form: form.Encode(), Counted: page.Counted, Recount: true})
	if pieces == nil {
		g.expect("the page", page.Due().Yuan(), shown.Total)
	}
	form["count"], form["quote"] = shown.Counts, []string{shown.Digest}
	form.Set("codes", strings.Join(codes, "\n"))
	form.Set("why", "患者要求")
	form.Set("verified", "已核实")

	form.Set("insure", counter.InsureAsk)
	g.MustSubmit(counter.ActCheckout, form)
	form.Del("insure")
	estimated := g.Bill(g.note)
	asked := billing.Sale{Lines: estimated.Estimate.Lines}
	g.expect("the estimate", []string{asked.Total().Yuan(), estimated.Due().Yuan()}, []string{shown.Total, shown.Total})

	id := g.MustSubmit(counter.ActCheckout, form)
	sale := g.Sale(id)
	g.sales = append(g.sales, id)
	g.expect("the sale", []any{sale.Takings.Cash.Yuan(), estimated.Estimate.Covers(sale.Lines)}, []any{shown.Total, true})
	return sale.Total()
}

// returnAll brings each sale back in up to two parts. Once doses were given it refunds the money alone.
func (g *generatedVisit) returnAll(moneyOnly bool) {
	for _, id := range g.sales {
		for _, all := range []bool{false, true} {
			s := g.Sale(id)
			back, some := SaleReturn{Sale: id, Seen: len(s.Returns), NoGoods: moneyOnly, Why: "不用了"}, false
			for i := range s.Lines {
				left := counter.Unreturned(&s, i)
				switch {
				case !all && len(left.Codes) > 0:
					left = billing.BillLine{}
				case !all && len(left.Lots) > 1: // one batch comes back at a time
					lot := left.Lots[g.random.IntN(len(left.Lots))]
					left.Quantity, left.Pieces = g.random.IntN(lot.Packs+1), g.random.IntN(lot.Pieces+1)
					back.Batch = append(back.Batch, strconv.Itoa(i)+":"+lot.Batch)
				case !all:
					left.Quantity, left.Pieces = g.random.IntN(left.Quantity+1), g.random.IntN(left.Pieces+1)
				}
				back.Packs, back.Pieces = append(back.Packs, strconv.Itoa(left.Quantity)), append(back.Pieces, strconv.Itoa(left.Pieces))
				some = some || left.Quantity+left.Pieces > 0
				for _, c := range left.Codes {
					back.Codes += c.Code + "\n"
				}
			}
			if some {
				g.V01.Do(Doctor, rx.ActReturnSale, back)
			}
		}
	}
	g.ExpectTill(0, billing.Takings{})
	if moneyOnly {
		return
	}
	g.V01.Look(func(r protocol.Reader) error {
		for _, l := range g.lines {
			shelf, err := stock.Pharmacy{ID: "v01", Site: "v01"}.Shelf(r, l.id)
			if err != nil {
				return err
			}
			first := (len(l.codes) - 3) * l.perPack
			got := []int{shelf.Lots[0].Quantity(), shelf.Lots[1].Quantity()}
			g.expect("the shelf", got, []int{first, generatedPacks*l.perPack - first})
		}
		return nil
	})
}
