package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/referral"
)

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

func (c *clinic) refer(person care.ID, diagnosis, illness string, urgent bool) care.ID {
	id := c.station.Do(doctor, "referral.write", values{
		"person": person, "department": "c1-03", "agreed": true, "urgent": urgent,
		"diagnosis": diagnosis, "illness": illness, "reason": "请诊治",
	}).About.ID
	c.must(c.station.ApplySignature(c.services, doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}))
	c.Settle()
	return id
}

func TestBothSidesReadWhyARequestWasMadeUrgent(t *testing.T) {
	for illness, want := range map[string][]string{
		"突发胸痛，出冷汗": {"系统已改为紧急", "病情描述提示胸痛"},
		"上门出诊，脑梗后卧床；脑梗死后2年，卧床，阿司匹林吃完；血压 168/96 mmHg。右侧肢体肌力3级": {"!系统已改为紧急", "!优先处理", "!紧急转诊"},
	} {
		c := handoverClinic(t)
		id := c.station.Do(doctor, "consult.invite", values{
			"person": "p1", "organisation": "c1", "relation": "self", "hand": "1,1 20,20",
			"illness": illness, "diagnosis": "高血压", "treatment": "无", "purpose": "请指导用药",
		}).About.ID
		c.Settle()
		shows(t, c.get(care.Portal, centre, "/consult/schedule/"+string(id)), want...)
		c.expertAccepts(id)
		for _, path := range []string{"/consult/case/" + string(id), "/referral/sheet/" + string(c.refer("p1", "高血压", illness, false))} {
			shows(t, c.shown(path), want...)
			shows(t, c.expertReads(path), want...)
		}
	}
}
