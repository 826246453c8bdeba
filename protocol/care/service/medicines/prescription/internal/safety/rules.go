package safety

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// UsualLimit is for how many days a line needs no reason.
func UsualLimit(t *chart.PrescriptionTerms) int {
	if t.Urgent {
		return rx.UrgentDays
	}
	return rx.UsualDays
}

// OverLimits tells what goes over a limit: it needs a reason. See excess for the second signature.
func OverLimits(p *chart.Prescription, found []chart.Finding) bool {
	return slices.ContainsFunc(p.Lines, func(l chart.PrescriptionLine) bool { return l.Days > UsualLimit(&p.PrescriptionTerms) }) ||
		slices.ContainsFunc(found, func(f chart.Finding) bool { return f.Grade == chart.GradeNeedsReason })
}

// ReasonMissing says what needs the reason. The pharmacist reads it too, if a fact arrived after the doctor signed.
func ReasonMissing(p *chart.Prescription, found []chart.Finding) error {
	if slices.ContainsFunc(found, func(f chart.Finding) bool { return f.Grade == chart.GradeNeedsReason }) {
		return protocol.Refuse("reason-missing", "有严重的用药提示，须由开方医生写明原因").OnField("why")
	}
	return protocol.Refuse("reason-missing", "用药超过 %d 天，请写明原因", UsualLimit(&p.PrescriptionTerms)).OnField("why")
}

// explainMissingReason is ReasonMissing, which also names the first long line that is neither a refill nor a standard
// course, and says why.
func explainMissingReason(r protocol.Reader, p *chart.Prescription, found []chart.Finding) error {
	serious := slices.ContainsFunc(found, func(f chart.Finding) bool { return f.Grade == chart.GradeNeedsReason })
	if serious || p.Urgent || p.Formula != nil {
		return ReasonMissing(p, found)
	}
	refuse := func(words string, args ...any) error {
		return protocol.Refuse("reason-missing", words, args...).OnField("why")
	}
	for i := range p.Lines {
		l := &p.Lines[i]
		refill, err := IsRefill(r, p, l)
		if err != nil {
			return err
		}
		most := standardDays(p.Code, l)
		switch {
		case refill || l.Days <= max(most, rx.UsualDays):
		case most > 0:
			return refuse("%s开了 %d 天，超过常规疗程的 %d 天，请写明原因", l.Name, l.Days, most)
		case p.Code == "":
			return refuse("用药超过 %d 天，请写明原因：诊断没有编码，不能核对%s的常规疗程", rx.UsualDays, l.Name)
		default:
			return refuse("用药超过 %d 天，请写明原因：按本次诊断，%s不是常规的长疗程用药", rx.UsualDays, l.Name)
		}
	}
	return ReasonMissing(p, found)
}

// NeedSignable refuses what may not be signed, and otherwise gives the findings. It is asked of the doctor and again of the
// pharmacist: medicines are withdrawn meanwhile.
func (k *Checker) NeedSignable(r protocol.Reader, c *rx.Case) ([]chart.Finding, error) {
	if err := care.NeedLiving(r, c.Person); err != nil {
		return nil, err
	}
	if err := NeedComplete(c); err != nil {
		return nil, err
	}
	if err := needChildEscort(r, c); err != nil {
		return nil, err
	}
	found, err := k.OwnFindings(r, c)
	if err != nil {
		return nil, err
	}
	if len(found) > 0 && found[0].Grade == chart.GradeBlocked { // the gravest stands first
		return nil, found[0].Refusal()
	}
	if LacksReason(&c.Prescription, found) {
		return nil, explainMissingReason(r, &c.Prescription, found)
	}
	return found, rx.CheckRevisit(r, &c.Prescription)
}

// LacksReason reports whether a prescription needs a reason that it does not have.
func LacksReason(p *chart.Prescription, found []chart.Finding) bool {
	return OverLimits(p, found) && !hasReason(p, found)
}

// NeedComplete refuses a prescription that lacks a statutory item.
func NeedComplete(c *rx.Case) error {
	switch {
	case c.Diagnosis == "":
		return protocol.Refuse("no-diagnosis", "处方要有诊断，请先在病历里写明")
	case len(c.Lines) == 0:
		return protocol.Refuse("no-lines", "处方上暂无药品")
	case len(c.Lines) > rx.MaxLines && c.Formula == nil:
		return TooManyLines()
	case c.Where == "":
		return protocol.Refuse("where-missing", "请说明本人是不是在面前").OnField("where")
	case !c.Asked:
		return protocol.Refuse("allergies-unasked", "开药前请当面问清过敏史，再打勾").OnField("asked")
	case slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return l.Days > rx.MaxDays }):
		return protocol.Refuse("days-most", "一张处方最多开 12 周的药")
	}
	return nil
}

// TooManyLines refuses a line beyond the statutory number.
func TooManyLines() *protocol.Refusal {
	return protocol.Refuse("lines-most", "一张处方最多 5 种药，其余的请另开一张")
}

// needChildEscort asks who is with a small child that is seen online.
func needChildEscort(r protocol.Reader, c *rx.Case) error {
	who, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	if age := who.Age(r.Now()); c.Where != rx.Online || age < 0 || age >= rx.SmallChildYears {
		return nil
	}
	if c.Guardian == "" {
		return protocol.Refuse("guardian-missing", "不满 6 岁的患儿线上就诊须有监护人陪同，请写明陪同人").OnField("guardian")
	}
	with, err := care.ReadOrNone(r, care.StaffKind, c.With)
	if err != nil {
		return err
	}
	if c.With == "" || !slices.ContainsFunc(with.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) }) {
		return protocol.Refuse("children-doctor", "不满 6 岁的患儿线上就诊须有儿科医生参与，请写明工号").OnField("with")
	}
	return care.MayPractise(r, c.With, with.Organisation, rx.Paediatrics, r.Now())
}

// LongTermReason is prefilled on a renewal. It justifies the length of renewed lines, and nothing else.
const LongTermReason = "慢性病长期用药，续开原处方"

// hasReason reports whether the prescription has a reason for all that exceeds a limit.
func hasReason(p *chart.Prescription, found []chart.Finding) bool {
	rest := *p
	rest.Lines = slices.DeleteFunc(slices.Clone(p.Lines), func(l chart.PrescriptionLine) bool {
		return l.From != "" || p.Why == AdvisedReason || p.Why == StandardCourseReason && IsStandardCourse(p, l)
	})
	return HasOwnReason(p) || p.Why != "" && !OverLimits(&rest, found)
}
