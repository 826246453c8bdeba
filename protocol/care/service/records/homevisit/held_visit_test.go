package homevisit_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
)

const (
	heldLabel = "本站记录，未归档，待核实"
	heldLink  = "/homevisit/held/e1"
)

func newPatient(t *testing.T) village {
	v := newVillage(t)
	for id, name := range map[string]string{"glipizide": "格列吡嗪片", "ibuprofen": "布洛芬片"} {
		v.County().Seed(chart.MedicineKind.Ref(care.ID(id)), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: "5", Usual: "5", Most: "5", Ingredients: []string{id}, Routes: []string{"1"}, Keys: pinyin.Index(name),
		})
	}
	v.register("p1", "7", false)
	v.Settle()
	return v
}

// alerts is what the order form says of one medicine.
func (v village) alerts(t *testing.T, medicine string) string {
	t.Helper()
	typed, err := url.ParseQuery("person=p1&rx.1.dose=5&rx.1.often=qd&rx.1.route=1&rx.1.days=3&rx.1.medicine=" + medicine)
	if err != nil {
		t.Fatal(err)
	}
	view, _ := v.station.Engine.View("prescription.preview")
	input, err := view.FromForm(typed)
	if err != nil {
		t.Fatal(err)
	}
	page, err := v.station.Engine.Show(t.Context(), care.Request{Actor: doctor, Name: view.Name, Input: input})
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%+v", page)
}

func TestAHeldLowGlucoseWarnsOfASulfonylurea(t *testing.T) {
	const warning = "近期有低血糖"
	for _, typed := range []string{"sugar=2.5", "sugarOffScale=LO"} {
		v := newPatient(t)
		v.holdForm(t, "readings", typed)
		got := v.alerts(t, "格列吡嗪片")
		if !strings.Contains(got, warning) || !strings.Contains(got, heldLabel) || !strings.Contains(got, heldLink) {
			t.Errorf("%s: the alerts are %s", typed, got)
		}
		v.station.Look(func(r protocol.Reader) error {
			filed, err := chart.FiledFactsOf(r, serviceregistry.Services(), "p1")
			if len(filed.Vitals)+len(filed.HeldVitals) > 0 {
				t.Errorf("%s passes for filed", typed)
			}
			return err
		})
		v.station.Do(doctor, "homevisit.discard", form{"entry": "e1", "why": "录错了人"})
		if strings.Contains(v.alerts(t, "格列吡嗪片"), warning) {
			t.Errorf("%s warns after it was discarded", typed)
		}
	}
}

func TestAHeldNormalGlucoseHidesNoLowOne(t *testing.T) {
	v := newPatient(t)
	v.station.Do(doctor, "exam.enter", form{"person": "p1", "sugar": 2.5, "technique": "own-device"})
	v.Advance(time.Hour)
	v.holdForm(t, "readings", "sugar=6.1")
	if got := v.alerts(t, "格列吡嗪片"); !strings.Contains(got, "近期有低血糖") {
		t.Errorf("the alerts are %s", got)
	}
}

func TestEveryVitalSignOfAHeldFormReachesTheChecks(t *testing.T) {
	for _, f := range offlineform.Of(serviceregistry.Services()) {
		var typed []string
		for _, c := range f.Controls() {
			if c.Reading != "" && c.Reading != offlineform.Weight {
				typed = append(typed, c.Name+"=30")
			}
		}
		if len(typed) == 0 {
			continue
		}
		v := newPatient(t)
		v.holdForm(t, f.Name, strings.Join(typed, "&"))
		v.station.Look(func(r protocol.Reader) error {
			facts, err := chart.FactsOf(r, serviceregistry.Services(), "p1")
			read := 0
			for _, signs := range facts.HeldVitals {
				read += len(signs)
			}
			if read != len(typed) {
				t.Errorf("of %v, the checks have %+v", typed, facts.HeldVitals)
			}
			return err
		})
	}
}

func TestAVisitShowsAHeldMedicineAsHeld(t *testing.T) {
	v := newPatient(t)
	v.holdForm(t, "medicine", "name=华法林")
	held := fmt.Sprintf("%+v", caretest.Show[visit.Page](v.station, doctor, "visit.new", form{"person": "p1"}).Held)
	for _, shown := range []string{held, v.alerts(t, "布洛芬片")} {
		marked := strings.Contains(shown, "华法林") && strings.Contains(shown, "未归档，待核实") && strings.Contains(shown, heldLink)
		if !marked || strings.Contains(shown, "正在用的药") {
			t.Errorf("the visit shows %s", shown)
		}
	}
}

func TestAVisitRepeatsNoDenialBesideAHeldAllergy(t *testing.T) {
	v := newPatient(t)
	prefilled := func() string {
		fields := caretest.Show[visit.Page](v.station, doctor, "visit.new", form{"person": "p1"}).Fields
		return fields[slices.IndexFunc(fields, func(f screen.Field) bool { return f.Name == "allergies" })].Value
	}
	v.station.Do(doctor, "record.state-allergy", form{"person": "p1", "allergen": "无"})
	if got := prefilled(); got != "无" {
		t.Errorf("after a denial, the history is %q", got)
	}
	v.holdForm(t, "allergy", "allergen=青霉素&severe=true")
	if got := prefilled(); got != "" {
		t.Errorf("beside a held allergy, the history is %q", got)
	}
}
