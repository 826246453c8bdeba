package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/codec/pinyin"
)

const furosemide, medicationList = "呋塞米片", "/taking/person/p1"

// pressOn submits the first form of a page that has a hidden field with a value.
func (c *clinic) pressOn(path, field, value string) {
	c.t.Helper()
	for _, form := range htmlform.Parse([]byte(c.get(care.Desk, doctor, path))).Forms {
		if sent := form.Fixed(); sent.Get(field) == value {
			sent.Del("next")
			_, err := c.submit(protocol.ActionName(strings.TrimPrefix(form.Action, "/do/")), sent.Encode())
			c.must(err)
			c.Advance(time.Minute)
			c.Settle()
			return
		}
	}
	c.t.Fatalf("%s has no form with %s=%s", path, field, value)
}

func TestAdvisedDaysEndTheMedicine(t *testing.T) {
	for source, advise := range map[string]func(*clinic, string) (care.ID, string){
		"opinion": (*clinic).advised, "discharge": (*clinic).discharged,
	} {
		t.Run(source, func(t *testing.T) {
			c := handoverClinic(t)
			c.County().Seed(chart.MedicineKind.Ref("furosemide"), "", &chart.Medicine{
				Generic: furosemide, Strength: "20mg", Form: "01", Unit: "mg", Piece: "片", Pack: 100, Fen: 520, Often: "qd",
				Each: "20", Usual: "20", Ingredients: []string{"furosemide"}, Routes: []string{"1"}, Keys: pinyin.Index(furosemide),
			})
			c.note("past=无")
			_, path := advise(c, line(1, furosemide, 20, 7)+line(2, amlodipine, 5, 0))
			note := c.adopt(path)
			if source == "opinion" {
				c.pharmacistApproves(note)
				_, err := c.submit("prescription.checkout", "paid=cash&note="+string(note))
				c.must(err)
			}
			c.Settle()
			last := c.Now().In(care.Zone).AddDate(0, 0, 6).Format(time.DateOnly)
			shows(t, c.residentsList(), "最后一天是", last)
			c.Advance(7 * day)
			if c.entry(furosemide).Holds() || !c.entry(amlodipine).Holds() {
				t.Error("after a week, want only amlodipine in use")
			}
		})
	}
}

func TestAHospitalsDaysAreDroppedOnlyByAChoiceThatSaysSo(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	c.receiveSummary("出院带药：呋塞米 20mg qd×7天")
	for _, path := range []string{newVisit, medicationList} {
		shows(t, c.shown(path), "采纳为长期用药")
	}
}

func TestAMentionIsNotInUseUntilADoctorSaysSo(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	c.receiveSummary("出院医嘱：1.注意休息；2.宝宝继续口服华法林 0.5mg 每日一次")
	for _, path := range []string{medicationList, "/record/summary/p1"} {
		inUse, named, found := strings.Cut(c.shown(path), "医院记录提到的药")
		if !found {
			t.Fatalf("%s lists no mention", path)
		}
		shows(t, inUse, "暂无在用药品记录", "!华法林")
		shows(t, named, "宝宝继续口服华法林")
	}
	shows(t, c.shown(chartPath), "医院记录提到的药", "!华法林")
	shows(t, c.shown("/taking/sheet/p1")+c.residentsList(), "还提到别的药", "!华法林")
	ibuprofen := line(1, "布洛芬混悬液", 200, 3)
	shows(t, c.previewed(ibuprofen), "华法林")

	c.pressOn(medicationList, "decision", "dismiss")
	shows(t, c.residentsList(), "!华法林", "!还提到")
	shows(t, c.previewed(ibuprofen), "!华法林")
	shows(t, c.shown("/"), "!出院小结", "!告知")
}

func TestAWrappedAllergyIsNoMedicine(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	c.receiveSummary("既往史：胃炎5年，对布洛芬\n过敏。")
	if s := c.facts("p1").Summary; len(s.Medicines) > 0 || c.entry("布洛芬").Fact != summary.Allergy {
		t.Errorf("want only an allergy: %+v", s)
	}
	shows(t, c.shown("/"), "!严重警示")
}

func TestTheFreeTextOfAReturnSummaryWarns(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	id := c.referred()
	c.must(c.expertSends("referral.summarise", "diagnosis=房颤&results=无&treatment=予阿司匹林&plan=继续口服华法林，监测INR&referral="+
		string(id)+"&day="+c.Now().In(care.Zone).Format(time.DateOnly)+line(1, aspirin, 100, 0)))
	if len(c.facts("p1").Summary.Medicines) > 0 {
		t.Error("a draft counts")
	}
	c.expertSigns(referral.KindSummary, id)
	shows(t, c.previewed(line(1, "布洛芬混悬液", 200, 3)), "出血", "华法林")
	shows(t, c.residentsList(), "!华法林")
	if e := c.entry(aspirin); len(e.Current) != 1 {
		t.Errorf("a line's medicine is also a mention: %+v", e.Current)
	}
	c.adopt(newVisit + "?adopt=" + string(id))
	shows(t, c.shown("/"), "收到回转小结")
	c.pressOn(medicationList, "decision", "dismiss")
	shows(t, c.shown("/"), "!收到回转小结")
}

func TestAnAdoptedStopKeepsItsSource(t *testing.T) {
	stop := "rx.stop=@&rx.use.@.why=干咳"
	for name, adopt := range map[string]func(*clinic){
		"discharge": func(c *clinic) { _, path := c.discharged(c.about(enalapril, stop)); c.adopt(path) },
		"opinion": func(c *clinic) {
			_, path := c.advised(c.about(enalapril, stop) + line(1, valsartan, 80, 28))
			c.adopt(path)
		},
		"a plain tick": func(c *clinic) { c.discharged(c.about(enalapril, stop)); c.note(c.about(enalapril, "rx.stop=@")) },
	} {
		t.Run(name, func(t *testing.T) {
			c := handoverClinic(t)
			c.dispense("past=无" + line(1, enalapril, 10, 28))
			source := "按上级医院 " + c.Now().In(care.Zone).Format(time.DateOnly) + " 的意见：干咳"
			adopt(c)
			shows(t, c.shown(medicationList), source)
			c.Advance(30 * day)
			shows(t, c.visitText(c.note(line(1, enalapril, 10, 7))), source, "严重")
		})
	}
}

func TestWhatAnAdoptionLeftOpenCanBeDecided(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, enalapril, 10, 28))
	id, path := c.discharged(c.about(enalapril, "rx.stop=@") + line(1, aspirin, 100, 0))
	c.adopt(path, "rx.keep", "rx.stop")
	sheet := "/referral/sheet/" + string(id)
	shows(t, c.get(care.Desk, doctor, sheet), `href="`+medicationList+`"`, "核定其余用药")
	shows(t, c.shown(medicationList), "仍在用", "采纳")
	for range 2 {
		shows(t, c.shown("/"), "收到回转小结")
		for _, e := range c.facts("p1").Summary.Medicines {
			if e.Reported() || e.ReportedStop != nil {
				_, err := c.submit("taking.decide", "person=p1&decision=keep&entry="+e.Handle())
				c.must(err)
				break
			}
		}
		c.Settle()
	}
	shows(t, c.shown("/")+c.shown(sheet), "!收到回转小结", "!核定其余用药")
}

func TestAStopFromAnAlertIsInTheNoteAndTheReferral(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, enalapril, 10, 28))
	note := c.saved("allergies=依那普利过敏")
	c.pressOn("/visit/note/"+string(note), "decision", "stop")
	reason := c.entry("马来酸").Detail
	if !strings.Contains(reason, "过敏") {
		t.Fatalf("the reason is %q", reason)
	}
	stop := "停用" + enalapril + " 10mg（" + reason + "）"
	shows(t, c.visitText(note), "【用药】"+stop)
	shows(t, c.shown("/record/print/"+string(note)), stop)
	shows(t, c.shown("/referral/new/p1?note="+string(note)), "已"+stop)
	c.referred()
	shows(t, c.visitText(note), "当天的转诊", "示范县医院 内科")
}

func TestDaysLeftCountTheWholePack(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, enalapril, 10, 7) + line(2, "盐酸氨溴索片", 30, 3))
	shows(t, c.shown(newVisit), "还够 14 天", "还够 3 天")
	c.Advance(10 * day)
	shows(t, c.shown(newVisit), "还够 4 天", "!可能已用完")
	c.dispense(line(1, enalapril, 10, 7))
	shows(t, c.shown(newVisit), "还够 18 天")
	c.dispense(line(1, enalapril, 20, 3))
	shows(t, c.shown(newVisit), "还够 3 天")
}
