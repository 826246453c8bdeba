package clinic

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// maxClicks bounds the links that somebody follows in search of a button.
const maxClicks = 4

func (r *run) doctorAt(station int) user { return user{doctors[station], r.stations()[station]} }
func (r *run) doctorOf(v *visit) user    { return r.doctorAt(v.patient.station) }

func (r *run) cashiers() []user {
	return []user{r.doctorAt(0), r.doctorAt(1), {pharmacist, r.county()}, {finance, r.county()}}
}

func (p *page) offering(action string) (out []offer) {
	for _, o := range p.offers {
		if o.action == action {
			out = append(out, o)
		}
	}
	return out
}

// pressOn completes a page's form for an action, and reports whether that worked.
func (r *run) pressOn(p *page, action string, d dice) bool {
	offers := ranked(d, p.offering(action), usualWeight)
	return len(offers) > 0 && r.complete(offers[0], d)
}

// usualWeight makes insurance and cash the usual ways to pay.
func usualWeight(o offer) (string, float64) {
	name := o.button.attr("name") + "=" + o.button.attr("value")
	return name, cmp.Or(map[string]float64{"insure=ask": 6, "insure=later": 3, "paid=cash": 3, "paid=qr": 1.5}[name], 0.6)
}

// proceed takes a visit one step towards its usual end, so that exploring meets visits in every state.
func (r *run) proceed(v *visit, d dice) {
	doctor := r.doctorOf(v)
	for _, rx := range v.prescriptions {
		for _, u := range r.cashiers()[:3] {
			if rx.collectAt == placeOf(u) && u != doctor {
				r.dispenseAway(u, d)
			}
		}
		if rx.signed && !doctor.site.cut && d.chance("review", 90) {
			rx.signed = false
			r.pressOn(r.open(user{pharmacist, r.county()}, "/signature/of/prescription/"+rx.id), "signature.sign", d)
			r.withdrawHerb(rx, d)
		}
	}
	if d.chance("elsewhere", 8) && len(v.sales) == 0 && len(v.prescriptions) > 0 {
		r.browse([]start{{doctor, "/prescription/places/" + v.prescriptions[0].id, 1}}, d)
		r.prepay(v, d)
	}
	if v.idle || r.paidAndServed(v) || r.serveAsTeam(v, d) {
		return
	}
	pages := []string{v.path()}
	for _, order := range v.orders {
		pages = append(pages, orderPath+order)
	}
	for _, address := range pages {
		p := r.open(doctor, address)
		for _, action := range usual {
			offers := p.offering(action)
			if len(offers) == 0 || folded(offers[0]) && action != "prescription.administer" {
				continue
			}
			if !r.pressOn(p, action, d) {
				continue
			}
			if action == "prescription.checkout" && v.estimated && d.chance("confirm", 85) {
				r.pressOn(r.open(doctor, address), action, d.roll("confirm"))
			}
			if action != "prescription.skin-test" { // which is part of the step that dispenses
				return
			}
			p = r.open(doctor, address)
		}
	}
	v.idle = len(v.sales) > 0
}

// dispenseAway has another pharmacy work on its queue, and send and track its parcels.
func (r *run) dispenseAway(u user, d dice) {
	for i, queue := range []string{"/prescription/counter", "/prescription/shipments", "/prescription/shipments"} {
		if first := r.open(u, queue).first("tbody").href(); first != "" {
			r.browse([]start{{u, first, 1}}, d.roll(fmt.Sprint(i)))
		}
	}
}

// prepay has some patients pay for a prescription before they collect it, and finance look at such an order.
func (r *run) prepay(v *visit, d dice) {
	order := orderPath + "prescription." + v.prescriptions[0].id
	if d.chance("prepay", 50) {
		r.browse([]start{{user{caretest.Resident(v.patient.id), r.doctorOf(v).site}, order, 1}}, d)
	}
	if d.chance("prepay", 15) {
		r.browse([]start{{user{finance, r.county()}, order, 1}}, d)
	}
}

// paidAndServed spares opening a visit that plainly needs nothing more. Its page is the costliest.
func (r *run) paidAndServed(v *visit) bool {
	for _, rx := range v.prescriptions {
		for _, l := range rx.lines {
			if l.injected() || v.kept(rx, l.id) < l.pieces() {
				return false
			}
		}
	}
	return len(v.sales) > 0 && r.balance(v) == 0
}

// usual are the actions that finish a visit, in their order.
var usual = []string{
	"signature.sign", "prescription.skin-test", "prescription.administer", "prescription.checkout",
	"payment.confirm-insurance", "payment.tender", "prescription.perform",
}

// nextStep is the first usual action that a page asks for.
func (p *page) nextStep() string {
	for _, action := range usual {
		if offers := p.offering(action); len(offers) > 0 && !folded(offers[0]) {
			return action
		}
	}
	return ""
}

// folded reports whether a button is in a closed <details>, as one for occasional use is.
func folded(o offer) bool {
	for n := range o.button.Ancestors() {
		if n.Data == "details" && !(element{n}).has("open") {
			return true
		}
	}
	return false
}

// start is where somebody begins to browse.
type start struct {
	user    user
	address string
	weight  float64
}

// explore begins at a page that the visit's papers lead to: its note, prescriptions, sales and orders.
func (r *run) explore(v *visit, d dice) {
	doctor, other, chemist := r.doctorOf(v), r.doctorAt(1-v.patient.station), user{pharmacist, r.county()}
	resident := user{caretest.Resident(v.patient.id), doctor.site}
	if d.chance("relative", 25) {
		resident.ID, resident.For = v.patient.relative, v.patient.id
	}
	starts := []start{
		{doctor, v.path(), 2},
		{doctor, v.path() + "#edit", 0.7},
		{doctor, "/record/note/" + v.note, 0.3},
		{doctor, "/prescription/counter", 0.7},
		{resident, "/payment", 0.4},
	}
	for _, rx := range v.prescriptions {
		sheet := "/prescription/sheet/" + rx.id
		starts = append(starts, start{doctor, sheet, 1}, start{chemist, sheet, 1}, start{user{countyDoctor, r.county()}, sheet, 0.1})
		if len(v.sales) == 0 {
			starts = append(starts, start{resident, "/prescription/read/" + rx.id, 6}, start{doctor, "/prescription/offline/" + rx.id, 2})
		}
		for _, u := range []user{other, chemist} {
			if rx.collectAt == placeOf(u) {
				starts = append(starts, start{u, "/prescription/counter", 15})
			}
		}
	}
	for _, s := range v.sales {
		if s.seller == chemist {
			starts = append(starts, start{chemist, "/prescription/shipments", 15})
		}
		counter := s.seller
		if counter.Role == care.Cashier { // who takes no goods back
			counter = doctor
		}
		starts = append(starts, start{counter, "/prescription/sale/" + s.id, 3}, start{user{finance, r.county()}, "/prescription/sale/" + s.id, 0.7})
	}
	for _, order := range v.orders {
		at := orderPath + order
		starts = append(starts, start{doctor, at, 2}, start{resident, at, 1.5}, start{user{finance, r.county()}, at, 2})
	}
	r.browse(starts, d)
}

// office begins at an entry of somebody's menu, or at one of their tasks.
func (r *run) office(d dice) {
	starts := []start{{user{pharmacist, r.county()}, "/prescription/receiving?place=v01", 3}}
	for _, l := range r.lots {
		if i := slices.IndexFunc(r.cashiers(), func(u user) bool { return placeOf(u) == l.place }); l.stopped {
			starts = append(starts, start{r.cashiers()[i], stockPath + "/" + l.medicine, 10})
		}
	}
	for _, u := range append(r.cashiers(), user{supervisor, r.county()}) {
		for i := range r.routes {
			if p := &r.routes[i]; p.Entry != nil && p.Channels.Has(u.channel()) && r.explorable(u, p.Path) {
				starts = append(starts, start{u, p.Path, 1})
			}
		}
		if r.now.Month() != r.origin.now.Month() && u.Role == care.Supervisor {
			starts = append(starts, start{u, "/prescription/appraisals", 20})
		}
		if r.explorable(u, stockPath) {
			starts = append(starts, start{u, stockPath + "?place=" + placeOf(u), 5},
				start{u, "/prescription/receiving", 3}, start{u, "/prescription/stocktake", 3})
		}
		for _, t := range r.tasksOf(u) {
			starts = append(starts, start{u, t.Path, 5})
		}
	}
	r.browse(starts, d)
}

// explorable reports whether a link leads to a page of a covered service that the user's role has.
func (r *run) explorable(u user, address string) bool {
	route, _ := r.resolve(u, address)
	return route != nil && inScope(string(route.View))
}

func inScope(name string) bool {
	service, _, _ := strings.Cut(name, ".")
	return slices.Contains(covered, service) || name == "signature.sign" || name == "signature.record"
}

// nameOf identifies a link without its IDs, which change when a story shrinks.
func (r *run) nameOf(u user, address string) string {
	if route, _ := r.resolve(u, address); route != nil {
		return u.String() + route.Path
	}
	return ""
}

// browse follows random links until it presses a button. It knows no form by name.
func (r *run) browse(starts []start, d dice) {
	seen := map[string]int{}
	nth := func(name string) string {
		seen[name]++
		return fmt.Sprint(name, seen[name])
	}
	for range maxClicks {
		starts = ranked(d, starts, func(s start) (string, float64) { return nth(r.nameOf(s.user, s.address)), s.weight })
		if len(starts) == 0 {
			return
		}
		p := r.open(starts[0].user, starts[0].address)
		d = d.roll("click")
		clear(seen)
		offers := ranked(d, p.offers, func(o offer) (string, float64) {
			selfService := o.action == "prescription.choose" && o.open().values().Has("total") // the model lacks its returns
			if !inScope(o.action) || selfService {
				return "", 0
			}
			return nth(o.action), 1 / float64(len(p.offering(o.action)))
		})
		links := r.linksOf(p)
		if len(offers) > 0 && (len(links) == 0 || d.chance("press", 60)) {
			if !r.complete(offers[0], d) || p.user.Role != care.Resident {
				return
			}
			starts = starts[:1] // a resident's errand takes several presses
			continue
		}
		if starts = starts[1:]; len(links) > 0 {
			starts = links
		}
	}
}

// linksOf lists a page's links.
func (r *run) linksOf(p *page) (out []start) {
	for e := range p.all("a") {
		address := e.attr("href")
		if address != p.address && r.explorable(p.user, address) {
			out = append(out, start{p.user, address, 1})
		}
	}
	return out
}
