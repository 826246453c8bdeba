package consult_test

import (
	"path"
	"reflect"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
)

func TestAQuestionAboutSomebodyUnregisteredIsCancelled(t *testing.T) {
	f := setUp(t)
	asked := f.station.Do(patient, "consult.ask", request(nil))
	for _, choice := range []string{"other", "child"} {
		f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "yes", "choice": choice})
	}
	for {
		open := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": asked.Asks}).Question
		if open == "" {
			break
		}
		f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": open, "value": "no"})
	}
	p := caretest.Show[consult.CasePage](f.station, patient, "consult.case", form{"case": asked.About.ID})
	if p.Outcome != consultation.Cancelled || p.OtherPatient != asked.Asks {
		t.Errorf("the case is %s, and offers relatives for %q", p.Outcome, p.OtherPatient)
	}
	chrome := screen.Chrome{Patient: &screen.PatientLine{Name: "asker"}}
	if p.Frame(&chrome); chrome.Patient != nil {
		t.Error("the asker is named as the patient")
	}
	mine := caretest.Show[any](f.station, patient, "consult.mine", nil)
	if rows := reflect.ValueOf(mine).FieldByName("Rows").Interface().([]consult.CaseRow); !rows[0].AboutAnother {
		t.Error("the list does not mark it")
	}
}

func TestAQuestionMovesWithoutTheAskersHistory(t *testing.T) {
	f := setUp(t)
	ward := f.register("ward", "1940-01-01")
	forWard := f.station.MayActFor(patient.ID, ward.ID)
	for id, name := range map[care.ID]string{"t1": "氨氯地平", "t2": "二甲双胍"} {
		taking := &chart.MedicationStatement{Person: patient.ID, Name: name, Until: "2099-01-01", At: f.Now()}
		f.station.Seed(protocol.Ref{Kind: chart.KindMedicationStatement, ID: id}, patient.ID, taking)
	}
	asked := f.station.Do(patient, "consult.ask", request(form{"history": "二甲双胍、氨氯地平，他有哮喘", "duration": "三天", "photo": photo}))
	again := caretest.Show[screening.Resubmission](f.station, patient, "triage.resubmission", form{"id": asked.Asks, "patient": ward.ID})
	if in := again.Input.(consult.Ask); in.Text != "咳嗽三天" || in.Duration != "三天" || in.History != "他有哮喘" || in.Photo.Ref != photo.Ref {
		t.Errorf("resubmitted as %+v", in)
	}
	moved := f.do(f.station, forWard, again.Action, again.Input)
	f.do(f.station, patient, "triage.confirm", refiled(asked.Asks))
	if c := f.load(f.county, moved); c.Person != ward.ID || c.State != consultation.Unpaid {
		t.Errorf("the ward's case is %+v", c)
	}
	if c := f.load(f.county, asked.About.ID); c.Outcome != consultation.Cancelled {
		t.Errorf("the asker's case is %+v", c)
	}
}

func refiled(screeningID care.ID) form {
	return form{"id": screeningID, "question": "who", "value": "yes", "choice": screening.ChoiceRefiled}
}

func TestAPaidQuestionAboutSomebodyElseIsRefunded(t *testing.T) {
	for name, end := range map[string]func(f *fixture, screening care.ID){
		"refiled": func(f *fixture, screening care.ID) { f.do(f.station, patient, "triage.confirm", refiled(screening)) },
		"unregistered": func(f *fixture, screening care.ID) {
			for _, choice := range []string{"other", "adult"} {
				f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": "who", "value": "yes", "choice": choice})
			}
			f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": "signs", "value": "no"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.station.Do(patient, "consult.ask", request(nil))
			id := f.pay(asked.About.ID)
			end(f, asked.Asks)
			f.county.Look(func(r protocol.Reader) error {
				v, err := billing.InvoiceOf(r, serviceregistry.Services(), care.OrderID(consultation.CaseKind.Ref(id)))
				if err == nil && (v.Refunding == 0 || v.Paid > 0) {
					t.Errorf("paid %d, refunding %d", v.Paid, v.Refunding)
				}
				return err
			})
		})
	}
}

func TestAnAcceptedQuestionIsNotWithdrawn(t *testing.T) {
	f := setUp(t)
	asked := f.station.Do(patient, "consult.ask", request(nil))
	id := f.accept(f.pay(asked.About.ID))
	f.station.Refused("wrong-type", patient, "triage.confirm", refiled(asked.Asks))
	f.expect(id, consultation.Active, "")
}

// A carer's text need not mention the person who is ill.
func TestEveryChannelAsksWhoIsIllOfATextThatNamesNobody(t *testing.T) {
	for name := range setUp(t).channels() {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.channels()[name](patient, "发烧两天")
			page := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": asked.Asks})
			if page.Question != screening.WhoQuestion {
				t.Errorf("the first question is %q", page.Question)
			}
		})
	}
}

func TestAQuestionAboutSomebodyElseCannotBeAccepted(t *testing.T) {
	f := setUp(t)
	asked := f.station.Do(patient, "consult.ask", request(nil))
	id := f.pay(asked.About.ID)
	f.do(f.station, patient, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "yes", "choice": "other"})
	if f.page(f.county, doctor, id).WhoIsIll.ZH == "" {
		t.Error("the doctor is not warned")
	}
	f.county.Refused("other-patient", verified(doctor), "consult.accept", form{"case": id})
	f.county.Refused("other-patient", doctor, "consult.terminate", form{"case": id, "cause": "unsuitable", "text": "请到医院"})
	f.do(f.county, doctor, "consult.terminate", form{"case": id, "cause": "emergency", "text": "请到医院"})
	f.county.Look(func(r protocol.Reader) error {
		alarms, err := care.All(r, care.AlarmKind, care.AlarmsByPerson.For(patient.ID))
		if len(alarms) != 1 || !strings.Contains(alarms[0].Value.Text, "不是这位就诊人") {
			t.Errorf("the alarms are %+v", alarms)
		}
		return err
	})
}

func TestAnotherPersonsEmergencyLeavesTheAskersConsultationsOpen(t *testing.T) {
	for name, end := range map[string]func(f *fixture, asked care.Answer){
		"ticked": func(f *fixture, asked care.Answer) {
			f.do(f.station, patient, "triage.confirm", form{"id": asked.Asks, "question": "signs", "value": "yes", "choice": "exposure"})
		},
		"found by the doctor": func(f *fixture, asked care.Answer) {
			f.do(f.county, doctor, "consult.terminate", form{"case": asked.About.ID, "cause": "emergency", "text": "请到医院"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.station.Do(patient, "consult.ask", request(nil))
			f.pay(asked.About.ID)
			for _, choice := range []string{"other", "adult"} {
				f.do(f.station, patient, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "yes", "choice": choice})
			}
			end(f, asked)
			if f.openTasks(f.station, asked.About.ID) == 0 {
				t.Error("no alarm rings")
			}
			f.expect(f.ask(form{"text": "膝盖痛了半年"}), consultation.Unpaid, "")
			f.ask(form{"text": "胸痛，喘不上气"})
			f.station.Refused("red-flag", patient, "consult.ask", request(form{"doctor": colleague.ID}))
		})
	}
}

func TestUnansweredAndJoinedAlarmsLockOnlyWhoMayBeIll(t *testing.T) {
	steps := map[string]func(f *fixture){
		"own":        func(f *fixture) { f.leaveDoubt(false) },
		"unanswered": func(f *fixture) { f.leaveDoubt(true) },
		"ticked": func(f *fixture) {
			id := f.askForAnother(colleague, "咳嗽三天")
			f.do(f.station, patient, "triage.confirm", form{"id": id, "question": "signs", "value": "yes", "choice": "exposure"})
		},
	}
	for story, locked := range map[string]bool{
		"unanswered": false, "unanswered ticked": false, "own": true, "own unanswered": true,
	} {
		t.Run(story, func(t *testing.T) {
			f := setUp(t)
			f.county.Seed(care.ItemRef(triage.Item), "", &care.Item{State: care.ItemOnline})
			f.Settle()
			for _, step := range strings.Fields(story) {
				steps[step](f)
			}
			f.station.Look(func(r protocol.Reader) error {
				open, err := care.OpenAlarms(r, patient.ID)
				if len(open) != 1 || open[0].Value.IsDoubt() {
					t.Fatalf("the open alarms are %+v", open)
				}
				return err
			})
			_, err := f.station.Try(patient, "consult.ask", request(form{"text": "膝盖痛了半年"}))
			if (err != nil) != locked {
				t.Errorf("the asker's own question: %v", err)
			}
		})
	}
}

func (f *fixture) sayAnotherIsIll(screening care.ID) {
	for _, choice := range []string{"other", "adult"} {
		f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": "who", "value": "yes", "choice": choice})
	}
}

func (f *fixture) askForAnother(to care.Actor, text string) care.ID {
	id := f.station.Do(patient, "consult.ask", request(form{"doctor": to.ID, "text": text})).Asks
	f.sayAnotherIsIll(id)
	return id
}

// leaveDoubt ticks a danger sign in triage, and leaves the question whether it is new unanswered.
func (f *fixture) leaveDoubt(forAnother bool) {
	id := f.station.Do(patient, "triage.describe", form{"text": "这两天有点咳嗽"}).Asks
	if forAnother {
		f.sayAnotherIsIll(id)
	} else {
		f.do(f.station, patient, "triage.confirm", form{"id": id, "question": "who", "value": "no"})
	}
	f.do(f.station, patient, "triage.confirm", form{"id": id, "question": "signs", "value": "yes", "choice": "breath"})
	f.do(f.station, care.Machine("clerk"), screening.UnansweredAction, screening.Unanswered{Screening: id, Left: true, By: patient.ID})
}

func TestAFirstTextsEmergencyLocksOnlyWhoIsIll(t *testing.T) {
	for story, locked := range map[string]bool{
		"advice": true, "advice no": true, "advice yes other": false, "triage yes other": false,
		"consultation": true, "consultation no": true, "consultation yes other": false, "consultation yes refiled": false,
	} {
		t.Run(story, func(t *testing.T) {
			f := setUp(t)
			steps := append(strings.Fields(story), "", "")
			f.channels()[steps[0]](patient, "我爸胸痛，出冷汗")
			if steps[1] != "" {
				id := path.Base(caretest.Show[screen.Address](f.station, patient, "triage.address", nil).WhoIsIll)
				f.do(f.station, patient, "triage.confirm", form{"id": id, "question": "who", "value": steps[1], "choice": steps[2]})
			}
			if _, err := f.station.Try(patient, "consult.ask", request(form{"text": "膝盖痛了半年"})); (err != nil) != locked {
				t.Errorf("the asker's own question: %v", err)
			}
		})
	}
}
