package visiting_test

import (
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/serviceregistry"
)

// strangersFacts are words that only the entries of writeStranger have.
var strangersFacts = []string{"磺胺", "痛风", "6.9", "华法林"}

func (w *villages) writeStranger() (note care.ID) {
	for _, name := range []protocol.ActionName{"record.state-allergy", "report.transcribe", "taking.note"} {
		if code := w.enter(name, chartEntries[name]); code != "" {
			w.t.Fatalf("%s is refused with %s", name, code)
		}
	}
	return w.write(w.host, hostDoctor, "allergies=磺胺&diagnosis=痛风")
}

// factsHave checks what the safety checks know of the holder at a site.
func (w *villages) factsHave(at *caretest.Site, stranger bool) {
	w.t.Helper()
	at.Look(func(r protocol.Reader) error {
		facts, err := chart.FactsOf(at.Engine.ConnectorReader(r), serviceregistry.Services(), w.person)
		w.must(err)
		raw, err := json.Marshal(facts)
		w.must(err)
		for _, word := range strangersFacts {
			if strings.Contains(string(raw), word) != stranger {
				w.t.Errorf("the facts at %s have %s: %t", r.Site(), word, !stranger)
			}
		}
		if !strings.Contains(string(raw), "青霉素") {
			w.t.Errorf("the facts at %s lack the holder's own allergy", r.Site())
		}
		return nil
	})
}

func (w *villages) withheldAsMisfiled(note care.ID) (withheld bool) {
	w.County().Look(func(r protocol.Reader) error {
		rec := disclosure.Record{Ref: chart.VisitNoteKind.Ref(note), Subject: w.person}
		decision, err := disclosure.Decide(r, disclosure.Recipient{ID: care.HospitalRecords}, rec)
		withheld = decision == disclosure.Decision{Action: disclosure.Withhold, Reason: disclosure.Misfiled}
		return err
	})
	return withheld
}

func TestEntriesUnderAnotherNameAreNotTheHolders(t *testing.T) {
	for name, write := range map[string]func(*testing.T) (*villages, care.ID){
		"before the sync": func(t *testing.T) (w *villages, note care.ID) {
			w = misregistered(t, func(w *villages) { note = w.writeStranger() })
			return w, note
		},
		"in an emergency": func(t *testing.T) (*villages, care.ID) {
			w := misregistered(t, func(*villages) {})
			w.host.Do(hostDoctor, "identity.break-glass", form{"person": w.person, "why": "unconscious", "words": "昏迷，无家属"})
			note := w.writeStranger()
			w.sync()
			return w, note
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, note := write(t)
			w.factsHave(w.home, false)
			w.factsHave(w.County(), false)
			w.factsHave(w.host, true)
			w.shows(w.home, ownDoctor, "record.summary", form{"person": w.person}, "青霉素", "!磺胺", "!痛风", "!华法林")
			holder := care.Actor{ID: w.person, Role: care.Resident, Method: care.ByCard, Assurance: 2}
			w.shows(w.County(), holder, "record.mine", form{}, history, "!磺胺", "!痛风")
			opens := func(note care.ID) error {
				in := []byte(`{"note":"` + note + `"}`)
				_, err := w.County().Engine.Show(t.Context(), care.Request{Actor: holder, Name: "record.read", Input: in})
				return err
			}
			w.must(opens(w.note))
			if opens(note) == nil {
				t.Error("the holder opens the other patient's note")
			}
			if !w.withheldAsMisfiled(note) || w.withheldAsMisfiled(w.note) {
				t.Error("the other patient's note, and only it, must be withheld")
			}
		})
	}
}

func TestALookupReleasesEntriesUnderAMistypedName(t *testing.T) {
	var note care.ID
	w := misregistered(t, func(w *villages) { note = w.writeStranger() })
	w.shows(w.home, ownDoctor, "record.summary", form{"person": w.person}, "!磺胺")
	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true})
	w.sync()
	w.Advance(2 * day) // the lookup has expired
	w.factsHave(w.home, true)
	w.factsHave(w.County(), true)
	w.shows(w.home, ownDoctor, "record.summary", form{"person": w.person}, "磺胺")
	if w.withheldAsMisfiled(note) {
		t.Error("the note is still withheld")
	}
}

func TestAVisitorsEntriesUnderTheirOwnNameCount(t *testing.T) {
	w := newVillages(t)
	w.host.Cut()
	w.register(w.host, hostDoctor)
	w.writeStranger()
	w.host.Restore()
	w.sync()
	w.factsHave(w.home, true)
}
