package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/consult"
	"xiangyi/protocol/care/referral"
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
				f.county.Refused("allergy-omitted", doctor, "consult.close", note)
				if note = f.offeredNote(id, form{"plan": "多喝水"}); note["allergies"] != want {
					t.Errorf("the note proposes %q, want %q", note["allergies"], want)
				}
			}
			f.do(f.county, doctor, "consult.close", note)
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

func TestAnAllergyQuestionNeedsNoQuestionMark(t *testing.T) {
	for message, want := range map[string]string{
		"有没有药物过敏":           "青霉素类",
		"对什么药过敏":            "青霉素类",
		"有无过敏史。":            "青霉素类",
		"药物过敏有没有":           "青霉素类",
		"以前打针过敏过没":          "青霉素类",
		"吃药过不过敏":            "青霉素类",
		"药物过敏吗？有什么不舒服及时告诉我": "青霉素类",
		"有没有过敏。上次打的什么针？":    "",
		"过敏性鼻炎备了什么药":        "",
		"这不像过敏":             "",
	} {
		f := setUp(t)
		id := f.active()
		f.do(f.county, doctor, "consult.send", form{"case": id, "text": message})
		f.do(f.station, patient, "consult.send", form{"case": id, "text": "青霉素"})
		if got := f.page(f.county, doctor, id).UnchartedAllergy; got != want {
			t.Errorf("after %s the warning is %q, want %q", message, got, want)
		}
	}
}

func TestAnAllergyQuestionStaysOpenUntilTheTalkTurnsToMedicines(t *testing.T) {
	for talk, want := range map[string]string{ // ">" marks the doctor's messages
		">有没有药物过敏 有 头孢":           "头孢菌素类",
		">药物过敏吗？ 有 >什么药？ 头孢":      "头孢菌素类",
		">还有没有别的药物过敏 >有没有咳痰 头孢":   "头孢菌素类",
		">药物过敏吗？发烧吗？ 不烧 头孢":       "头孢菌素类",
		">有没有药物过敏 没有 >在吃什么药 氨氯地平": "",
		">有没有药物过敏 没有 想开点药 阿莫西林":   "",
		">有没有药物过敏 没有 阿莫西林可以吗":     "",
		">有没有药物过敏 没有 家里还剩阿莫西林":    "",
		">有没有药物过敏 没有 >家里备了啥 阿莫西林": "",
		">有没有药物过敏 没有 >多喝水 阿莫西林":   "",
		">有没有药物过敏 没有 头孢":          "头孢菌素类",
		">药物过敏吗？发烧吗？ 没有 >好的 头孢":   "头孢菌素类",
		">药物过敏吗？ 没有 有 >什么药？ 头孢":   "头孢菌素类",
		">有没有咳痰 有 头孢":             "",
	} {
		if got := warningAfter(t, talk); got != want {
			t.Errorf("after %s the warning is %q, want %q", talk, got, want)
		}
	}
}

func TestEveryWordingOfAnAllergyCountsAtEveryPointOfTheAnswer(t *testing.T) {
	openings := []string{"", "有", "我想想", "有 >什么药", ">发烧吗 不烧", "磺胺", "磺胺 >还有吗", "有，一种消炎药", "吃磺胺过敏", "吃了起疹子"}
	for reply, allergic := range map[string]bool{
		"好像是青霉素": true, "还有青霉素": true, "青霉素吧": true, "青霉素也不行": true, "应该是青霉素，记不清了": true,
		"青霉素，吃了起疹子": true, "青霉素，打了身上痒": true, "不能打青霉素": true, "小时候打青霉素有反应": true, "青霉素类的药": true,
		"青霉素不过敏": false, "青霉素没事": false, "昨天打了青霉素": false, "能不能打青霉素": false, "头孢过敏，在打青霉素": false,
		"家里有青霉素能用吗": false, "家里人说是青霉素": true,
	} {
		for _, opening := range openings {
			talk := ">有没有药物过敏 " + opening + " " + reply
			if got := warningAfter(t, talk); strings.Contains(got, "青霉素") != allergic {
				t.Errorf("after %s the warning is %q", talk, got)
			}
		}
	}
}

func TestAnAllergyInAStoppedCaseReachesTheWarningAndTheReferral(t *testing.T) {
	for charted, want := range map[string]string{"无": "庆大霉素", "磺胺": "磺胺；庆大霉素"} {
		f := setUp(t)
		f.certify(doctor)
		f.do(f.county, doctor, "consult.close", f.offeredNote(f.active(), form{"allergies": charted, "plan": "多喝水"}))
		id := f.active()
		f.do(f.county, doctor, "consult.send", form{"case": id, "text": "有没有药物过敏"})
		f.do(f.station, patient, "consult.send", form{"case": id, "text": "庆大霉素，打了喘不上气"})
		if p := f.page(f.county, doctor, id); p.Outcome != consult.RedFlag || p.UnchartedAllergy != "庆大霉素" {
			t.Errorf("the outcome is %q and the warning %q", p.Outcome, p.UnchartedAllergy)
		}
		proposed := map[string]string{}
		for _, field := range caretest.Show[referral.FormPage](f.county, doctor, "referral.form", form{"person": patient.ID, "case": id}).Fields {
			proposed[field.Name] = field.Value
		}
		if proposed["allergies"] != want {
			t.Errorf("the referral proposes %q, want %q", proposed["allergies"], want)
		}
	}
}

// warningAfter plays messages that are separated by spaces, and returns the doctor's warning.
func warningAfter(t *testing.T, talk string) string {
	f := setUp(t)
	id := f.active()
	for _, message := range strings.Fields(talk) {
		if text, byDoctor := strings.CutPrefix(message, ">"); byDoctor {
			f.do(f.county, doctor, "consult.send", form{"case": id, "text": text})
		} else {
			f.do(f.station, patient, "consult.send", form{"case": id, "text": text})
		}
	}
	return f.page(f.county, doctor, id).UnchartedAllergy
}
