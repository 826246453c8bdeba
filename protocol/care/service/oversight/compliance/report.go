package compliance

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Report is what an auditor gets of a span of time.
type Report struct {
	From, To string // days, both in it
	Made     time.Time
	By       care.ID
	Access   string // care.AccessDigest of the program that made it
	Accounts []care.Account
}

// ReportView is the view from which hosts make the file: they hold the county's key.
const ReportView protocol.ActionName = "compliance.report"

// longest is how much time one file covers: more does not fit a spreadsheet.
const longest = 2 * 366 * 24 * time.Hour

// Span is the input of compliance.report.
type Span struct {
	From string `json:"from" form:"day"`
	To   string `json:"to" form:"day"`
}

// Check implements care.Checked.
func (in Span) Check() error {
	from, to, err := span(in.From, in.To)
	if err == nil && to.Sub(from) > longest {
		err = protocol.Refuse("too-long-span", "一个文件最多两年，请分开导出").OnField("from")
	}
	return err
}

// auditors may have the file. It names no resident.
var auditors = []care.Role{care.Auditor, care.Security, care.Supervisor}

func report(services []care.Service) care.View {
	return care.Show(care.View{Name: ReportView, Roles: auditors, Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4},
		func(l *care.Look, in Span) (Report, error) {
			out := Report{From: in.From, To: in.To, Made: l.Now(), By: l.Actor.ID, Access: care.AccessDigest(services), Accounts: []care.Account{matrix(services)}}
			from, to, err := span(in.From, in.To)
			if err != nil {
				return out, err
			}
			for _, source := range care.Contributions[care.AuditData](services) {
				some, err := source(l, from, to)
				if errors.Is(err, protocol.ErrTooLarge) {
					return out, protocol.Refuse("too-long-span", "还有更多，请缩短时间段再导出").OnField("from")
				}
				if err != nil {
					return out, fmt.Errorf("collect audit data: %w", err)
				}
				out.Accounts = append(out.Accounts, some...)
			}
			return out, nil
		})
}
