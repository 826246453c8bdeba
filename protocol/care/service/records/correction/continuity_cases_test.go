package correction_test

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

type sources = map[string]func(*story) protocol.Ref

var factCases = map[string]factCase{
	"allergy": {
		fact: summary.Allergy,
		sources: sources{
			"history":      inNote(form{"allergies": "青霉素"}),
			"tick":         inNote(form{"allergens": []string{"penicillins"}}),
			"prose":        inNote(form{"illness": "去年青霉素过敏"}),
			"summary page": stated("record.state-allergy", form{"allergen": "青霉素"}),
			"request":      func(s *story) protocol.Ref { return s.ask(form{"allergies": "青霉素"}) },
			"message":      inCase("consult.send", form{"text": "我对青霉素过敏"}),
			"card":         inCase("consult.answer-allergies", form{"allergens": []string{"青霉素"}}),
			"letter":       func(s *story) protocol.Ref { return s.letter("高血压", "青霉素") },
			"hospital":     discharged("过敏史：青霉素"),
			"skin test": func(s *story) protocol.Ref {
				test := chart.SkinTest{Person: "p1", Name: "青霉素", Result: chart.SkinPositive, At: s.Now()}
				s.station.Seed(protocol.Ref{Kind: chart.KindSkinTest, ID: "test"}, "p1", &test)
				return protocol.Ref{}
			},
		},
		revoke: decided("record.decide", summary.Allergy, form{"status": summary.Refuted}),
		shows: map[string]string{
			"banner": "青霉素", "summary": "青霉素", "referral": "青霉素", "own record": "青霉素", "advice": "有过敏史\n来自",
			"checks": "同类药过敏", "pharmacist": "同类药过敏",
		},
	},
	"condition": {
		fact: summary.Condition,
		sources: sources{
			"diagnosis":    inNote(form{"diagnosis": "2型糖尿病", "code": "E11.9"}),
			"uncoded":      inNote(form{"diagnosis": "2型糖尿病"}),
			"list":         inNote(form{"diagnosis": "高血压、2型糖尿病", "code": "I10,E11.9"}),
			"past history": inNote(form{"past": "2型糖尿病10年"}),
			"summary page": stated("record.state-condition", form{"condition": "2型糖尿病"}),
			"hospital":     discharged("出院诊断：2型糖尿病"),
			"register":     stated("followup.enrol", form{"condition": "diabetes"}),
		},
		revoke: decided("record.decide", summary.Condition, form{"status": summary.InError}),
		shows: map[string]string{
			"chart": "2型糖尿病\n", "summary": "糖尿病", "referral": "糖尿病", "own record": "糖尿病", "advice": "糖尿病\n来自",
			"checks": "血糖", "pharmacist": "血糖",
		},
	},
	"medicine": {
		fact: summary.Medicine,
		sources: sources{
			"dispensed": func(s *story) protocol.Ref {
				s.dispenseWarfarin()
				return protocol.Ref{}
			},
			"run out": func(s *story) protocol.Ref {
				s.dispenseWarfarin()
				s.Advance(14 * 24 * time.Hour)
				return protocol.Ref{}
			},
			"from elsewhere": func(s *story) protocol.Ref {
				return s.do("taking.note", form{"name": "华法林钠片", "dose": 5, "often": "qd"})
			},
		},
		revoke: stopMedicine,
		shows:  warfarinShows(""),
	},
	"discharge medicine": {
		fact:    summary.Medicine,
		sources: sources{"listed": discharged("出院带药：华法林钠片 5mg qd")},
		revoke:  stopMedicine,
		shows: map[string]string{
			"chart": "华法林", "summary": "华法林", "order form": "华法林", "medication list": "医院记载", "referral": "华法林",
			"checks": "华法林", "pharmacist": "华法林", "triage of a bruise": "urgent", "test order": "抗凝",
		},
	},
	"discharge mention": {
		fact:    summary.Medicine,
		sources: sources{"outside": discharged("出院带药：华法林(进口) 3mg*100片 遵医嘱")},
		revoke:  stopMedicine,
		shows: map[string]string{
			"chart": "医院记录提到的药", "summary": "华法林", "order form": "华法林", "referral": "华法林",
			"checks": "华法林", "pharmacist": "华法林", "triage of a bruise": "urgent", "test order": "抗凝",
		},
	},
	"stop": {
		fact:  summary.Medicine,
		given: (*story).dispenseWarfarin,
		sources: sources{
			"order form": func(s *story) protocol.Ref {
				h := s.handle(summary.Medicine)
				return s.visit(form{"rx": form{"stop": []string{h}, "use": form{h: form{"why": "手术"}}}})
			},
			"warning": func(s *story) protocol.Ref {
				return s.visit(form{"rx": form{"instead": []string{s.handle(summary.Medicine)}}})
			},
			"medication list": unsourced(stopMedicine),
		},
		revoke: undoDecision,
		shows:  warfarinShows("!"),
	},
	"dose": {
		fact:  summary.Medicine,
		given: (*story).dispenseWarfarin,
		sources: sources{
			"order form": func(s *story) protocol.Ref {
				h := s.handle(summary.Medicine)
				return s.visit(form{"rx": form{"adjust": []string{h}, "use": form{h: form{"dose": 2.5, "often": "qd"}}}})
			},
			"medication list": unsourced(decided("taking.adjust", summary.Medicine, form{"dose": 2.5, "often": "qd"})),
		},
		revoke: undoDecision,
		shows: map[string]string{
			"chart": "\n2.5", "summary": "半片", "order form": "\n2.5", "medication list": "半片", "follow-up": "半片",
			"referral": "半片", "renewal": "半片", "reminders": "半片",
		},
	},
	"pregnancy": {
		fact: summary.Pregnancy,
		sources: sources{
			"registered": func(s *story) protocol.Ref { return s.do("identity.pregnancy", form{"status": "pregnant"}) },
			"diagnosis":  inNote(form{"diagnosis": "早孕"}),
			"prose":      inNote(form{"illness": "现孕28周"}),
			"reading":    stated("exam.enter", form{"pulse": 80, "technique": "counted", "pregnancy": "pregnant"}),
		},
		revoke: func(s *story) { s.do("identity.pregnancy", form{"status": "no"}) },
		shows: map[string]string{
			"banner": "pregnant", "summary": "妊娠中", "advice": "孕妇\n来自", "checks": "孕期", "pharmacist": "孕期",
			"triage of a stomach ache": "孕", "test order": "妊娠", "vital signs": "urgent", "report grading": "urgent",
		},
	},
	"result": {
		fact: summary.Result,
		sources: sources{
			"hospital": func(s *story) protocol.Ref {
				in := s.glucose("p1", "kidney", 1, "", "")
				in.Title, in.Items = "生化", []diagnosticreport.Item{{Code: "EGFR", Name: "eGFR", Value: "24", Unit: "mL/min/1.73m2"}}
				return s.receive(in)
			},
			"paper": func(s *story) protocol.Ref {
				return s.do("report.transcribe", form{"day": s.today(), "egfr": form{"value": "24", "unit": "mL/min/1.73m²"}})
			},
			"prose": inNote(form{"results": "eGFR 24"}),
		},
		shows: map[string]string{"banner": "\n24\n", "summary": "24 ", "checks": "肾", "pharmacist": "肾"},
	},
	"recheck": {
		fact: summary.Recheck,
		sources: sources{
			"visit":        inNote(form{"recheck": form{"after": "1w", "what": "血钾"}}),
			"summary page": stated("recheck.add", form{"recheck": form{"after": "1w", "what": "血钾"}}),
		},
		revoke: decided("recheck.end", summary.Recheck, nil),
		shows:  map[string]string{"chart": "血钾", "summary": "血钾", "to-dos": "复查"},
	},
}

func warfarinShows(sign string) map[string]string {
	const title = "华法林钠片 5mg"
	shows := map[string]string{
		"chart": title, "summary": title, "order form": title, "medication list": title, "follow-up": title,
		"referral": title, "renewal": "华法林", "reminders": "/taking/one/", "checks": "华法林", "pharmacist": "华法林",
		"triage of a bruise": "urgent", "test order": "抗凝", "advice": "抗血栓药\n来自",
	}
	for reader := range shows {
		shows[reader] = sign + shows[reader]
	}
	return shows
}

var (
	stopMedicine = decided("taking.decide", summary.Medicine, form{"decision": "stop", "why": "手术"})
	undoDecision = decided("taking.decide", summary.Medicine, form{"decision": "undo"})
)

func inNote(changes form) func(*story) protocol.Ref {
	return func(s *story) protocol.Ref { return s.visit(changes) }
}

func discharged(text string) func(*story) protocol.Ref {
	return func(s *story) protocol.Ref {
		defer s.Settle()
		doc := documentreference.HospitalDocument{Person: "p1", Type: consult.DischargeSummary, At: s.Now(), Text: text}
		in := consult.IncomingDocument{Source: "c1", Number: "D1", Name: names["p1"], Content: doc}
		return s.county.Do(care.Machine("hospital"), consult.ReceiveDocument, in).About
	}
}

func unsourced(act func(*story)) func(*story) protocol.Ref {
	return func(s *story) protocol.Ref {
		act(s)
		return protocol.Ref{}
	}
}

func stated(action protocol.ActionName, in form) func(*story) protocol.Ref {
	return unsourced(func(s *story) { s.do(action, in) })
}

func decided(action protocol.ActionName, fact summary.Fact, in form) func(*story) {
	return func(s *story) { s.do(action, merged(form{"entry": s.handle(fact)}, in)) }
}

func (s *story) dispenseWarfarin() {
	rx := s.prescribe(s.visit(nil), "warfarin")
	s.approve(rx)
	s.handOut(rx)
}

func (s *story) ask(changes form) protocol.Ref {
	defer s.Settle()
	in := form{"person": "p1", "doctor": countyDoctor.ID, "agreed": true, "text": "咳嗽三天"}
	return s.station.Do(resident, "consult.ask", merged(in, changes)).About
}

func inCase(action protocol.ActionName, in form) func(*story) protocol.Ref {
	return func(s *story) protocol.Ref {
		ref, verified := s.ask(nil), countyDoctor
		verified.Assurance = care.Anew
		s.county.Do(verified, "consult.accept", form{"case": ref.ID})
		s.county.Do(verified, "consult.ask-allergies", form{"case": ref.ID})
		s.Settle()
		s.station.Do(resident, action, merged(form{"case": ref.ID}, in))
		s.Settle()
		return ref
	}
}

func (s *story) letter(diagnosis, allergies string) protocol.Ref {
	id := s.do("referral.write", form{
		"department": "c1-03", "agreed": true, "diagnosis": diagnosis, "illness": "血压偏高", "treatment": "无",
		"reason": "查原因", "allergies": allergies,
	}).ID
	s.must(s.station.ApplySignature(services(), doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}))
	s.Settle()
	return protocol.Ref{Kind: referral.KindProgress, ID: id}
}
