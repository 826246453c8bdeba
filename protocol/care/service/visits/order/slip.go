package order

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// Print counts the preparation notices of an order that a station printed. ID: order.site.
type Print struct {
	parts.BrowserPrint
	Order care.ID       `json:"order"`
	Copy  int           `json:"copy"` // 0 for the first
	Rest  protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[Print](KindPrint, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

// BrowserFile is the view of the notice that a doctor prints in the browser.
const BrowserFile protocol.ActionName = "order.browser-file"

type printInput struct {
	ByID
	parts.BrowserPrint
}

func printID(r protocol.Reader, order care.ID) care.ID {
	return order + "." + care.ID(r.Site())
}

func printNotice(d *care.Deed, in printInput) error {
	s, err := load(d, in.ID)
	if err != nil {
		return err
	}
	id := printID(d, s.ID)
	p, err := care.ReadOrNone(d, PrintKind, id)
	if err := cmp.Or(err, care.NeedConsent(d, d.Actor, s.Person, care.ConsentHealth)); err != nil {
		return err
	}
	if p.Order != "" {
		p.Copy++
	}
	p.Order, p.Browser = s.ID, in.Browser && d.Actor.Role == care.Doctor
	return put(d, PrintKind, id, s.Person, d.Site(), &p)
}

func printButtons(who care.Actor, id care.ID) []screen.Button {
	if who.Role == care.Resident {
		next := "/printing/" + string(servicerequest.KindRequest) + "/" + string(id)
		return []screen.Button{post("打印注意事项", "print", next, "id", string(id))}
	}
	field := screen.Hidden{Name: "id", Value: string(id)}
	return []screen.Button{
		post("打印注意事项", "print", "/printing", "id", string(id)),
		screen.BrowserPrintButton("本机打印", string(ActPrint), "/order/pdf/"+string(id), field),
	}
}

func browserFile() care.View {
	v := care.View{
		Name: BrowserFile, Roles: care.Roles(care.Doctor), Purpose: care.ForPrint, Place: care.AtStation, Personal: true,
	}
	return care.Show(v, func(l *care.Look, in ByID) (none parts.Slip, _ error) {
		s, err := load(l, in.ID)
		if err != nil {
			return none, err
		}
		if err := l.NeedConsent(s.Person, care.ConsentHealth); err != nil {
			return none, err
		}
		last, err := care.ReadOrNone(l, PrintKind, printID(l, s.ID))
		if err != nil {
			return none, err
		}
		if err := last.NeedBrowser(); err != nil {
			return none, err
		}
		l.Saw(s.Person, 1)
		slip, err := SlipOf(l, s.ID)
		if err != nil {
			return none, err
		}
		slip.Copy, err = parts.CopyNumber(l, servicerequest.RequestKind.Ref(s.ID), true, last.Copy)
		return slip, err
	})
}

// SlipOf is an order's preparation notice on paper.
func SlipOf(r protocol.Reader, id care.ID) (parts.Slip, error) {
	s, err := load(r, id)
	if err != nil {
		return parts.Slip{}, err
	}
	header, err := parts.ReadPaperHeader(r, s.Person, "", s.At)
	if err != nil {
		return parts.Slip{}, err
	}
	if err := showWithdrawal(r, s); err != nil {
		return parts.Slip{}, err
	}
	members, err := membersOf(r, s)
	if err != nil {
		return parts.Slip{}, err
	}
	s = leading(members)
	facts, err := requestFacts(r, s, members)
	if err != nil {
		return parts.Slip{}, err
	}
	status, err := billedNotice(r, s)
	if err != nil {
		return parts.Slip{}, err
	}
	step, err := nextStep(r, members)
	if err != nil {
		return parts.Slip{}, err
	}
	invoice, err := invoiceOf(r, s)
	if err != nil {
		return parts.Slip{}, err
	}
	directions, err := wayfinding.To(r, step)
	slip := parts.Slip{Title: "检查申请单", Level: status.Title, QR: s.Number, Notes: step.SlipNotes()}
	slip.Facts = header.SlipFacts()
	for _, row := range facts.Rows {
		if row.Mark != nil {
			row.Key, row.Value = row.Value, row.Mark.Text
		}
		slip.Facts = append(slip.Facts, [2]string{row.Key, row.Value})
		if row.Key == "医院" && len(directions) > 0 {
			slip.Facts = append(slip.Facts, [2]string{"地点", strings.Join(directions, "，")})
		}
	}
	if payment := invoice.SlipWords(); payment != "" {
		slip.Facts = append(slip.Facts, [2]string{"缴费", payment})
	}
	return slip, err
}
