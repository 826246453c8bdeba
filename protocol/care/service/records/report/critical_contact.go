package report

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// NotReached is the Handle.Outcome that records an attempt. The task stays open, and the report stays withheld.
const NotReached = "未联系上，继续联系"

// otherOutcome is for a value that needs no call, such as a typing error. The note says why.
const otherOutcome = "其他，无需再联系"

var contactOutcomes = slices.Concat(care.CallBackOutcomes, []string{NotReached, otherOutcome})

// outcomeField preselects nothing.
func outcomeField() screen.Field {
	f := screen.Field{Name: "outcome", Label: "处理结果", Type: "select", Options: []screen.Option{{Label: "请选择"}}}
	for _, outcome := range contactOutcomes {
		f.Options = append(f.Options, screen.Option{Value: outcome, Label: outcome})
	}
	return f
}

// attemptID names the nth failed attempt, which is stored like a Handled. Only handledRef's record ends the alert.
func attemptID(id care.ID, version int64, n int) care.ID {
	return versioned(id, version) + ".attempt-" + care.ID(strconv.Itoa(n))
}

func attemptsAt(rd protocol.Reader, id care.ID, version int64) (out []Handled, _ error) {
	for {
		h, _, err := care.Read(rd, HandledKind, attemptID(id, version, len(out)+1))
		if isNotFound(err) {
			return out, nil
		}
		if err != nil {
			return nil, err
		}
		out = append(out, h)
	}
}

func recordContact(d *care.Deed, r *diagnosticreport.Report, in Handle) error {
	if !slices.Contains(contactOutcomes, in.Outcome) {
		return protocol.Refuse("outcome-missing", "请选择处理结果").OnField("outcome")
	}
	note := in.Outcome + "：" + strings.TrimSpace(in.Note)
	if in.Outcome != NotReached {
		return markHandled(d, in.Report, r, note)
	}
	earlier, err := attemptsAt(d, in.Report, in.Version)
	if err != nil {
		return err
	}
	h := Handled{Report: in.Report, Version: in.Version, By: d.Actor.ID, At: d.Now(), Note: note}
	draft := protocol.Draft{Ref: HandledKind.Ref(attemptID(in.Report, in.Version, len(earlier)+1)), Subject: r.Person}
	_, err = care.Write(d, HandledKind, draft, &h)
	return err
}

// AttemptRow is a call that did not reach the patient.
type AttemptRow struct {
	At       time.Time
	By, Note string
}

func attemptRows(l *care.Look, id care.ID, version int64) (out []AttemptRow, _ error) {
	attempts, err := attemptsAt(l, id, version)
	for _, h := range attempts {
		out = append(out, AttemptRow{At: h.At, By: care.StaffLabel(l, h.By), Note: h.Note})
	}
	return out, err
}
