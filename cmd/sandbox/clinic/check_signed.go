package clinic

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// statement is a line's quantity and amount, as a page or the paper has them.
type statement struct{ name, quantity, amount string }

var quantityPattern = regexp.MustCompile(`(\d+) ?(盒|瓶)?`)

// pieces reads 1 盒 2 支, or a herb's grams. What follows 实发 or 已退药 was handed out or returned, not signed.
func (s statement) pieces(perPack int) (n int) {
	signed, _, _ := strings.Cut(s.quantity, "实发")
	signed, _, _ = strings.Cut(signed, "已退药")
	for _, m := range quantityPattern.FindAllStringSubmatch(signed, -1) {
		if m[2] != "" {
			n += number(m[1]) * perPack
		} else {
			n += number(m[1])
		}
	}
	return n
}

// checkSigned compares a prescription that has just been signed with the model's quantities and prices: on its page,
// and on paper once it may be printed.
func (r *run) checkSigned(e *event, rx *request) {
	if e.user.site != rx.writtenAt && rx.writtenAt.cut { // the signer may have an earlier revision
		return
	}
	p := r.open(e.user, "/prescription/sheet/"+rx.id)
	var shown []statement
	for _, row := range p.rows("药品", "费用（元）") {
		shown = append(shown, statement{row["药品"].text(), row["数量"].text() + row["总量（克）"].text(), row["费用（元）"].text()})
	}
	if e.user.Role == care.Doctor { // the pharmacist's page has another layout
		r.compareLines(e.visit, rx, "the signed prescription", shown)
		r.compareTotal(e.visit, rx, "the signed prescription", amountAfter(p.text(), "药费合计"))
	}
	paper, printable := r.print(e.user.site, rx)
	if !printable {
		return
	}
	if !rx.lines[0].herb() { // a formula's paper has the grams of one 剂, and no amounts
		var printed []statement
		for _, row := range paper.Rows {
			printed = append(printed, statement{row[0], row[2], row[3]})
		}
		r.compareLines(e.visit, rx, "the paper", printed)
	}
	var total fen
	for _, section := range paper.Sections {
		if section[0] == "药费合计" {
			total = amountIn(section[1])
		}
	}
	r.compareTotal(e.visit, rx, "the paper", total)
}

func (r *run) print(at *site, rx *request) (paper parts.Sheet, printable bool) {
	in, err := protocol.Encode(input{"prescription": rx.id})
	r.stop(err)
	shown, err := at.engine.Show(r.ctx, care.Request{Actor: care.Machine("printing"), Name: prescription.File, Input: in})
	if !r.accepted(err) {
		return paper, false
	}
	paper, printable = shown.(parts.Sheet)
	return paper, printable
}

func (r *run) compareLines(v *visit, rx *request, where string, stated []statement) {
	for _, l := range rx.lines {
		i := slices.IndexFunc(stated, func(s statement) bool { return strings.HasPrefix(s.name, l.name) })
		if i < 0 {
			r.fail("price/signed", v, "%s lacks %s", where, l.id)
			continue
		}
		if s := stated[i]; s.pieces(l.perPack) != l.pieces() || amountIn(s.amount) != l.total() {
			r.fail("price/signed", v, "%s has %s of %s for %s, and the dose needs %d pieces for %s",
				where, s.quantity, l.id, s.amount, l.pieces(), l.total())
		}
	}
}

func (r *run) compareTotal(v *visit, rx *request, where string, stated fen) {
	var want fen
	for _, l := range rx.lines {
		want += l.total()
	}
	if stated != want {
		r.fail("price/signed", v, "%s totals %s, and its lines cost %s", where, stated, want)
	}
}
