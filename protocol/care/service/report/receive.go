package report

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/seal"
)

// Incoming is the input of report.receive: one version of a report, as a
// connector took it out of the hospital's message. The person is named by our
// identifier, by a document, or by both.
type Incoming struct {
	Content
	Person   care.ID       `json:"person,omitempty"`
	Document care.Document `json:"document,omitzero"`
	Name     string        `json:"name"`              // of the patient, as the hospital writes it
	Critical bool          `json:"critical,omitzero"` // the hospital itself called it critical
	Station  protocol.Site `json:"station,omitempty"` // which station asked for it, if one did
	Panels   []Panel       `json:"panels,omitempty"`  // with them it updates those panels; without, the whole report
	Patient  Patient       `json:"patient,omitzero"`

	OtherOrder bool `json:"otherOrder,omitzero"` // its placer order number is another patient's
}

// Limits of one report. A longer one belongs into a document beside it.
const (
	maxItems  = 200
	maxSource = 64   // bytes of the sending system's name
	maxLine   = 200  // bytes of a name, unit or range
	maxValue  = 1000 // bytes of a value
	maxText   = 8000 // bytes of a conclusion
)

// Check refuses what cannot be filed.
func (in Incoming) Check() error {
	bad := func(what string) error {
		return protocol.Refuse("bad-report", "报告内容不完整：%s", what)
	}
	if err := in.checkSize(); err != nil {
		return err
	}
	switch {
	case in.Source == "" || in.Number == "":
		return bad("报告编号")
	case in.Title == "" || in.Issuer == "":
		return bad("名称")
	case in.Issued.IsZero() || in.Version < 0:
		return bad("报告时间")
	case in.Status != Preliminary && in.Status != Cancelled && !in.Status.issued():
		return bad("状态")
	case in.Category != Lab && in.Category != Imaging && in.Category != Exam:
		return bad("类别")
	case strings.TrimSpace(in.Name) == "":
		return bad("姓名")
	case in.Person == "" && in.Document.Number == "" || in.Person != "" && !in.Person.Valid():
		return bad("证件号")
	case len(in.Panels) > 0 && !covers(in.Panels, len(in.Items)):
		return bad("检查项目")
	case in.Station != "" && !in.Station.Valid():
		return bad("站点")
	}
	for _, i := range in.Items {
		if i.Code == "" || i.Name == "" {
			return bad("检查项目")
		}
	}
	return nil
}

// checkSize names the first limit that a report exceeds.
func (in *Incoming) checkSize() error {
	if len(in.Items) > maxItems {
		return protocol.Refuse("bad-report", "报告有 %d 个项目，最多 %d 个，请分成几份发送", len(in.Items), maxItems)
	}
	type field struct {
		name        string
		bytes, most int
	}
	fields := []field{
		{"发送方", len(in.Source), maxSource},
		{"报告编号", len(in.Number), maxLine},
		{"名称", max(len(in.Title), len(in.Issuer)), maxLine},
		{"姓名", len(in.Name), maxLine},
		{"报告结论", len(in.Conclusion), maxText},
		{"报告备注", len(in.Comment), maxText},
	}
	for _, i := range in.Items {
		fields = append(fields,
			field{"检查项目", len(i.Code) + len(i.Name) + len(i.Unit) + len(i.Range), 4 * maxLine},
			field{"项目的结果值", len(i.Value), maxValue})
	}
	for _, f := range fields {
		if f.bytes > f.most {
			return protocol.Refuse("bad-report", "%s太长：有 %d 字节（UTF-8），最多 %d 字节", f.name, f.bytes, f.most)
		}
	}
	return nil
}

// version is the given one; where the hospital counts none, the second in
// which the version was issued.
func (in *Incoming) normal() {
	if in.Version == 0 {
		in.Version = in.Issued.Unix()
	}
	in.Name = strings.TrimSpace(in.Name)
}

// Key is the idempotency key of a version, at most 64 bytes.
func (in Incoming) Key() string {
	in.normal()
	d := seal.Sum([]byte(in.Source), []byte{0}, []byte(in.Number), []byte{0}, []byte(strconv.FormatInt(in.Version, 10)))
	return "report:" + d.String()[:48]
}

// Receive is the action that connectors run for each version of a report.
const Receive protocol.ActionName = "report.receive"

func receive() care.Action {
	return care.Do(care.Action{
		Name: Receive, Title: "收到医院报告", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Incoming) error {
		in.normal()
		in.limitTimes(d.Now())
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
func file(d *care.Deed, in *Incoming, person, by care.ID, accepted bool) (why string, err error) {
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
	if gone, err := care.Retracted(d, Ref(id)); err != nil {
		return "", err
	} else if gone {
		return fileAfterWithdrawal(d, id, r)
	}
	rec, err := d.Get(Ref(id))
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
	revised := in.Status.revises() ||
		slices.ContainsFunc(in.Panels, func(p Panel) bool { return p.Status.revises() }) ||
		slices.ContainsFunc(in.Items, func(i Item) bool { return i.Status == Corrected })
	switch {
	case err != nil:
		return "", err
	case !same && was.Status == Cancelled:
		return "", fileAnew(d, r)
	case !same:
		return heldOther, nil
	case r.Digest == was.Digest && len(attachments(in.Panels))+len(studies(in.Panels)) == 0:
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
func replace(d *care.Deed, r, was *Report, rec *protocol.Record, revised bool) error {
	id := rec.Ref.ID
	_, sight, err := look(d, rec)
	if err != nil {
		return err
	}
	handled, err := care.Exists(d, handledRef(id, was.Version))
	if err != nil {
		return err
	}
	task, err := care.ReadOrNone[care.Task](d, taskRef(criticalTask(id, was.Version)))
	if err != nil {
		return err
	}
	since := d.Now()
	if state := task.AlarmAt(d.Now()); state.Pages {
		since = state.Since
	}
	r.inherit(was, handled, revised)
	r.Disputes = was.Disputes
	if err := write(d, id, r, since); err != nil {
		return err
	}
	if err := withdrawImages(d, id, r, was); err != nil {
		return err
	}
	if r.Status == Cancelled && sight != Hidden {
		return tell(d, id, r, "withdrawn", "您的一份检查报告已被医院撤回。")
	}
	return nil
}

// build takes out what no text may hold before the digest is made, which stands on paper.
func build(d *care.Deed, in *Incoming, person, by care.ID) (*Report, error) {
	in.Conclusion, in.Comment = mask.Cards(in.Conclusion), mask.Cards(in.Comment)
	sum, err := digest(person, &in.Content)
	if err != nil {
		return nil, tooLong()
	}
	kidney, err := kidneyInjuryAlerts(d, in, person)
	if err != nil {
		return nil, err
	}
	return &Report{
		Person: person, Content: in.Content, Critical: criticals(in),
		Code: care.PaperCode(sum), Digest: sum.String(), Received: d.Now(), Attached: by,
		Panels: in.Panels, Patient: in.Patient, Alerts: tidyAlerts(append(in.Alerts(), kidney...)),
	}, nil
}

// tooLong refuses a report that does not fit one record, the only reason why one cannot be encoded.
func tooLong() error {
	return protocol.Refuse("bad-report", "同一编号下的报告内容太长，请分成几个编号发送")
}

// write stores a version, what its code stands for, and tells whom it concerns.
func write(d *care.Deed, id care.ID, r *Report, since time.Time) error {
	if _, err := protocol.Encode(r); err != nil {
		return tooLong()
	}
	_, protected, err := r.noteState(d)
	if err != nil {
		return err
	}
	draft := protocol.Draft{Ref: Ref(id), Subject: r.Person}
	if protected {
		draft.Class = protocol.ClassSensitive
	}
	if _, err := care.Write(d, draft, r); err != nil {
		return err
	}
	code := Code{Report: id, Version: r.Version, Digest: r.Digest}
	if _, err := care.Write(d, protocol.Draft{Ref: codeRef(r.Code), Subject: r.Person}, &code); err != nil {
		return err
	}
	if err := queueImages(d, id, r); err != nil {
		return err
	}
	if err := alert(d, id, r, since); err != nil || !r.reviewed() || r.disputed() || len(r.Critical) > 0 {
		return err
	}
	return announce(d, id, r)
}

// announce tells the person that there is something to read, and nothing of it.
func announce(d *care.Deed, id care.ID, r *Report) error {
	if r.Status.changed() {
		return tell(d, id, r, "ready", "您的一份检查报告有更正，请重新查看。")
	}
	return tell(d, id, r, "ready", "您有一份新的检查报告，可以查看了。")
}

func tell(d *care.Deed, id care.ID, r *Report, reason, text string) error {
	there, err := care.Exists(d, care.ResidentRef(r.Person))
	if err != nil || !there {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: r.Person, About: Ref(id), Reason: reason + "-" + strconv.FormatInt(r.Version, 10), Text: text, Path: "/report/" + string(id),
	})
}

// Code is what a code on paper stands for. ID: the code.
type Code struct {
	Report  care.ID       `json:"report"`
	Version int64         `json:"version"`
	Digest  string        `json:"digest"`
	Rest    protocol.Rest `json:",unknown"`
}

func codeRef(code string) protocol.Ref { return protocol.Ref{Kind: KindCode, ID: care.ID(code)} }
