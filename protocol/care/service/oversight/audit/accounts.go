package audit

import (
	"cmp"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// accounts tells an auditor who asked to see many people, and which looks had to be explained.
func accounts(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	bulk := care.Account{Name: "bulk", Title: "批量查看的申请和批准", Columns: []string{"时间", "编号", "工号", "角色", "站点", "做什么", "最多几人", "到什么时候", "结果", "批准人", "决定时间", "说明"}}
	asked, err := care.All(r, care.BulkKind, care.AllBulks.Since(from).Before(to))
	if err != nil {
		return nil, err
	}
	for _, f := range asked {
		b := &f.Value
		bulk.Rows = append(bulk.Rows, []string{care.AccountTime(b.At), string(f.Ref.ID), string(b.By), string(b.Role), string(b.Site), b.Why, strconv.Itoa(b.Most), care.AccountTime(b.Until),
			bulkMarks[b.State].Text, string(b.Approver), care.AccountTime(b.Decided), b.Note})
	}
	alerts := care.Account{Name: "alerts", Title: "异常查阅和核查", Columns: []string{"时间", "工号", "为什么提醒", "几人或几条", "核查人", "结论", "说明"}}
	for _, state := range []string{"open", "reviewed"} {
		found, err := care.All(r, AlertKind, AlertsByState.Where(state).Since(from).Before(to))
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			a := &f.Value
			alerts.Rows = append(alerts.Rows, []string{care.AccountTime(a.At), string(a.Actor), ruleWords[a.Rule], strconv.Itoa(a.People), string(a.Reviewer), cmp.Or(a.Verdict, "没有核查"), a.Note})
		}
	}
	return []care.Account{bulk, alerts}, nil
}
