package connecttest

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
)

// receiver knows only what incremental exports have told it.
type receiver struct {
	*fixture
	client *fhirclient.Client
	since  string
	held   map[string]string // by path

	versions map[string]string // all that it ever got, by the path of a version read
}

func (f *fixture) newReceiver() *receiver {
	const grants = "patients drugs text prescriptions medication records diseases"
	client := f.approve(f.register("copy", "", grants), care.ByDuty)
	return &receiver{fixture: f, client: client, held: map[string]string{}, versions: map[string]string{}}
}

// Communication and Media have one-time links, which differ in every export.
const copiedTypes = "$export?_type=Patient,Encounter,Composition,Condition,MedicationRequest,MedicationDispense"

func (f *fixture) applyExport(held map[string]string, lines string) {
	for line := range strings.Lines(lines) {
		var r struct {
			resource
			Entry []struct{ Request struct{ URL string } }
		}
		f.must(json.Unmarshal([]byte(line), &r))
		if r.ResourceType == "Bundle" {
			delete(held, r.Entry[0].Request.URL)
		} else {
			held[r.path()] = line
		}
	}
}

// sync fetches the changes, and checks that the copy then equals a full export.
func (c *receiver) sync() (changes string) {
	c.t.Helper()
	target := copiedTypes
	if c.since != "" {
		target += "&_since=" + c.since
	}
	changes, c.since = c.export(c.client, target)
	c.applyExport(c.held, changes)
	for path, line := range c.held {
		var r resource
		c.must(json.Unmarshal([]byte(line), &r))
		c.versions[path+"/_history/"+r.Meta.VersionID] = line
	}
	whole := map[string]string{}
	lines, _ := c.export(c.client, copiedTypes)
	c.applyExport(whole, lines)
	for _, path := range slices.Concat(slices.Collect(maps.Keys(whole)), slices.Collect(maps.Keys(c.held))) {
		if c.held[path] != whole[path] {
			c.t.Fatalf("the receiver holds %q, the county %q", c.held[path], whole[path])
		}
	}
	return changes
}

func (c *receiver) expectChanges(count int, texts ...string) {
	c.t.Helper()
	changes := c.sync()
	if got := strings.Count(changes, "\n"); got != count {
		c.t.Errorf("%d changes, want %d: %s", got, count, changes)
	}
	c.contains(changes, texts...)
}

func TestReceiverFollowsTheReading(t *testing.T) {
	f := setUp(t)
	f.testReading()
	f.testRegulatorRows()
	before, _ := f.export(f.demo, copiedTypes)
	f.contains(before, `"stopped"`, "!skin-test", "!rateQuantity", "!infusion-group") // they would tell the drug
	f.restart(t.TempDir())
	if after, _ := f.export(f.signIn(f.demo), copiedTypes); after != before {
		t.Error("a rebuilt index gives other versions")
	}
}

func TestCorrectionToProtectedDiagnosisRemovesOnlyThatVisit(t *testing.T) {
	c := setUp(t).newReceiver()
	person := c.resident("corrected")
	c.do(c.station, villageDoctor, "exam.enter", vitalsigns.Entry{Person: person, Technique: "own-device", Temperature: "36.6"})
	kept := c.prescribe(caretest.Resident(person), c.note(person, "高血压", "I10"))
	note := c.note(person, "皮炎", "L30.9")
	gone := c.prescribe(caretest.Resident(person), note)
	idOf := func(handout care.ID) string {
		return string(read[medicationdispense.Handout](c.fixture, protocol.Ref{Kind: medicationdispense.KindHandout, ID: handout}).Prescription)
	}
	keptID, goneID := idOf(kept), idOf(gone)
	c.sync()
	before := c.regulatorRows()
	c.contains(before["prescriptions"], keptID, goneID)
	c.contains(before["medication"], "5mg 3 3 盒") // one is the fixture's

	c.do(c.station, villageDoctor, "record.correct", record.Correction{Note: note, Words: words("二期梅毒", "A51.4"), Why: "化验回报"})
	changes, _ := c.export(c.demo, "$export?_since="+c.since)
	c.contains(changes, "!Observation", "!Patient")
	c.expectChanges(5, `"DELETE","url":"MedicationDispense/`, `"DELETE","url":"MedicationRequest/`, `!"meta":{"versionId"`)
	after := c.regulatorRows()
	c.contains(after["records"], "!"+string(note))
	c.contains(after["prescriptions"], keptID, "!"+goneID)
	c.contains(after["medication"], "5mg 2 2 盒")
}

func (f *fixture) regulatorRows() map[string]string {
	rows := map[string]string{}
	f.county.Look(func(r protocol.Reader) error {
		classes, err := caretest.Watched(r, serviceregistry.Services(), f.Now().Add(-time.Hour), f.Now().Add(time.Hour))
		for _, a := range classes {
			rows[a.Name] = fmt.Sprint(a.Rows)
		}
		return err
	})
	return rows
}

// testRegulatorRows checks the regulator's data classes for the visits of testReading.
func (f *fixture) testRegulatorRows() {
	rows := f.regulatorRows()
	// This reader also sees the withdrawn visit. A third I10 is in error.
	f.contains(rows["diseases"], "[E78.5 1]", "[I10 2]", "[I10.x00 1]", "[J20.9 1]", "!,", "!L30.9")
	f.contains(rows["medication"], "5mg 2 2 盒 56 片]", "茯苓 饮片 1 60 克 60 g]", "!penicillin")
	f.contains(rows["prescriptions"], " 1 1 0]", " 3 2 0]", " 2 0 2]")
}

func (f *fixture) testReading() {
	c := f.newReceiver()
	c.sync()
	c.followDiagnoses()
	c.followReturns()
	c.followSkinTest()
	c.followFormula()
	c.followRemovals()
}

func (c *receiver) followDiagnoses() {
	note := c.note(c.resident("coded"), "急性支气管炎；高血压", "J20.9,I10")
	c.contains(c.sync(), `"J20.9"}],"text":"急性支气管炎"`, `"I10"}],"text":"高血压"`, "!entered-in-error")
	mark := func(status string) string {
		c.Advance(time.Second) // marks are ordered by time
		c.do(c.station, villageDoctor, "record.mark-problem", form{"note": note, "diagnosis": "高血压", "status": status})
		return c.sync()
	}
	for line := range strings.Lines(mark("entered-in-error")) {
		if strings.Contains(line, "entered-in-error") != strings.Contains(line, `"I10"`) {
			c.t.Errorf("only I10 is in error: %s", line)
		}
	}
	c.contains(mark("active"), `"I10"`, "!entered-in-error")
	c.contains(mark("entered-in-error"), "entered-in-error")
}

func (c *receiver) followReturns() {
	person := c.resident("returns")
	sale := c.prescribe(caretest.Resident(person), c.note(person, "高血压", "I10"))
	c.contains(c.sync(), `pack-size","valueQuantity":{"value":28,"unit":"片"}}],"value":1,"unit":"盒"`)
	giveBack := func(seen int, pieces string) {
		in := prescription.SaleReturn{Sale: sale, Seen: seen, Pieces: []string{pieces}, Why: "不用了"}
		c.do(c.station, villageDoctor, "prescription.return-sale", in)
	}
	giveBack(0, "24")
	c.expectChanges(1, `"status":"completed"`, `"value":4,"unit":"片"},"whenHandedOver"`, `"value":24,"unit":"片"`)
	giveBack(1, "4")
	c.expectChanges(2, `"code":"returned"`, `"value":0,"unit":"盒"`, `!"completed"`, `!"active"`)
}

// penicillinDrip is the rows of three days' infusion.
func (c *receiver) penicillinDrip() (rows []form) {
	for _, d := range []chart.Dosage{{Medicine: "saline-250", Dose: "250"}, {Medicine: "penicillin-g", Dose: "1.92"}} {
		d.Route, d.Often, d.Days = "404", "bid", 3
		row := c.station.Row(d)
		row["group"], row["rate"] = 1, 50
		rows = append(rows, row)
	}
	return rows
}

func (c *receiver) followSkinTest() {
	person := c.resident("drip")
	ranged := c.station.Row(chart.Dosage{Medicine: "paracetamol-500", Dose: "0.5", DoseMin: "0.25", Route: "1", Often: "bid", Days: 3})
	order := caretest.NewOrder(c.note(person, "急性扁桃体炎", "J03.9"), nil, append(c.penicillinDrip(), ranged)...)
	id := c.do(c.station, villageDoctor, "prescription.compose", order)
	c.signAndReview(caretest.Resident(person), id)
	c.contains(c.sync(), "doseRange", "skin-test-pending",
		`"rateQuantity":{"value":50`, `infusion-group","valuePositiveInt":1`, `"value":24,"unit":"支"`)
	positive := func() {
		c.do(c.station, villageDoctor, "prescription.skin-test", form{"prescription": id, "medicine": "penicillin-g", "result": "positive"})
		c.expectChanges(3, "skin-test-positive", `"status":"active"`)
		c.search(c.client, 2, "MedicationRequest?status=stopped&code=penicillin-g,saline-250")
	}
	positive()
	var test care.ID
	c.county.Look(func(r protocol.Reader) error {
		tests, err := chart.SkinTestsOf(r, person)
		test = tests[0].Ref.ID
		return err
	})
	c.do(c.station, villageDoctor, correction.Withdraw, form{"kind": chart.KindSkinTest, "id": test, "reason": "wrong-patient"})
	c.expectChanges(3, "skin-test-pending", `!"stopped"`)
	positive()
}

func (c *receiver) followFormula() {
	person := c.resident("herbs")
	herbal := form{"herbs": "茯苓 12g，甘草 6g", "pattern": "脾胃气虚证", "doses": 5, "portions": 2, "decoction": "水煎", "use": "内服"}
	id := c.do(c.station, villageDoctor, "prescription.compose", caretest.NewOrder(c.note(person, "消化不良", "K30"), form{"herbal": herbal}))
	code := c.signAndReview(caretest.Resident(person), id)
	c.contains(c.sync(), `"quantity":{"value":60,"unit":"克"}`)
	slip := prescription.Slip{Code: code, Batch: []string{"B1", "B1"}, Paid: "cash"}
	slip.Doses = "5"
	c.do(c.station, villageDoctor, "prescription.hand-out", c.station.AtCounter(villageDoctor, slip))
	c.expectChanges(2, `"quantity":{"value":60,"unit":"克"}`, "!MedicationRequest") // a shared version would name the prescriber
}

func (c *receiver) followRemovals() {
	person, other := c.resident("protected"), c.resident("withdrawn")
	protected, withdrawn := c.note(person, "皮炎", "L30.9"), c.note(other, "高血压", "I10")
	c.prescribe(caretest.Resident(person), protected)
	c.prescribe(caretest.Resident(other), withdrawn)
	c.sync()
	c.protect(protected)
	c.contains(c.sync(), `"DELETE","url":"MedicationDispense/`, `"DELETE","url":"MedicationRequest/`)
	c.do(c.station, villageDoctor, correction.Withdraw, form{"kind": chart.KindVisitNote, "id": withdrawn, "reason": "wrong-patient"})
	c.contains(c.sync(), "MedicationRequest", "entered-in-error")
}

func TestSkinTestOfLinkedRecordStopsTheLine(t *testing.T) {
	c := setUp(t).newReceiver()
	order := func(person care.ID) care.ID {
		note := c.note(c.resident(person), "急性扁桃体炎", "J03.9")
		id := c.do(c.station, villageDoctor, "prescription.compose", caretest.NewOrder(note, nil, c.penicillinDrip()...))
		c.signAndReview(caretest.Resident(person), id)
		return id
	}
	const query = "MedicationRequest?status=stopped&code=penicillin-g"
	stopped := 0
	for _, scenario := range []struct {
		tested    int // 0: the main record
		linkFirst bool
	}{{0, true}, {1, true}, {0, false}, {1, false}} {
		two := identity.Two{Person: care.ID(fmt.Sprint("main", stopped)), Other: care.ID(fmt.Sprint("other", stopped))}
		orders := []care.ID{order(two.Person), order(two.Other)}
		steps := []func(){
			func() {
				in := form{"prescription": orders[scenario.tested], "medicine": "penicillin-g", "result": "positive"}
				c.do(c.station, villageDoctor, "prescription.skin-test", in)
			},
			func() { c.do(c.station, villageDoctor, "identity.same", two) },
		}
		if scenario.linkFirst {
			slices.Reverse(steps)
		}
		for _, step := range steps {
			c.sync()
			step()
		}
		c.sync()
		c.search(c.client, stopped+2, query)
		c.do(c.station, villageDoctor, "identity.apart", two)
		c.sync()
		stopped++
		c.search(c.client, stopped, query)
	}
}
