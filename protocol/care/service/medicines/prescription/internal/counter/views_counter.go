package counter

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// CounterPage is where medicine is handed out: what waits here, or one slip.
type CounterPage struct {
	forms.CounterFields
	Field   screen.Field // for the code on a slip
	Code    string
	Sheet   medicationrequest.Sheet
	Patient screen.Cell // on the charge page
	Rows    []rx.Row
	Fee     string
	Pay     *billing.PayPrompt
	safety.Recheck
	Paid screen.Field
	Why  screen.Field
	Wait screen.Table
	Done screen.Table // today, here: what can be taken back

	Searched bool // Done is shown even without rows

	Instruction  string
	Revised      *screen.Notice // its note has changed
	Prescription care.ID        // that is dispensed offline
	Parcel       *rx.Shipment   // that is to be sent
	Waybill      screen.Field
	Checkout     *Checkout                 // the form; Fee, Paid and Why stay empty
	Treatment    string                    // the page of its doses; empty: it has none
	Doses        *administration.Treatment // of Prescription
	Transit      string                    // zh-CN: why the right to dispense is not here
	Holder       string                    // the station that has it
	Takeover     []screen.Field            // for a county pharmacist
	Written      string                    // likewise: when and by whom
	Name         *screen.Field             // likewise: finds a patient who has no code

	skinTests map[care.ID]*administration.SkinStatus // by medicine
}

// MaxCounterRows limits the patients who are offered at the counter.
const MaxCounterRows = 100

func counterView(k *safety.Checker) care.View {
	return care.Show(care.View{Name: "prescription.counter", Roles: rx.CounterRoles, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in counterInput) (CounterPage, error) {
		out := CounterPage{Field: screen.Field{Name: "code", Label: "取药码", Hint: "扫描或输入凭条上的取药码，也可输入病历号", Value: in.Code, MaxLength: 120, Width: 24}}
		if mayTakeOver(l) {
			out.Name = &screen.Field{Name: "name", Label: "没有取药码时，输入患者全名", Value: strings.TrimSpace(in.Name), MaxLength: 60, Width: 24}
		}
		if out.Name != nil && out.Name.Value != "" {
			out.Wait = waitTable(screen.Empty{Icon: "pill", Title: "这个姓名没有待取的处方"})
			err := out.addCollectable(l, "", out.Name.Value)
			return out, err
		}
		if number, isNumber := readNumber(in.Code); isNumber {
			waiting, err := out.waiting(l, number)
			if err != nil {
				return out, err
			}
			if number == "" || len(waiting) != 1 {
				for i := range waiting { // only a list offers people: an opened prescription needs its patient banner
					l.Offers(waiting[i].choice.Person)
				}
				if err := out.addWithoutCode(l, number); err != nil {
					return out, err
				}
				out.Searched = in.Search != ""
				out.Done, err = dispensedToday(l, in.Query)
				return out, err
			}
			in.Code, out.Wait = waiting[0].code, screen.Table{}
		}
		b, err := counterDraft(l, k, l.Actor, in.Code)
		if no, refused := protocol.AsRefusal(err); refused && (no.Code == "elsewhere" || no.Code == "not-chosen") {
			err := out.showTransit(l, in.Code, no)
			return out, err
		}
		if err != nil {
			return out, err
		}
		if b.next.Blocked != nil {
			return out, b.next.Blocked
		}
		err = out.show(l, b, ActHandOut, "/prescription/counter")
		return out, err
	})
}

// addWithoutCode adds the station's own patients who have chosen no place yet, or have a remainder to collect.
func (p *CounterPage) addWithoutCode(l *care.Look, number typedNumber) error {
	if mayTakeOver(l) && (number == "" || len(p.Wait.Rows) == 0) {
		if err := p.addCollectable(l, number, ""); err != nil {
			return err
		}
	}
	if number.isVisit() {
		p.Wait.Empty = &screen.Empty{Icon: "pill", Title: "这个病历号没有待取的处方"}
	} else if number != "" {
		p.Wait.Empty = &screen.Empty{Icon: "pill", Title: "没有这个取药码", Text: "请核对凭条；清空取药码可看全部待取药的人"}
		return nil
	}
	waiting, err := unchosen(l)
	if err != nil {
		return err
	}
	for _, c := range waiting {
		wanted, err := number.fitsVisit(l, c.Note)
		if err != nil {
			return err
		}
		if !wanted {
			continue
		}
		state, err := rx.StatusOf(l, &c)
		if err != nil {
			return err
		}
		if err := p.addCheckout(l, c.Person, c.ID, state, rx.DayOf(c.Until().AddDate(0, 0, -1))); err != nil {
			return err
		}
		if c.Site == protocol.County {
			place, _, err := care.OrganisationAt(l, l.Site())
			if err != nil {
				return err
			}
			p.Wait.Rows[len(p.Wait.Rows)-1].Cells[2].Buttons[0] = collectHere("在本站取药", "/do/prescription.choose", &c, place)
		}
	}
	due, err := RemaindersDue(l, medicationdispense.AllHandouts)
	for _, h := range due {
		wanted, err := number.fitsVisit(l, h.Bill)
		if err != nil {
			return err
		}
		if !wanted {
			continue
		}
		if err := p.addCheckout(l, h.Person, h.Prescription, status.RemainderDue, ""); err != nil {
			return err
		}
	}
	return err
}

func (p *CounterPage) addCheckout(l *care.Look, person, prescription care.ID, state status.Code, lastDay string) error {
	name, err := forms.PatientName(l, person)
	l.Offers(person)
	open := screen.Button{Label: "发药", Icon: "pill", Href: paths.Checkout(prescription)}
	p.Wait.Rows = append(p.Wait.Rows, screen.Row{Cells: []screen.Cell{
		{Text: name, Note: state.Mark().Text}, {Text: lastDay}, {Buttons: []screen.Button{open}},
	}})
	return err
}

// unchosen lists the approved prescriptions of this station's patients for which no place is chosen. The caller shows no medicine.
func unchosen(l *care.Look) (out []rx.Case, _ error) {
	if l.Site() == protocol.County {
		return nil, nil
	}
	held, err := unusedRights(l)
	for i := range held {
		c, err := rx.Read(care.Unmasked(l), held[i].Value.Prescription)
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
		mayChoose := c.Site == l.Site() || c.Site == protocol.County && l.Actor.Role == care.Doctor
		if c.State != medicationrequest.Good || !mayChoose || c.Review.Code != string(held[i].Ref.ID) {
			continue
		}
		chosen, err := care.Exists(l, medicationrequest.PharmacyChoiceKind.Ref(c.ID))
		if err != nil {
			return nil, err
		}
		if !chosen {
			out = append(out, c)
		}
	}
	return out, err
}

func waitTable(empty screen.Empty) screen.Table {
	return screen.Table{Caption: "待取药", Columns: []screen.Column{{Label: "居民"}, {Label: "最晚"}, {Label: "操作", Hidden: true}}, Empty: &empty}
}

// waiting lists who chose this place and has not come yet: all, or those with a number.
func (p *CounterPage) waiting(l *care.Look, number typedNumber) (listed []pickupSlip, _ error) {
	p.Wait = waitTable(screen.Empty{Icon: "pill", Title: "现在没有人等取药", Text: "患者选择本药房取药后在此显示"})
	held, err := unusedRightsAnywhere(l) // an offline station that the patient chose before may still have the right
	if err != nil {
		return nil, err
	}
	for i := range held {
		if !number.fitsCode(string(held[i].Ref.ID)) {
			continue
		}
		t, err := readPickupSlip(care.Unmasked(l), l.Actor, string(held[i].Ref.ID)) // the row names no medicine
		if _, refused := protocol.AsRefusal(err); refused {
			continue // another pharmacy's, or cancelled
		}
		if err != nil {
			return nil, err
		}
		wanted, err := number.fitsVisit(l, cmp.Or(t.note, t.sheet.Note))
		if err != nil {
			return nil, err
		}
		if !wanted {
			continue
		}
		if p.Wait.Capped = len(p.Wait.Rows) == MaxCounterRows; p.Wait.Capped {
			break
		}
		mark, err := heldMark(care.Unmasked(l), t.right.Prescription)
		if err != nil {
			return nil, err
		}
		if mark == nil && t.sheet.Recheck {
			mark = new(status.Alerted.Mark())
		}
		if t.right.Holder != l.Site() {
			mark = &screen.Mark{Kind: screen.Warn, Text: "等待发药权"}
		}
		listed = append(listed, t)
		p.Wait.Rows = append(p.Wait.Rows, screen.Row{Cells: []screen.Cell{
			{Text: t.sheet.Name, Note: rx.PickupNumber(t.code), Mark: mark},
			{Text: rx.DayOf(t.sheet.Until.AddDate(0, 0, -1))},
			{Buttons: []screen.Button{{Label: "发药", Icon: "pill", Href: "/prescription/counter?code=" + t.code}}},
		}})
	}
	return listed, nil
}

// heldMark is the state of a prescription that cannot simply go out. It is nil at a station that has only its sheet.
func heldMark(r protocol.Reader, id care.ID) (*screen.Mark, error) {
	c, err := rx.Read(r, id)
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	state, err := rx.StatusOf(r, &c)
	if state == status.Approved {
		return nil, err
	}
	return new(state.Mark()), err
}

// BackPage asks what was wrong with a hand-out.
type BackPage struct {
	Handout care.ID
	Facts   screen.Summary
	Why     screen.Field
}

// HandoutInput names one hand-out.
type HandoutInput struct {
	Handout care.ID `json:"handout"`
}

func backForm() care.View {
	return care.Show(care.View{Name: "prescription.back", Roles: rx.CounterRoles, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in HandoutInput) (BackPage, error) {
		out := BackPage{Handout: in.Handout, Why: screen.Field{Name: "why", Label: "差错说明", Hint: "收回以后，这张凭条可以重新取药", MaxLength: 200}}
		h, rec, err := care.Read(l, medicationdispense.HandoutKind, in.Handout)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && h.Site != l.Site() {
			return out, protocol.Refuse("not-here", "这次发药不在本站，请到发药的地方收回")
		}
		if err != nil {
			return out, err
		}
		if err := care.NeedOpening(l, l.Actor, rec.Head()); err != nil {
			return out, err
		}
		if _, _, err := toTakeBack(l, &h, in.Handout); err != nil {
			return out, err
		}
		l.Saw(h.Person, 1)
		out.Facts.Rows = []screen.SummaryRow{{Key: "时间", Value: screen.Stamp(h.At)}}
		for i, g := range h.Lines {
			m, _, err := chart.FindMedicine(l, g.Medicine)
			if err != nil {
				return out, err
			}
			quantity := strconv.Itoa(g.Packs)
			for _, s := range h.Split {
				if s.Line == i {
					quantity = quote.Words(&billing.BillLine{Quantity: g.Packs - 1, Unit: rx.PackUnit(&m), Pieces: s.Pieces, Piece: m.Piece})
				}
			}
			out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: m.Generic, Value: quantity + " × " + g.Batch})
		}
		return out, nil
	})
}

// Question is a typed or scanned pick-up code.
type Question struct {
	Code string `json:"code,omitempty"`
}
