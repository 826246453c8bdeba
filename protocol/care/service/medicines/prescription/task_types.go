package prescription

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/appraisal"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// None follows a move: they are for the station that prescribed or dispensed.
var taskTypes = care.TaskTypeList{
	contactType,
	{
		Reason:     offlineReviewReason,
		Label:      "处方补审",
		For:        []care.Role{care.Pharmacist},
		Paths:      []string{paths.Sheet("{id}")},
		Within:     24 * time.Hour,
		OpensChart: true,
		OpenWhile:  care.TaskRule{Reads: []protocol.Kind{medicationrequest.KindReview, KindOffline, care.KindConsent}, Result: offlineReviewResult},
	},
	{
		Reason:     "bill-withdrawn",
		Label:      "作废就诊退费",
		For:        []care.Role{care.Doctor},
		Paths:      []string{paths.Sale("{id}")},
		Within:     3 * 24 * time.Hour,
		OpensChart: true,
		OpenWhile:  care.TaskRule{Reads: []protocol.Kind{billing.KindBill}, Result: withdrawnBillResult},
	},
	{
		Reason:    "drug-appraisal",
		Label:     "处方点评答复",
		For:       []care.Role{care.Doctor},
		Paths:     []string{appraisal.FindingsPath},
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{appraisal.KindAppraisal}, Result: appraisalResult},
	},
}

func offlineReviewResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	c, err := rx.Read(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if c.Offline.Handout != "" && !rx.Unreviewed(&c) {
		return string(c.Review.State), nil
	}
	consent, asked, err := care.ConsentOf(r, c.Person, care.ConsentHealth)
	if asked && !consent.Given { // no pharmacist may open it, until the consent is given again
		return closedWithoutConsent, err
	}
	return "", err
}

// withdrawnBillResult waits until returns leave nothing charged. The bill still counts what finance staff have waived.
func withdrawnBillResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	bill, _, err := care.Read(r, billing.BillKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if bill.Fen == 0 {
		return "returned", nil
	}
	prices := []care.Service{{Contributes: []care.Contribution{counter.Billing, counter.VisitBilling}}}
	account, err := billing.ReadAccount(r, prices, t.About.ID)
	if err != nil {
		return "", err
	}
	complete := len(account.Sales) == len(bill.Sales)
	returned := slices.ContainsFunc(account.Sales, func(s billing.NetSale) bool { return len(s.Returns) > 0 })
	if complete && returned && account.ByPayer().Charged == 0 {
		return "returned", nil
	}
	return "", nil
}

func appraisalResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	v, _, err := care.Read(r, appraisal.AppraisalKind, t.About.ID)
	if v.Answered.IsZero() {
		return "", err
	}
	return "done", err
}
