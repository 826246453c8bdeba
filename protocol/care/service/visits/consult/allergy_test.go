package consult_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestAnAllergyInAMessageReachesTheWarningAndTheNote(t *testing.T) {
	for reply, want := range map[string]string{
		"没有胸闷，青霉素过敏": "青霉素类",
		"有，青霉素。":     "青霉素类",
		"没有，在吃氨氯地平":  "",
		"青霉素不过敏":     "",
	} {
		t.Run(reply, func(t *testing.T) {
			f := setUp(t)
			f.certify(doctor)
			id := f.active()
			f.do(f.county, doctor, "consult.send", form{"case": id, "text": "有没有胸闷？药物过敏吗？"})
			note := f.offeredNote(id, form{"allergies": "无", "plan": "多喝水"})
			f.do(f.station, patient, "consult.send", form{"case": id, "text": reply})
			if got := f.page(f.county, doctor, id).UnchartedAllergy; got != want {
				t.Errorf("the warning is %q, want %q", got, want)
			}
			if want != "" {
				if note := f.offeredNote(id, form{"plan": "多喝水"}); note["allergies"] != want {
					t.Errorf("the note proposes %q, want %q", note["allergies"], want)
				}
			}
			f.do(f.county, doctor, "consult.close", note) // its form is older than the reply
			f.expectAllergies(f.station, patient.ID, want)
		})
	}
}

func TestAReplyReachesTheUneditedSectionsOfAnOpenNoteInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	f.certify(doctor)
	id := f.active()
	portal := f.serve(browser, f.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(id))
	portal.fill("illness", "医生改写的病史")
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "没有胸闷，青霉素过敏"})
	portal.until("document.getElementById('f-allergies').value === '青霉素类'")
	if got := portal.run("return document.getElementById('f-illness').value"); got != "医生改写的病史" {
		t.Errorf("the edited section is now %q", got)
	}
}

// An answer is charted, also a late one while the card is open. Anything less sure is only put to the doctor.
func TestATypedQuestionLosesNoAnswer(t *testing.T) {
	const penicillin, cephalosporin = "青霉素类", "头孢菌素类"
	for talk, want := range map[string]struct{ charted, asked string }{ // ">" marks the doctor's messages
		">有没有药物过敏 青霉素":         {penicillin, penicillin},
		">以前打针过敏过没 好像是青霉素":     {penicillin, penicillin},
		">有无过敏史。 青霉素，吃了起疹子":    {penicillin, penicillin},
		">药物过敏吗？ 家里人说是青霉素":     {penicillin, penicillin},
		">有没有药物过敏 有 头孢":        {cephalosporin, cephalosporin},
		">您对什么药或食物过敏吗？ 海鲜":     {"海鲜", "海鲜"},
		">药物过敏吗？ 有 >什么药？ 头孢":   {cephalosporin, cephalosporin},
		">药物过敏吗？发烧吗？ 不烧 头孢":    {"", cephalosporin},
		">有没有药物过敏 没有 头孢":       {cephalosporin, cephalosporin},
		">有没有药物过敏 我想想 不能打青霉素":  {penicillin, penicillin},
		">有没有过敏。上次打的什么针？ 青霉素":  {"", penicillin},
		">有没有药物过敏 能不能打青霉素":     {"", penicillin},
		"我妈青霉素过敏":              {"", penicillin},
		"我妈说我青霉素过敏":            {penicillin, penicillin},
		">有没有药物过敏 青霉素没事":       {},
		">有没有药物过敏 好的":          {},
		">有没有药物过敏 没有，就是头晕":     {},
		">有过敏吗 没有 >烧吗 不烧 头孢":   {cephalosporin, cephalosporin},
		">有过敏吗 没有 >吃过啥药 头孢":    {"", cephalosporin},
		">有过敏吗 没有 >建议头孢 头孢贵不贵": {"", cephalosporin},
		">有过敏吗 没有 >晚饭是啥 海鲜":    {},
		">有没有咳痰 有 头孢":          {},
	} {
		t.Run(talk, func(t *testing.T) {
			f := setUp(t)
			id := f.talk(talk)
			f.expectAllergies(f.station, patient.ID, want.charted)
			if got := f.prompted(id); got != want.asked {
				t.Errorf("the doctor is asked about %q, want %q", got, want.asked)
			}
		})
	}
}

func TestTheCardsAnswerWarnsAtOnceOffline(t *testing.T) {
	for want, answer := range map[string]form{
		"磺胺":             {"answer": "none"},
		"青霉素（休克）；磺胺":     {"allergens": []string{"青霉素"}, "reactions": []string{"休克"}},
		"头孢；榴莲；磺胺":       {"allergens": []string{"头孢"}, "text": "榴莲", "answer": "none"},
		"某种药物或食物（皮疹）；磺胺": {"text": "记不清", "reactions": []string{"皮疹"}},
	} {
		t.Run(want, func(t *testing.T) {
			f := setUp(t)
			f.do(f.station, villageDoctor, "record.state-allergy", form{"person": patient.ID, "allergen": "磺胺"})
			f.Advance(time.Minute)
			id := f.active()
			f.do(f.county, doctor, "consult.ask-allergies", form{"case": id})
			f.station.Cut()
			f.station.Refused("allergen-missing", patient, "consult.answer-allergies", form{"case": id})
			f.station.Refused("choice-unknown", patient, "consult.answer-allergies", form{"case": id, "allergens": []string{"x"}})
			before := f.page(f.station, patient, id).AllergyAsked
			answer["case"] = id
			f.station.Do(patient, "consult.answer-allergies", answer)
			if p := f.page(f.station, patient, id); !before || p.AllergyAsked || p.State != consultation.Active {
				t.Errorf("asked before: %t, after: %t; the case is %s", before, p.AllergyAsked, p.State)
			}
			f.expectAllergies(f.station, patient.ID, want)
		})
	}
}

func TestARequestsAllergyIsChartedOnlyForItsPatient(t *testing.T) {
	for name, c := range map[string]struct{ text, who, want string }{
		"own":                    {"咳嗽三天", "", "青霉素"},
		"own emergency":          {"胸痛，喘不上气", "", "青霉素"},
		"refiled":                {"咳嗽三天", screening.ChoiceRefiled, ""},
		"unregistered":           {"咳嗽三天", "other adult", ""},
		"a child's, unanswered":  {"孩子咳嗽三天", "", ""},
		"a relative's emergency": {"我爸胸痛，喘不上气", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.station.Do(patient, "consult.ask", request(form{"text": c.text, "allergies": "青霉素"}))
			for _, choice := range strings.Fields(c.who) {
				f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "yes", "choice": choice})
			}
			if name == "own" {
				f.station.Do(patient, "consult.cancel", form{"case": asked.About.ID})
			}
			f.Settle()
			f.expectAllergies(f.county, patient.ID, c.want)
		})
	}
}

func TestAPresentDangerOnTheCardStopsTheCase(t *testing.T) {
	f := setUp(t)
	id := f.active()
	f.do(f.station, patient, "consult.answer-allergies", form{"case": id, "text": "头孢，现在喘不上气"})
	f.expect(id, consultation.Closed, consultation.RedFlag)
}

func TestAWithdrawnCaseLeavesItsAllergyToTheReview(t *testing.T) {
	f := setUp(t)
	id := f.ask(form{"allergies": "青霉素"})
	f.do(f.county, supervisor, "correction.withdraw", form{"kind": consultation.KindCase, "id": id, "reason": "wrong-patient"})
	f.expectTexts(f.summary().Allergies, "青霉素", "allergy-review", "!consult-entry")
}

func TestADelegateAnswersForThePatient(t *testing.T) {
	f := setUp(t)
	father := f.register("father", "1930-01-01")
	delegate := f.station.MayActFor(patient.ID, father.ID)
	id := f.do(f.station, delegate, "consult.ask", request(form{"person": father.ID, "text": "我爸咳嗽三天"}))
	f.do(f.station, delegate, "consult.answer-allergies", form{"case": id, "allergens": []string{"头孢"}})
	f.expectAllergies(f.county, father.ID, "头孢")
	f.expectAllergies(f.county, patient.ID, "")
}

func TestARefutedReportDoesNotReturnWithTheNote(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.accept(f.pay(f.ask(form{"text": "咳嗽三天，青霉素过敏", "allergies": "磺胺"})))
	for _, prompt := range f.page(f.county, doctor, id).Prompts {
		f.tap(f.county, doctor, prompt.Answers[1])
	}
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "多喝水"}))
	f.expectAllergies(f.station, patient.ID, "")
}

func TestANoteThatDeniesAReportByNameSettlesIt(t *testing.T) {
	for history, want := range map[string]string{"无": "青霉素", "否认青霉素过敏": "", "磺胺；否认青霉素类过敏": "磺胺"} {
		f := setUp(t)
		note := conclusion(f.accept(f.pay(f.ask(form{"allergies": "青霉素"}))))
		note["allergies"] = history
		f.do(f.county, doctor, "consult.close", note)
		f.expectAllergies(f.station, patient.ID, want)
	}
}

func TestAllergyCardInBrowser(t *testing.T) {
	for _, channel := range []care.Channel{care.Kiosk, care.Phone} {
		t.Run(string(channel), func(t *testing.T) {
			f, browser := setUpBrowser(t)
			f.certify(doctor)
			f.noted(patient.ID, form{"diagnosis": "高血压", "past": "2型糖尿病10年"})
			path, at := "/consult/case/"+string(f.accept(f.pay(f.ask(form{"text": "A cough"})))), f.station
			if channel == care.Phone {
				at = f.county
			}
			resident, portal := f.serve(browser, at, channel, patient), f.serve(browser, f.county, care.Portal, doctor)
			resident.open(path)
			portal.open(path)
			portal.follow("问过敏史")
			resident.says("有没有过敏")
			resident.expectInView("#allergy-card")
			resident.judge("allergy-card")
			f.station.Cut()
			resident.follow("有过敏")
			resident.judge("allergy-form")
			resident.follow("告诉医生")
			resident.says("请选一样")
			resident.run("for (const v of ['青霉素', '皮疹']) document.querySelector(`input[value=${v}]`).click()")
			resident.follow("告诉医生")
			resident.says("青霉素（皮疹）")
			resident.open("/record")
			resident.says("可能过敏")
			resident.inspect("allergy-own-" + string(channel))
			f.station.Restore()
			portal.until("document.querySelector('.patient-bar').innerText.includes('青霉素')")
			portal.open(path)
			portal.inspect("allergy-prompt")
			portal.follow("是，确认过敏")
			portal.until("!document.querySelector('[data-prompt]') && document.querySelector('.patient-bar').innerText.includes('青霉素')")
		})
	}
}

func TestAnAllergyInAStoppedCaseReachesTheWarningAndTheReferral(t *testing.T) {
	for charted, want := range map[string]string{"无": "庆大霉素", "磺胺": "庆大霉素；磺胺"} {
		f := setUp(t)
		f.certify(doctor)
		f.do(f.county, doctor, "consult.close", f.offeredNote(f.active(), form{"allergies": charted, "plan": "多喝水"}))
		id := f.active()
		f.do(f.county, doctor, "consult.send", form{"case": id, "text": "有没有药物过敏"})
		asked := f.station.Do(patient, "consult.send", form{"case": id, "text": "庆大霉素，打了喘不上气"}).Asks
		f.do(f.station, patient, "triage.confirm", form{"id": asked, "question": "now:RF03", "value": "yes"})
		if p := f.page(f.county, doctor, id); p.Outcome != consultation.RedFlag || p.UnchartedAllergy != "庆大霉素" {
			t.Errorf("the outcome is %q and the warning %q", p.Outcome, p.UnchartedAllergy)
		}
		proposed := map[string]string{}
		for _, field := range caretest.Show[referral.FormPage](f.county, doctor, "referral.form", form{"person": patient.ID, "case": id}).Fields {
			proposed[field.Name] = field.Value
		}
		allergies := strings.Split(proposed["allergies"], "；")
		slices.Sort(allergies) // statements of the same instant are ordered by ID
		if strings.Join(allergies, "；") != want {
			t.Errorf("the referral proposes %q, want %q", proposed["allergies"], want)
		}
	}
}

// talk plays messages that are separated by spaces.
func (f *fixture) talk(talk string) care.ID {
	id := f.active()
	for _, message := range strings.Fields(talk) {
		if text, byDoctor := strings.CutPrefix(message, ">"); byDoctor {
			f.do(f.county, doctor, "consult.send", form{"case": id, "text": text})
		} else {
			f.do(f.station, patient, "consult.send", form{"case": id, "text": text})
		}
	}
	return id
}

func (f *fixture) prompted(id care.ID) (subjects string) {
	for _, p := range f.page(f.county, doctor, id).Prompts {
		subjects += p.Subject
	}
	return subjects
}

func (f *fixture) tap(at *caretest.Site, who care.Actor, b screen.Button) {
	f.t.Helper()
	in := form{}
	for _, field := range b.Fields {
		in[field.Name] = field.Value
	}
	delete(in, "next")
	f.do(at, who, protocol.ActionName(strings.TrimPrefix(b.Action, "/do/")), in)
}

// expectAllergies checks what the banner and the prescribing checks read.
func (f *fixture) expectAllergies(at *caretest.Site, person care.ID, want string) {
	f.t.Helper()
	var got []string
	at.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, person, summary.Allergy)
		for _, e := range s.Allergies {
			got = append(got, e.AllergyWords())
		}
		return err
	})
	if strings.Join(got, "；") != want {
		f.t.Errorf("the allergies of %s are %q, want %q", person, got, want)
	}
}

func TestATypedQuestionAboutAllergiesBringsTheCard(t *testing.T) {
	for talk, want := range map[string]bool{">有药物过敏吗？ 青霉素": true, ">有过敏性鼻炎吗？": false, "我青霉素过敏": false} {
		f := setUp(t)
		if got := f.page(f.station, patient, f.talk(talk)).AllergyAsked; got != want {
			t.Errorf("%s: the card shows: %t", talk, got)
		}
	}
}
