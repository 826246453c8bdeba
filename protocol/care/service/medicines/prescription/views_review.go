package prescription

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// ReviewPage is what a pharmacist's sheet has beyond a colleague's.
type ReviewPage struct {
	Pane      workqueue.Pane
	Patient   []PatientRow
	Revision  string
	Dispensed bool   // offline, before review
	Reviewer  string // who approved or returned it
	Returned  string // why an earlier version was returned
	Serious   bool   // it is signed on the signature page
	Form      workqueue.SignatureForm
}

// QueuePane implements workqueue.Page.
func (p SheetPage) QueuePane() *workqueue.Pane {
	if p.Review == nil {
		return nil
	}
	return &p.Review.Pane
}

// Last reports that no other prescription waits in the list beside this one.
func (p *ReviewPage) Last() bool {
	list := p.Pane.List
	return list != nil && len(list.Groups) == 1 && len(list.Groups[0].Items) <= 1
}

// Refused says why the viewer cannot sign.
func (p *ReviewPage) Refused() rx.Said {
	return rx.Said{Words: p.Form.Blocked.Words, Args: p.Form.Blocked.Args}
}

func anySerious(found []chart.Finding) bool {
	return slices.ContainsFunc(found, func(f chart.Finding) bool {
		return f.Grade == chart.GradeNeedsReason || f.Grade == chart.GradeBlocked
	})
}

// signedInQueue keeps the queue's key from passing a serious alert, also one that arose after the sheet was shown.
func signedInQueue(k *safety.Checker) workqueue.SignedKind {
	mayFinish := func(r protocol.Reader, id care.ID) error {
		c, err := rx.Read(r, id)
		if err != nil {
			return err
		}
		found, err := k.Findings(r, &c)
		if err != nil {
			return fmt.Errorf("check medicines: %w", err)
		}
		if anySerious(found) {
			return protocol.Refuse("serious-alert", "这张处方有严重警示，尚未签名。请核对警示，再到签名页签名")
		}
		return nil
	}
	return workqueue.SignedKind{Kind: chart.KindPrescription, Path: queuePath, MayFinish: mayFinish}
}

func (p *SheetPage) addReview(l *care.Look, c *rx.Case, found []chart.Finding) (err error) {
	p.Back = ""
	p.Review = &ReviewPage{Pane: workqueue.Pane{Path: queuePath, Current: paths.Sheet(c.ID)}, Serious: anySerious(found)}
	if p.Review.Patient, err = p.patientRows(l, c); err != nil {
		return fmt.Errorf("read patient facts: %w", err)
	}
	p.Review.Revision, p.Review.Dispensed = c.Rec.Head().String(), rx.Unreviewed(c)
	if c.Review.Reviewer != "" {
		p.Review.Reviewer = care.StaffLabel(l, c.Review.Reviewer)
	}
	if !p.Return {
		return nil
	}
	p.Review.Returned = c.Review.Why
	p.Review.Form, err = signatureForm(l, c)
	return err
}

func signatureForm(l *care.Look, c *rx.Case) (workqueue.SignatureForm, error) {
	err := care.NeedOpening(l, l.Actor, c.Rec.Head()) // nobody signs a masked text
	if no, refused := protocol.AsRefusal(err); refused {
		return workqueue.SignatureForm{Blocked: no}, nil
	}
	if err != nil {
		return workqueue.SignatureForm{}, err
	}
	signers := care.Contributions[workqueue.Signer](l.Roster())
	if len(signers) == 0 {
		return workqueue.SignatureForm{}, nil
	}
	return signers[0].Form(l, chart.PrescriptionKind.Ref(c.ID))
}

// PatientRow is a fact that a reviewer needs beside the patient banner.
type PatientRow struct {
	Label  string // zh-CN
	Values []care.ToldLine
	None   string // zh-CN; shown if there are no values
}

// patientRows gives each fact its row. An unknown one says so, unless it does not apply to every patient.
func (p *SheetPage) patientRows(l *care.Look, c *rx.Case) (rows []PatientRow, _ error) {
	for _, fact := range []struct {
		label, none string
		read        func(*care.Look, *rx.Case) ([]care.ToldLine, error)
	}{
		{"主诉", "未记录", complaintOf},
		{"体征", "开方前 24 小时内未测量", latestReadings},
		{"辅助检查", "", latestResults},
		{"怀孕或哺乳", "", p.pregnancy},
		{"eGFR", "不详", p.eGFR},
		{"在用药品", "未记录", medicinesInUse},
	} {
		values, err := fact.read(l, c)
		if _, refused := protocol.AsRefusal(err); refused {
			values, fact.none = nil, "不详（无权查看）"
		} else if err != nil {
			return nil, err
		}
		if len(values) > 0 || fact.none != "" {
			rows = append(rows, PatientRow{Label: fact.label, Values: values, None: fact.none})
		}
	}
	return rows, nil
}

// collectorLabel precedes, in a note's examination, who came for an absent patient.
const collectorLabel = "代取药人"

func complaintOf(l *care.Look, c *rx.Case) ([]care.ToldLine, error) {
	note, err := care.ReadOrNone(l, chart.VisitNoteKind, c.Note)
	if note.Complaint == "" {
		return nil, err
	}
	lines := []care.ToldLine{{Value: note.Complaint}}
	if strings.Contains(note.Findings, collectorLabel) {
		lines = append(lines, care.ToldLine{Value: note.Findings})
	}
	return lines, err
}

// measuredTitle is the title of the vital signs service, and of its summaries of a station's measurements.
const measuredTitle = "测量"

// latestReadings are the latest value of each kind, from 24 hours before the prescription on.
func latestReadings(l *care.Look, c *rx.Case) (out []care.ToldLine, _ error) {
	measuring := slices.DeleteFunc(slices.Clone(l.Roster()), func(s care.Service) bool { return s.Title != measuredTitle })
	told, err := care.ToldOf(l, measuring, c.Person)
	if err != nil {
		return nil, err
	}
	for _, t := range told {
		if t.Title != measuredTitle || c.At.Sub(t.At) > 24*time.Hour {
			continue
		}
		for _, line := range t.Lines {
			if !slices.ContainsFunc(out, func(newer care.ToldLine) bool { return newer.Name == line.Name }) {
				out = append(out, line)
			}
		}
	}
	return out, nil
}

// eGFR gives the latest result, and each that a note proposes.
func (p *SheetPage) eGFR(*care.Look, *rx.Case) (out []care.ToldLine, _ error) {
	for _, known := range p.Known {
		if known.Name == "eGFR" {
			out = append(out, care.ToldLine{Name: known.Basis.Label, Value: known.Value + " (" + known.Basis.Day + ")"})
		}
	}
	return out, nil
}

func latestResults(l *care.Look, c *rx.Case) ([]care.ToldLine, error) {
	note, err := care.ReadOrNone(l, chart.VisitNoteKind, c.Note)
	if note.Results == "" {
		return nil, err
	}
	return []care.ToldLine{{Value: note.Results}}, err
}

func (p *SheetPage) pregnancy(l *care.Look, c *rx.Case) ([]care.ToldLine, error) {
	for _, known := range p.Known {
		if known.Name == "怀孕或哺乳" && known.Value != "" {
			return []care.ToldLine{{Name: known.Value, Value: known.Basis.Day}}, nil
		}
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, c.Person)
	if !who.MayBePregnant(l.Now()) {
		return nil, err
	}
	return []care.ToldLine{{Name: "不详"}}, err
}

func medicinesInUse(l *care.Look, c *rx.Case) (out []care.ToldLine, _ error) {
	s, err := formMedicines(l, c.Person)
	for i := range s.Medicines {
		e := &s.Medicines[i]
		for _, order := range e.Orders() {
			o := order.Order
			own := o.Prescription == c.ID && !order.Stored
			if own && c.State != medicationrequest.Handed { // once dispensed, it has replaced the supply that it renews
				continue
			}
			dose := o.Amount
			if o.Dose != "" && o.Unit != "" { // in the unit of the prescription's lines
				dose = chart.DosageOf(o).DoseRange() + o.Unit
			}
			line := care.ToldLine{
				Name:  order.Title() + "：",
				Value: strings.ReplaceAll(dose, " ", "") + " " + chart.DosageOf(o).FrequencyLabel(),
				Note:  chart.ReporterLabel(order.Reporter),
			}
			if e.Disputed {
				line.Note = "医嘱不一致"
			} else if order.RanOut(s.Today) {
				line.Note = "可能已用完"
			}
			line.Bad, line.LastDay = line.Note != "", order.CourseEnd()
			if own && !line.Bad {
				line.Note = "本处方已发"
			}
			out = append(out, line)
		}
	}
	return out, err
}

// Returned gives the pharmacist's reason for each returned prescription that the form changes.
func (f *OrderForm) Returned() []screen.Notice { return f.returned }

func (f *OrderForm) addReturned(edited ...*rx.Case) {
	for _, c := range edited {
		if c.State == medicationrequest.Returned {
			f.returned = append(f.returned, *status.Rejected.Advice(c.Review.Why))
		}
	}
}

// AddsTo reports whether a prescription's status says more than the visit's. That a visit's only prescription is
// approved or dispensed shows in its checkout.
func (f *OrderForm) AddsTo(visit string, m screen.Mark) bool {
	return m.Text != visit && (m.Kind != screen.Good || len(f.Saved) > 1)
}
