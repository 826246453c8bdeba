package demo

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// herbs are enough for a few common formulas, and for two pairs of 十八反. The doses are not checked against a source.
func herbs() (out []medicine.Entry) {
	for _, h := range [][6]string{ // id, name, usual and most grams, yuan a gram, use
		{"huangqi", "黄芪", "15", "30", "0.08", "补气。"},
		{"dangshen", "党参", "15", "30", "0.16", "补气健脾。"},
		{"baizhu", "白术", "10", "12", "0.12", "健脾祛湿。"},
		{"fuling", "茯苓", "12", "15", "0.06", "健脾利水。"},
		{"gancao", "甘草", "6", "10", "0.05", "调和方中各药。"},
		{"chenpi", "陈皮", "6", "10", "0.03", "理气化痰。"},
		{"banxia", "法半夏", "9", "9", "0.20", "化痰止呕。"},
		{"sharen", "砂仁", "6", "6", "0.35", "温胃行气。"},
		{"danggui", "当归", "10", "12", "0.18", "补血活血。"},
		{"bohe", "薄荷", "6", "6", "0.03", "散风热，利咽喉。"},
		{"fuzi", "制附子", "6", "15", "0.10", "温阳散寒。"},
		{"haizao", "海藻", "10", "12", "0.05", "化痰散结。"},
	} {
		out = append(out, medicine.Entry{
			ID: care.ID("herb-" + h[0]), Generic: h[1], Form: chart.FormHerb,
			Usual: protocol.Decimal(h[2]), Most: protocol.Decimal(h[3]), Price: h[4], For: h[5],
		})
	}
	return out
}

// laterReview lets a village doctor dispense a week of any ordinary medicine after five minutes without a pharmacist.
func laterReview() prescription.LaterReview {
	policy := prescription.LaterReview{OfflineRules: prescription.OfflineRules{Enabled: true, Days: 7}, Wait: 5}
	for _, e := range append(entries(), herbs()...) {
		if e.Special == "" && (e.Antibiotic == "" || e.Antibiotic == "1") {
			policy.Medicines = append(policy.Medicines, e.ID)
		}
	}
	return policy
}
