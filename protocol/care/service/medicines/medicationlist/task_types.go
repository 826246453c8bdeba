package medicationlist

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
)

func (k checker) taskTypes() care.TaskTypeList {
	dispute, alert, given := disputeTask, alertTask, givenTask
	dispute.Sides, alert.Sides, given.Sides = k.disputeSides, k.exposureSides, k.exposureSides
	reads := slices.Concat(summaryKinds(), []protocol.Kind{care.KindSame, care.KindConsent, care.KindTask})
	dispute.OpenWhile = care.TaskRule{Reads: reads, Result: k.reviewResult}
	alert.OpenWhile, given.Outcomes = dispute.OpenWhile, care.CallBackOutcomes
	return care.TaskTypeList{dispute, alert, given, tellTask(), {
		Reason:       recalled,
		Label:        "召回药品换药",
		For:          []care.Role{care.Doctor},
		Paths:        []string{"/taking/recall/{id}"},
		ClosedByHand: true,
	}}
}

var (
	disputeTask = reviewTask("medicine-dispute", "用药医嘱不一致")
	alertTask   = reviewTask("medicine-alert", "在用药品复核")
	givenTask   = reviewTask("medicine-given", "用药后回访")
)

// taskWords say where to look.
var taskWords = map[string]string{
	disputeTask.Reason: "两处对同一种药的医嘱不一致。请核对在用和既往用药，确定用法，并告知本人",
	alertTask.Reason:   "在用药品有新的严重警示。请对照过敏史、诊断、检验和其他用药，决定是否停用，并告知本人",
	givenTask.Reason:   "已发出或已注射的药，另一处已停用或有严重警示。请联系本人，问清有无不良反应，并交代今后如何用药",
}

func reviewTask(reason, label string) care.TaskType {
	return care.TaskType{
		Reason:        reason,
		Label:         label,
		For:           []care.Role{care.Doctor},
		Paths:         []string{personPath("{person}")},
		Grade:         care.GradeCallBack,
		OpensChart:    true,
		FollowsMove:   true,
		ClosesAtDeath: true,
	}
}

// reviewResult ends the task of a person's disputes, or of their alerts, when none is left. Of the stations, only the
// task's own is sure to have the chart. If it lacked a cause all the same, the county's review opens a task again.
func (k checker) reviewResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	inCounty := r.Site() == protocol.County
	if !inCounty && r.Site() != t.Site {
		return "", nil
	}
	if _, err := r.Heads(t.About); err != nil {
		return "", err
	}
	if inCounty {
		replaced, err := replacedTask(r, id, t)
		if err != nil {
			return "", err
		}
		if replaced {
			return care.TaskObsolete, nil
		}
	}
	s, err := chart.SummaryOf(r, t.Person, summary.Medicine)
	if err != nil {
		return "", err
	}
	causes, disputes, err := k.causes(r, care.RosterOf(r), t.Person, &s)
	if err != nil {
		return "", err
	}
	if t.Reason == disputeTask.Reason {
		causes = disputes
	}
	if len(causes) > 0 {
		return "", nil
	}
	return care.TaskObsolete, nil
}

// replacedTask reports whether another task stands for this one: that of a linked record or another site, or the
// call-back which the review opens when consent is withdrawn.
func replacedTask(r protocol.Reader, id care.ID, t care.Task) (bool, error) {
	withdrawn, err := consentWithdrawn(r, t.Person)
	if err != nil {
		return false, err
	}
	open, err := openTasks(r, t.Reason, t.Person)
	if err != nil {
		return false, err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, t.Person)
	if err != nil {
		return false, err
	}
	precedes := func(other care.Found[care.Task]) bool {
		return cmp.Or(rank(&other.Value, homeOf(&p))-rank(&t, homeOf(&p)), cmp.Compare(other.Ref.ID, id)) < 0
	}
	return withdrawn || slices.ContainsFunc(open, precedes), nil
}

// rank is lowest for the task to keep: the home station's, and of those one that is on the list of crossings.
func rank(t *care.Task, home protocol.Site) int {
	switch {
	case t.Site != home:
		return 2
	case t.Crossed == 0:
		return 1
	}
	return 0
}

// handledAlerts is the usealert.Handled.
func (k checker) handledAlerts(r protocol.Reader, person care.ID) (out []usealert.Alert, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	all, err := k.currentAlerts(r, care.RosterOf(r), person, &s)
	if err != nil {
		return nil, err
	}
	withdrawn, err := consentWithdrawn(r, person)
	if err != nil {
		return nil, err
	}
	for _, a := range append(all, disputesIn(&s)...) {
		reason := alertTask.Reason
		if withdrawn {
			reason = givenTask.Reason
		} else if a.Code == "" || a.ofDisputedStop(&s) {
			reason = disputeTask.Reason
		}
		open, err := openTasks(r, reason, person)
		if err != nil {
			return nil, err
		}
		if !a.accepted && len(open) == 0 {
			continue
		}
		for _, o := range a.orders {
			out = append(out, usealert.Alert{
				Finding:      a.Finding,
				Prescription: o.Order.Prescription,
				Medicine:     o.Order.Medicine,
				Open:         !a.accepted && !withdrawn,
			})
		}
	}
	return out, nil
}

// consentWithdrawn reports whether nobody may open the medication list to decide on it.
func consentWithdrawn(r protocol.Reader, person care.ID) (bool, error) {
	consent, asked, err := care.ConsentOf(r, person, care.ConsentHealth)
	return asked && !consent.Given, err
}
