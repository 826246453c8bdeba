package serviceregistry_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// secondRecord is appended to a patient's ID to name their second record.
const secondRecord = "-second"

// ofTheRecord are the kinds that belong to one record and its sign-in, not to a patient's history.
var ofTheRecord = []protocol.Kind{
	care.KindResident, care.KindWayIn, care.KindSignIn, "credential", "portrait", "reveal", "card-check",
}

// checksDigests notice that this test has altered the records.
var checksDigests = []protocol.ActionName{
	"report.verify", "report.attachment", "privacy.destroy",
	"identity.review-change", // it looks up a revision in the history of the record that this test renames
}

// comparesRecords shows each record as it is stored, which is its purpose.
const comparesRecords protocol.ActionName = "identity.compare"

// TestEveryRequestFindsLinkedRecords repeats the successful requests of every service's own tests after moving each
// patient's history to a linked record. An action must still succeed, and a view must show the same.
func TestEveryRequestFindsLinkedRecords(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b := readSamples(t), newBench(t)
	compared := map[protocol.ActionName]bool{}
	for _, r := range declared() {
		for i := range all {
			s := &all[i]
			if s.Request.Name != r.name || auditViews[r.name] != "" || slices.Contains(checksDigests, r.name) ||
				r.name == comparesRecords {
				continue
			}
			whole := b.scene(s)
			whole.records = slices.DeleteFunc(slices.Clone(whole.records), signsPrescription)
			who := whole.treating(s.Request.Actor)
			want, split := whole.result(&r, who), whole.clone()
			verifiesSignature := r.name == "signature.record" && strings.Contains(want, ".Rows.Verdict") // as checksDigests do
			if strings.HasPrefix(string(r.name), "conflict.") && slices.ContainsFunc(whole.records, isRenamedConflict) {
				continue
			}
			if slices.Contains(decidesEntries, r.name) && slices.ContainsFunc(whole.records, isImportedRow) {
				continue
			}
			if strings.HasPrefix(want, "refused") || verifiesSignature || !split.moveToLinkedRecords() {
				continue
			}
			compared[r.name] = true
			if x, y, differs := firstDifference(want, strings.ReplaceAll(split.result(&r, who), secondRecord, "")); differs {
				b.report("%s as %s:\n\twant %s\n\t got %s", r.name, who.Role, x, y)
				break
			}
		}
	}
	if t.Logf("%d actions and views compared", len(compared)); len(compared) < leastPages {
		t.Error("too few samples have a patient's history")
	}
}

// decidesEntries name a summary's entry by a digest of its statements. An imported one's ID derives from the patient
// in its row, which this test rewrites and a real link does not.
var decidesEntries = []protocol.ActionName{"record.decide", "taking.decide", "roll.confirm-history"}

func isImportedRow(h protocol.Head) bool { return h.Ref.Kind == "imported-row" }

// signsPrescription picks the signatures that review and hand-out verify. Renaming the patient would break them.
func signsPrescription(h protocol.Head) bool {
	return h.Ref.Kind == "signature" && strings.Contains(string(h.Value), `"prescription/`)
}

// moveToLinkedRecords reports whether there was anything to move. Scenes with links of their own are left out.
func (w *scene) moveToLinkedRecords() (moved bool) {
	if slices.ContainsFunc(w.records, func(h protocol.Head) bool { return h.Ref.Kind == care.KindSame }) {
		return false
	}
	for _, p := range w.patients {
		var person care.Person
		at := slices.IndexFunc(w.records, func(h protocol.Head) bool { return h.Ref == care.ResidentKind.Ref(p) })
		if at < 0 || protocol.Decode(w.records[at].Value, &person) != nil {
			continue
		}
		if w.registeredUnderTwoNames(p) { // what is misfiled follows from the registrations, which stay where they are
			continue
		}
		// A visit's consent is judged by the history of the record that it was given on, so it cannot be renamed.
		visitConsent := slices.ContainsFunc(w.records, func(h protocol.Head) bool {
			elsewhere := person.Home != "" && h.Site != person.Home && h.Site != protocol.County
			return h.Subject == p && h.Ref.Kind == care.KindConsent && elsewhere
		})
		second := p + secondRecord
		for i := range w.records {
			h := &w.records[i]
			if h.Subject != p || slices.Contains(ofTheRecord, h.Ref.Kind) || h.Ref.Kind == care.KindRelation {
				continue
			}
			if visitConsent && (h.Ref.Kind == care.KindConsent || h.Ref.Kind == care.KindProvenance) {
				continue
			}
			if h.Ref.ID == p || strings.HasPrefix(string(h.Ref.ID), string(p)+".") {
				h.Ref.ID = second + h.Ref.ID[len(p):]
			}
			h.Subject, moved = second, true
			members := []string{`"person":"`, `"id":"`}
			if isResidentConflict(h) { // the resident record and its revisions stay where they are
				members = members[:1]
			}
			for _, member := range members {
				h.Value = []byte(strings.ReplaceAll(string(h.Value), member+string(p)+`"`, member+string(second)+`"`))
			}
			if h.Ref.Kind == care.KindTask { // it follows a record whose ID begins with the patient's
				h.Value = []byte(strings.ReplaceAll(string(h.Value), `"id":"`+string(p)+".", `"id":"`+string(second)+"."))
			}
		}
		w.put(care.ResidentKind.Ref(second), second, &care.Person{Name: person.Name, Registered: w.sample.Now})
		w.put(care.SameKind.Ref(second), p, &care.Same{Person: p, Other: second, On: true, At: w.sample.Now})
	}
	return moved
}

func (w *scene) registeredUnderTwoNames(person care.ID) bool {
	names := map[string]bool{}
	for _, h := range w.records {
		if h.Ref == care.ResidentKind.Ref(person) && len(h.Parents) == 0 {
			names[care.DecodeOrZero[care.Person](h.Value).Name] = true
		}
	}
	return len(names) > 1
}

// isRenamedConflict reports a conflict about a record that this test renames. Its page and decision digest that ID.
func isRenamedConflict(h protocol.Head) bool {
	var t care.Task
	if h.Ref.Kind != care.KindTask || protocol.Decode(h.Value, &t) != nil {
		return false
	}
	return t.Reason == "conflict" && strings.HasPrefix(string(t.About.ID), string(t.Person)+".")
}

func isResidentConflict(h *protocol.Head) bool {
	var t care.Task
	if h.Ref.Kind != care.KindTask || protocol.Decode(h.Value, &t) != nil {
		return false
	}
	return t.Reason == "conflict" && t.About.Kind == care.KindResident
}

// result is what a view shows, or how an action ends.
func (w *scene) result(r *row, who protocol.Actor) string {
	if w.sites[w.site] == nil {
		w.sites[w.site] = w.world.Station(w.site)
	}
	site, q := w.sites[w.site], w.sample.Request
	w.world.At(w.sample.Now)
	site.Load(w.records)
	q.Actor = who
	var text strings.Builder
	var err error
	if r.verb == "do" {
		_, err = site.Engine.Do(w.t.Context(), q)
	} else {
		err = chart.ShowWhile(w.t.Context(), site.Engine, q, func(body any, head *chart.Banner) {
			dump(&text, reflect.ValueOf([]any{body, head}), "", 0)
		})
	}
	if err != nil {
		return "refused: " + err.Error()
	}
	return text.String()
}
