package visit_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/codec/pinyin"
)

const (
	atorvastatin = "阿托伐他汀钙片"
	onWrongChart = "person=p1&allergies=无"
)

func (c *clinic) registerRightPatient() {
	p := care.Person{Name: "李样例", Sex: "2", Birth: "1955-03-07", Keys: pinyin.Index("李样例")}
	c.station.Register("p2", p, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
}

func moveClinic(t *testing.T) *clinic {
	c := heartClinic(t)
	c.registerRightPatient()
	return c
}

func (c *clinic) movePage(note, to care.ID) *correction.VisitForm {
	in := map[string]any{"kind": chart.KindVisitNote, "id": note, "to": to}
	return caretest.Show[correction.RecordPage](c.station, doctor, "correction.record", in).Visit
}

func (c *clinic) move(note care.ID, fields string) care.ID {
	c.t.Helper()
	return c.moveTo(note, "p2", fields)
}

// moveTo sends the page's form with its ticks as they stand, and gives the right patient's note.
func (c *clinic) moveTo(note, to care.ID, fields string) care.ID {
	c.t.Helper()
	for _, group := range c.movePage(note, to).Groups {
		for _, row := range group.Rows {
			if fields += "&listed=" + url.QueryEscape(row.Key); row.Ticked {
				fields += "&items=" + url.QueryEscape(row.Key)
			}
		}
	}
	moved, err := c.submit(correction.Withdraw, fields+"&to="+string(to)+"&kind=visit-note&id="+string(note))
	c.must(err)
	c.Settle()
	return moved
}

func (c *clinic) void(note care.ID, holder string) {
	c.t.Helper()
	_, err := c.submit(correction.Withdraw, "reason=wrong-patient&kind=visit-note&id="+string(note)+"&holder="+holder)
	c.must(err)
	c.Settle()
}

// onShelf is the lots of a medicine at the station.
func (c *clinic) onShelf(medicine string) string {
	raw, err := json.Marshal(caretest.Show[any](c.station, doctor, "prescription.lots", map[string]any{"medicine": medicine}))
	c.must(err)
	var page struct {
		Lots []struct {
			Batch         string
			Packs, Pieces int
		}
	}
	c.must(json.Unmarshal(raw, &page))
	var lots []string
	for _, l := range page.Lots {
		lots = append(lots, fmt.Sprint(l.Batch, ":", l.Packs, "+", l.Pieces))
	}
	return strings.Join(lots, " ")
}

func (c *clinic) inUseBy(person care.ID) (out string) {
	for _, e := range c.facts(person).Summary.Medicines {
		out += fmt.Sprint(e.Order.Medicine, " ", e.Order.Dose, ";")
	}
	return out
}

func (c *clinic) balanceOf(note care.ID) (b billing.Balance) {
	c.station.Look(func(r protocol.Reader) error {
		account, err := billing.ReadAccount(r, c.services, note)
		if err == nil {
			b = account.ByPayer()
		}
		return err
	})
	return b
}

func (c *clinic) paidVisit(fields string) care.ID {
	note := c.reviewed(onWrongChart + fields)
	c.payCash(note, "")
	c.Settle()
	return note
}

func TestTheMedicineGoesToWhoeverGotIt(t *testing.T) {
	for holder, want := range map[string]struct {
		wrong, right, shelf, tasks string
		wrongBill, rightBill       billing.Balance
	}{
		"patient": {"", "atorvastatin 20;", "B1:49+0", "", billing.Balance{}, billing.Balance{Charged: 1520, Cash: 1520}},
		"chart":   {"atorvastatin 20;", "", "B1:49+0", "药已经发出", billing.Balance{Charged: 1520, Cash: 1520}, billing.Balance{}},
		"nobody":  {"", "", "B1:50+0", "", billing.Balance{}, billing.Balance{Charged: 1000, Cash: 1520, ToRefund: 520}},
	} {
		t.Run(holder, func(t *testing.T) {
			c := moveClinic(t)
			note := c.paidVisit(line(1, atorvastatin, 20, 14))
			c.station.Refused("holder-missing", doctor, correction.Withdraw, map[string]any{"kind": chart.KindVisitNote, "id": note, "to": "p2"})
			moved := c.move(note, "holder="+holder)
			got := fmt.Sprint(c.inUseBy("p1"), "|", c.inUseBy("p2"), "|", c.onShelf("atorvastatin"), c.balanceOf(note), c.balanceOf(moved))
			if want := fmt.Sprint(want.wrong, "|", want.right, "|", want.shelf, want.wrongBill, want.rightBill); got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
			if tasks := c.doctorsTasks(); strings.Contains(tasks, "药已经发出") != (want.tasks != "") {
				t.Errorf("tasks: %s", tasks)
			}
			if c.finish(moved); holder != "patient" {
				c.payCash(moved, map[string]string{"nobody": "&paid=prepaid"}[holder])
			}
			if holder != "chart" {
				shows(t, fmt.Sprint(c.renewable())+c.get(care.Desk, doctor, chartPath), "!atorvastatin", "!"+atorvastatin)
			}
			shows(t, c.inUseBy("p2"), "atorvastatin 20")
		})
	}
}

func TestVoidingAVisitUndoesItsHalvedDose(t *testing.T) {
	for holder, want := range map[string][3]string{
		"patient": {"amlodipine 5", "B1:47+0", "被别人拿走"},
		"nobody":  {"amlodipine 5", "B1:48+0", "!被别人拿走"},
		"chart":   {"amlodipine 2.5", "B1:47+0", "药已经发出"},
	} {
		t.Run(holder, func(t *testing.T) {
			c := moveClinic(t)
			c.dispense(onWrongChart + line(1, amlodipine, 5, 28))
			c.Advance(day)
			c.void(c.paidVisit("&rx.1.dose=2.5"+line(1, amlodipine, 5, 14)), holder)
			c.wantInUse(want[0])
			shows(t, c.onShelf("amlodipine")+c.doctorsTasks(), want[1], want[2])
		})
	}
}

func TestAResultFromPaperMovesUnlessItIsLeftBehind(t *testing.T) {
	for _, moves := range []bool{true, false} {
		c := moveClinic(t)
		note := c.saved(onWrongChart)
		_, err := c.fromPaper("person=p1&egfr.value=12&egfr.unit=mL/min/1.73m²")
		c.must(err)
		want := [2]float64{0, 12}
		if moves {
			c.move(note, "")
		} else {
			c.station.Do(doctor, correction.Withdraw, map[string]any{"kind": chart.KindVisitNote, "id": note, "to": "p2"})
			want = [2]float64{12, 0}
		}
		if got := [2]float64{c.facts("p1").EGFR.Value, c.facts("p2").EGFR.Value}; got != want {
			t.Errorf("eGFR of the two patients: %v, want %v", got, want)
		}
	}
}

func TestAStopMovesOnlyToSomebodyWhoTakesTheMedicine(t *testing.T) {
	for _, takesIt := range []bool{true, false} {
		c := moveClinic(t)
		c.dispense(onWrongChart + line(1, amlodipine, 5, 28))
		want := []string{"没有在用这种药", "!【用药】"}
		if takesIt {
			c.dispense("person=p2" + line(1, amlodipine, 5, 28))
			want = []string{"!没有在用这种药", "【用药】停用" + amlodipine}
		}
		c.Advance(day)
		note := c.saved(onWrongChart + c.about(amlodipine, "&rx.stop=@"))
		shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note))+"?to=p2"), want[0])
		moved := c.move(note, "")
		c.finish(moved) // no 既往史 is demanded
		shows(t, c.visitText(moved)+c.inUseBy("p2"), want[1], "!amlodipine 5")
		c.wantInUse("amlodipine 5")
	}
}

func TestTheRightPatientsAllergyShowsBeforeThePressAndOpensAnUrgentTask(t *testing.T) {
	c := moveClinic(t)
	c.station.Do(doctor, "record.state-allergy", map[string]any{"person": "p2", "allergen": "阿托伐他汀"})
	c.Advance(day)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	c.station.Cut()
	shows(t, fmt.Sprint(c.movePage(note, "p2").Alerts), atorvastatin, "过敏")
	c.signVisit(c.move(note, "holder=patient"))
	c.station.Look(func(r protocol.Reader) error {
		tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
		if len(tasks) != 1 || !tasks[0].Value.Now || tasks[0].Value.Person != "p2" {
			t.Errorf("tasks: %+v", tasks)
		}
		return err
	})
}

func TestAClaimIsCancelledAndLeftForTheRightPatientsCover(t *testing.T) {
	c := moveClinic(t)
	note := c.reviewed(onWrongChart + line(1, atorvastatin, 20, 14))
	_, err := c.submit("prescription.checkout", "paid=insurance&authorised=true&amount=3&note="+string(note))
	c.must(err)
	order := care.OrderID(billing.BillKind.Ref(note))
	claim := billing.Payment{
		Number: "P1", Order: order, Person: "p1", Method: billing.PayInsurance, Fen: 1520, Fund: 1220, State: billing.PaymentPaid,
		Site: protocol.County, At: c.Now(), Settled: c.Now(),
	}
	c.Settle()
	c.County().Seed(protocol.Ref{Kind: billing.KindPayment, ID: claim.Number}, "p1", &claim)
	c.Settle()
	moved := c.move(note, "holder=patient")
	if b := c.balanceOf(moved); b.Cash != 300 || b.Charged != 1520 || b.Fund != 0 || c.balanceOf(note) != (billing.Balance{}) {
		t.Errorf("right patient %+v, wrong patient %+v", b, c.balanceOf(note))
	}
	c.County().Look(func(r protocol.Reader) error {
		v, err := billing.InvoiceOf(r, c.services, order)
		c.must(err)
		reversed := false
		for _, refund := range v.Refunds {
			reversed = reversed || refund.Payment == claim.Number && refund.Fen == claim.Fund
		}
		if !reversed {
			t.Errorf("the claim stands: %+v", v.Refunds)
		}
		return nil
	})
}

func TestTheCountysMoveWaitsForTheStationsTill(t *testing.T) {
	c := moveClinic(t)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	c.station.Cut()
	in := map[string]any{"kind": chart.KindVisitNote, "id": note, "to": "p2", "holder": "patient"}
	moved := c.County().Do(inspector, correction.Withdraw, in).About.ID
	c.Settle()
	page := care.RetractionPath(chart.VisitNoteKind.Ref(note))
	shows(t, c.get(care.Portal, inspector, page), "转移尚未完成", "等待处理", "!"+atorvastatin)
	c.station.Restore()
	c.Settle()
	shows(t, c.get(care.Portal, inspector, page), "已转移到", "!等待处理")
	shows(t, fmt.Sprintf("%+v", c.balanceOf(moved))+c.inUseBy("p2")+c.doctorsTasks(), "Cash:1520", "atorvastatin", "!bill-withdrawn")
	c.finish(moved)
}

func TestTwoMovesToDifferentPeopleEndInATask(t *testing.T) {
	c := moveClinic(t)
	c.station.Register("p3", care.Person{Name: "张样例", Sex: "2", Birth: "1960-01-01"}, care.ConsentBasic, care.ConsentHealth)
	note := c.saved(onWrongChart)
	c.Settle()
	c.station.Cut()
	c.move(note, "")
	c.Advance(time.Minute)
	c.County().Do(inspector, correction.Withdraw, map[string]any{"kind": chart.KindVisitNote, "id": note, "to": "p3"})
	c.station.Restore()
	shows(t, c.doctorsTasks(), "在两处做了不同的转移")
}

func TestAVisitTooLargeForOneChangeMovesInSteps(t *testing.T) {
	c := twoPatients(t)
	fields := line(1, atorvastatin, 20, 7) + line(2, "盐酸二甲双胍片", 500, 7) + line(3, "盐酸氨溴索片", 30, 3) +
		line(4, "对乙酰氨基酚片", 500, 3) + line(5, amlodipine, 5, 7)
	note := c.paidVisit(fields + "&vitals.systolic=150/95&rx.treatment.1.code=HY&rx.stop=" + c.handleOf(onWrongChart, enalapril))
	c.perform(note, "", "")
	for range 3 {
		_, err := c.fromPaper("person=p1&potassium.value=4.2")
		c.must(err)
	}
	moved := c.move(note, "holder=patient")
	c.finish(moved)
	shows(t, c.inUseBy("p2"), "atorvastatin", "paracetamol", "!enalapril")
	c.wantInUse("amlodipine 5", "enalapril 10")
	shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note))), "已转移到")
	if tasks := c.doctorsTasks(); tasks != "" || c.balanceOf(note) != (billing.Balance{}) {
		t.Errorf("the wrong patient's account is %+v, with the tasks %s", c.balanceOf(note), tasks)
	}
}

func TestThePageTellsNothingOfARightPatientWithoutConsent(t *testing.T) {
	c := heartClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(60)}, care.ConsentBasic)
	c.dispense(onWrongChart + line(1, amlodipine, 5, 28))
	c.Advance(day)
	note := c.saved(onWrongChart + "&vitals.pulse=70" + c.about(amlodipine, "&rx.stop=@"))
	shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note))+"?to=p2"), "请先登记同意", "!没有在用这种药")
}

func TestAReactionMovesWithItsDoseAndIsNeverDroppedByAVoid(t *testing.T) {
	for _, void := range []bool{false, true} {
		c := orderClinic(t)
		c.registerRightPatient()
		note, rx := c.approvedBag("", chart.SkinNegative)
		c.payCash(note, dayOfBags)
		dose := prescription.DoseEntry{Prescription: rx, Medicine: "saline", Number: 1, Outcome: "reaction", Remark: "皮疹"}
		c.station.Do(c.addColleague(), "prescription.administer", dose)
		c.Settle()
		want := [2]string{"!青霉素", "青霉素"}
		if void {
			c.void(note, "patient")
			want = [2]string{"青霉素", "!青霉素"}
			shows(t, c.doctorsTasks(), "有记录没有处理成功")
			shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note))), "请手工处理")
		} else {
			c.move(note, "holder=patient")
			shows(t, c.doctorsTasks()+c.inUseBy("p2"), "给药中疑似过敏", "!有记录没有处理成功", "!penicillin")
		}
		shows(t, c.checkedFacts("p1"), want[0])
		shows(t, c.checkedFacts("p2"), want[1])
	}
}

// openRecall is the page of the station's one open list of patients with a stopped batch.
func (c *clinic) openRecall() (task care.ID, path string) {
	c.t.Helper()
	var open []care.Found[care.Task]
	c.station.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: "batch-recall", For: []care.Role{care.Doctor}}.List(r, "")
		return err
	})
	if len(open) != 1 {
		c.t.Fatalf("%d lists are open", len(open))
	}
	return open[0].Ref.ID, open[0].Value.Path
}

func (c *clinic) stopAtorvastatin() {
	c.t.Helper()
	_, err := c.submit("prescription.stop-batch", "place=v01&medicine=atorvastatin&batch=B1&why=厂家召回")
	c.must(err)
	c.Settle()
}

func TestARecallFindsTheRightPatient(t *testing.T) {
	c := moveClinic(t)
	c.move(c.paidVisit(line(1, atorvastatin, 20, 14)), "holder=patient")
	c.stopAtorvastatin()
	_, path := c.openRecall()
	shows(t, c.get(care.Desk, doctor, path), "李样例", "!王样例")
}

func TestAMoveReopensARecallThatAskedTheWrongPatient(t *testing.T) {
	c := moveClinic(t)
	note := c.paidVisit(line(1, atorvastatin, 20, 14))
	c.stopAtorvastatin()
	task, _ := c.openRecall()
	var handouts []care.ID
	c.station.Look(func(r protocol.Reader) (err error) {
		handouts, err = care.IDs(r, medicationdispense.HandoutsByPerson.Where("p1"))
		return err
	})
	_, err := c.submit("prescription.record-recall", fmt.Sprintf("task=%s&handout=%s&outcome=none-left", task, handouts[0]))
	c.must(err)
	c.Settle()
	c.move(note, "holder=patient")
	_, path := c.openRecall()
	shows(t, c.get(care.Desk, doctor, path), "李样例", "!王样例")
}

func TestASupervisorsVoidAsksTheDoctorAboutEntriesBesideTheNote(t *testing.T) {
	for _, s := range []struct {
		reason  string
		allergy bool
		want    string
	}{
		{"wrong-patient", true, "另录的内容"},
		{"wrong-patient", false, "!另录的内容"},
		{"duplicate", true, "!另录的内容"},
	} {
		c := moveClinic(t)
		note := c.review(onWrongChart).Note
		if s.allergy {
			_, err := c.submit("record.state-allergy", "person=p1&allergen=磺胺")
			c.must(err)
		}
		c.station.Restore()
		c.Settle()
		c.County().Do(inspector, correction.Withdraw, map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": s.reason})
		shows(t, c.doctorsTasks(), s.want)
	}
}
