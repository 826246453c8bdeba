package privacy

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:    "request-overdue",
		Label:     "个人信息请求逾期",
		For:       []care.Role{care.Supervisor},
		Paths:     []string{"/privacy/requests/{id}"},
		Within:    24 * time.Hour,
		OpenWhile: care.RuleOfAbout(datarequest.RequestKind, requestResult),
	},
	{
		Reason:   "partner",
		Label:    "数据接收方协议",
		For:      []care.Role{care.Supervisor, care.Security},
		Paths:    []string{"/privacy/register"},
		ClosedBy: []protocol.ActionName{"privacy.register", "privacy.assess", "privacy.admit", "privacy.end", "privacy.withdraw"},
	},
	{
		Reason:    "tables",
		Label:     "权限表变更",
		For:       []care.Role{care.Security},
		Paths:     []string{"/privacy/tables"},
		Within:    24 * time.Hour,
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindTables}, About: approvedDigests, Result: tablesResult},
	},
}

func requestResult(_ care.ID, _ care.Task, q *datarequest.Request) string {
	if q.Answered.IsZero() {
		return ""
	}
	return "answered"
}

func approvedDigests(r protocol.Reader, _ protocol.Ref) (digests []care.ID, _ error) {
	tables, err := care.ReadOrNone(r, TablesKind, tablesRef.ID)
	for _, approved := range tables.Approved {
		digests = append(digests, care.ID(approved.Digest))
	}
	return digests, err
}

func tablesResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	tables, err := care.ReadOrNone(r, TablesKind, tablesRef.ID)
	if err != nil {
		return "", err
	}
	if !tables.has(string(t.About.ID)) {
		return "", nil
	}
	return "approved", nil
}
