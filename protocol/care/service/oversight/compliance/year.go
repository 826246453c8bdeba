package compliance

import (
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindAudits is the kind of the one record that says which audits there were.
const KindAudits protocol.Kind = "compliance-audits"

var auditsRef = protocol.Ref{Kind: KindAudits, ID: "county"}

// Audits are those of a county. The record begins with the county, so that the first audit is due, too.
type Audits struct {
	Begun time.Time     `json:"begun"`
	Done  []Audit       `json:"done,omitempty"` // the newest last
	Rest  protocol.Rest `json:",unknown"`
}

var AuditsKind = care.Declare[Audits](KindAudits, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Supervisor})

// Audit is one.
type Audit struct {
	From    string    `json:"from"` // yyyy-mm-dd, the first day that was looked at
	To      string    `json:"to"`   // the last
	Auditor string    `json:"auditor"`
	Words   string    `json:"words"` // what came of it
	By      care.ID   `json:"by"`
	At      time.Time `json:"at"`
}

const (
	// auditEvery is a year: the law says regularly, and names no time.
	auditEvery = 12
	// remindDays is how long before it is due somebody hears of it.
	remindDays = 30
	keptAudits = 30
)

// due is when the next audit has to be over.
func (a *Audits) due() time.Time {
	last := a.Begun
	if n := len(a.Done); n > 0 {
		last = a.Done[n-1].At
	}
	return last.AddDate(0, auditEvery, 0)
}

func act(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// begin sets the day from which the first year counts.
func begin() care.Action {
	return care.Do(act("compliance.begin", "开始合规审计的周期", care.System), func(d *care.Deed, _ struct{}) error {
		if there, err := care.Exists(d, auditsRef); there || err != nil {
			return err
		}
		return care.Put(d, AuditsKind, auditsRef.ID, &Audits{Begun: d.Now()})
	})
}

// Filing is the input of compliance.file.
type Filing struct {
	From    string `json:"from" form:"day"`
	To      string `json:"to" form:"day"`
	Auditor string `json:"auditor"`
	Words   string `json:"words"`
}

// Check implements care.Checked.
func (in Filing) Check() error {
	if _, _, err := span(in.From, in.To); err != nil {
		return err
	}
	if n := len([]rune(strings.TrimSpace(in.Auditor))); n < 2 || n > 100 {
		return protocol.Refuse("auditor-missing", "请写明谁做的审计").OnField("auditor")
	}
	if n := len([]rune(strings.TrimSpace(in.Words))); n < 5 || n > 500 {
		return protocol.Refuse("words-missing", "请写明审计的结论。要整改的事，另外在“质量与安全”里登记").OnField("words")
	}
	return nil
}

// span reads two days: from the beginning of the first to the end of the last.
func span(first, last string) (from, to time.Time, err error) {
	from, err = time.ParseInLocation(time.DateOnly, first, care.Zone)
	if err != nil {
		return from, to, protocol.Refuse("day-wrong", "日期有误").OnField("from")
	}
	if to, err = time.ParseInLocation(time.DateOnly, last, care.Zone); err != nil || to.Before(from) {
		return from, to, protocol.Refuse("day-wrong", "日期有误").OnField("to")
	}
	return from, to.AddDate(0, 0, 1), nil
}

// file puts down that an audit is done, and ends the reminder.
func file() care.Action {
	return care.Do(act("compliance.file", "登记合规审计的结论", care.Supervisor), func(d *care.Deed, in Filing) error {
		a, err := care.ReadOrNone(d, AuditsKind, auditsRef.ID)
		if err != nil {
			return err
		}
		if _, to, err := span(in.From, in.To); err != nil || to.After(d.Now().AddDate(0, 0, 1)) {
			return protocol.Refuse("day-wrong", "日期有误").OnField("to")
		}
		if a.Begun.IsZero() {
			a.Begun = d.Now()
		}
		a.Done = append(a.Done, Audit{in.From, in.To, strings.TrimSpace(in.Auditor), strings.TrimSpace(in.Words), d.Actor.ID, d.Now()})
		a.Done = a.Done[max(0, len(a.Done)-keptAudits):]
		return care.Put(d, AuditsKind, auditsRef.ID, &a)
	})
}

func dueTask(at time.Time) care.ID {
	return "compliance-" + care.ID(at.In(care.Zone).Format("20060102"))
}

// due reminds the supervisor of the yearly audit.
func due() care.Action {
	return care.Do(act("compliance.due", "合规审计到期", care.System), func(d *care.Deed, _ struct{}) error {
		a, err := care.ReadOrNone(d, AuditsKind, auditsRef.ID)
		if err != nil || !a.soon(d.Now()) {
			return err
		}
		at := a.due()
		return care.Task{Reason: "compliance", For: care.Supervisor, Site: d.Site(), About: auditsRef, Path: "/compliance",
			Words: fmt.Sprintf("年度个人信息保护合规审计要在 %s 前完成。请安排审计人员，在“合规审计”里导出文件、登记结论", at.In(care.Zone).Format(time.DateOnly))}.Open(d, dueTask(at))
	})
}

func (a *Audits) soon(now time.Time) bool {
	return !a.Begun.IsZero() && now.After(a.due().AddDate(0, 0, -remindDays))
}

// chores are the county's: the first day of the first year, and the audit that comes near.
func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	a, err := care.ReadOrNone(r, AuditsKind, auditsRef.ID)
	if err != nil {
		return nil, err
	}
	request := care.Request{Actor: care.Machine("compliance"), Name: "compliance.begin", Key: "compliance:begin"}
	if !a.Begun.IsZero() {
		if !a.soon(r.Now()) {
			return nil, nil
		}
		request.Name, request.Key = "compliance.due", string(dueTask(a.due()))
	}
	return []care.Request{request}, nil
}
