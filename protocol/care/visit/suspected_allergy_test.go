package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
)

const breathlessOnCephalosporin = "用不了头孢，上回输液喘不上气"

func (c *clinic) cefalexinSheet(fields string) string {
	p := c.sheet(fields + "&allergies=无&rx.1.often=tid" + line(1, "头孢氨苄胶囊", 250, 3))
	return c.get(care.Desk, doctor, "/prescription/sheet/"+string(p.ID))
}

func TestAReactionInAnyEarlierProseIsQuotedUntilItIsAnswered(t *testing.T) {
	for _, s := range care.NoteSections {
		if s.Safety != care.ReadAsNarrative && s.Name != "past" {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			c := pharmacyClinic(t)
			c.note("allergies=无&" + s.Name + "=" + breathlessOnCephalosporin)
			shows(t, c.cefalexinSheet(""), "病历里写着“"+breathlessOnCephalosporin)
			c.note("allergies=无；否认头孢过敏")
			shows(t, c.cefalexinSheet(""), "!病历里写着")
			c.Advance(day)
			shows(t, c.cefalexinSheet("illness=头孢一吃身上就痒"), "病历里写着“头孢一吃身上就痒")
		})
	}
}

func TestAProtectedNotesReactionIsNotQuoted(t *testing.T) {
	c := pharmacyClinic(t)
	c.note("allergies=无&diagnosis=艾滋病&code=B24&illness=" + breathlessOnCephalosporin)
	shows(t, c.cefalexinSheet(""), "依据受特别保护的资料", "!喘不上气")
}
