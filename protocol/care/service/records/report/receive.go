package report

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/mask"
)

// Receive is the action that connectors run for each version of a report.
const Receive protocol.ActionName = "report.receive"

func receive() care.Action {
	return care.Do(care.Action{
		Name: Receive, Title: "收到医院报告", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in diagnosticreport.Incoming) error {
		in.Normal()
		in.LimitTimes(d.Now())
		person, why, err := whose(d, &in)
		if err != nil {
			return err
		}
		if in.OtherOrder {
			why = heldOrder
		}
		if why == "" {
			why, err = file(d, &in, person, "", false)
		}
		if err != nil || why == "" {
			return err
		}
		return hold(d, in, why)
	})
}

// file writes a version into the person's record. A version that is there
// already, or an older one, changes nothing. why is set when a person must look.
// accepted says that a doctor chose it over a version with which it conflicts.
func file(d *care.Deed, in *diagnosticreport.Incoming, person, by care.ID, accepted bool) (why string, err error) {
	filing, err := filingOf(d, ReportID(in.Source, in.Number))
	if err != nil {
		return "", err
	}
	id := filing.Report
	if in.Patient, err = patientOf(d, person, in.Patient); err != nil {
		return "", err
	}
	r, err := build(d, in, person, by)
	if err != nil {
		return "", err
	}
	if gone, err := care.Retracted(d, diagnosticreport.ReportKind.Ref(id)); err != nil {
		return "", err
	} else if gone {
		return fileAfterWithdrawal(d, id, r)
	}
	rec, err := d.Get(diagnosticreport.ReportKind.Ref(id))
	if isNotFound(err) {
		return "", write(d, id, r, d.Now())
	}
	if err != nil {
		return "", err
	}
	was, err := newest(&rec)
	if err != nil {
		return "", err
	}
	same, err := care.SamePerson(d, was.Person, person)
	if same && was.Person != person { // a record keeps its subject
		person = was.Person
		r, err = build(d, in, person, by)
	}
	revised := in.Status.Revises() ||
		slices.ContainsFunc(in.Panels, func(p diagnosticreport.Panel) bool { return p.Status.Revises() }) ||
		slices.ContainsFunc(in.Items, func(i diagnosticreport.Item) bool { return i.Status == diagnosticreport.Corrected })
	switch {
	case err != nil:
		return "", err
	case !same && was.Status == diagnosticreport.Cancelled:
		return "", fileAnew(d, r)
	case !same:
		return heldOther, nil
	case r.Digest == was.Digest && len(diagnosticreport.Attachments(in.Panels))+len(studies(in.Panels)) == 0:
		return "", nil
	case len(in.Panels)+len(was.Panels) > 0, in.Version == was.Version && revised && by != "":
		next, result := update(&was, *in, accepted)
		if result != newer {
			return map[outcome]string{conflicting: heldDiffers}[result], nil
		}
		if r, err = build(d, &next, person, by); err != nil {
			return "", err
		}
	case in.Version < was.Version:
		return "", nil
	case in.Version == was.Version:
		return heldDiffers, nil
	}
	return "", replace(d, r, &was, &rec, revised)
}

// replace puts a newer version over an older one, whose open task passes to it.
func replace(d *care.Deed, r, was *diagnosticreport.Report, rec *protocol.Record, revised bool) error {
	id := rec.Ref.ID
	_, sight, err := look(d, rec)
	if err != nil {
		return err
	}
	handled, err := care.Exists(d, handledRef(id, was.Version))
	if err != nil {
		return err
	}
	task, err := care.ReadOrNone(d, care.TaskKind, criticalTask(id, was.Version))
	if err != nil {
		return err
	}
	since := d.Now()
	if state := task.AlarmAt(d.Now()); state.Pages {
		since = state.Since
	}
	inheritAlerts(r, was, handled, revised)
	r.Disputes = was.Disputes
	if err := write(d, id, r, since); err != nil {
		return err
	}
	if err := withdrawImages(d, id, r, was); err != nil {
		return err
	}
	if r.Status == diagnosticreport.Cancelled && sight != Hidden {
		return tell(d, id, r, "withdrawn", "您的一份检查报告已被医院撤回。")
	}
	return nil
}

// build takes out what no text may hold before the digest is made, which stands on paper.
func build(d *care.Deed, in *diagnosticreport.Incoming, person, by care.ID) (*diagnosticreport.Report, error) {
	in.Conclusion, in.Comment = mask.Cards(in.Conclusion), mask.Cards(in.Comment)
	sum, err := digest(person, &in.Content)
	if err != nil {
		return nil, tooLong()
	}
	kidney, err := kidneyInjuryAlerts(d, in, person)
	if err != nil {
		return nil, err
	}
	return &diagnosticreport.Report{
		Person: person, Content: in.Content, Critical: criticals(in),
		Code: care.PaperCode(sum), Digest: sum.String(), Received: d.Now(), Attached: by,
		Panels: in.Panels, Patient: in.Patient, Alerts: tidyAlerts(append(AlertsOf(in), kidney...)),
	}, nil
}

// tooLong refuses a report that does not fit one record, the only reason why one cannot be encoded.
func tooLong() error {
	return protocol.Refuse("bad-report", "同一编号下的报告内容太长，请分成几个编号发送")
}

// write stores a version, what its code stands for, and tells whom it concerns.
func write(d *care.Deed, id care.ID, r *diagnosticreport.Report, since time.Time) error {
	if _, err := protocol.Encode(r); err != nil {
		return tooLong()
	}
	_, protected, err := r.NoteState(d)
	if err != nil {
		return err
	}
	draft := protocol.Draft{Ref: diagnosticreport.ReportKind.Ref(id), Subject: r.Person}
	if protected {
		draft.Class = protocol.ClassSensitive
	}
	if _, err := care.Write(d, diagnosticreport.ReportKind, draft, r); err != nil {
		return err
	}
	code := Code{Report: id, Version: r.Version, Digest: r.Digest}
	if _, err := care.Write(d, CodeKind, protocol.Draft{Ref: codeRef(r.Code), Subject: r.Person}, &code); err != nil {
		return err
	}
	if err := queueImages(d, id, r); err != nil {
		return err
	}
	if err := alert(d, id, r, since); err != nil || !r.Reviewed() || r.Disputed() || len(r.Critical) > 0 {
		return err
	}
	return announce(d, id, r)
}

// announce tells the person that there is something to read, and nothing of it.
func announce(d *care.Deed, id care.ID, r *diagnosticreport.Report) error {
	if r.Status.Changed() {
		return tell(d, id, r, "ready", "您的一份检查报告有更正，请重新查看。")
	}
	return tell(d, id, r, "ready", "您有一份新的检查报告，可以查看了。")
}

func tell(d *care.Deed, id care.ID, r *diagnosticreport.Report, reason, text string) error {
	there, err := care.Exists(d, care.ResidentKind.Ref(r.Person))
	if err != nil || !there {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: r.Person, About: diagnosticreport.ReportKind.Ref(id), Reason: reason + "-" + strconv.FormatInt(r.Version, 10), Text: text, Path: "/report/" + string(id),
	})
}

// Code is what a code on paper stands for. ID: the code.
type Code struct {
	Report  care.ID       `json:"report"`
	Version int64         `json:"version"`
	Digest  string        `json:"digest"`
	Rest    protocol.Rest `json:",unknown"`
}

var CodeKind = care.Declare[Code](KindCode, protocol.ClassPersonal, protocol.RetainClinical,
	care.Kind{Merge: mergeFirst, Decider: care.CountyDoctor})

func codeRef(code string) protocol.Ref { return CodeKind.Ref(care.ID(code)) }
