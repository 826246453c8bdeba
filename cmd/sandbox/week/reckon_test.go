package week

import (
	"context"
	"os"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

// reckon compares what the journal holds with what people were told, and lists
// what was never done or opened though it belongs to a station.
func (w *world) reckon(at protocol.Cursor) {
	done, people := map[protocol.ActionName]int{}, map[string]int{}
	for at < w.db.Last() {
		items, err := w.db.Next(context.Background(), at, 500, nil)
		if err != nil {
			w.t.Fatal(err)
		}
		for _, it := range items {
			at = it.Cursor
			if c := it.Change; c.Site == site && c.Outcome == protocol.Done {
				done[c.Action]++
				if c.Actor.Role != care.System && !strings.HasPrefix(c.Key, "leave:") { // closing an account does the rest by itself
					people[string(c.Action)]++
				}
			}
		}
	}
	covered := caretest.CoveredElsewhere(w.t, os.DirFS("../../.."))
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			if !covered[string(a.Name)] {
				w.reckonAction(&a, done[a.Name])
			}
			if told := w.told[string(a.Name)]; told != people[string(a.Name)] {
				w.t.Errorf("%s: the screens said %d times that it was done, the journal says %d", a.Name, told, people[string(a.Name)])
			}
		}
	}
	w.reckonPages(covered)
	w.t.Logf("done: %v", done)
}

func (w *world) reckonAction(a *care.Action, done int) {
	why, out := elsewhere[a.Name]
	switch {
	case a.Place != 0 && a.Place&care.AtStation == 0:
	case done == 0 && !out:
		w.t.Errorf("%s (%s) was never done in a week at a station; the newest answer: %s", a.Name, a.Title, w.heard["/do/"+string(a.Name)])
	case done > 0 && out:
		w.t.Errorf("%s is done at a station after all, though: %s", a.Name, why)
	}
}

// elsewhere are actions that may run at a station and that this week has no
// reason for.
var elsewhere = map[protocol.ActionName]string{
	"dashboard.resolve":       "only after a supervisor has assigned a finding: protocol/care/service/oversight/dashboard",
	"quarantine.differ":       "only when station and county differ",
	"recheck.update-tasks":    "no recheck falls due in this week: protocol/care/service/records/visit",
	"prescription.ask-return": "only two weeks after a course: protocol/care/service/medicines/prescription/internal/counter",
	"privacy.tables":          "said once, when the program first starts",
	"speech.teach":            "needs a microphone: edge/desk",
	"speech.forget":           "needs a phrase that was taught: edge/desk",
	"fleet.report":            "this week's station has no supervisor: edge/update",
	"signature.sign":          "needs a certificate that a security officer of the county approved: cmd/sandbox/e2e",
	"signature.attest":        "cases are accepted in the county",
	"signature.failed":        "the same",
	"identity.fetch-ward":     "whoever somebody acts for lives in this village: protocol/care/service/people/identity",
	"identity.ask-code":       "a code by SMS needs a line: edge/kiosk",
	"identity.try-code":       "the same",
	"record.answer":           "only when a colleague elsewhere has read a note that was drawn: protocol/care/service/records/record",
	"prescription.settle":     "the signing page offers it, which needs a certificate: protocol/care/service/records/visit",
	"prescription.return":     "this week's station has no pharmacist: protocol/care/service/medicines/prescription",
	"prescription.choose":     "needs a prescription that was signed and reviewed: cmd/sandbox/e2e",
	"prescription.pass":       "the same",
	"prescription.hand-out":   "the same",
	"prescription.take-back":  "the same",
	"prescription.print":      "the same",
	"payment.start":           "a payment provider needs a line: cmd/sandbox/e2e",
	"payment.code":            "the same",
	"payment.bind":            "the same",
	"payment.end-mandate":     "the same",
	"roll.use":                "nobody is imported in this week: protocol/care/service/people/bulkimport",
	"taking.recall":           "nothing is recalled in this week: protocol/care/service/medicines/medicationlist",
	"safety.told":             "only after a leak, which the county announces: protocol/care/service/oversight/safety",
}

// unseen are views of what this week does not have: a signature, a leak, a reviewed prescription.
var unseen = []protocol.ActionName{"signature.file", "safety.told-page", "prescription.read", "prescription.places", "prescription.back"}

// reckonPages lists the pages of a station that nobody opened who may.
func (w *world) reckonPages(covered map[string]bool) {
	roles := map[care.Channel][]care.Role{care.Kiosk: {care.Visitor, care.Resident}, care.Desk: {care.Doctor, care.Scheduler, care.Operator}}
	var missing []string
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			if p.Template == "" {
				continue // a file, which somebody may take
			}
			at := slices.IndexFunc(s.Views, func(v care.View) bool { return v.Name == p.View })
			for channel, all := range roles {
				for _, role := range all {
					opens := at >= 0 && !covered[p.Path] && p.Channels.Has(channel) && slices.Contains(s.Views[at].Roles, role)
					if name := string(role) + " GET " + exact(p.Path); opens && !w.opened[name] && !slices.Contains(unseen, p.View) {
						missing = append(missing, name)
					}
				}
			}
		}
	}
	if len(missing) > 0 {
		w.t.Errorf("never opened: %s", strings.Join(missing, ", "))
	}
}

// level looks whether the line brought everything across, once.
func (w *world) level() {
	w.t.Helper()
	lines, err := w.db.Lines()
	if err != nil {
		w.t.Fatal(err)
	}
	ends := w.heardInCounty()
	for _, l := range lines {
		if l.Held != l.Tail {
			w.t.Errorf("lane %d is held up to %d of %d", l.Lane, l.Held, l.Tail)
		}
		if end := ends[lane{l.Incarnation, l.Lane}]; end.seq != l.Tail || end.hash != l.Hash {
			w.t.Errorf("lane %d ends at %d here and at %d in the county, or the chains differ", l.Lane, l.Tail, end.seq)
		}
	}
	if err := w.db.Verify(context.Background()); err != nil {
		w.t.Error(err)
	}
}

type lane struct {
	protocol.Incarnation
	protocol.Lane
}

type end struct {
	seq  protocol.Seq
	hash seal.Digest
}

// heardInCounty goes through the county's feed as a hospital's connector does: it
// chains what the station did, and counts the bookings.
func (w *world) heardInCounty() map[lane]end {
	w.t.Helper()
	ends, bookings := map[lane]end{}, map[care.ID]int{}
	feed := w.county.Store()
	for at := protocol.Cursor(0); at < feed.Last(); {
		items, err := feed.Next(context.Background(), at, 500, nil)
		if err != nil {
			w.t.Fatal(err)
		}
		for _, it := range items {
			at = it.Cursor
			c := it.Change
			if c.Site != site {
				continue
			}
			id := lane{c.Incarnation, c.Lane}
			e, begun := ends[id]
			if !begun {
				e.hash = protocol.Genesis(site, c.Incarnation, c.Lane)
			}
			if c.Seq != e.seq+1 {
				w.t.Errorf("lane %d: the county hears of %d after %d", c.Lane, c.Seq, e.seq)
			}
			ends[id] = end{c.Seq, protocol.Chain(e.hash, &c)}
			if c.Action == "appointment.book" && c.Outcome == protocol.Done {
				for _, wr := range c.Writes {
					if wr.Ref.Kind == appointment.KindAppointment {
						bookings[wr.Ref.ID]++
					}
				}
			}
		}
	}
	for id := range w.booked {
		if bookings[id] != 1 {
			w.t.Errorf("booking %s is heard of %d times", id, bookings[id])
		}
	}
	if len(bookings) != len(w.booked) {
		w.t.Errorf("%d bookings are heard of, %d were shown", len(bookings), len(w.booked))
	}
	return ends
}
