package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/prescription"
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

func TestAQuotedReactionIsMarkedInTheQueue(t *testing.T) {
	const mark = "病历提到疑似过敏"
	for earlier, want := range map[string]string{
		"illness=咳嗽":                           "!" + mark,
		"illness=" + breathlessOnCephalosporin: mark,
		"diagnosis=艾滋病&code=B24&illness=" + breathlessOnCephalosporin: "!" + mark,
	} {
		c := pharmacyClinic(t)
		c.certify()
		c.note("allergies=无&" + earlier)
		saved := c.review("allergies=无&rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3))
		p := saved.Orders.(*prescription.OrderForm).Saved[0]
		warns := false
		for _, alert := range p.Rows[0].Said {
			warns = warns || alert.Kind == screen.Warn
		}
		if want == mark && !warns {
			t.Error("the quotation looks like a routine hint")
		}
		c.signVisit(saved.Note)
		c.Settle()
		shows(t, c.get(care.Portal, caretest.Staff("ph01", care.Pharmacist), "/prescription/queue"), string(p.ID), want)
	}
}

func TestOneTapAnswersAQuotedReaction(t *testing.T) {
	for answer, want := range []string{"同类药过敏", "!同类药过敏"} {
		c := pharmacyClinic(t)
		c.note("allergies=无&illness=" + breathlessOnCephalosporin)
		saved := c.review("allergies=无&rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3))
		shows(t, c.visitText(saved.Note), "过敏吗", "已问过，不过敏")
		answers := saved.Orders.(*prescription.OrderForm).Saved[0].Prompts[0].Answers
		_, err := c.submit("record.state-allergy", formOf(answers[answer].Fields).Encode())
		c.must(err)
		c.Advance(day)
		shows(t, c.cefalexinSheet(""), "!病历里写着", want)
		if answer == 0 {
			if _, err := c.submit("record.state-allergy", formOf(answers[1].Fields).Encode()); err == nil {
				t.Error("a stale page refutes a recorded allergy")
			}
		} else {
			shows(t, c.cefalexinSheet("illness=昨天吃头孢后浑身难受"), "病历里写着“昨天")
		}
	}
}
