package wst846

import (
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/bulkimport"
	people "xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hip/hiptest"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/seal"
)

var ways = []way{
	{"HL7 ADT", []string{"ADT"}, (*clinic).adt, map[item]string{
		allergy:  "filed held refused",
		critical: "refused refused refused",
		stop:     "refused refused refused",
	}},
	{"HL7 ORU", []string{"ORU", "OUL", "report", "report-held"}, (*clinic).oru, map[item]string{
		allergy:  "filed held refused",
		critical: "filed held waiting",
		stop:     "refused refused refused",
	}},
	{"HL7 order status", []string{"ORM", "OML", "OMG"}, (*clinic).orderStatus, map[item]string{
		allergy:  "filed held refused",
		critical: "refused refused refused",
		stop:     "refused refused refused",
	}},
	{"HL7 MDM", []string{"MDM", "consult-document"}, (*clinic).mdm, map[item]string{
		allergy:  "filed held refused",
		critical: "filed held waiting",
		stop:     "filed held refused",
	}},
	{"CDA", []string{"RCMR_IN000002UV"}, (*clinic).cda, map[item]string{
		allergy:  "filed held refused",
		critical: "filed held waiting",
		stop:     "filed held refused",
	}},
	{"device", nil, (*clinic).device, map[item]string{ // MQTT, serial and HL7 instruments all end in vitalsigns.Record
		allergy:  "no: an instrument only measures",
		critical: "filed waiting waiting", // a doubtful reading names no one resident
		stop:     "no: an instrument only measures",
	}},
	{"import", []string{string(bulkimport.KindImportedRow), string(bulkimport.KindImportUse)}, (*clinic).importRow, map[item]string{
		allergy:  "filed held filed", // the list registers whom the county does not know
		critical: "no: a list has no column for results",
		stop:     "no: a list names medicines in use, and words that end one are left for the doctor to read",
	}},
	{"home visit", []string{string(homevisit.KindHeld)}, (*clinic).homeVisit, map[item]string{
		allergy:  "filed held held",
		critical: "filed waiting waiting", // a vital sign rings at once and counts in the checks, but not in the summary
		stop:     "no: the phone's forms record medicines, and stop none",
	}},
	{"paper result", nil, (*clinic).paper, map[item]string{
		allergy:  "no: the form has only results",
		critical: "filed filed refused", // the doctor has chosen the resident, whatever name the paper has
		stop:     "no: the form has only results",
	}},
	{"remark", nil, (*clinic).remark, map[item]string{
		allergy:  "no: a remark stays text on its treatment; a reaction has a form of its own",
		critical: "refused refused refused",
		stop:     "no: a remark stays text on its treatment; a stop is decided on the medication list",
	}},
}

var villageDoctor = caretest.Staff("vd01", care.Doctor)

type form = map[string]any

// clinic is a county with one station, whose one resident has taken warfarin for ten days.
type clinic struct {
	*fixture
	world   *caretest.World
	station *caretest.Site
	inbox   *hospital.Inbox
}

func newClinic(t *testing.T) *clinic {
	w := caretest.New(t, serviceregistry.Services()...)
	w.At(now.AddDate(0, 0, -10))
	c := &clinic{fixture: &fixture{Site: w.County(), t: t}, world: w, station: w.Station("v01")}
	c.Run(people.Initial()...)
	c.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	c.Employ(villageDoctor, "v01")
	c.person = c.idOf(identities[0])
	c.station.Register(c.person, care.Person{
		Name: identities[0].name, Sex: "2", Birth: "1950-03-07", Home: "v01",
		Document: care.Document{Type: care.DocumentCard, Number: identityNumber},
	}, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	if cause := c.submit(c.station, "taking.note", c.person, "name=华法林&dose=2.5&unit=mg&often=qd"); cause != "" {
		t.Fatal(cause)
	}
	w.Settle()
	w.At(now.Add(time.Hour))
	config := hospital.InboxConfig{Engine: c.Engine, Store: c.Model, Now: w.Now, Log: quiet, Organisation: "c1"}
	c.inbox, c.handler = hospital.NewInbox(config), Handler(&Config{URL: "http://127.0.0.1"}, config)
	if n := c.openTasks(); n > 0 {
		t.Fatalf("%d tasks are open before anything has come in", n)
	}
	return c
}

func (c *clinic) idOf(who identity) (id care.ID) {
	c.Look(func(r protocol.Reader) error { id = r.PersonID(care.DocumentCard, who.number); return nil })
	return id
}

// submit posts the doctor's form, and gives the words of its refusal.
func (c *clinic) submit(at *caretest.Site, name protocol.ActionName, person care.ID, fields string) (cause string) {
	c.t.Helper()
	values, err := url.ParseQuery(fields + "&person=" + string(person))
	c.must(err)
	action, _ := at.Engine.Action(name)
	input, err := action.FromForm(values)
	c.must(err)
	_, err = at.Try(villageDoctor, name, input)
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Words
	}
	c.must(err)
	return ""
}

func (c *clinic) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func header(kind string) string {
	return "MSH|^~\\&|HIS|H|||20300107090000||" + kind + "|1|P|2.5.1||||||UNICODE UTF-8\r"
}

var segments = map[item]string{
	allergy:  "AL1|1||^青霉素|SV|过敏性休克\r",
	critical: "OBX|1|NM|2823-3^钾^LN||6.9|mmol/L|||||F\r",
	stop:     "ORC|DC\rRXE||^华法林\r",
}

// hl7 gives the words of the acknowledgement. Few senders read those of an AA, so they are no refusal of an allergy.
func (c *clinic) hl7(kind string, what item, who identity, body string) (cause string) {
	message := header(kind) + "EVN||20300107090000\rPID|1||" + who.number + "^^^MPS^NI||" + who.name + "\r" + body
	msa := c.inbox.Hear(c.t.Context(), []byte(message))[0].First("MSA")
	if what == allergy && msa.Text(1) == "AA" {
		return ""
	}
	return msa.Text(3)
}

func (c *clinic) adt(what item, who identity) string {
	return c.hl7("ADT^A60", what, who, segments[what])
}

func (c *clinic) oru(what item, who identity) string {
	const request = "OBR|1||L1|K^血钾|||203001070700|||||||||||||||203001070850||LAB|F|||||||0312\r"
	return c.hl7("ORU^R01", what, who, request+"OBX|2|ST|^外观||清||||||F\r"+segments[what])
}

// orderStatus is about an order of the hospital's own.
func (c *clinic) orderStatus(what item, who identity) string {
	return c.hl7("ORM^O01", what, who, "ORC|SC|H77|||IP\r"+segments[what])
}

func (c *clinic) mdm(what item, who identity) string {
	kind := map[item]string{allergy: "DS", critical: "C0007", stop: "DS"}[what]
	return c.hl7("MDM^T02", what, who, "TXA|1|"+kind+"|TX|20300107||||||||D1|||||AU\rOBX|2|TX|^小结||好转||||||F\r"+segments[what])
}

func (c *clinic) cda(what item, who identity) string {
	example, kind, body := "C0002", "C0049", ""
	switch what {
	case allergy:
		body = `<section><code code="48765-2"/><text>青霉素（过敏性休克）</text></section>`
	case critical:
		example, kind = "C0007", "C0007"
		body = `<section><entry><observation><code code="2823-3" displayName="钾"/><value value="6.9" unit="mmol/L"/>
			</observation></entry></section>`
	case stop:
		body = `<section><code code="10183-2"/><entry><substanceAdministration><statusCode code="aborted"/><consumable>
			<manufacturedProduct><manufacturedLabeledDrug><name>华法林</name></manufacturedLabeledDrug></manufacturedProduct>
			</consumable></substanceAdministration></entry></section><section><text>好转</text></section>`
	}
	head, _, _ := strings.Cut(c.example(example, example, kind, identityNumber, who.number, identities[0].name, who.name), "<structuredBody>")
	message := c.register(head + "<structuredBody>" + body + "</structuredBody></component></ClinicalDocument>")
	w := httptest.NewRecorder()
	c.handler.ServeHTTP(w, post(hip.Request{Action: "S0001", Body: []byte(strings.ReplaceAll(message, identityNumber, who.number))}.SOAP()))
	answer, err := hiptest.ReadAnswer(w.Body.Bytes())
	c.must(err)
	return strings.TrimPrefix(answer.Text, "成功")
}

// device sends a reading during the resident's turn, one that was taken before it, and one without any turn.
func (c *clinic) device(_ item, who identity) string {
	if who.number == identityNumber {
		c.station.Do(villageDoctor, "exam.start", vitalsigns.Start{Person: c.person, Terminal: "k1"})
	}
	c.world.Advance(time.Minute)
	m := vitalsigns.Message{Device: "bp1", Terminal: "k1", Seq: 1, DeviceTime: c.world.Now(), OffsetMS: new(int64), Readings: []vitalsigns.Reading{
		{Code: "8480-6", Value: "230", Unit: "mm[Hg]"}, {Code: "8462-4", Value: "130", Unit: "mm[Hg]"},
	}}
	if who != identities[0] {
		m.DeviceTime = m.DeviceTime.Add(-5 * time.Minute)
	}
	c.station.Do(care.Machine("intake"), vitalsigns.Record, m)
	return ""
}

func (c *clinic) importRow(_ item, who identity) string {
	rows := []table.Row{
		{Line: 1, Cells: []string{"姓名", "身份证号", "过敏史"}},
		{Line: 2, Cells: []string{who.name, who.number, "青霉素"}},
	}
	operator := caretest.Staff("o01", care.Operator)
	residents, err := bulkimport.Named("residents", operator.Role)
	c.must(err)
	heading, err := residents.Find(rows)
	c.must(err)
	sheet, err := residents.ResidentSheet(heading, rows[0].Cells)
	c.must(err)
	row, digest := sheet.Row(&residents.Entries(heading, rows)[0]), seal.Sum(nil).String()
	id := c.Do(operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Digest: digest, Content: digest, Rows: 1}).About.ID
	c.Do(operator, bulkimport.ActImportRow, bulkimport.RowInput{Import: id, Home: "v01", Row: row})
	return ""
}

// homeVisit uploads an entry that the county cannot file by itself. The doctor confirms the one that is right.
func (c *clinic) homeVisit(what item, who identity) string {
	entry := homevisit.Entry{Person: c.idOf(who), Doctor: villageDoctor.ID, Station: "v01", Home: "v01", Visited: c.world.Now()}
	entry.Packed = entry.Visited.Add(-time.Hour)
	entry.Form, entry.Values = "readings", []homevisit.Value{{Name: "sugar", Texts: []string{"2.6"}}}
	if what == allergy {
		entry.Form = "allergy"
		entry.Values = []homevisit.Value{{Name: "allergen", Texts: []string{"青霉素"}}, {Name: "when", Texts: []string{"past"}}}
	}
	values := form{}
	for _, v := range entry.Values {
		values[v.Name] = form{"texts": v.Texts}
	}
	c.Do(care.Machine("round"), homevisit.HoldAction, homevisit.Hold{ID: "e1", Entry: entry, Reason: "密码有变动"})
	if c.world.Settle(); who == identities[0] {
		c.station.Do(villageDoctor, "homevisit.file", form{"entry": "e1", "visited": entry.Visited, "values": values})
	}
	return ""
}

func (c *clinic) paper(_ item, who identity) string {
	return c.submit(c.station, "report.transcribe", c.idOf(who), "potassium.value=6.9&potassium.unit=mmol/L&day=2030-01-07")
}

// remark notes a value on a treatment of the chosen resident's visit.
func (c *clinic) remark(_ item, who identity) string {
	c.Seed(billing.PriceRef("v01", "T1"), "", &billing.Price{Organisation: "v01", Code: "T1", Name: "换药", Unit: "次", Fen: 500, Type: "treatment"})
	c.world.Settle()
	const visit = "complaint=乏力&illness=两天&allergies=无&findings=神清&plan=休息&diagnosis=原发性高血压&rx.treatment.1.code=T1"
	if cause := c.submit(c.station, "record.write", c.idOf(who), visit); who.number != identityNumber {
		return cause
	} else if cause != "" {
		c.t.Fatal(cause)
	}
	var note care.ID
	c.station.Look(func(r protocol.Reader) error {
		notes, err := caretest.Collect[struct{}](r, chart.VisitNotesByPerson.For(c.person))
		for _, f := range notes {
			note = f.Ref.ID
		}
		return err
	})
	done := form{"note": note, "code": "T1", "number": 1, "outcome": "done", "remark": "血钾 6.9"}
	return c.station.Refused("value-in-text", villageDoctor, "prescription.perform", done).Words
}
