package visit_test

import (
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
)

// recordNumber is the 病历号 on the printed note.
func (c *clinic) recordNumber(note care.ID) string {
	c.t.Helper()
	number := regexp.MustCompile(`\d{6}-\d{3}-\d{3}`).FindString(c.shown("/record/print/" + string(note)))
	if number == "" {
		c.t.Fatal("the note has no record number")
	}
	return number
}

func patientsFound(at *caretest.Site, who care.Actor, typed string) string {
	return fmt.Sprint(caretest.Show[identity.Found](at, who, "identity.find", identity.Search{Q: typed}).Table.Rows)
}

func TestARecordNumberFindsThePatientForThoseWhoMayReadTheNote(t *testing.T) {
	if got := care.PaperNumber("v01.1.1.1-0"); got != "2925-0019" {
		t.Errorf("got %s: numbers that are already on paper no longer match", got)
	}
	c := newClinic(t)
	note := c.saved("diagnosis=腰痛")
	number := c.recordNumber(note)
	c.Advance(40 * day)
	c.Settle()
	for _, dash := range []string{"-", "", " ", "－"} {
		shows(t, patientsFound(c.station, doctor, strings.ReplaceAll(number, "-", dash)), "王样例")
	}
	shows(t, c.shown("/visit/register?number="+number), "腰痛", "1 份病历")
	shows(t, c.shown("/visit/register?q=nobody&number="+number), "!1 份病历")
	shows(t, patientsFound(c.County(), doctor, number), "王样例")
	for _, role := range []care.Role{care.CountyDoctor, care.Scheduler} {
		shows(t, patientsFound(c.County(), caretest.Staff("stranger", role), number), "!王样例")
	}
	shows(t, patientsFound(c.station, doctor, "309999"+number[6:]), "!王样例")
	c.withdraw(note)
	shows(t, patientsFound(c.station, doctor, number), "!王样例")
}

// sharedNumber gives two patients a visit with the same 病历号.
func (c *clinic) sharedNumber() string {
	seen := map[string]care.ID{}
	for i := 0; ; i++ {
		id := care.ID(fmt.Sprint("note", i))
		digits := care.PaperNumber(id)[:7]
		if seen[digits] == "" {
			seen[digits] = id
			continue
		}
		for note, person := range map[care.ID]care.ID{id: "p1", seen[digits]: c.pupil()} {
			c.station.Seed(chart.VisitNoteKind.Ref(note), person, &chart.Note{Person: person, Site: "v01", By: doctor.ID, At: c.Now()})
		}
		return c.recordNumber(id)
	}
}

func TestASharedRecordNumberListsBothPatients(t *testing.T) {
	c := newClinic(t)
	number := c.sharedNumber()
	shows(t, patientsFound(c.station, doctor, number), "王样例", "陈小测")
	shows(t, c.shown("/visit/register?number="+number), "王样例", "陈小测")
	shows(t, string(caretest.Show[care.File](c.station, doctor, "visit.patients", map[string]any{"q": number}).Data), "doubtful")
}

func TestPapersMarkAChildAndAnEmergency(t *testing.T) {
	c := treatmentClinic(t)
	child := c.pupil()
	childs := c.saved("person=" + string(child))
	shows(t, c.shown("/record/print/"+string(childs)), "门诊病历 · 儿科", "!急诊")
	c.station.Look(func(r protocol.Reader) error {
		for note, want := range map[care.ID]string{childs: "【儿科】", "": "!儿科"} {
			header, err := parts.ReadPaperHeader(r, child, note, c.Now().AddDate(15, 0, 0))
			c.must(err)
			shows(t, header.Title("处方笺"), want)
		}
		return nil
	})

	note := c.saved(line(1, "苯磺酸氨氯地平片", 5, 3) + "&rx.urgent=true")
	in := map[string]any{"prescription": c.visitPage(note).Orders.Records()[0].ID}
	c.signVisit(note)
	c.pharmacistApproves(note)
	shows(t, c.shown("/record/print/"+string(note)), "门诊病历 · 急诊", "!儿科")
	shows(t, caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, in).Title, "处方笺【急诊】")
}

func TestTheCloseDropsADebtThatAColleagueCollects(t *testing.T) {
	c := treatmentClinic(t)
	other := c.addColleague()
	note := c.saved(line(1, "苯磺酸氨氯地平片", 5, 7))
	c.signVisit(note)
	c.pharmacistApproves(note)
	_, err := c.submit("prescription.checkout", "note="+string(note)+"&paid=account")
	c.must(err)
	till := func(who care.Actor) payment.TillPage {
		return caretest.Show[payment.TillPage](c.station, who, "payment.till", nil)
	}
	total := till(doctor).Payers.Owed
	collect := func(due care.Fen, seller, collector billing.Balance) {
		t.Helper()
		c.station.Do(other, "payment.tender", payment.TenderInput{Order: "bill." + note, Shown: due, Paid: "cash", Amount: "1"})
		c.Settle()
		if a, b := till(doctor).Payers, till(other).Payers; a != seller || b != collector {
			t.Errorf("the seller has %+v, and the collector %+v", a, b)
		}
	}
	collect(total, billing.Balance{Charged: total, Owed: total - 100, Colleague: 100}, billing.Balance{Cash: 100, Colleague: -100})
	collect(total-100, billing.Balance{Charged: total, Owed: total - 200, Colleague: 200}, billing.Balance{Cash: 200, Colleague: -200})
	shows(t, c.shown("/payment/till"), "同事间代收代退", "!等调整")
	c.station.Do(doctor, "payment.close-till", payment.Count{Entries: till(doctor).Count, Counted: "0"})
	collect(total-200, billing.Balance{}, billing.Balance{Cash: 300, Colleague: -200, Owed: -100})
}

func TestInfusionPapersPrintOfflineInBrowser(t *testing.T) {
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("pdftotext is not installed (poppler-utils)")
	}
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: treatmentClinic(t)}
	d.station.Cut()
	note := d.diagnose("p1", "急性扁桃体炎", "J03.9")
	id := d.signedInfusion(note)
	d.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{
		Prescription: id, Medicine: "penicillin", Result: chart.SkinNegative,
	})
	d.station.Do(doctor, "prescription.hand-out-offline", d.station.AtCounter(doctor, beforeReview(id, "8", "4")))
	d.sitAt(d.clinic, care.Desk, doctor)
	d.open("/prescription/treatment/" + string(id))
	shows(t, d.pdf("/labels"), "共 2 张", "王样例", d.recordNumber(note), "0.96 g", "50 滴", "皮试阴性", "!补打")
	d.follow(`[action="/do/prescription.administer"] button`)
	shows(t, d.pdf("/infusion"), "Pages: 1 ", "输液单", "王样例", "过敏史", "已给药", "执行签名")
	d.inspectBoth("infusion-papers")

	d.open("/referral/list")
	d.set("[name=number]", "12")
	d.follow(`main [action="/seek"] button`)
	d.untilText("main", "8 位数字")
	d.inspectBoth("referral-number")
}
