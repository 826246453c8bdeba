package rx

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/clinical"
)

// RenewalItem is both the catalogue item and the case type of 复诊续方.
const RenewalItem = "prescription"

// OnlineTerms are those of a consultation's prescription: review, payment and dispatch rarely fit into one day.
var OnlineTerms = chart.PrescriptionTerms{Where: Online, Valid: MaxValidDays}

// VisitAborted is the reason given for what an aborted online visit had prescribed.
const VisitAborted = "网上复诊已经终止，不能凭它开药或发药"

// OnlineVisitOf reads the online visit that a note belongs to, which has its ID. It is empty for a face-to-face visit.
func OnlineVisitOf(r protocol.Reader, note care.ID) (v consultation.Case, err error) {
	if note != "" {
		v, err = care.ReadOrNone(r, consultation.CaseKind, note)
	}
	if err != nil || v.Type == "" || v.Outcome != "" {
		return v, err
	}
	stop, err := care.ReadOrNone(r, consultation.StopKind, note)
	v.Outcome = stop.Outcome
	return v, err
}

// CheckOnlineVisit reports whether the prescription comes from a consultation, and refuses any but a revisit that the
// doctor found eligible for this diagnosis.
func CheckOnlineVisit(r protocol.Reader, p *chart.Prescription) (online bool, err error) {
	visit, err := OnlineVisitOf(r, p.Note)
	if err != nil || visit.Type == "" {
		return false, err
	}
	decision, err := care.ReadOrNone(r, consultation.EligibilityKind, p.Note)
	codes, _ := clinical.ParseICD10(p.Code)
	uncovered := func(code string) bool { return !slices.Contains(decision.Conditions, code[:3]) }
	switch {
	case err != nil:
	case visit.Type != RenewalItem:
		err = protocol.Refuse("advice-only", "网上咨询不能开处方，请居民申请复诊续方")
	case visit.Aborted():
		err = protocol.Refuse("visit-aborted", VisitAborted)
	case len(codes) == 0 || slices.ContainsFunc(codes, uncovered):
		err = protocol.Refuse("not-eligible", "病历的诊断代码不在已确认的复诊病种里，不能开处方")
	case p.Where == Here:
		err = protocol.Refuse("online-visit", "这是网上复诊，不能写成当面看的").OnField("where")
	}
	return true, err
}

// CheckRevisit also covers a remote visit outside any case, such as a telephone call. Once the county offers
// renewals, that needs each diagnosis in the patient summary, made by a clinician on an earlier day.
func CheckRevisit(r protocol.Reader, p *chart.Prescription) error {
	if online, err := CheckOnlineVisit(r, p); online || err != nil || p.Where != Online {
		return err
	}
	if open, err := care.ItemOpen(r, RenewalItem); !open {
		return err
	}
	s, err := chart.SummaryOf(r, p.Person, summary.Condition)
	if err != nil {
		return err
	}
	earlier := slices.DeleteFunc(s.ConditionHistory(), func(c *summary.Statement) bool {
		return c.History || c.Reported() || c.Source.ID == p.Note || DayOf(c.At) >= DayOf(p.At)
	})
	for _, d := range prose.Diagnoses(p.Diagnosis, p.Code) {
		now := prose.Condition(d)
		same := func(c *summary.Statement) bool {
			sameCode := c.Code != "" && (c.Code == now.Code || c.Code == p.Code)
			return sameCode || c.Name == now.Name || c.Key == now.Key && c.Status != summary.Suspected
		}
		if !slices.ContainsFunc(earlier, same) {
			return protocol.Refuse("first-visit", "没有同一诊断的既往病历，不能在线上开药。请当面看，或请居民申请复诊续方")
		}
	}
	return nil
}
