package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/referral"
)

// unasked has given no consent of any kind.
const unasked care.ID = "p2"

func emergencyClinic(t *testing.T) *clinic {
	c := handoverClinic(t)
	c.station.Register(unasked, care.Person{Name: "钱样例", Sex: "1", Birth: "1950-06-01"})
	c.Settle()
	c.station.Cut()
	return c
}

func breakGlass(at *caretest.Site, who care.Actor) {
	at.Do(who, "identity.break-glass", values{"person": unasked, "why": "critical", "words": "昏迷，无法询问"})
}

func letterInput(urgent bool) values {
	return values{
		"person": unasked, "department": "c1-03", "urgent": urgent,
		"diagnosis": "急性冠脉综合征", "illness": "活动后不适", "reason": "请急诊救治", "allergies": "青霉素",
	}
}

func (c *clinic) batchWithLetter(note, letter care.ID) *signature.Batch {
	page := caretest.Show[visit.Page](c.station, doctor, "visit.review", values{"note": note, "referral": letter})
	return page.Signing.(*signature.Batch)
}

func (c *clinic) signBatch(b *signature.Batch) error {
	form := "password.text=" + password
	for _, h := range b.Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	_, err := c.submit("signature.sign", form)
	return err
}

func TestAnUrgentReferralUnderEmergencyAccessNeedsNoConsent(t *testing.T) {
	c := emergencyClinic(t)
	note := c.saved("person=p2" + line(1, aspirin, 300, 1) + "&rx.1.heed=嚼服")
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "unsigned=true")
	breakGlass(c.station, doctor)
	shows(t, c.shown("/referral/new/p2?note="+string(note)), "不要勾选", "1 天，嚼服")

	id := c.station.Do(doctor, "referral.write", letterInput(true)).About.ID
	shows(t, c.shown("/signature/of/referral/"+string(id)), "签名密码")
	batch := c.batchWithLetter(note, id)
	if titles := batch.Titles(); len(titles) != 2 || titles[0] != "转诊单" {
		t.Fatalf("one password signs %v, blocked by %v; want the letter and the note", titles, batch.Blocked)
	}
	c.must(c.signBatch(batch))
	letter, sheet := values{"referral": id}, "/referral/sheet/"+string(id)
	shows(t, c.shown(sheet), "还没送到", "打印转诊单")
	c.station.Do(doctor, referral.ActPrint, values{"referral": id, "browser": true})
	shows(t, fmt.Sprint(caretest.Show[parts.Sheet](c.station, doctor, referral.BrowserFile, letter)), "请急诊救治")
	shows(t, fmt.Sprint(caretest.Show[parts.Sheet](c.station, care.Machine("printing"), referral.File, letter)), "请急诊救治")

	c.station.Restore()
	c.Settle()
	county := c.County()
	shows(t, c.get(care.Portal, centre, "/referral/list"), sheet)
	shows(t, c.expertReads("/referral/list"), "钱样例", "紧急转诊")
	shows(t, c.get(care.Portal, expert, "/"), sheet, "!急性冠脉综合征")
	shows(t, c.get(care.Portal, expert, sheet), "/identity/emergency?person=p2", "!请急诊救治")
	county.Refused("no-consent", expert, "referral.book", letter)
	breakGlass(county, expert)
	shows(t, c.expertReads(sheet), "请急诊救治")
	county.Do(expert, "referral.book", letter)
	c.Settle()
	shows(t, c.shown(sheet), "医院已接收")

	county.Look(func(r protocol.Reader) error {
		_, asked, err := care.ConsentOf(r, unasked, care.ConsentHealth)
		if asked {
			t.Error("a consent was recorded")
		}
		return err
	})
	c.Advance(5 * time.Hour)
	c.station.Refused("no-consent", doctor, referral.ActPrint, letter)
}

func TestEmergencyAccessCoversOnlyItsHoldersUrgentReferral(t *testing.T) {
	c := emergencyClinic(t)
	note := c.saved("person=p2")
	c.station.Refused("no-consent", doctor, "referral.write", letterInput(true))
	breakGlass(c.station, doctor)
	c.station.Refused("routine-needs-consent", doctor, "referral.write", letterInput(false))
	c.station.Refused("no-consent", c.addColleague(), "referral.write", letterInput(true))

	batch := c.batchWithLetter(note, c.station.Do(doctor, "referral.write", letterInput(true)).About.ID)
	c.Advance(5 * time.Hour)
	err := c.signBatch(batch)
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "no-consent" {
		t.Errorf("signing after the access ended: %v", err)
	}
}

func TestOnePasswordSignsLetterNoteAndPrescription(t *testing.T) {
	c := handoverClinic(t)
	c.withdrawConsent()
	note := c.saved("rx.why=病情需要" + line(1, aspirin, 100, 1))
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "unsigned=true")
	c.giveConsent()
	in := letterInput(true)
	in["person"], in["agreed"] = "p1", true
	batch := c.batchWithLetter(note, c.station.Do(doctor, "referral.write", in).About.ID)
	if len(batch.Contents) != 3 {
		t.Fatalf("one password signs %v, blocked by %v", batch.Titles(), batch.Blocked)
	}
	c.must(c.signBatch(batch))
	shows(t, c.visitText(note), "本次接诊已签名")
}
