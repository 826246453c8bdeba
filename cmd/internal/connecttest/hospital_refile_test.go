package connecttest

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/record"
)

func TestHospitalHoldsOneCopyUnderTheCurrentNumber(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	id, note := c.person(0), c.write("胸痛")
	defer c.file(h)()
	holds := func(number, diagnosis string) {
		t.Helper()
		c.until("only "+diagnosis+" stands, under "+number, func() bool {
			c.world.Settle()
			var standing []string
			for _, d := range h.Documents() {
				if !d.Cancelled && (!d.Replaced || d.Person != number) {
					standing = append(standing, d.Person, d.Says["DE05.01.025.00"])
				}
			}
			return slices.Equal(standing, []string{number, diagnosis})
		})
	}
	holds(villager, "胸痛")
	diagnosis := "胸痛"
	for _, number := range []string{"990101195003071028", villager} {
		c.Seed(care.ResidentKind.Ref(id), id, &care.Person{Name: "测试甲明", Document: care.Document{Type: "01", Number: number}})
		holds(number, diagnosis)
		diagnosis += "；心悸"
		c.Do(physician, "record.correct", record.Correction{Note: note, Words: hospitalWords(diagnosis), Why: "补充诊断"})
		c.SignNote(note)
		holds(number, diagnosis)
	}
}
