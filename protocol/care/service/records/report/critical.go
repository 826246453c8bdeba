package report

import (
	"errors"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// TaskCritical is the reason of the task that a critical value opens.
const TaskCritical = "critical"

// Handled says that a doctor dealt with the critical values of one version.
type Handled struct {
	Report  care.ID       `json:"report"`
	Version int64         `json:"version"`
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	Note    string        `json:"note"` // whom they reached and what they advised
	Rest    protocol.Rest `json:",unknown"`
}

var HandledKind = care.Declare[Handled](KindHandled, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Merge: mergeFirst, Decider: care.Doctor})

// handledLines say what a doctor signs who dealt with a critical value.
func handledLines(v protocol.Value) ([]care.Line, error) {
	var h Handled
	if err := protocol.Decode(v, &h); err != nil {
		return nil, err
	}
	return []care.Line{{Label: "报告编号", Value: string(h.Report)}, {Label: "第几版", Value: strconv.FormatInt(h.Version, 10)},
		{Label: "通知对象及处置记录", Value: h.Note}, {Label: "处理人", Value: string(h.By)}, {Label: "时间", Value: h.At.In(care.Zone).Format("2006-01-02 15:04")}}, nil
}

func handledRef(id care.ID, version int64) protocol.Ref {
	return HandledKind.Ref(versioned(id, version))
}

// criticals lists the final results that keep a report from its person until a doctor has handled them. A report that
// the hospital calls critical as a whole names itself.
func criticals(in *diagnosticreport.Incoming) []string {
	if !in.Status.Issued() {
		return nil
	}
	var out []string
	for _, r := range results(&in.Content, in.Panels, in.Patient) {
		if r.Told() && r.assessment.IsCritical() {
			out = append(out, r.Code)
		}
	}
	if in.Critical && len(out) == 0 {
		out = append(out, "*")
	}
	return out
}

// Handle is the input of report.handle.
type Handle struct {
	Report  care.ID `json:"report"`
	Version int64   `json:"version"` // which the doctor looked at
	Note    string  `json:"note"`
	Outcome string  `json:"outcome,omitempty"` // of the contact; a critical value needs one
}

// Check asks for words.
func (in Handle) Check() error { return needWords("note", in.Note) }

type handleInput struct {
	Handle
	Queue bool `json:"queue,omitzero"` // sent by the queue's form, which one key submits
}

func handle() care.Action {
	return care.Do(care.Action{
		Name: "report.handle", Title: "处理危急值", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in handleInput) error {
		r, err := version(d, in.Report, in.Version)
		if isNotFound(err) {
			return noReport()
		}
		if err != nil {
			return err
		}
		if len(r.Critical) == 0 && len(r.Alerts) == 0 {
			return protocol.Refuse("not-critical", "这份报告没有危急值").Offer("/report/staff/" + string(in.Report))
		}
		done, err := care.Exists(d, handledRef(in.Report, in.Version))
		if err != nil {
			return err
		}
		if done {
			return protocol.Refuse("already-handled", "这份报告的危急值已经有人处理了").Offer("/report/staff/" + string(in.Report))
		}
		serious := len(r.Critical) > 0 || highest(r.Alerts) >= diagnosticreport.AlertSerious
		if in.Queue && serious {
			return protocol.Refuse("serious-alert", "这份报告有危急值或重要异常，不能用快捷键处理。请核对后点击按钮")
		}
		if critical := len(r.Critical) > 0 || highest(r.Alerts) == diagnosticreport.AlertCritical; critical {
			return recordContact(d, &r, in.Handle)
		}
		return markHandled(d, in.Report, &r, in.Note)
	})
}

func markHandled(d *care.Deed, id care.ID, r *diagnosticreport.Report, note string) error {
	h := Handled{Report: id, Version: r.Version, By: d.Actor.ID, At: d.Now(), Note: strings.TrimSpace(note)}
	if _, err := care.Write(d, HandledKind, protocol.Draft{Ref: handledRef(id, r.Version), Subject: r.Person}, &h); err != nil {
		return err
	}
	for _, task := range []care.ID{criticalTask(id, r.Version), reviewTask(id, r.Version)} {
		if err := care.DecideTask(d, task, h.Note); err != nil {
			return err
		}
	}
	if !r.Reviewed() {
		return nil
	}
	return announce(d, id, r)
}

func needWords(field, text string) error {
	switch n := len([]rune(strings.TrimSpace(text))); {
	case n == 0:
		return protocol.Refuse("no-reason", "请写明原因或处理经过").OnField(field)
	case n > 200:
		return protocol.Refuse("long-reason", "请写在 200 字以内").OnField(field)
	}
	return nil
}

func isNotFound(err error) bool { return errors.Is(err, protocol.ErrNotFound) }
