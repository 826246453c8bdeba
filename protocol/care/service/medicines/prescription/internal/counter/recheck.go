package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// neverDispensed are the refusals that also stop a prescription which is already signed and approved.
var neverDispensed = []protocol.Code{"potassium-undiluted", "special-paper"}

// recheck refuses a deceased patient and repeats the check with what this site knows now.
func recheck(r protocol.Reader, k *safety.Checker, t *pickup) (out safety.Recheck, err error) {
	if err := care.NeedLiving(r, t.choice.Person); err != nil {
		return out, err
	}
	c, err := rx.Read(care.Unmasked(r), t.right.Prescription)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		out.Unchecked = []rx.Said{{Kind: screen.Warn, Words: "本站没有这位居民的病历，发药前请当面问清过敏史、是否怀孕和正在用的药"}}
		if t.sheet.Recheck {
			out.Verified = verifiedField()
		}
		return out, nil
	}
	if err != nil {
		return out, err
	}
	if _, err := rx.CheckOnlineVisit(care.Unmasked(r), &c.Prescription); err != nil {
		return out, err
	}
	if err := rx.NeedValidSignatures(r, &c); err != nil {
		return out, err
	}
	course, found, err := k.Assess(r, &c)
	if err != nil {
		return out, err
	}
	t.childKg = safety.ChildWeight(r, &course)
	if out.RuleSet, err = k.RuleSet(r); err != nil {
		return out, err
	}
	staysBehind := func(f chart.Finding) bool { return f.Code == rx.CodeOverruled && t.isStopped(f.Lines[0]) }
	found = slices.DeleteFunc(found, staysBehind)
	for _, f := range found {
		if slices.Contains(neverDispensed, f.Code) {
			return out, f.Refusal()
		}
		s, err := safety.AlertOf(r, &c, &f, true)
		switch {
		case err != nil:
			return out, err
		case f.Unchecked:
			out.Unchecked = append(out.Unchecked, s)
		default:
			out.Alerts = append(out.Alerts, s)
		}
	}
	if slices.ContainsFunc(found, func(f chart.Finding) bool { return safety.NeedsVerifying(&c, f, found) }) {
		out.Verified = verifiedField()
	}
	return out, nil
}

func (p *pickup) isStopped(line int) bool { return line < len(p.portions) && p.portions[line].stopped }

func verifiedField() *screen.Field {
	return &screen.Field{Name: "verified", Label: "核实情况", Hint: safety.NewAlertWords, MaxLength: safety.MaxVerified}
}
