package sample

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
)

var (
	tonsillitis = clinicalCase{"咽痛、发热2天", "咽痛明显，吞咽困难，服药后呕吐。", "扁桃体二度肿大，有脓点。", "急性化脓性扁桃体炎", "J03.9",
		"皮试阴性后输液3天，多喝水。", nil}
	dyspepsia = clinicalCase{"饭后腹胀1个月", "食少，乏力，大便稀。", "舌淡苔白，脉缓。腹软。", "功能性消化不良", "K30",
		"中药调理一周，少吃生冷。", nil}
	influenza = clinicalCase{"发热、全身酸痛1天", "同村多人发热。", "咽部充血，双肺呼吸音清。", "流行性感冒", "J11.1",
		"在家休息，戴口罩。气短或三天不退热请复诊。", nil}
	diarrhoea = clinicalCase{"腹泻、呕吐1天", "前天赴村宴，同席多人腹泻。", "腹软，肠鸣音活跃。", "急性胃肠炎", "A09.9",
		"口服补液。腹泻加重或尿少请马上复诊。", nil}
)

// treatments are today's cases of the first station: an infusion under way, one that waits for its skin test, a
// positive test, a herbal formula, a suggested report card, a confirmed one, and a cluster that the doctor reported.
func (h *history) treatments(among []*resident) []func() {
	p := slices.DeleteFunc(slices.Clone(among), func(p *resident) bool { return p.home != h.stations[0] || p.allergies != "无" })
	return []func(){
		h.stockTreatmentRoom,
		func() {
			rx := h.infusion(p[0], chart.SkinNegative)
			h.checkout(p[0], p[0].lastNote, item{"ZS-IV", "6"}, item{"CL-SYQ", "6"}, item{"PS", "1"})
			h.do(p[0].home.site, p[0].home.doctor, "prescription.administer", form{
				"prescription": rx, "medicine": "penicillin-g", "number": 1, "outcome": "given", "remark": "左手背，观察30分钟无不适",
			})
		},
		func() { h.infusion(p[1], "") },
		func() { h.infusion(p[2], chart.SkinPositive) },
		func() {
			h.herbalFormula(p[3])
			h.moxibustion(p[3])
			h.busyMorning(p[7:])
		},
		func() { h.do(h.county.site, supervisor, "notifiable.name-filer", form{"staff": township.ID}) },
		func() { h.visit(p[4], influenza) },
		func() {
			h.visit(p[5], influenza)
			h.do(p[5].home.site, p[5].home.doctor, "notifiable.complete", form{
				"note": p[5].lastNote, "onset": h.now.Add(-day).Format(time.DateOnly), "certainty": "临床诊断病例",
				"occupation": "农民", "phone": "无", "address": "青石村二组", "remark": "同村多人发热",
				"diseases": []string{"流行性感冒"}, "residence": "本县区",
			})
			h.sync(p[5].home)
		},
		func() {
			h.visit(p[6], diarrhoea)
			h.do(p[6].home.site, p[6].home.doctor, "notifiable.complete", form{
				"note": p[6].lastNote, "onset": diarrhoea.onset(h.now), "certainty": "疑似病例",
				"occupation": "农民", "phone": "无", "address": "青石村三组", "remark": "三组村宴后 6 人腹泻",
				"diseases": []string{"其他感染性腹泻病", "聚集性疫情"}, "residence": "本县区",
			})
			h.sync(p[6].home)
			h.do(h.county.site, township, "notifiable.file", form{"note": p[6].lastNote, "outcome": "reported", "number": "S-0001"})
			h.sync(p[6].home)
		},
	}
}

func (h *history) stockTreatmentRoom() {
	s := h.stations[0]
	for _, id := range []care.ID{"penicillin-g", "saline-250"} {
		lot := medicationdispense.Lot{Batch: batch, Expires: h.end.AddDate(1, 0, 0).Format(time.DateOnly), Packs: 120}
		h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockIn{Place: care.ID(s.name), Medicine: id, Lot: lot})
	}
}

// infusion prescribes penicillin in saline, has it reviewed, and records the skin test unless result is empty.
func (h *history) infusion(p *resident, result string) care.ID {
	at, doctor := p.home.site, p.home.doctor
	h.visit(p, tonsillitis)
	rx := h.compose(p, form{"bag1": form{
		"route": "drip", "often": "bid", "days": 3, "rate": 50,
		"1": form{"medicine": h.label(at, "saline-250"), "dose": protocol.Decimal("250")},
		"2": form{"medicine": h.label(at, "penicillin-g"), "dose": protocol.Decimal("1.92")},
	}})
	h.sign(at, doctor, signed{chart.KindPrescription, rx, prescription.AsPrescriber})
	h.review(p, rx)
	if result != "" {
		h.do(at, doctor, "prescription.skin-test", form{"prescription": rx, "medicine": "penicillin-g", "result": result, "batch": batch})
	}
	h.sync(p.home)
	return rx
}

func (h *history) herbalFormula(p *resident) {
	h.visit(p, dyspepsia)
	rx := h.compose(p, form{"herbal": form{
		"herbs":   "党参 15g，白术 10g，茯苓 12g，甘草 6g，陈皮 6g，法半夏 9g，砂仁 6g 后下",
		"pattern": "胃痞，脾胃气虚证", "principle": "健脾和胃", "doses": 7, "portions": 2, "decoction": "水煎", "use": "内服",
	}})
	h.sign(p.home.site, p.home.doctor, signed{chart.KindPrescription, rx, prescription.AsPrescriber})
	h.review(p, rx)
	h.do(p.home.site, p.home.doctor, "visit.save-set", form{"note": p.lastNote, "name": "健脾和胃方"})
}

// moxibustion orders three sessions, and records the first.
func (h *history) moxibustion(p *resident) {
	order := form{"treatment": form{"1": form{"code": "AJ", "count": 3}}}
	h.do(p.home.site, p.home.doctor, "prescription.compose", form{"note": p.lastNote, "rx": order})
	h.do(p.home.site, p.home.doctor, "prescription.perform", form{
		"note": p.lastNote, "code": "AJ", "number": 1, "outcome": "done", "remark": "中脘、足三里，20分钟",
	})
}

// busyMorning fills the doctor's list and the pharmacist's queue with four more prescriptions.
func (h *history) busyMorning(patients []*resident) {
	for i, c := range acuteCases[:4] {
		h.visit(patients[i], c)
	}
	h.sync(h.stations[0])
}
