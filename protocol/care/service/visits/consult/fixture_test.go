package consult_test

import (
	"maps"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
)

// form is an action's or view's input.
type form map[string]any

var (
	patient       = caretest.Resident("anna")
	doctor        = caretest.Staff("d1", care.CountyDoctor)
	colleague     = caretest.Staff("d2", care.CountyDoctor)
	villageDoctor = caretest.Staff("vd1", care.Doctor)
	supervisor    = caretest.Staff("q1", care.Supervisor)
	photo         = care.Blob{Ref: strings.Repeat("ab", 32), Type: "image/jpeg", Size: 1000}
	voice         = care.Blob{Ref: strings.Repeat("cd", 32), Type: "audio/webm", Size: 1000}
)

const questionFee care.Fen = 800

// fixture is the whole roster with a station, a patient, two approved doctors of hospital c1, and all types online.
// Only a question has a price.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, serviceregistry.Services()...)
	f := &fixture{World: w, t: t, county: w.County(), station: w.Station("v01")}
	f.register(patient.ID, "1955-03-07")
	for _, item := range []string{"consult", "interpretation", "prescription", "teleconsult", billing.PaymentItem} {
		f.county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	f.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County Hospital"})
	f.county.Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", form{"org": "c1", "code": "03", "name": "内科"})
	f.county.Seed(billing.PriceRef("c1", "online-question"), "", &billing.Price{Code: "online-question", Fen: questionFee})
	for _, who := range []care.Actor{doctor, colleague} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{
			Name: "Dr " + string(who.ID), Roles: []care.Role{who.Role}, Organisation: "c1", Department: "c1-03",
			Title: "231", Expertise: "Hypertension", Since: 2001,
		})
		f.papers(who.ID)
	}
	f.Settle()
	return f
}

func (f *fixture) register(id care.ID, birth string) care.Actor {
	p := care.Person{Name: string(id), Sex: "2", Birth: birth, Vouched: villageDoctor.ID}
	return f.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
}

// papers gives a doctor the approval for online care, and some more papers.
func (f *fixture) papers(id care.ID, more ...care.Paper) {
	approval := care.Paper{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}
	f.county.Seed(care.StaffDossier(id), "", &care.Dossier{Papers: append(more, approval)})
}

// do runs an action that must succeed, replicates, and returns the ID of its first record.
func (f *fixture) do(at *caretest.Site, who care.Actor, name protocol.ActionName, in any) care.ID {
	f.t.Helper()
	id := at.Do(who, name, in).About.ID
	f.Settle()
	return id
}

// request is a valid request to the doctor, with some fields replaced.
func request(changes form) form {
	in := form{"person": patient.ID, "doctor": doctor.ID, "agreed": true, "text": "咳嗽三天"}
	maps.Copy(in, changes)
	return in
}

func (f *fixture) ask(changes form) care.ID {
	f.t.Helper()
	return f.do(f.station, patient, "consult.ask", request(changes))
}

// pay has the village doctor take the fee in cash.
func (f *fixture) pay(id care.ID) care.ID {
	f.t.Helper()
	f.do(f.station, villageDoctor, "payment.cash", form{"order": care.OrderID(consultation.CaseKind.Ref(id)), "shown": f.load(f.station, id).Fen})
	return id
}

// verified is somebody who has just passed the real-name check.
func verified(who care.Actor) care.Actor {
	who.Assurance = care.Anew
	return who
}

func (f *fixture) accept(id care.ID) care.ID {
	f.t.Helper()
	return f.do(f.county, verified(doctor), "consult.accept", form{"case": id})
}

// active is an accepted question.
func (f *fixture) active() care.ID { return f.accept(f.pay(f.ask(nil))) }

func conclusion(id care.ID) form {
	return form{"case": id, "complaint": "咳嗽三天", "illness": "受凉后咳嗽", "allergies": "无", "plan": "多喝水"}
}

func (f *fixture) load(at *caretest.Site, id care.ID) (c *consultation.Case) {
	f.t.Helper()
	at.Look(func(r protocol.Reader) (err error) {
		c, err = consult.Load(r, id)
		return err
	})
	return c
}

func (f *fixture) page(at *caretest.Site, who care.Actor, id care.ID) consult.CasePage {
	f.t.Helper()
	return caretest.Show[consult.CasePage](at, who, "consult.case", form{"case": id, "all": true})
}

// expect checks a case at both sites.
func (f *fixture) expect(id care.ID, state consultation.State, outcome consultation.Outcome) {
	f.t.Helper()
	for _, at := range []*caretest.Site{f.county, f.station} {
		if c := f.load(at, id); c.State != state || c.Outcome != outcome {
			f.t.Fatalf("case is %s %s, want %s %s", c.State, c.Outcome, state, outcome)
		}
	}
}

// openTasks counts a site's open tasks about a case.
func (f *fixture) openTasks(at *caretest.Site, id care.ID) (n int) {
	at.Look(func(r protocol.Reader) error {
		tasks, err := caretest.Collect[care.Task](r, care.TasksByAbout.For(id))
		for _, task := range tasks {
			if task.Value.State == "open" {
				n++
			}
		}
		return err
	})
	return n
}
