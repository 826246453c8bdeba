package administration

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// orderCard is a treatment or bedside test, with its records and the forms for its next unit.
type orderCard struct {
	orderProgress
	Note    care.ID
	Number  int // of the next unit
	Records screen.Table
	Forms   []performForm
}

// Results are the cells of Records that hold them.
func (c orderCard) Results() (out []screen.Cell) {
	for _, row := range c.Records.Rows {
		out = append(out, row.Cells[2])
	}
	return out
}

// EntryPath is the result form for the next unit.
func (c orderCard) EntryPath() string {
	target := url.Values{"note": {string(c.Note)}, "code": {c.Code}, "number": {strconv.Itoa(c.Number)}}
	return bedside.EntryPath + "?" + target.Encode()
}

type performForm struct {
	Outcome, Title string
	Fields         []screen.Field
	Folded         bool
}

var markOrderWaiting = screen.Mark{Kind: screen.Info, Text: "待做"}

var outcomeMarks = map[string]screen.Mark{
	outcomeDone:    {Kind: screen.Info, Text: "已做"}, // not green, since a test's result may be abnormal
	outcomeNotDone: {Kind: screen.Warn, Text: "未做"},
}

type ordersInput struct {
	forms.FromNote
	Saved bool `json:"saved,omitzero"` // a result has just been entered
}

func ordersView(k *safety.Checker) care.View {
	v := care.View{
		Name: "prescription.orders", Place: care.AtStation, Roles: performers, Purpose: care.ForCare, Personal: true,
	}
	return care.Show(v, func(l *care.Look, in ordersInput) (*Treatment, error) {
		visit, err := localVisit(l, in.Note)
		if err != nil {
			return nil, err
		}
		l.Saw(visit.Person, 1)
		t := &Treatment{Next: paths.Orders(in.Note), back: "/prescription/injections", leaves: in.Saved && l.Actor.Role == care.Nurse}
		if err := t.addVisit(l, k, visit.Person, in.Note); err != nil {
			return nil, err
		}
		for i := 0; i < len(t.Services) && t.leaves; i++ {
			stays, err := t.Services[i].keepsNurse(l)
			if err != nil {
				return nil, err
			}
			t.leaves = !stays
		}
		t.returnNurseHome(l)
		return t, nil
	})
}

// orderCards is empty away from the visit's station.
func orderCards(l *care.Look, note care.ID) (out []orderCard, _ error) {
	plan, err := TreatmentPlanOf(l, note)
	if plan.Site != l.Site() || !slices.Contains(performers, l.Actor.Role) {
		return nil, err
	}
	account, err := billing.ReadAccount(care.Unmasked(l), l.Roster(), note) // for amounts only
	if err != nil {
		return nil, err
	}
	orders, err := visitOrders(l, note, account)
	if err != nil {
		return nil, err
	}
	outcomes, err := recordableOutcomes(l, note)
	if err != nil {
		return nil, err
	}
	for _, o := range orders {
		if l.Actor.Role == care.Nurse { // the cashier's home lists the refund
			o.Refund = 0
		}
		card := orderCard{orderProgress: o, Note: note, Number: o.Done + o.Declined + 1}
		if card.Records, err = performanceTable(l, o.records); err != nil {
			return nil, err
		}
		for i := 0; i < len(outcomes) && o.waiting() > 0; i++ {
			card.Forms = append(card.Forms, o.form(l, outcomes[i]))
		}
		out = append(out, card)
	}
	return out, nil
}

// recordableOutcomes has none for a withdrawn visit or without health consent, and lacks outcomeDone once the patient
// has died or left.
func recordableOutcomes(r protocol.Reader, note care.ID) ([]string, error) {
	visit, err := care.ReadOrNone(care.Unmasked(r), chart.VisitNoteKind, note)
	if visit.Person == "" {
		return nil, err
	}
	consented, err := care.Consented(r, visit.Person, care.ConsentHealth)
	if !consented {
		return nil, err
	}
	ending, err := care.PatientEnding(r, visit.Person, nil)
	if ending.Cause != "" {
		return []string{outcomeNotDone}, err
	}
	return []string{outcomeDone, outcomeNotDone}, err
}

func (o *orderProgress) form(l *care.Look, outcome string) performForm {
	f := performForm{Outcome: outcome, Title: "保存结果", Folded: o.wanted() == 0}
	switch {
	case outcome == outcomeNotDone:
		f.Title, f.Folded = "记为未做", true
		f.Fields = []screen.Field{{Name: "remark", Label: "未做的原因", MaxLength: MaxRemark}}
	case o.Type == feetype.Glucose:
		f.Fields = glucometer(l.Roster()).Fields()
	case o.TakesReport(): // the page links to the reports' form
	default:
		f.Title = "记为已做"
		f.Fields = []screen.Field{{Name: "remark", Label: "说明", MaxLength: MaxRemark, Optional: true}}
	}
	if several := outcome == outcomeNotDone || !o.isTest(); several && o.waiting() > 1 {
		f.Fields = append(f.Fields, screen.Field{Name: "count", Label: "数量", Type: "number", Value: "1", Width: 4})
	}
	for i := range f.Fields {
		f.Fields[i].Apart = "-" + o.Code + "-" + outcome
	}
	return f
}

func performanceTable(l *care.Look, records []care.Found[performance]) (screen.Table, error) {
	t := screen.Table{Caption: "治疗和检查记录", Columns: forms.Columns("时间", "状态", "结果或说明")}
	t.Columns = append(t.Columns, screen.Column{Label: "操作", Hidden: true})
	for _, f := range records {
		p, mark := &f.Value, outcomeMarks[f.Value.Outcome]
		if p.hasReport() { // it is withdrawn with its report
			f.Ref = reportRef(f.Ref.ID)
		}
		name, err := forms.StaffName(l, p.By)
		if err != nil {
			return t, err
		}
		result, err := p.result(l, f.Ref.ID)
		if err != nil {
			return t, err
		}
		read, err := readButtons(l, f.Ref.ID)
		if err != nil {
			return t, err
		}
		result.Buttons = append(read, result.Buttons...)
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			{Text: screen.Stamp(p.At), Note: name}, {Mark: &mark, Note: "× " + strconv.Itoa(p.Count)}, result, undoCell(l, f.Ref),
		}})
	}
	return t, nil
}

// result reads a report, or a glucose from its observation, which may have been corrected since.
func (p *performance) result(l *care.Look, id care.ID) (screen.Cell, error) {
	if p.hasReport() {
		return care.Contributions[bedside.Reports](l.Roster())[0].Read(l, id)
	}
	if p.Reading == "" {
		return screen.Cell{Text: p.Remark, Recorded: true}, nil
	}
	cell, err := glucometer(l.Roster()).Read(l, p.Reading)
	if cell.Note = p.Remark; cell.Text == "" {
		cell.Text = "读数已作废"
	}
	return cell, err
}

// ordersText implements bedside.Orders.
func ordersText(l *care.Look, note care.ID) (brief, full string, _ error) {
	orders, err := visitOrders(l, note, nil)
	var names, sentences []string
	for _, o := range orders {
		parts := []string{fmt.Sprintf("%s×%d", o.Name, o.Count)}
		for _, f := range o.records {
			result, err := f.Value.result(l, f.Ref.ID)
			if err != nil {
				return "", "", err
			}
			part := fmt.Sprintf("%s %s×%d %s", screen.Stamp(f.Value.At), outcomeMarks[f.Value.Outcome].Text, f.Value.Count, result.Text)
			parts = append(parts, strings.TrimSpace(part))
			for _, line := range result.More {
				parts = append(parts, strings.TrimSpace(line.Label+" "+line.Text+" "+line.Note))
			}
		}
		if o.waiting() > 0 {
			parts = append(parts, fmt.Sprintf("%s×%d", markOrderWaiting.Text, o.waiting()))
		}
		names = append(names, fmt.Sprintf("%s %d/%d", o.Name, o.Done, o.Count))
		sentences = append(sentences, strings.Join(parts, "，"))
	}
	return strings.Join(names, "、"), strings.Join(sentences, "；"), err
}

func performanceItem(r protocol.Reader, _ care.ID, p *performance) (chart.Item, error) {
	item := chart.Item{At: p.At, Title: "治疗和检查", Path: "/record/note/" + string(p.Note)}
	locked, err := care.LockedRef(r, chart.VisitNoteKind.Ref(p.Note))
	if item.Locked = locked; !locked {
		item.Terms, item.Detail = []string{p.Name}, p.Remark
	}
	return item.Marked(outcomeMarks[p.Outcome]), err
}
