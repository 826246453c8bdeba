package clinic

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// filler answers a field that wants some text.
const filler = "情况属实"

// textFor is a plausible answer to an empty field, by its name and type.
func textFor(c *field, d dice) string {
	switch options := slices.DeleteFunc(slices.Clone(c.options), func(o string) bool { return o == "" }); {
	case len(options) > 0:
		return oneOf(d, c.name, options...)
	case c.kind == "tel":
		return "13800001234"
	case slices.Contains([]string{"code", "settlement", "waybill"}, c.name):
		return strconv.Itoa(100000 + d.below(c.name, 900000))
	case c.has("inputmode"):
		return "1"
	}
	return filler
}

// supply fills in the first empty field of a name, and reports whether there was one.
func (f *form) supply(name string, d dice) bool {
	for _, c := range f.named(name) {
		if c.value == "" && c.kind != "hidden" {
			c.value = textFor(c, d)
			return true
		}
	}
	return false
}

// fillPlainly keeps the page's defaults, and answers what is required. A form that is not named here gets plausible
// answers by the types of its fields.
func (r *run) fillPlainly(f *form, d dice) {
	switch f.action {
	case "prescription.compose":
		prescribe(f, d, products)
		return
	case "prescription.skin-test":
		f.set("result", oneOf(d, "result", "negative", "negative", "negative", "negative", "positive"))
	case "prescription.stock-in":
		f.set("medicine", products[0].id) // in case the drawn one was withdrawn
		f.set("medicine", oneOf(d, "medicine", products...).id, "batch", fmt.Sprint("N", d.below("batch", 1e6)), "packs", "5")
		f.set("expires", r.now.AddDate(0, 0, oneOf(d, "expires", 2, 100)).Format(time.DateOnly))
		f.set("made", r.now.AddDate(-1, 0, 0).Format(time.DateOnly))
	case "prescription.stocktake":
		fillSheet(f, d)
	case sendOrder:
		f.set("medicine", oneOf(d, "medicine", products...).id, "packs", strconv.Itoa(1+d.below("packs", 4)))
	case issueTransfer, answerTransfer:
		r.fillTransfer(f, d)
	case "correction.withdraw":
		keepMedicineOnChart(f)
	case "prescription.appraise":
		f.supply("missing", d)
	case "payment.reconcile":
		f.set("day", r.now.AddDate(0, 0, -1).Format(time.DateOnly))
	case "payment.close-till":
		difference := oneOf[fen](d, "over or short", 0, 0, 0, -150, 20)
		f.set("counted", (r.drawerOf(f.page.user).byMethod[cash] + difference).String())
	case "payment.refund":
		f.set("amount", fen(number(f.get("shown"))).String())
	}
	emptyBill := f.get("shown") == "0" && f.get("only") != "" && f.get("estimate") == ""
	if emptyBill {
		f.supply("extra", d)
	}
	if f.get("paid") == terminal {
		f.supply("settlement", d)
		f.set("copay", "0")
	}
	r.readBatches(f)
	f.set("expects", "no", "asked", "true", "authorised", "true", "recall", "false")
	for _, c := range f.fields {
		required := c.has("aria-required") || c.kind == "radio" || c.name == "why"
		if required && c.value == "" {
			c.enter(textFor(c, d))
		}
	}
}

// fillSheet counts the first batch of a count sheet and some others, mostly a little short.
func fillSheet(f *form, d dice) {
	first := true
	for _, c := range f.fields {
		line, shown := sheetLineOf(c)
		if d := d.roll(c.medicine() + line.batch); shown && (first || d.chance("counted", 30)) {
			c.enter(strconv.Itoa(max(0, line.packs+oneOf(d, "packs", -5, -1, 0, 2))))
			first = false
		}
	}
}

// vary changes a plain form as people do: another option, a part of a quantity or of an amount.
func (r *run) vary(f *form, d dice) {
	sheet := f.action == "prescription.stocktake" && f.get("medicine") == ""
	if sheet || slices.Contains(plainOnly, f.action) || !inScope(f.action) {
		return
	}
	defer keepMedicineOnChart(f)
	returning, partly := f.node.attr("data-scan") == "return", d.chance("partly", 25)
	for i, c := range f.fields {
		d := d.roll(fmt.Sprint(c.name, i))
		switch {
		case c.name == "amount" || c.name == "feesAmount" || c.name == "deposit":
			if d.chance("part", 25) {
				c.enter(fen(10 * d.below("fen", 90)).String())
			}
		case returning && c.has("inputmode"):
			c.enter(returnedQuantity(c, d))
		case c.name == "counted" && f.action != "payment.close-till":
			c.enter(strconv.Itoa(max(0, oneOf(d, "packs", -5, -5, -1, 2)+number(f.get("packs")))))
		case c.name == "batch" && f.node.has("data-checkout") && c.initial == "" && d.chance("unread", 30):
			c.enter("")
		case c.name == "pieces" && partly:
			c.enter(strconv.Itoa(d.below("pieces", 7)))
		case c.has("inputmode") && c.name != "count" && partly && d.chance("less", 60):
			c.enter(strconv.Itoa(d.below("quantity", number(c.value))))
		case c.kind == "checkbox" && c.value != "":
			if d.chance("untick", 5) {
				c.value = ""
			}
		case c.options != nil && d.chance("other", 9):
			c.value = oneOf(d, "option", c.options...)
			if c.name == "outcome" && c.value == "reaction" { // the model has allergies only from skin tests
				c.value = "interrupted"
			}
		}
	}
}

// plainOnly are the forms that say what is prescribed or delivered, which must stay within the model's products.
var plainOnly = []string{
	"prescription.compose", "prescription.stock-in", "payment.close-till",
	issueTransfer, answerTransfer,
}

// returnedQuantity is nothing, a part or all of what the row says can be returned, or one too many.
func returnedQuantity(c *field, d dice) string {
	most := returnable(c).packs
	if c.name == "pieces" {
		most = returnable(c).loose
	}
	return oneOf(d, "return", "", strconv.Itoa(most), strconv.Itoa(most), strconv.Itoa(1+d.below("part", most+1)))
}

// batchesBesideStopped lists the fit batches of a checkout row's medicine, if a stopped one is on the same shelf.
func (r *run) batchesBesideStopped(u user, c *field) (fit []string) {
	medicine, stopped := c.medicine(), false
	for _, l := range r.lots {
		switch {
		case l.place != placeOf(u) || l.medicine != medicine || l.pieces <= 0:
		case l.stopped:
			stopped = true
		case l.expires >= r.today():
			fit = append(fit, l.batch)
		}
	}
	if !stopped {
		return nil
	}
	return fit
}

// readBatches enters batches where the checkout must not assume one.
func (r *run) readBatches(f *form) {
	for _, c := range f.named("batch") {
		if f.node.has("data-checkout") && c.value == "" {
			c.value = strings.Join(r.batchesBesideStopped(f.page.user, c), "+")
		}
	}
}
