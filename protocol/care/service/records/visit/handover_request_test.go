package visit_test

import "testing"

const firstAid = "阿司匹林 300mg 嚼服，已打120"

func TestARequestCarriesItsVisitsPlanAndEveryLine(t *testing.T) {
	fields := "plan=" + firstAid + line(1, aspirin, 300, 1)
	const unrecorded = "，无发药记录，是否已用请核实）"
	for name, visit := range map[string]func(c *clinic) (want string){
		"saved offline before consent": func(c *clinic) string {
			c.withdrawConsent()
			c.station.Cut()
			c.saved(fields)
			c.giveConsent()
			return "处方未签名" + unrecorded
		},
		"signed": func(c *clinic) string {
			c.signVisit(c.review("rx.why=病情需要&" + fields).Note)
			return "处方待药师审核" + unrecorded
		},
		"reviewed": func(c *clinic) string {
			c.reviewed(fields)
			return "处方已审核" + unrecorded
		},
		"dispensed": func(c *clinic) string {
			c.station.Do(doctor, "prescription.stock-in", values{"place": "v01", "medicine": "aspirin", "batch": "A1", "expires": "2032-01", "packs": 9})
			c.dispense(fields)
			return "（已发药）"
		},
		"no prescription": func(c *clinic) string {
			c.saved("plan=" + firstAid)
			return "!发药"
		},
		"a later note of the same attendance": func(c *clinic) string {
			c.saved(fields)
			c.saved("complaint=胸痛未缓解")
			return aspirin + " 100mg 每次 300"
		},
		"a protected medicine is stopped": func(c *clinic) string {
			c.saved("plan=" + firstAid)
			c.saved("plan=停用利培酮片")
			return "!利培酮"
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := handoverClinic(t)
			c.note("plan=昨天的医嘱")
			want := visit(c)
			for _, path := range []string{"/referral/new/p1", "/consult/invite/p1"} {
				shows(t, c.shown(path), "医嘱原文："+firstAid, want, "!昨天的医嘱")
			}
		})
	}
}
