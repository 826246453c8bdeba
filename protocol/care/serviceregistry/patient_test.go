package serviceregistry_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/serviceregistry"
)

// errandStep is what a resident's action for care, booking or payment is to its patient.
type errandStep int

const (
	commits   errandStep = iota + 1 // it books, orders, asks a doctor or pays, so its page names the patient
	enquires                        // it describes a complaint, and is followed by the question who is ill
	continues                       // it works on an enquiry, whoever that is about
	other                           // its patient is settled by a record, or it has none
)

var errandSteps = map[errandStep]string{
	commits: `appointment.book appointment.walk-in appointment.request appointment.reschedule appointment.cancel
		consult.ask consult.interpret consult.renew order.start order.submit payment.start payment.confirm-insurance
		payment.self-pay prescription.choose prescription.deliver visit.check-in exam.report-home`,
	enquires:  `triage.describe triage.leave-voice advice.ask`,
	continues: `triage.answer triage.confirm triage.personalise advice.choose advice.escalate advice.rephrase`,
	other: `triage.choose advice.edit-profile advice.personalise appointment.answer appointment.checkin
		consult.answer-allergies
		consult.call-join consult.send consult.read consult.cancel consult.add-evidence exam.start exam.stop exam.answer
		identity.call order.answer order.print order.cancel payment.print payment.code payment.bind payment.end-mandate
		prescription.remind report.open taking.remind taking.say exam.withdraw-home exam.report-chest-pain exam.confirm`,
}

func errandStepOf(name protocol.ActionName) errandStep {
	for step, names := range errandSteps {
		if slices.Contains(strings.Fields(names), string(name)) {
			return step
		}
	}
	return 0
}

func isErrand(roles []care.Role, purpose protocol.Purpose) bool {
	return slices.Contains(roles, care.Resident) &&
		slices.Contains([]protocol.Purpose{care.ForCare, care.ForBooking, care.ForPayment}, purpose)
}

func TestEveryErrandSaysWhatItIsToItsPatient(t *testing.T) {
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			if !isErrand(a.Roles, a.Purpose) {
				continue
			}
			switch step := errandStepOf(a.Name); {
			case step == 0:
				t.Errorf("%s: add it to errandSteps", a.Name)
			case a.ForAnybody != (step == enquires || step == continues):
				t.Errorf("%s: ForAnybody is %t; it is for enquiries alone", a.Name, a.ForAnybody)
			}
		}
	}
}

// Pages that build their buttons in Go, or that follow a confirmation.
var patientPages = []string{
	"/appointment/slot/{slot}", "/appointment/request/{slot}", "/appointment/done/{appointment}", "/consult/case/{case}",
	"/payment/for/{kind}/{id}", "/order/item/{id}", "/payment/order/{order}", "/payment/code/{order}",
	"/prescription/read/{prescription}", "/triage/path/{id}", "/visit/ticket/{person}",
}

func TestEveryConfirmationNamesThePatient(t *testing.T) {
	services := serviceregistry.Services()
	trees := parseTemplates(t, append(serviceregistry.Screens(services), os.DirFS("../screen/templates")))
	unmet := slices.Clone(patientPages)
	for _, s := range services {
		for _, p := range s.Pages {
			if !p.Channels.Has(care.Kiosk) && !p.Channels.Has(care.Phone) {
				continue
			}
			unmet = slices.DeleteFunc(unmet, func(path string) bool { return path == p.Path })
			must, used := slices.Contains(patientPages, p.Path) || p.View == "order.sheet", map[string][]string{}
			collectTexts(trees, p.Template, used)
			for name := range used {
				for _, action := range strings.Fields(errandSteps[commits]) {
					must = must || strings.Contains(trees[name].Root.String(), `"/do/`+action+`"`)
				}
			}
			if must && !p.NamesPatient {
				t.Errorf("%s: set Page.NamesPatient", p.Path)
			}
		}
	}
	if len(unmet) > 0 {
		t.Errorf("no such pages: %q", unmet)
	}
}

// TestNoErrandGoesOnFromAnUnregisteredChild puts the enquiry's ID into every field of every action that takes an ID.
func TestNoErrandGoesOnFromAnUnregisteredChild(t *testing.T) {
	w := caretest.New(t, serviceregistry.Services()...)
	station := w.Station("v01")
	w.County().Run(catalogue.Initial()...)
	for _, item := range []string{"triage", "advice"} {
		w.County().Seed(care.ItemRef(item), "", care.Item{State: care.ItemOnline})
	}
	asker := station.Register("li", care.Person{Name: "李样本", Sex: "1", Birth: "1960-01-01"}, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	station.Cut()
	const text = "孙子三岁，发烧咳嗽两天了"
	for name, input := range map[protocol.ActionName]in{
		"triage.describe": {"text": text},
		"advice.ask":      {"person": asker.ID, "text": text},
	} {
		enquiry := station.Do(asker, name, input)
		station.Do(asker, "triage.confirm", in{"id": enquiry.Asks, "question": "who", "value": "yes", "choice": "child"})
		refused := 0
		for _, r := range declared() {
			step := errandStepOf(r.name)
			if r.verb != "do" || step != commits && step != other || !r.offeredAt("v01") {
				continue
			}
			for _, field := range slices.DeleteFunc(r.idFields(), func(f string) bool { return f == "person" }) {
				cited := in{field: enquiry.About.ID}
				if slices.Contains(r.idFields(), "person") {
					cited["person"] = asker.ID
				}
				_, err := station.Try(asker, r.name, cited)
				no, isRefusal := protocol.AsRefusal(err)
				if !isRefusal {
					t.Errorf("%s takes the enquiry as %s: %v", r.name, field, err)
				} else if no.Code == "patient-unregistered" {
					refused++
				}
			}
		}
		if refused < 20 { // the others fail their input's own check first
			t.Errorf("after %s only %d requests were refused for their patient", name, refused)
		}
	}
}

// TestAWardsErrandNamesTheWard repeats each errand of the services' own tests as the patient's guardian.
func TestAWardsErrandNamesTheWard(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b := readSamples(t), newBench(t)
	for _, r := range declared() {
		if r.verb != "do" || !isErrand(r.roles, r.purpose) {
			continue
		}
		var repeatable, done int
		var refused error
		for _, s := range r.samples(all) {
			if s.Request.Actor.Role != care.Resident {
				continue
			}
			w, ward := b.scene(&s), care.Self(s.Request.Actor)
			guardian := w.neighbour(s.Request.Actor)
			guardian.For = ward
			w.put(care.RelationRef(guardian.ID, ward), ward, &care.Relation{
				Guardian: guardian.ID, Ward: ward, Errands: []care.Errand{care.ErrandWhole},
			})
			if b.run(&r, w, s.Request.Actor).err != nil { // the sample needs its own test's ports or seeds
				continue
			}
			repeatable++
			for i := range w.records { // a draft or a question is open only to its author
				w.records[i].Value = bytes.ReplaceAll(w.records[i].Value,
					[]byte(`"by":"`+s.Request.Actor.ID+`"`), []byte(`"by":"`+guardian.ID+`"`))
			}
			if refused = b.run(&r, w, guardian).err; refused == nil {
				done++
				checkNotThePatient(t, b.sites[w.site], r.name, guardian.ID)
			}
		}
		t.Logf("%s: %d samples can be repeated, %d by a guardian", r.name, repeatable, done)
		if step := errandStepOf(r.name); repeatable > 0 && done == 0 && (step == commits || step == enquires) {
			t.Errorf("%s: no sample succeeds for a guardian: %v", r.name, refused)
		}
	}
}

func checkNotThePatient(t *testing.T, site *caretest.Site, action protocol.ActionName, guardian care.ID) {
	items, err := site.Next(t.Context(), 0, 1, protocol.AllValues)
	if err != nil {
		t.Fatal(err)
	}
	for _, write := range items[0].Change.Writes {
		named := write.Subject == guardian || bytes.Contains(write.Value, []byte(`"person":"`+guardian+`"`))
		toTheAsker := write.Ref.Kind == care.KindNotice || write.Ref.Kind == "call" // a call names who stands at the kiosk
		if named && !toTheAsker {
			t.Errorf("%s files a %s under the guardian", action, write.Ref.Kind)
		}
	}
}
