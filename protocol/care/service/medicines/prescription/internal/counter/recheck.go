package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// neverDispensed are the refusals that also stop a prescription which is already signed and approved.
var neverDispensed = []protocol.Code{"potassium-undiluted", "special-paper"}

// recheck refuses a deceased patient and repeats the check with what this site knows now.
func (p *pickup) recheck(r protocol.Reader, k *safety.Checker) error {
	if err := care.NeedLiving(r, p.choice.Person); err != nil {
		return err
	}
	c, err := rx.Read(care.Unmasked(r), p.right.Prescription)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		p.check.Unchecked = []rx.Said{{Kind: screen.Warn, Words: "本站没有这位居民的病历，发药前请当面问清过敏史、是否怀孕和正在用的药"}}
		if p.sheet.Recheck {
			p.check.Verified = verifiedField()
		}
		return nil
	}
	if err != nil {
		return err
	}
	if _, err := rx.CheckOnlineVisit(care.Unmasked(r), &c.Prescription); err != nil {
		return err
	}
	if err := rx.NeedValidSignatures(r, &c); err != nil {
		return err
	}
	check, err := k.Assess(r, &c)
	if err != nil {
		return err
	}
	p.childKg = check.ChildWeight(r.Now())
	if p.check.RuleSet, err = k.RuleSet(r); err != nil {
		return err
	}
	staysBehind := func(f chart.Finding) bool { return f.Code == rx.CodeOverruled && p.isStopped(f.Lines[0]) }
	found := slices.DeleteFunc(check.Found, staysBehind)
	for _, f := range found {
		if slices.Contains(neverDispensed, f.Code) {
			return f.Refusal()
		}
		s, err := safety.AlertOf(r, &c, &f, true)
		switch {
		case err != nil:
			return err
		case f.Unchecked:
			p.check.Unchecked = append(p.check.Unchecked, s)
		default:
			p.check.Alerts = append(p.check.Alerts, s)
		}
	}
	for _, f := range found {
		if !safety.NeedsVerifying(&c, f, found) {
			continue
		}
		p.check.Verified, p.alerted = verifiedField(), append(p.alerted, f.Lines...)
		for i := 0; len(f.Lines) == 0 && i < len(p.portions); i++ { // it is about the whole prescription
			p.alerted = append(p.alerted, i)
		}
	}
	return nil
}

// avoidsAlerts reports whether every line with a new alert stays behind.
func (p *pickup) avoidsAlerts(given []medicationdispense.Given) bool {
	return p.alerted != nil && !slices.ContainsFunc(p.alerted, func(line int) bool { return given[line].Packs > 0 })
}

// acceptVerified takes a doctor's answer to the alerts that the counter showed as the decision to go on, so that they
// open no task. A pharmacist's answer leaves that to a doctor.
func (p *pickup) acceptVerified(d *care.Deed, h *medicationdispense.Handout) error {
	if h.Verified == "" || p.alerted == nil || d.Actor.Role != care.Doctor {
		return nil
	}
	consented, err := care.Consented(d, h.Person, care.ConsentHealth)
	if !consented {
		return err
	}
	for _, list := range care.Contributions[usealert.AtCounter](d.Roster()) {
		if err := list.Accept(d, h.Person, h.Prescription, h.Verified); err != nil {
			return err
		}
	}
	return nil
}

func (p *pickup) isStopped(line int) bool { return line < len(p.portions) && p.portions[line].stopped }

func verifiedField() *screen.Field {
	return &screen.Field{Name: "verified", Label: "核实情况", Hint: safety.NewAlertWords, MaxLength: safety.MaxVerified}
}
