package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/correction"
)

func TestAResultThatCrossedAMoveNamesBothPatients(t *testing.T) {
	for name, enter := range map[string]func(*testing.T) (*clinic, care.ID){
		"from paper": func(t *testing.T) (*clinic, care.ID) {
			c := moveClinic(t)
			note := c.review("allergies=无").Note
			c.station.Restore()
			c.Settle()
			c.station.Cut()
			_, err := c.fromPaper("potassium.value=6.8")
			c.must(err)
			return c, note
		},
		"of an order": func(t *testing.T) (*clinic, care.ID) {
			c := orderClinic(t).addLaboratory()
			c.registerRightPatient()
			order := c.orderNamed("电解质")
			c.station.Restore()
			c.Settle()
			c.station.Cut()
			_, r := c.enterResult(labNurse, "item.potassium.value=7.1"+order, "")
			return c, r.Note
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, note := enter(t)
			c.County().Do(inspector, correction.Withdraw, map[string]any{"kind": "visit-note", "id": note, "to": "p2"})
			c.station.Restore()
			c.Settle()
			var held []care.ID
			var right care.Person
			c.station.Look(func(r protocol.Reader) (err error) {
				right, err = care.PersonOf(r, "p2")
				c.must(err)
				held, err = care.IDs(r, diagnosticreport.HeldRecordsByState.Where(string(diagnosticreport.Waiting)))
				return err
			})
			if len(held) != 1 {
				t.Fatalf("held: %v", held)
			}
			page := c.get(care.Desk, doctor, "/report/held/"+string(held[0]))
			shows(t, page, "原来记在 王样例 名下", "就诊已转到 "+right.Name+" 名下", "确认是这位居民", "作废这项结果", "!退回医院", "!向医院核实")
			shows(t, c.get(care.Portal, caretest.Staff("unrelated", care.CountyDoctor), "/report/held/"+string(held[0])), "作废这项结果")
			c.station.Do(doctor, "report.attach", map[string]any{"held": held[0], "person": "p2"})
		})
	}
}
