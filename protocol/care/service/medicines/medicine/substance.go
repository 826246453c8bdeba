package medicine

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

const keptStrictWords = "没有填写放宽理由，皮试、特殊管理、饮片上限和煎法仍按成分的要求。确需放宽的，请继续编辑并写明理由"

// applySubstance stores the substance's properties in the entry, so that it shows what its approver accepted.
// It drops a reason that loosens nothing, which would otherwise excuse a later mistake.
func applySubstance(m *chart.Medicine) error {
	*m = m.Controlled()
	if len(looserThanSubstance(m)) == 0 {
		m.Loosened = ""
		return nil
	}
	if n := len([]rune(m.Loosened)); n < 2 || n > maxNote {
		return protocol.Refuse("reason-missing", "请用 2 到 200 个字写明原因").OnField("loosened")
	}
	return nil
}

// needNewReason refuses a correction that loosens more than the entry in use, under that entry's reason.
func needNewReason(now, next *chart.Medicine) error {
	if next.Loosened == "" || next.Loosened != now.Loosened {
		return nil
	}
	was, strict := now.Controlled(), strictest(next)
	wasMost, _ := was.Most.Float()
	most, _ := next.Most.Float()
	dropsSkinTest := strict.SkinTest && !next.SkinTest && was.SkinTest
	lowersClass := next.Special != strict.Special && next.Special != was.Special
	raisesMost := next.Most != strict.Most && most > wasMost
	changesHandling := next.Handling != strict.Handling && next.Handling != was.Handling
	if dropsSkinTest || lowersClass || raisesMost || changesHandling {
		return protocol.Refuse("reason-outdated", "这次更正又放宽了要求，请在放宽理由里补写原因").OnField("loosened")
	}
	return nil
}

// strictest is the entry as it would apply without a reason.
func strictest(m *chart.Medicine) chart.Medicine {
	strict := *m
	strict.Loosened = ""
	return strict.Controlled()
}

// looserThanSubstance lists what the substance demands and the entry lacks, with or without a reason.
func looserThanSubstance(m *chart.Medicine) (out []screen.SummaryRow) {
	strict := strictest(m)
	add := func(differs bool, key, value string) {
		if differs {
			out = append(out, screen.SummaryRow{Key: key, Value: value})
		}
	}
	add(strict.SkinTest != m.SkinTest, "皮试", "要做")
	add(strict.Special != m.Special, "特殊管理", care.WordOf(chart.SpecialMedicines, strict.Special))
	add(strict.Most != m.Most, "每日最大剂量", string(strict.Most)+" g")
	add(strict.Handling != m.Handling && m.Handling != "", "煎服要求", strict.Handling)
	return out
}
