package prescription

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// RefillsPath is the list of unchanged refills. The host answers its form, and signs each ticked row.
const RefillsPath = "/prescription/refills"

const (
	// MaxRefills is how many prescriptions one list shows, and one entry of the password signs.
	MaxRefills = 30

	maxRefillCandidates = 500 // waiting prescriptions that one page examines
)

// RefillsPage lists the waiting prescriptions that repeat a reviewed one and have no alert, oldest first.
type RefillsPage struct {
	Rows   []Refill
	Capped bool
	Form   workqueue.SignatureForm // only the fields that all rows share

	Signed  int          // of the list that was just sent
	LeftOut screen.Table // the rest of it
}

// Refill is one row of a RefillsPage.
type Refill struct {
	ID        care.ID
	Revision  string
	Path      string
	Name      string
	Age       parts.PaperAge
	Place     string
	Doctor    string
	Diagnosis string
	Earlier   string // the day of the prescription that it repeats
	Patient   []PatientRow
	Lines     []rx.Row
	Held      bool // it was on the last list and was not signed, so it is not ticked again
}

// None stands in place of an empty list.
func (RefillsPage) None() screen.Empty {
	return screen.Empty{Icon: "check-check", Title: "暂无可批量审核的续方", Text: "其他处方请在「审核处方」里逐张审核"}
}

type refillsInput struct {
	Sent []string `json:"sent,omitempty"` // IDs of the list that was just sent
	Held []string `json:"held,omitempty"` // and of its rows that were not ticked
}

// Check implements care.Checked.
func (in refillsInput) Check() error {
	if len(in.Sent)+len(in.Held) > MaxRefills {
		return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	return nil
}

func refillsView(k *safety.Checker) care.View {
	view := care.View{
		Name:     "prescription.refills",
		Roles:    []care.Role{care.Pharmacist},
		Purpose:  care.ForCare,
		Personal: true,
		Shared:   true,
		Reads:    5, // for the salt of the reviewer's signing key
	}
	return care.Show(view, func(l *care.Look, in refillsInput) (RefillsPage, error) {
		page := RefillsPage{LeftOut: screen.Table{
			Caption: "以下处方未签名",
			Columns: []screen.Column{{Label: "患者"}, {Label: "原因"}},
		}}
		if err := needReviewerTitle(l, l.Actor); err != nil {
			return page, err
		}
		for _, id := range in.Sent {
			if err := page.addOutcome(l, k, care.ID(id)); err != nil {
				return page, err
			}
		}
		err := page.addWaiting(l, k)
		for i, row := range page.Rows {
			page.Rows[i].Held = slices.Contains(in.Held, string(row.ID)) || slices.Contains(in.Sent, string(row.ID))
		}
		return page, err
	})
}

func (p *RefillsPage) addWaiting(l *care.Look, k *safety.Checker) error {
	examined := 0
	for rec, err := range care.Every(l, awaitingReview(l)) {
		if err != nil {
			return fmt.Errorf("list prescriptions: %w", err)
		}
		if len(p.Rows) == MaxRefills || examined == maxRefillCandidates {
			p.Capped = true
			return nil
		}
		examined++
		if err := forms.UnlessRefusal(p.addRow(l, k, rec.Ref.ID)); err != nil {
			return err
		}
	}
	return nil
}

// addRow refuses a prescription that does not belong on the viewer's list.
func (p *RefillsPage) addRow(l *care.Look, k *safety.Checker, id care.ID) error {
	c, err := rx.Read(l, id)
	if err != nil {
		return err
	}
	if err := l.NeedConsent(c.Person, care.ConsentHealth); err != nil {
		return err
	}
	if err := reviewable(l, &c, l.Actor); err != nil {
		return err
	}
	refill, err := needUnchangedRefill(l, k, &c)
	if err != nil {
		return err
	}
	form, err := signatureForm(l, &c)
	if err != nil {
		return err
	}
	if form.Blocked != nil && form.Blocked.Code != "no-certificate" {
		return form.Blocked
	}
	row, err := refillRow(l, &c, refill)
	if err != nil {
		return err
	}
	form.Hidden = slices.DeleteFunc(form.Hidden, func(h screen.Hidden) bool { return h.Name != "password.lock" })
	p.Rows, p.Form = append(p.Rows, row), form
	l.Offers(c.Person)
	return nil
}

func refillRow(l *care.Look, c *rx.Case, refill unchangedRefill) (row Refill, err error) {
	row = Refill{
		ID:        c.ID,
		Revision:  c.Rec.Head().String(),
		Path:      paths.Sheet(c.ID),
		Age:       parts.PaperAge(c.Age),
		Doctor:    care.StaffLabel(l, c.By),
		Diagnosis: c.Diagnosis,
		Earlier:   refill.earlier.In(care.Zone).Format(time.DateOnly),
	}
	if row.Name, err = forms.PatientName(l, c.Person); err != nil {
		return row, fmt.Errorf("read patient: %w", err)
	}
	if row.Place, err = care.PlaceName(l, c.Site); err != nil {
		return row, fmt.Errorf("read station: %w", err)
	}
	for i := range c.Lines {
		row.Lines = append(row.Lines, rx.RowOf(&c.Lines[i]))
	}
	allergies := PatientRow{Label: "过敏史", None: "无已知过敏"}
	for _, a := range refill.allergies {
		if !a.None {
			allergies.Values = append(allergies.Values, care.ToldLine{Value: a.Words})
		}
	}
	complaint, err := complaintOf(l, c)
	if err != nil {
		return row, fmt.Errorf("read complaint: %w", err)
	}
	readings, err := latestReadings(l, c)
	if err != nil {
		return row, fmt.Errorf("read vital signs: %w", err)
	}
	row.Patient = []PatientRow{
		allergies,
		{Label: "主诉", Values: complaint, None: "未记录"},
		{Label: "体征", Values: readings, None: "开方前 24 小时内未测量"},
	}
	return row, nil
}

// addOutcome tells from the records what became of a prescription that was sent for signing.
func (p *RefillsPage) addOutcome(l *care.Look, k *safety.Checker, id care.ID) error {
	patient := screen.Cell{Text: "打开处方", Href: paths.Sheet(id)}
	leaveOut := func(why string) {
		p.LeftOut.Rows = append(p.LeftOut.Rows, screen.Row{Cells: []screen.Cell{patient, {Text: why}}})
	}
	c, err := rx.Read(l, id)
	if _, refused := protocol.AsRefusal(err); refused {
		leaveOut("现在无法查看这张处方")
		return nil
	}
	if err != nil {
		return fmt.Errorf("read prescription: %w", err)
	}
	if c.Review.State == medicationrequest.Good && c.Review.Reviewer == l.Actor.ID {
		p.Signed++
		return nil
	}
	name, err := forms.PatientName(l, c.Person)
	if err := forms.UnlessRefusal(err); err != nil {
		return fmt.Errorf("read patient: %w", err)
	}
	patient.Text, patient.Recorded = cmp.Or(name, patient.Text), name != ""
	l.Offers(c.Person)
	_, err = needUnchangedRefill(l, k, &c)
	no, refused := protocol.AsRefusal(err)
	if refused && no.Code == codeReviewSingly {
		leaveOut(no.Words)
		return nil
	}
	leaveOut("处方有改动或未能签名，请重新核对")
	return forms.UnlessRefusal(err)
}

// Refused says why the viewer cannot sign.
func (p RefillsPage) Refused() rx.Said {
	return rx.Said{Words: p.Form.Blocked.Words, Args: p.Form.Blocked.Args}
}
