package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
)

const (
	breathlessOnCephalosporin = "用不了头孢，上回输液喘不上气"
	cephalosporinDenied       = "allergies=无；否认头孢过敏"
)

func (c *clinic) cefalexinSheet(fields string) string {
	p := c.sheet(fields + "&allergies=无&rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3))
	c.Advance(day)
	return c.get(care.Desk, doctor, "/prescription/sheet/"+string(p.ID))
}

func TestAReactionInAnyEarlierProseIsQuotedUntilItIsAnswered(t *testing.T) {
	for _, s := range chart.NoteSections {
		if s.Safety != chart.ReadAsNarrative && s.Name != "past" {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			c := pharmacyClinic(t)
			c.note("allergies=无&" + s.Name + "=" + breathlessOnCephalosporin)
			shows(t, c.cefalexinSheet(""), "病历里写着“"+breathlessOnCephalosporin)
			c.note(cephalosporinDenied)
			shows(t, c.cefalexinSheet(cephalosporinDenied+"&past="+breathlessOnCephalosporin), "!病历里写着")
		})
	}
}

func TestAProtectedNotesReactionIsNotQuoted(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("allergies=无&diagnosis=艾滋病&code=B24&illness=" + breathlessOnCephalosporin)
	shows(t, c.cefalexinSheet(""), "依据受特别保护的资料", "!喘不上气")
}

func TestACarriedOverDenialDoesNotAnswerANewReaction(t *testing.T) {
	const reaction = "昨天吃头孢后全身起风团，喘不上气"
	c := pharmacyClinic(t)
	c.note(cephalosporinDenied)
	shows(t, c.cefalexinSheet(cephalosporinDenied+"&illness="+reaction), "病历里写着“"+reaction)
	shows(t, c.cefalexinSheet(cephalosporinDenied+"；海鲜过敏"), "病历里写着“"+reaction)
}

// A station of an earlier release signs without an answer.
func TestAQuotedReactionIsMarkedInTheQueue(t *testing.T) {
	c := pharmacyClinic(t)
	c.certify()
	saved := c.review(noAllergy + cefalexinLine)
	c.signVisit(saved.Note)
	c.Settle()
	id := orderForm(saved).Saved[0].ID
	queue := func() string {
		return c.get(care.Portal, caretest.Staff("ph01", care.Pharmacist), "/prescription/queue")
	}
	shows(t, queue(), string(id), "!病历提到疑似过敏")
	review := c.reviewOf(id)
	review.Quoted = true
	c.station.Seed(protocol.Ref{Kind: medicationrequest.KindReview, ID: id}, "p1", &review)
	c.Settle()
	shows(t, queue(), "病历提到疑似过敏")
}

var cefalexinLine = "&rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3)

// blockedBy is the code of the refusal that stands in place of a visit's signing form.
func (c *clinic) blockedBy(note care.ID) protocol.Code {
	if no := batchOf(c.visitPage(note)).Blocked; no != nil {
		return no.Code
	}
	return ""
}

// answerBeforeSigning submits the form that stands in place of the signing form.
func (c *clinic) answerBeforeSigning(note care.ID, answer string) {
	c.t.Helper()
	form := batchOf(c.visitPage(note)).Completion
	values := formOf(form.Hidden)
	for _, f := range form.Fields {
		values.Set(f.Name, f.Value)
	}
	_, err := c.submit(form.Action, values.Encode()+"&"+answer)
	c.must(err)
}

func TestProseAboutAPrescribedMedicineIsAnsweredBeforeSigning(t *testing.T) {
	for _, earlier := range []string{
		"illness=" + breathlessOnCephalosporin,
		"past=跟头孢犯冲",
		"illness=那年挂先锋霉素闹得住了院",
		"past=小时候打针过敏过",
		"diagnosis=艾滋病&code=B24&illness=跟头孢犯冲",
	} {
		for _, allergic := range []bool{false, true} {
			c := pharmacyClinic(t)
			c.certify()
			c.note(noAllergy + "&" + earlier)
			note := c.review(noAllergy + cefalexinLine).Note
			if got := c.blockedBy(note); got != "allergy-unanswered" {
				t.Fatalf("%s: signing is blocked by %q", earlier, got)
			}
			shows(t, c.visitText(note), "患者是否药物过敏", "已问过，不过敏")
			c.answerBeforeSigning(note, fmt.Sprint("refuted=", !allergic))
			if got := len(c.facts("p1").Summary.Allergies) > 0; got != allergic || c.blockedBy(note) == "allergy-unanswered" {
				t.Errorf("%s: allergic is %t after the answer %t, or the question stands", earlier, got, allergic)
			}
			if !allergic {
				c.signVisit(note)
				c.Advance(day)
				shows(t, c.cefalexinSheet(""), "!病历里写着")
				shows(t, c.cefalexinSheet("illness=昨天吃头孢后浑身难受"), "病历里写着“昨天")
			}
		}
	}
}

func TestARefillOrAnotherMedicineBringsNoAllergyQuestion(t *testing.T) {
	c := pharmacyClinic(t)
	c.certify()
	c.takes(chart.MedicationStatement{Dosage: caretest.Daily("amlodipine", "5", 28), Name: "苯磺酸氨氯地平片"})
	note := c.review(noAllergy + "&illness=氨氯地平效果好，长期服用二甲双胍&past=跟头孢犯冲；过敏性鼻炎；否认肝炎及药物过敏史" +
		line(1, "苯磺酸氨氯地平片", 5, 7) + line(2, "盐酸二甲双胍片", 500, 7)).Note
	if got := c.blockedBy(note); got != "" {
		t.Errorf("signing is blocked by %s", got)
	}
}

func TestARecordedAllergyIsNotRefutedByAStaleQuestion(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("allergies=头孢")
	c.station.Refused("summary-changed", doctor, "record.state-allergy", values{"person": "p1", "allergen": "头孢", "refuted": true})
}
