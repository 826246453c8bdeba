package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/report"
)

func (c *clinic) refusesVoid(kind string, id care.ID) {
	c.t.Helper()
	_, err := c.submit(correction.Withdraw, "reason=wrong-patient&kind="+kind+"&id="+string(id))
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "urgent-open" || no.Next == "" {
		c.t.Errorf("void of the %s: %v", kind, err)
	}
}

func TestACriticalResultIsHandledOrMovedBeforeItsVisitIsVoided(t *testing.T) {
	for _, moves := range []bool{false, true} {
		c := orderClinic(t).addLaboratory()
		c.registerRightPatient()
		id, r := c.enterResult(labNurse, "item.potassium.value=7.1"+c.orderNamed("电解质"), "")
		c.refusesVoid("visit-note", r.Note)
		c.openResultTasks(id, "critical@v01")
		if no := c.movePage(r.Note, "p2").Obstacle; no != nil {
			t.Errorf("the move page says %v", no)
		}
		if moves {
			c.move(r.Note, "")
			shows(t, c.doctorsTasks(), "报告带危急值")
			continue
		}
		c.station.Do(doctor, "report.handle", report.Handle{Report: id, Version: 1, Note: "已找到", Outcome: care.CallBackOutcomes[2]})
		c.void(r.Note, "")
		shows(t, c.doctorsTasks(), "!报告带危急值")
	}
}

func TestCriticalValuesFromPaperOrProseAreNotVoidedUnhandled(t *testing.T) {
	c := moveClinic(t)
	id, err := c.fromPaper("potassium.value=7.1")
	c.must(err)
	c.refusesVoid("report", id)

	c = moveClinic(t)
	note := c.review("results=血钾 6.9&allergies=无").Note
	c.refusesVoid("visit-note", note)
	if no := c.movePage(note, "p2").Obstacle; no != nil {
		t.Errorf("the move page says %v", no)
	}
}

func TestANoteProposesEveryCriticalValue(t *testing.T) {
	for _, results := range []string{"血钠 119 mmol/L，血红蛋白 45 g/L", "INR 7.5", "血糖 2.1", "空腹血糖 2.1mmol/L，血钾 4.0"} {
		t.Run(results, func(t *testing.T) {
			c := moveClinic(t)
			p := c.review("results=" + results)
			shows(t, c.doctorsTasks(), "note-critical")
			if len(p.Prompts) != 1 {
				t.Fatalf("the questions are %+v", p.Prompts)
			}
			c.tapAnswer(p.Prompts[0].Answers[0])
			if again := c.review("results=" + results).Prompts; len(again) > 0 {
				t.Errorf("a quoted value is asked about: %+v", again)
			}
			shows(t, c.doctorsTasks(), "!note-critical", "报告带危急值")
		})
	}
}

func TestOrdinaryValuesOfOtherAnalytesAskNothing(t *testing.T) {
	c := moveClinic(t)
	p := c.review("results=血钠 131，血红蛋白 98 g/L，INR 2.5，血糖 12.3，糖化血红蛋白 11。尿常规：白细胞 45")
	if len(p.Prompts) > 0 {
		t.Errorf("the questions are %+v", p.Prompts)
	}
	c.review("vitals.sugar=2.1")
	shows(t, c.doctorsTasks(), "!note-critical", "测量值达到危急范围")
}

func TestACriticalValueInANoteReachesTheChecksUntilItIsDismissed(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	thiazide := "&allergies=无" + oneDaily("氢氯噻嗪片", "25")
	shows(t, c.previewed("results=血钠 119"+thiazide), "低钠血症", "NeedsReason:true")
	p := c.review("results=血钠 119")
	shows(t, serious(c.sheet(thiazide)), "低钠血症")
	saysOnce(t, c.shown("/record/summary/p1"), "过低，危急")
	c.tapAnswer(p.Prompts[0].Answers[2])
	shows(t, serious(c.sheet(thiazide)), "!低钠血症")
}

func TestACriticalVitalSignInProseIsQuotedAndStopsNothing(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	metoprolol := "&allergies=无" + oneDaily("琥珀酸美托洛尔缓释片", "47.5")
	for _, findings := range []string{"心率40次/分", "脉搏 40 次/分", "P 40次/分", "HR 40", "BP 76/44mmHg"} {
		shows(t, c.previewed("findings=神清。"+findings+metoprolol), findings, "NeedsReason:false")
	}
	for _, findings := range []string{"T 36.5℃ P 72次/分 R 18次/分 BP 130/80mmHg", "高血压 30 余年", "心率不齐 30 余年"} {
		shows(t, c.previewed("findings="+findings+metoprolol), "!心动过缓", "!低血压")
	}
	shows(t, c.visitText(c.note("findings=HR 40"+metoprolol)), "病历里写着“HR 40”")
}

func TestACriticalResultThatCrossesAVoidIsHeldWithAnUrgentTask(t *testing.T) {
	for value, want := range map[string]string{"7.1": "危急值", "4.1": "!危急值"} {
		c := orderClinic(t).addLaboratory()
		order := c.orderNamed("电解质")
		c.station.Restore()
		c.Settle()
		c.station.Cut()
		_, r := c.enterResult(labNurse, "item.potassium.value="+value+order, "")
		void := map[string]any{"kind": "visit-note", "id": r.Note, "reason": "wrong-patient"}
		c.County().Do(supervisor, correction.Withdraw, void)
		c.station.Restore()
		c.Settle()
		shows(t, c.doctorsTasks(), want)
	}
}

func TestACriticalResultThatCrossesAMoveIsHeldWithAnUrgentTask(t *testing.T) {
	for _, crosses := range []bool{true, false} {
		c := orderClinic(t).addLaboratory()
		c.registerRightPatient()
		order := c.orderNamed("电解质")
		c.station.Restore()
		c.Settle()
		c.station.Cut()
		_, r := c.enterResult(labNurse, "item.potassium.value=7.1"+order, "")
		if !crosses {
			c.station.Restore()
			c.Settle()
		}
		c.County().Do(inspector, correction.Withdraw, map[string]any{"kind": "visit-note", "id": r.Note, "to": "p2"})
		c.station.Restore()
		c.Settle()
		saysOnce(t, c.doctorsTasks(), "危急值")
	}
}

func TestAPaperResultThatCrossesAMoveIsHeld(t *testing.T) {
	for _, c := range []struct {
		name, potassium string
		withdrawal      map[string]any
		held            bool
	}{
		{"critical", "6.8", map[string]any{"to": "p2"}, true},
		{"ordinary", "4.1", map[string]any{"to": "p2"}, true},
		{"wrong patient", "6.8", map[string]any{"reason": "wrong-patient"}, true},
		{"duplicate note", "6.8", map[string]any{"reason": "duplicate"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			clinic := moveClinic(t)
			c.withdrawal["kind"], c.withdrawal["id"] = "visit-note", clinic.review("allergies=无").Note
			clinic.station.Restore()
			clinic.Settle()
			clinic.station.Cut()
			id, err := clinic.fromPaper("potassium.value=" + c.potassium)
			clinic.must(err)
			clinic.County().Do(inspector, correction.Withdraw, c.withdrawal)
			clinic.station.Restore()
			clinic.Settle()

			if c.potassium == "6.8" {
				saysOnce(t, clinic.doctorsTasks(), "危急值")
			}
			var withdrawn bool
			var held []care.Found[care.Task]
			clinic.station.Look(func(r protocol.Reader) (err error) {
				withdrawn, err = care.Retracted(r, diagnosticreport.ReportKind.Ref(id))
				clinic.must(err)
				held, err = care.TaskType{Reason: "match", For: []care.Role{care.Doctor}}.List(r, "")
				return err
			})
			if withdrawn != c.held || (len(held) == 1) != c.held {
				t.Fatalf("withdrawn: %t, tasks to match it: %+v", withdrawn, held)
			}
			if c.held {
				clinic.station.Do(doctor, "report.attach", map[string]any{"held": held[0].Value.About.ID, "person": "p2"})
				shows(t, clinic.shown("/record/summary/p2"), c.potassium)
			}
		})
	}
}
