package workqueue_test

import (
	"crypto/rand"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/seal"
)

const password = "sample-key-2030"

var (
	doctor     = caretest.Staff("vd01", care.Doctor)
	pharmacist = caretest.Staff("y01", care.Pharmacist)
	colleague  = caretest.Staff("y02", care.Pharmacist)

	staffNames   = map[care.ID]string{doctor.ID: "石医生", pharmacist.ID: "余药师", colleague.ID: "晏药师"}
	patientNames = map[care.ID]string{"p1": "王样例", "p2": "陈测一", "p3": "郑测二", "p4": "周测三"}
	medicines    = []struct{ id, name, mg string }{
		{"amlodipine", "苯磺酸氨氯地平片", "5"}, {"metformin", "盐酸二甲双胍片", "500"}, {"atorvastatin", "阿托伐他汀钙片", "20"},
		{"omeprazole", "奥美拉唑肠溶胶囊", "20"}, {"loratadine", "氯雷他定片", "10"}, {"amoxicillin", "阿莫西林胶囊", "250"},
	}
)

// fixture is the whole roster, with a station and its doctor, four patients and two pharmacists.
type fixture struct {
	*caretest.World
	t               *testing.T
	station, county *caretest.Site
	issuer          *seal.PrivateKey
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, serviceregistry.Services()...)
	f := &fixture{World: w, t: t, station: w.Station("v01"), county: w.County()}
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	f.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Type: "county-hospital"})
	for who, place := range map[care.Actor]care.ID{doctor: "v01", pharmacist: "c1", colleague: "c1"} {
		member := care.StaffMember{Name: staffNames[who.ID], Organisation: place, Roles: []care.Role{who.Role}}
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &member)
	}
	for _, m := range medicines {
		mg := protocol.Decimal(m.mg)
		f.county.Seed(chart.MedicineKind.Ref(care.ID(m.id)), "", &chart.Medicine{
			Generic: m.name, Strength: m.mg + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: mg, Usual: mg, Most: mg, Ingredients: []string{m.id}, Routes: []string{"1"}, Keys: pinyin.Index(m.name),
		})
	}
	for id, name := range patientNames {
		f.station.Register(id, care.Person{Name: name, Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	}
	f.Settle()
	return f
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// submit runs an action with the fields of a form.
func (f *fixture) submit(at *caretest.Site, who care.Actor, name protocol.ActionName, fields string) (care.ID, error) {
	form, err := url.ParseQuery(fields)
	f.must(err)
	action, _ := at.Engine.Action(name)
	input, err := action.FromForm(form)
	f.must(err)
	answer, err := at.Engine.Do(f.t.Context(), care.Request{Actor: who, Name: name, Input: input})
	f.Settle()
	return answer.About.ID, err
}

// certify gives everybody a signing certificate.
func (f *fixture) certify() {
	key, err := seal.NewPrivateKey(rand.Reader)
	f.must(err)
	for i, who := range []care.Actor{doctor, pharmacist, colleague} {
		salt := strings.Repeat(fmt.Sprint("0", i+1), 16)
		secret := map[string]string{"text": password, "again": password, "salt": salt}
		id := f.county.Do(who, signature.Ask, map[string]any{"seed": salt, "secret": secret}).About.ID
		f.county.Do(caretest.Staff("s1", care.Security), signature.Approve, map[string]any{"id": id})
	}
	f.issuer = key
	f.publish()
}

// publish does what is due for the registrar.
func (f *fixture) publish() {
	for range 2 { // the issuer, then the certificates
		var due []care.Request
		f.county.Look(func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: f.issuer, Rand: rand.Reader}.Due(r)
			return err
		})
		f.county.Run(due...)
	}
	f.Settle()
}

// note writes a visit note. Fields given here replace the defaults.
func (f *fixture) note(person care.ID, fields string) care.ID {
	f.t.Helper()
	id, err := f.submit(f.station, doctor, "record.write", fields+"&person="+string(person)+
		"&complaint=头晕三天&illness=同前&allergies=无&findings=神清&plan=按时服药&diagnosis=原发性高血压&code=I10")
	f.must(err)
	return id
}

// prescribe has the doctor measure, prescribe some of medicines, and give every signature that is due.
func (f *fixture) prescribe(person care.ID, fields string, lines ...int) care.ID {
	f.t.Helper()
	f.Advance(time.Minute)
	f.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: person, Technique: "counted", Systolic: "148", Diastolic: "86"})
	for i, n := range lines {
		line := fmt.Sprintf("&_medicine=%s&_dose=%s&_days=5&_route=1&_often=qd", medicines[n].name, medicines[n].mg)
		fields += strings.ReplaceAll(line, "_", fmt.Sprintf("rx.%d.", i+1))
	}
	return f.signVisit(f.note(person, fields+"&rx.where=here&rx.asked=true&rx.valid=1"))
}

// signVisit gives every signature that is due, and returns the visit's prescription.
func (f *fixture) signVisit(visitID care.ID) care.ID {
	f.t.Helper()
	note := map[string]any{"note": visitID}
	review := func() visit.Page { return caretest.Show[visit.Page](f.station, doctor, "visit.review", note) }
	id := review().Orders.Records()[0].ID
	for {
		batch, _ := review().Signing.(*signature.Batch)
		if batch == nil || len(batch.Hidden) == 0 {
			return id
		}
		form := url.Values{"password.text": {password}}
		for _, h := range batch.Hidden {
			form.Add(h.Name, h.Value)
		}
		_, err := f.submit(f.station, doctor, signature.Sign, form.Encode())
		f.must(err)
	}
}

func wantRefusal(t *testing.T, err error, code protocol.Code) {
	t.Helper()
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != code {
		t.Errorf("got %v, want the refusal %s", err, code)
	}
}
