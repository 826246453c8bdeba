package medicationlist_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
)

type form = map[string]any

const day = 24 * time.Hour

var (
	pharmacist = caretest.Staff("y01", care.Pharmacist)
	patient    = caretest.Resident("p1")
	ofPatient  = care.AboutPerson{Person: "p1"}

	// test.state stands in for a visit or a letter that stores a statement.
	services = sync.OnceValue(func() []care.Service {
		a := care.Action{Name: "test.state", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical}
		state := care.Do(a, func(d *care.Deed, s summary.Statement) error {
			_, err := chart.RecordStatement(d, s)
			return err
		})
		return append(serviceregistry.Services(), care.Service{Name: "test", Actions: []care.Action{state}})
	})
)

// clinic is one patient, whom her own station, another and the county all treat.
type clinic struct {
	*caretest.World
	home, other, county site
}

type site struct {
	*caretest.Site
	t      *testing.T
	w      *caretest.World
	doctor care.Actor
}

func newClinic(t *testing.T) *clinic {
	w := caretest.New(t, services()...)
	c := &clinic{
		World:  w,
		home:   site{w.Station("v01"), t, w, caretest.Staff("vd01", care.Doctor)},
		other:  site{w.Station("v02"), t, w, caretest.Staff("vd02", care.Doctor)},
		county: site{w.County(), t, w, caretest.Staff("d01", care.CountyDoctor)},
	}
	for _, id := range []care.ID{"v01", "v02"} {
		c.county.Seed(care.OrganisationKind.Ref(id), "", &care.Organisation{Name: "卫生站", Type: "village", Site: protocol.Site(id)})
	}
	c.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Type: "county-hospital"})
	for i, who := range []care.Actor{c.home.doctor, c.other.doctor, c.county.doctor, pharmacist} {
		at := []care.ID{"v01", "v02", "c1", "c1"}[i]
		c.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "区医生", Organisation: at, Roles: care.Roles(who.Role)})
	}
	for _, row := range []string{
		"amlodipine 苯磺酸氨氯地平片 5", "enalapril 依那普利片 5", "enalapril.10 依那普利片 10", "valsartan 缬沙坦胶囊 80",
		"amoxicillin 阿莫西林胶囊 250", "metformin 盐酸二甲双胍片 500",
	} {
		f := strings.Fields(row)
		ingredient, _, _ := strings.Cut(f[0], ".")
		c.county.Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2] + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 28, Fen: 520, Often: "qd",
			Each: protocol.Decimal(f[2]), Usual: protocol.Decimal(f[2]), Ingredients: []string{ingredient},
			Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	p := care.Person{Name: "王样例", Sex: "2", Birth: "1995-03-07", Phone: "13800138000", Notices: care.NoticeWishes{SMS: true}}
	c.home.Register("p1", p, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
	follow := protocol.Follow{Site: "v02", Scope: protocol.PersonScope("p1"), Until: c.Now().AddDate(1, 0, 0)}
	c.county.Seed(protocol.Ref{Kind: protocol.KindFollow, ID: "v02.p1"}, "", &follow)
	c.county.StateReason(c.county.doctor, "p1")
	c.Settle()
	return c
}

func (c *clinic) sites() []site { return []site{c.home, c.other, c.county} }

// farStation adds the station v03, which does not hold the patient's chart.
func (c *clinic) farStation() site {
	far := site{c.Station("v03"), c.home.t, c.World, caretest.Staff("vd03", care.Doctor)}
	c.county.Seed(care.OrganisationKind.Ref("v03"), "", &care.Organisation{Name: "卫生站", Type: "village", Site: "v03"})
	c.county.Seed(care.StaffKind.Ref("vd03"), "", &care.StaffMember{Organisation: "v03", Roles: care.Roles(care.Doctor)})
	return far
}

func (s site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s site) do(action protocol.ActionName, in any) protocol.Ref {
	s.t.Helper()
	s.w.Advance(time.Second * 5)
	return s.Do(s.doctor, action, in).About
}

func (s site) note(diagnosis, allergies string) protocol.Ref {
	w := record.Words{Complaint: "复诊", Illness: "同前", Allergies: allergies, Findings: "神清", Diagnosis: diagnosis, Plan: "服药"}
	return s.do("record.write", record.Written{Person: "p1", Words: w})
}

func (s site) outside(name string, dose float64) protocol.Ref {
	s.t.Helper()
	return s.do("taking.note", form{"person": "p1", "name": name, "dose": dose, "often": "qd"})
}

// prescribe has a week's supply signed and approved, and returns the code of its slip.
func (c *clinic) prescribe(note protocol.Ref, medicine string, dose float64, why string) string {
	return c.prescribeFor("v01", note, chart.Dosage{Medicine: care.ID(medicine), Route: "1", Often: "qd", Days: 7}, dose, why)
}

// prescribeFor is prescribe with the place of pickup and the whole dosage.
func (c *clinic) prescribeFor(place care.ID, note protocol.Ref, dosage chart.Dosage, dose float64, why string) string {
	s := c.home
	row := s.Row(dosage)
	row["dose"] = dose
	rx := s.do("prescription.compose", caretest.NewOrder(note.ID, form{"expects": "no", "why": why}, row))
	s.must(s.ApplySignature(services(), s.doctor, rx))
	c.Settle()
	order := protocol.Order{Actor: pharmacist, Action: "test.sign", Purpose: care.ForCare}
	_, err := c.county.Model.Do(s.t.Context(), order, func(tx protocol.Tx) error {
		rec, err := tx.Get(rx)
		for _, k := range care.AllKinds(services()) {
			for _, sign := range k.Signs {
				if k.Kind == rx.Kind && sign.As == prescription.AsReviewer {
					return sign.Then(care.NewDeed(tx, pharmacist), rec.Head())
				}
			}
		}
		return err
	})
	s.must(err)
	c.Settle()
	s.Do(patient, prescription.Choose, form{"prescription": rx.ID, "place": place})
	c.Settle()
	var review medicationrequest.Review
	s.Look(func(r protocol.Reader) (err error) {
		review, err = care.ReadOrNone(r, medicationrequest.ReviewKind, rx.ID)
		return err
	})
	return review.Code
}

func (c *clinic) handOut(code string) care.ID { return c.home.handOut(code) }

func (s site) handOut(code string) care.ID {
	in := form{"code": code, "paid": "cash", "batch": []string{"B1"}, "packs": []string{"1"}, "verified": "已向医生核实"}
	return s.do("prescription.hand-out", s.AtCounter(s.doctor, in)).ID
}

func (c *clinic) dispense(medicine string, dose float64) care.ID {
	defer c.Settle()
	return c.handOut(c.prescribe(c.home.note("高血压", "无"), medicine, dose, "换用这一规格"))
}

func (c *clinic) takeBack(handout care.ID) {
	c.home.do("prescription.take-back", form{"handout": handout, "why": "拿错了"})
}

func (s site) withdraw(ref protocol.Ref) {
	s.do("correction.withdraw", form{"kind": ref.Kind, "id": ref.ID, "reason": "wrong-patient"})
}

func (s site) summary() (out summary.Summary) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = chart.SummaryOf(s.Engine.Linked(r), "p1", summary.Medicine, summary.Allergy)
		return err
	})
	return out
}

func all[T any](s site, kind protocol.Kind, match ...string) (out []care.Found[T]) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = care.All(r, care.As[T](kind), protocol.Query{Kind: kind, Index: "person", Match: match})
		return err
	})
	return out
}

// running is the list that a station of release 0.5 reads.
func (s site) running() (out []care.Found[chart.MedicationStatement]) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = chart.Takes(s.Engine.Linked(r), "p1")
		return err
	})
	return out
}

func (s site) stop() { s.do("taking.stop", form{"taking": s.running()[0].Ref.ID, "why": "干咳"}) }

func (s site) remind() {
	s.do("taking.remind", form{"taking": s.running()[0].Ref.ID, "shift": "usual"})
}

func (s site) adjustment(dose float64) form {
	return form{"person": "p1", "entry": s.summary().Medicines[0].Handle(), "dose": dose, "often": "qd"}
}

func (s site) adjust(dose float64) { s.do("taking.adjust", s.adjustment(dose)) }

// endAsReleased ends an entry as release 0.5 does, which keeps the fields that it does not know.
func (s site) endAsReleased(f care.Found[chart.MedicationStatement], why string) {
	f.Value.Ended, f.Value.Until = why, s.w.Now().In(care.Zone).Add(-day).Format(time.DateOnly)
	s.Seed(f.Ref, "p1", &f.Value)
}

func (s site) supplyAsReleased(id care.ID) {
	s.w.Advance(time.Minute)
	for _, f := range s.running() {
		s.endAsReleased(f, "续开")
	}
	s.Seed(chart.MedicationStatementKind.Ref(id), "p1", &chart.MedicationStatement{
		Person: "p1", Name: "依那普利片", Amount: "1 片", At: s.w.Now(), Until: "2199-12-31", Times: []string{"08:00"},
		Dosage: chart.Dosage{Medicine: "enalapril", Dose: "5", Route: "1", Often: "qd"},
	})
}

func (s site) page() medicationlist.PersonPage {
	s.t.Helper()
	return caretest.Show[medicationlist.PersonPage](s.Site, s.doctor, "taking.person", ofPatient)
}

func (s site) buttons(label string) (out []screen.Button) {
	p := s.page()
	for _, prompt := range p.Prompts {
		out = append(out, prompt.Answers...)
	}
	for _, row := range slices.Concat(p.Now.Rows, p.Before.Rows) {
		out = append(out, row.Cells[len(row.Cells)-1].Buttons...)
	}
	return slices.DeleteFunc(out, func(b screen.Button) bool { return !strings.HasPrefix(b.Label, label) || b.Action == "" })
}

func (s site) submit(b screen.Button) {
	in := form{}
	for _, f := range b.Fields {
		in[f.Name] = f.Value
	}
	delete(in, "next")
	if b.Reason != nil {
		in[b.Reason.Name] = "已与专科医生商定"
	}
	s.do(protocol.ActionName(strings.TrimPrefix(b.Action, "/do/")), in)
}

func (s site) press(label string) {
	s.t.Helper()
	found := s.buttons(label)
	if len(found) == 0 {
		s.t.Fatalf("no %s in %+v", label, s.page().Now.Rows)
	}
	s.submit(found[0])
}

// tasks lists the open tasks about medicines or conflicts. "!" marks an urgent one.
func (s site) tasks() string {
	var out []string
	for _, f := range all[care.Task](s, care.KindTask, "p1", "open") {
		if t := f.Value; strings.HasPrefix(t.Reason, "medicine-") || t.Reason == "conflict" {
			out = append(out, t.Reason+map[bool]string{true: "!"}[t.Now])
		}
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

// state gives the amounts on the staff page, then the doses that run with their reminders, then the tasks.
func (s site) state() string {
	var rows, running []string
	for _, row := range s.page().Now.Rows {
		rows = append(rows, row.Cells[1].Text)
	}
	for _, f := range s.running() {
		running = append(running, fmt.Sprint(f.Value.Dose, f.Value.Reminders()))
	}
	slices.Sort(running)
	return strings.Join(rows, ",") + "|" + strings.Join(running, ",") + "|" + s.tasks()
}

// shows checks that a value's text has each phrase, and lacks those that begin with "!".
func shows(t *testing.T, v any, phrases ...string) {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range phrases {
		if phrase, absent := strings.CutPrefix(p, "!"); strings.Contains(string(text), phrase) == absent {
			t.Errorf("want %q in %.900s", p, text)
		}
	}
}

func init() { caretest.DeclareSiteReach("test.state") }
