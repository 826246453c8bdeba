package sample

import (
	"fmt"
	"regexp"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
)

const (
	acuteDays        = 7 // a longer course needs a reason
	chronicDays      = 84
	longCourseReason = "慢性病，病情稳定"
	batch            = "S0101"
)

type drug struct {
	id                          care.ID
	name, dose, unit, frequency string
	days                        int
}

// clinicalCase is an invented presentation and its treatment.
type clinicalCase struct {
	complaint, illness, findings, diagnosis, code, plan string
	drugs                                               []drug
}

var (
	amlodipine = drug{"amlodipine-5", "苯磺酸氨氯地平片", "5", "mg", "qd", chronicDays}
	metformin  = drug{"metformin-500", "盐酸二甲双胍片", "0.5", "g", "bid", chronicDays}
)

var acuteCases = []clinicalCase{
	{"咳嗽、咳痰3天", "受凉后咳嗽，咳少量白痰，饮食睡眠尚可。", "咽部稍红，双肺呼吸音清。", "急性支气管炎", "J20.9",
		"多喝温水，注意保暖。一周不见好请复诊。", []drug{{id: "ambroxol-30", dose: "30", frequency: "tid", days: 5}}},
	{"鼻痒、打喷嚏1周", "晨起连续打喷嚏，流清涕，往年也有发作。", "鼻黏膜苍白水肿。", "过敏性鼻炎", "J30.4",
		"打扫时戴口罩，勤晒被褥。", []drug{{id: "loratadine-10", dose: "10", frequency: "qd", days: 6}}},
	{"反酸2周", "饭后反酸，平卧时明显，食欲正常。", "腹软，无压痛。", "胃食管反流病", "K21.9",
		"少食多餐，睡前3小时不进食。一周后复诊。", []drug{{id: "omeprazole-20", dose: "20", frequency: "qd", days: 7}}},
	{"腰部酸痛4天", "干农活后腰部酸痛，休息后减轻。", "腰肌轻压痛，直腿抬高试验阴性。", "腰痛", "M54.5",
		"局部热敷，暂不挑重担。", []drug{{id: "paracetamol-500", dose: "0.5", frequency: "tid", days: 3}}},
	{"鼻塞、流涕2天", "淋雨后鼻塞流涕，精神尚好。", "咽部稍红，扁桃体不大。", "急性上呼吸道感染", "J06.9",
		"多休息，多喝水，暂不用药。", nil},
	{"入睡困难半个月", "近来午睡时间长，晚饭后常喝浓茶。", "神志清楚，心肺听诊未见异常。", "失眠", "G47.0",
		"午后不喝茶，午睡不超过半小时。", nil},
}

func chronicCase(p *resident) clinicalCase {
	c := clinicalCase{
		complaint: "慢性病复诊取药", illness: "规律服药，近期自觉良好。", findings: "心律齐，双下肢无水肿。",
		plan: "继续按时服药，少盐少油，每天散步半小时。三个月内复诊。",
	}
	switch {
	case p.hypertension && p.diabetes:
		c.diagnosis, c.code, c.drugs = "原发性高血压；2型糖尿病", "I10,E11.9", []drug{amlodipine, metformin}
	case p.diabetes:
		c.diagnosis, c.code, c.drugs = "2型糖尿病", "E11.9", []drug{metformin}
	default:
		c.diagnosis, c.code, c.drugs = "原发性高血压", "I10", []drug{amlodipine}
	}
	return c
}

// costOf is the catalogue's price, since stations sell medicines without a mark-up (零差率).
func (h *history) costOf(s *station, medicine care.ID) string {
	m := read(h, s.site, chart.MedicineKind, medicine)
	return m.UnitPrice()
}

func (h *history) stockShelves(stations ...*station) {
	drugs := []drug{amlodipine, metformin}
	for _, c := range acuteCases {
		drugs = append(drugs, c.drugs...)
	}
	for _, s := range stations {
		for _, d := range drugs {
			lot := medicationdispense.Lot{Batch: batch, Expires: h.end.AddDate(1, 0, 0).Format(time.DateOnly), Packs: 30 + 6*d.days}
			h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockDelivery{
				StockIn:        prescription.StockIn{Place: care.ID(s.name), Medicine: d.id, Lot: lot},
				Cost:           h.costOf(s, d.id),
				BatchConfirmed: batch, // several cases have the same medicine
			})
		}
	}
}

// treat is a whole visit: note, prescription, review, dispensing and rating.
func (h *history) treat(p *resident, c clinicalCase) {
	rx := h.visit(p, c)
	note := p.lastNote
	h.rate(p, note)
	if rx == "" {
		h.checkout(p, note)
		return
	}
	h.after(3, 25, func() {
		if c.drugs[0].days < chronicDays && h.chance(12) {
			seen := read(h, h.county.site, medicationrequest.ReviewKind, rx).Revision
			h.do(h.county.site, pharmacist, "prescription.return", form{
				"prescription": rx, "revision": seen, "why": "请核实家中是否还有同类药，避免重复用药。",
			})
			h.sync(p.home)
			h.do(p.home.site, p.home.doctor, "prescription.cancel", form{"prescription": rx, "why": "家中还有同类药，不再开具。"})
			return
		}
		h.review(p, rx)
		h.after(2, 10, func() { h.checkout(p, note) })
	})
}

var daysIll = regexp.MustCompile(`(\d+)天$`)

// onset is the day that the complaint gives, or empty.
func (c *clinicalCase) onset(now time.Time) string {
	m := daysIll.FindStringSubmatch(c.complaint)
	if m == nil {
		return ""
	}
	days, _ := strconv.Atoi(m[1]) // digits
	return now.In(care.Zone).AddDate(0, 0, -days).Format(time.DateOnly)
}

// writeNote measures the patient and writes an unsigned note.
func (h *history) writeNote(p *resident, c clinicalCase) signed {
	at, doctor, vitals := p.home.site, p.home.doctor, h.measure(p)
	p.lastNote = h.do(at, doctor, "record.write", form{
		"person": p.ID, "complaint": c.complaint, "illness": c.illness, "allergies": p.allergies,
		"findings":  fmt.Sprintf("血压 %s/%s mmHg。%s", vitals["systolic"], vitals["diastolic"], c.findings),
		"diagnosis": c.diagnosis, "code": c.code, "plan": c.plan, "onset": c.onset(h.now),
	})
	return signed{chart.KindVisitNote, p.lastNote, "author"}
}

// visit writes and signs a note, and returns its prescription if there is one.
func (h *history) visit(p *resident, c clinicalCase) (rx care.ID) {
	at, doctor, note := p.home.site, p.home.doctor, h.writeNote(p, c)
	if len(c.drugs) == 0 {
		h.sign(at, doctor, note)
		return ""
	}
	order := form{}
	for i, d := range c.drugs {
		order[strconv.Itoa(i+1)] = form{
			"medicine": h.label(at, d.id), "dose": protocol.Decimal(d.dose), "route": "1", "often": d.frequency, "days": d.days,
		}
		if d.days > acuteDays {
			order["why"] = longCourseReason
		}
	}
	rx = h.compose(p, order)
	h.sign(at, doctor, note, signed{chart.KindPrescription, rx, prescription.AsPrescriber})
	if read(h, at, medicationrequest.ReviewKind, rx).State == medicationrequest.Second {
		h.sign(at, doctor, signed{chart.KindPrescription, rx, prescription.AsOver})
	}
	return rx
}

// compose saves the order form of the resident's last note, with the usual terms.
func (h *history) compose(p *resident, order form) care.ID {
	order["where"], order["asked"], order["valid"] = prescription.Here, true, 1
	if !p.male {
		order["expects"] = "no"
	}
	return h.do(p.home.site, p.home.doctor, "prescription.compose", form{"note": p.lastNote, "rx": order})
}

// label names a medicine as the order form does.
func (h *history) label(at *site, id care.ID) string {
	m := read(h, at, chart.MedicineKind, id)
	return m.Generic + " " + m.Strength
}

// review passes a prescription, which the patient will collect in the village.
func (h *history) review(p *resident, rx care.ID) {
	h.sign(h.county.site, pharmacist, signed{chart.KindPrescription, rx, prescription.AsReviewer})
	h.sync(p.home)
	h.do(p.home.site, p.Actor, prescription.Choose, form{"prescription": rx, "place": p.home.name})
}

// item is a treatment or material of the price list.
type item struct{ code, count string }

// checkout charges a visit and hands its medicines over. Only the last week's bills are left as debts.
func (h *history) checkout(p *resident, note care.ID, items ...item) {
	var codes, counts []string
	for _, it := range items {
		codes, counts = append(codes, it.code), append(counts, it.count)
	}
	in := form{"note": note, "paid": billing.SoldCash, "extra": codes, "count": counts}
	switch minute := h.now.Minute(); {
	case minute%3 == 0:
		in["paid"], in["copay"], in["settlement"] = billing.SoldTerminal, "3", "JS"+h.now.Format("0601021504")
	case minute%4 == 0:
		in["paid"] = billing.SoldQR
	case minute%2 == 1 && h.end.Sub(h.now) < 7*24*time.Hour:
		in["paid"] = billing.SoldOnAccount
	}
	h.do(p.home.site, p.home.doctor, "prescription.checkout", in)
	h.closeTillTonight(p.home)
	h.sync(p.home)
}

// rate has most patients answer the survey about a visit.
func (h *history) rate(p *resident, note care.ID) {
	if !h.chance(70) {
		return
	}
	h.after(40, 60, func() {
		for i, question := range []string{"whole", "clear", "wait"} {
			answer := "good"
			if h.chance(10 + 7*i) {
				answer = pick(h, []string{"fair", "fair", "fair", "poor"})
			}
			h.do(p.home.site, p.Actor, "feedback.answer", form{"survey": note, "question": question, "answer": answer})
		}
	})
}
