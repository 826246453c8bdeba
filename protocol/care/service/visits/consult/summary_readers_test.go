package consult_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/serviceregistry"
)

func (f *fixture) noted(person care.ID, changes form) {
	f.t.Helper()
	in := form{"person": person, "complaint": "复诊", "illness": "同前", "allergies": "无", "findings": "神清", "plan": "随诊"}
	maps.Copy(in, changes)
	f.do(f.station, villageDoctor, "record.write", in)
	f.Advance(time.Minute)
}

func (f *fixture) summary() (s summary.Summary) {
	f.station.Look(func(r protocol.Reader) (err error) {
		s, err = chart.SummaryOf(r, patient.ID)
		return err
	})
	return s
}

// expectTexts looks for texts in a value's JSON. One that begins with "!" must be absent.
func (f *fixture) expectTexts(v any, texts ...string) {
	f.t.Helper()
	raw, err := json.Marshal(v)
	f.must(err)
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(string(raw), text) == absent {
			f.t.Errorf("want %q absent: %t, in %s", text, absent, raw)
		}
	}
}

func (f *fixture) view(who care.Actor, name protocol.ActionName, in any) any {
	f.t.Helper()
	return caretest.Show[any](f.station, who, name, in)
}

func TestReadersFollowTheProblemList(t *testing.T) {
	f := setUp(t)
	f.noted(patient.ID, form{"diagnosis": "原发性高血压；2型糖尿病", "code": "I10,E11.9", "past": "痛风3年"})
	f.expectTexts(f.view(patient, "consult.renew-form", form{"doctor": doctor.ID}), "2型糖尿病")
	s := f.summary()
	wrong, _ := s.Find(summary.Condition, "E11.9")
	f.do(f.station, villageDoctor, "record.decide", form{"person": patient.ID, "entry": wrong.Handle(), "status": summary.InError})
	f.expectTexts(f.view(patient, "consult.renew-form", form{"doctor": doctor.ID}), "原发性高血压", "!2型糖尿病")
	f.expectTexts(f.view(patient, "record.mine", nil), `"原发性高血压；痛风3年"`)
	f.expectTexts(f.view(patient, "advice.profile", nil), `高血压","Note":"来自病历`, `!糖尿病","Note":"来自病历`)
	f.county.Look(func(r protocol.Reader) error {
		told, err := care.ToldOf(r, serviceregistry.Services(), patient.ID)
		f.expectTexts(told, "原发性高血压；痛风3年", "!糖尿病", "!E11")
		return err
	})
	f.noted(patient.ID, form{"diagnosis": "上感", "past": "2型糖尿病10年"})
	f.expectTexts(f.view(patient, "advice.profile", nil), `糖尿病","Note":"来自病历`)
}

func TestARegisterReachesTheProblemList(t *testing.T) {
	f := setUp(t)
	in := form{"person": patient.ID, "condition": "diabetes"}
	f.do(f.station, villageDoctor, "followup.enrol", in)
	f.expectTexts(f.summary().Conditions, "E11.9")
	in["endReason"] = "error"
	f.do(f.station, villageDoctor, "followup.end", in)
	f.expectTexts(f.summary().Conditions, "!E11.9")
}

func TestReadersFollowAChangeOfDoseAndAStop(t *testing.T) {
	f := setUp(t)
	f.do(f.station, villageDoctor, "followup.enrol", form{"person": patient.ID, "condition": "hypertension"})
	f.station.Seed(chart.MedicationStatementKind.Ref("t1"), patient.ID, &chart.MedicationStatement{
		Person: patient.ID, Name: "氨氯地平片", Amount: "1 片", Until: "2199-12-31", At: f.Now(),
	})
	id := f.active()
	for i, status := range []summary.Status{summary.Active, summary.Stopped} {
		s := f.summary().Medicines[0].Decide(status, "")
		s.Order.Amount, s.Order.Strength, s.At = "半片", "5mg", f.Now()
		f.station.Seed(protocol.Ref{Kind: care.KindStatement, ID: care.ID(status)}, patient.ID, &s)
		f.Settle()
		want := [][]string{{"氨氯地平片", "5mg", "半片", "!1 片"}, {"!氨氯地平片"}}[i]
		f.expectTexts(f.view(patient, "consult.renew-form", form{"doctor": doctor.ID}), want...)
		f.expectTexts(f.view(villageDoctor, "followup.form", form{"person": patient.ID}), want...)
		inLetter := [][]string{want, {"已停用氨氯地平片", "!半片"}}[i]
		f.expectTexts(f.view(villageDoctor, "referral.form", form{"person": patient.ID}), inLetter...)
		f.expectTexts(f.page(f.county, doctor, id).Record, want...)
	}
}

func TestAMedicineWithoutADoseIsNotTickedForRenewal(t *testing.T) {
	f := setUp(t)
	for id, taking := range map[care.ID]chart.MedicationStatement{"t1": {Name: "氨氯地平片", Amount: "1 片"}, "t2": {Name: "甲氨蝶呤片"}} {
		taking.Person, taking.Until, taking.At = patient.ID, "2199-12-31", f.Now()
		f.station.Seed(chart.MedicationStatementKind.Ref(id), patient.ID, &taking)
	}
	f.expectTexts(f.view(patient, "consult.renew-form", form{"doctor": doctor.ID}),
		`"Name":"氨氯地平片","Amount":"1 片"`, `"LongTerm":true,"Proposed":true`, "甲氨蝶呤片", `"LongTerm":true,"Proposed":false`)
}

func TestAPregnancyInANoteIsAnsweredWithOneTapInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	desk := f.serve(browser, f.station, care.Desk, villageDoctor)
	for id, answer := range map[care.ID][2]string{"yes": {"是，确认妊娠", "妊娠中"}, "no": {"未孕或妊娠已结束", "未孕"}} {
		woman := f.register(id, "1996-01-01")
		f.noted(id, form{"diagnosis": "早孕"})
		f.expectTexts(f.view(woman, "advice.profile", nil), "来自病历")
		desk.open("/identity/person/" + string(id))
		desk.until("document.body.textContent.includes('病历提及，待核实')")
		desk.open("/record/summary/" + string(id))
		desk.inspect("pregnancy-prompt")
		desk.follow(answer[0])
		desk.until("!document.querySelector('[data-prompt]')")
		desk.says(answer[1])
		desk.follow("登记孕产状态")
		desk.says("预产期")
	}
}
