package lecture

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func (h *hall) visit(who care.Actor, diagnosis string) {
	h.station.Do(doctor, "record.write", record.Written{Person: who.ID, Words: record.Words{
		Complaint: "复诊", Illness: "平稳", Allergies: "无", Findings: "无异常", Diagnosis: diagnosis, Plan: "随访",
	}})
	h.Settle()
}

func (h *hall) reason(who care.Actor) string {
	return caretest.Show[recommendedPage](h.station, who, "lecture.recommended", nil).List.Items[0].Keyword
}

func TestRecommendationFollowsThePatientsOwnRecentRecords(t *testing.T) {
	for diagnosis, want := range map[string]string{
		"原发性高血压2级": "高血压", "高血壓病": "高血压", "感冒": "", "感冒，否认高血压": "", "父亲有高血压": "", "肺结核；高血压": "",
	} {
		h := newHall(t)
		her := h.resident("p1", false)
		h.visit(her, diagnosis)
		equal(t, diagnosis, h.reason(her), want)
		h.Advance(lookBack + time.Hour)
		equal(t, diagnosis+" long ago", h.reason(her), "")
	}
	for systolic, want := range map[string]string{"118": "", "158": "收缩压偏高", "195": "收缩压偏高"} {
		h := newHall(t)
		her := h.resident("p1", false)
		h.station.Do(doctor, "exam.enter",
			vitalsigns.Entry{Person: her.ID, Systolic: protocol.Decimal(systolic), Diastolic: "78", Technique: "auscultation"})
		equal(t, systolic, h.reason(her), want)
	}
}

func TestPushAndOptOutAreObeyedOffline(t *testing.T) {
	h := newHall(t)
	push, quiet, out := h.resident("p1", true), h.resident("p2", false), h.resident("p3", true)
	unconsented := h.station.Register("p4", care.Person{Name: "李四", Notices: care.NoticeWishes{Lectures: true}})
	all := []care.Actor{push, quiet, out, unconsented}
	notices := func() (n [4]int) {
		for i, who := range all {
			n[i] = count(h.station, care.KindNotice, "person", string(who.ID))
		}
		return n
	}
	h.station.Cut()
	h.station.Do(out, "lecture.personalise", preferenceForm{OptOut: true})
	for _, who := range append(all, push) {
		h.visit(who, "高血压")
	}
	equal(t, "notices after visits", notices(), [4]int{1, 0, 0, 0})
	equal(t, "reasons", h.reason(quiet)+"|"+h.reason(out)+h.reason(unconsented), "高血压|")
	h.station.Do(out, "lecture.personalise", preferenceForm{})
	equal(t, "reason after opting in", h.reason(out), "高血压")

	h.station.Restore()
	h.approve(h.draft(saltForm(), 1))
	h.approve(h.draft(saltForm(), 1))
	equal(t, "notices after two new lectures in a day", notices(), [4]int{2, 0, 1, 1})
}
