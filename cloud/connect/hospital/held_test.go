package hospital

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
)

const anaphylaxis = "IAM|1||^青霉素|SV|过敏性休克|A\r"

func adtFor(name, hour, segments string) string {
	return msh("ADT^A60", "M"+hour, "UNICODE UTF-8") + "EVN||20291102" + hour + "\rPID|1||" + wang + "^^^MPS^NI||" + name + "\r" + segments
}

func oruFor(name, items string) string {
	return msh("ORU^R01", "R1", "UNICODE UTF-8") + "PID|1||" + wang + "^^^MPS^NI||" + name + "\r" +
		"OBR|1||L1|^生化|||20291102080000" + strings.Repeat("|", 15) + "20291102090000||LAB|F" + strings.Repeat("|", 7) + "t01\r" + items
}

const renalFailure = "OBX|1|NM|2823-3^钾||6.9|mmol/L|||||F\rOBX|2|NM|62238-1^eGFR||21|mL/min/1.73m2|||||F\r"

func (v *village) wang() (id care.ID) {
	v.station.Look(func(r protocol.Reader) error { id = r.PersonID("01", wang); return nil })
	return id
}

// facts gives what the station's checks know, and what a resident's page may rest on.
func (v *village) facts() (checked, filed chart.PatientFacts) {
	person := v.wang()
	v.station.Look(func(r protocol.Reader) (err error) {
		if checked, err = chart.FactsOf(r, serviceregistry.Services(), person); err != nil {
			return err
		}
		filed, err = chart.FiledFactsOf(r, serviceregistry.Services(), person)
		return err
	})
	return checked, filed
}

func (v *village) matchTasks() (out []care.Task) {
	v.County().Look(func(r protocol.Reader) error {
		for _, role := range care.Clinicians {
			all, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(role), "open"))
			if err != nil {
				return err
			}
			for _, task := range all {
				if task.Value.Reason == report.TaskMatch {
					out = append(out, task.Value)
				}
			}
		}
		return nil
	})
	return out
}

func TestAllergyUnderAnotherNameIsHeldUntilADoctorDecides(t *testing.T) {
	for _, action := range []protocol.ActionName{"report.attach", "report.return"} {
		v, reported := factVillage(t)
		two := anaphylaxis + "AL1|1||^磺胺\r"
		v.send("AA", adtFor("王样丽", "01", two), adtFor("王样丽", "02", two))
		tasks := v.matchTasks()
		if len(tasks) != 1 || !tasks[0].Now || tasks[0].For != care.Doctor {
			t.Fatalf("the tasks are %+v, want one urgent task for the village doctor", tasks)
		}
		checked, filed := v.facts()
		severe := func(a chart.Allergy) bool { return a.Held && a.Severe != "" }
		if len(checked.Allergies) != 2 || !slices.ContainsFunc(checked.Allergies, severe) || len(filed.Allergies) > 0 {
			t.Errorf("the checks have %+v, and residents' pages %+v", checked.Allergies, filed.Allergies)
		}
		reported("")

		v.station.Cut()
		held := tasks[0].About.ID
		if action == "report.return" {
			v.station.Do(villageDoctor, action, report.Return{Held: held, Reason: "不是本人"})
			if checked, _ := v.facts(); len(checked.Allergies) > 0 {
				t.Errorf("a returned allergy still counts: %+v", checked.Allergies)
			}
			continue
		}
		v.station.Do(villageDoctor, action, report.Attach{Held: held, Person: v.wang()})
		if checked, filed := v.facts(); len(checked.Allergies) != 2 || len(filed.Allergies) != 2 {
			t.Errorf("after filing, the checks have %+v, and the chart %+v", checked.Allergies, filed.Allergies)
		}
		v.station.Restore()
		v.Settle()
		if v.send("AA", adtFor("王样丽", "03", two)); len(v.matchTasks()) > 0 {
			t.Errorf("a repeat of what was filed leaves the tasks %+v", v.matchTasks())
		}
	}
}

func TestHeldMessageEndsNothing(t *testing.T) {
	v, reported := factVillage(t)
	v.send("AA", adtFor("王样例", "01", "AL1|1||^青霉素\r"), mdm())
	v.send("AA", adtFor("王样丽", "02", "IAM|1||^青霉素|||D\r"), mdm("T02", "T11", "王样例", "王样丽"))
	reported("青霉素; 高血压")
	if tasks := v.matchTasks(); len(tasks) != 2 || tasks[0].Now || tasks[1].Now {
		t.Errorf("the tasks are %+v, want two that are not urgent", tasks)
	}
}

func TestHeldDocumentKeepsItsProtectionAndItsUrgency(t *testing.T) {
	v, _ := factVillage(t)
	v.send("AA", mdm("王样例", "王样丽", "低盐", "血钾 6.9 mmol/L。出院诊断：艾滋病"))
	tasks := v.matchTasks()
	if len(tasks) != 1 || !tasks[0].Now {
		t.Fatalf("the tasks are %+v, want an urgent one", tasks)
	}
	checked, _ := v.facts()
	if len(checked.Problems) == 0 || slices.ContainsFunc(checked.Problems, func(p chart.Problem) bool { return !p.Source.Protected }) {
		t.Errorf("the checks have %+v, want protected problems", checked.Problems)
	}
	page := caretest.Show[report.MatchPage](v.station, villageDoctor, "report.matching", map[string]care.ID{"held": tasks[0].About.ID})
	if len(page.Facts)+len(page.Alerts) > 0 {
		t.Errorf("the page shows %v %v", page.Facts, page.Alerts)
	}
}

func TestHeldResultWarnsButStandsInForNone(t *testing.T) {
	v, reported := factVillage(t)
	v.send("AA", oruFor("王样丽", renalFailure))
	checked, filed := v.facts()
	if samples := checked.Summary.Samples("potassium"); len(samples) != 1 || samples[0].Sample.Value != 6.9 {
		t.Errorf("the checks have the samples %+v", samples)
	}
	if checked.Potassium.Known() || checked.EGFR.Known() || len(filed.Summary.ProposedResults) > 0 {
		t.Error("a held result passes for a filed one")
	}
	reported("")
}

func TestAcknowledgementNamesWhatWasNotFiled(t *testing.T) {
	v, reported := factVillage(t)
	for _, c := range []struct{ message, code, words string }{
		{strings.Replace(adtFor("张试用", "01", anaphylaxis), wang, zhang, 1), "AE", "过敏没有保存"},
		{strings.Replace(adtFor("张试用", "04", "AL1|1||NKDA\r"), wang, zhang, 1), "AA", string(notRegistered)},
		{strings.Replace(adtFor("张试用", "05", "DG1|1||^胃炎|||F\r"), wang, zhang, 1), "AA", string(notRegistered)},
		{strings.Replace(adtFor("王样例", "02", anaphylaxis), wang+"^^^MPS^NI", "77^^^HIS^MR", 1), "AE", "过敏没有保存"},
		{adtFor("王样例", "03", renalFailure), "AA", "OBX"},
		{mdm("|DS|", "|C0002|") + "ORC|DC\rRXE||^华法林\r", "AA", "RXE"},
		{mdm("D1", "D2", "M1", "M2") + "OBX|2|ED|^原件||^AP^PDF^Base64^JVBERi0=\r", "AE", "附件没有保存"},
	} {
		msa := v.inbox.hear(t.Context(), []byte(c.message))[0].First("MSA")
		if msa.Text(1) != c.code || !strings.Contains(msa.Text(3), c.words) {
			t.Errorf("answered %s %q, want %s %q", msa.Text(1), msa.Text(3), c.code, c.words)
		}
	}
	v.Settle()
	reported("高血压")
}

func TestAllergyOfNobodyIsRefusedWithoutATask(t *testing.T) {
	v, _ := factVillage(t)
	v.send("AE", strings.Replace(adtFor("张试用", "01", anaphylaxis), wang, zhang, 1))
	v.send("AE", strings.Replace(adtFor("王样例", "02", anaphylaxis), wang+"^^^MPS^NI", "77^^^HIS^MR", 1))
	v.County().Look(func(r protocol.Reader) error {
		for _, role := range care.Staff {
			open, err := care.All(r, care.TaskKind, care.TasksByFor.Where(string(role), "open"))
			if err != nil {
				return err
			}
			if len(open) > 0 {
				t.Errorf("the %s has %+v", role, open[0].Value)
			}
		}
		return nil
	})
}

func TestAllergyInAReportBelongsToThePatientBeforeIt(t *testing.T) {
	v, reported := factVillage(t)
	const clear = "OBX|1|ST|^外观||清||||||F\r"
	_, stranger, _ := strings.Cut(oruFor("张试用", "AL1|1||^磺胺\r"+clear), "\r")
	v.send("AE", oruFor("王样例", "AL1|1||^青霉素\r"+clear)+strings.NewReplacer(wang, zhang, "|L1|", "|L2|").Replace(stranger))
	reported("青霉素")
}

func TestHeldItemsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	v, _ := factVillage(t)
	v.send("AA", adtFor("王样丽", "01", anaphylaxis))
	held := v.matchTasks()[0].Path
	v.send("AA", oruFor("王样丽", renalFailure))
	v.station.Cut()
	services := serviceregistry.Services()
	serve := func(name string) string {
		at := slices.IndexFunc(services, func(s care.Service) bool { return s.Name == name })
		return v.serveService(services[at], care.Desk, villageDoctor)
	}
	records, reports := serve("record"), serve("report") // before the browser, whose open stream their Close would wait for
	tab := webtest.Browser(t, 1366, 900)
	for name, c := range map[string]struct{ url, text string }{
		"summary": {records + "/record/summary/" + string(v.wang()), "青霉素|6.9|eGFR 21"},
		"held":    {reports + held, "青霉素|王样丽|王样例"},
	} {
		for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
			webtest.Open(t, tab, fmt.Sprint(c.url, "?lang=", lang))
			v.reads(webtest.Eval[string](t, tab, "document.body.innerText"), c.text+"|!排除过敏")
			webtest.Clean(t, tab)
			if dir := os.Getenv("SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("%s-%s.png", name, lang)))
			}
		}
	}
}
