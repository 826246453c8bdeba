package order

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
)

// Print counts the preparation notices of an order that a station printed. ID: order.site.
type Print struct {
	Order care.ID       `json:"order"`
	Copy  int           `json:"copy"` // 0 for the first
	Rest  protocol.Rest `json:",unknown"`
}

func printNotice(d *care.Deed, in ByID) error {
	s, err := load(d, in.ID)
	if err != nil {
		return err
	}
	at := ref(KindPrint, s.ID+"."+care.ID(d.Site()))
	p, err := care.ReadOrNone[Print](d, at)
	if err := cmp.Or(err, care.NeedConsent(d, d.Actor, s.Person, care.ConsentHealth)); err != nil {
		return err
	}
	if p.Order != "" {
		p.Copy++
	}
	p.Order = s.ID
	return put(d, at, s.Person, d.Site(), &p)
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
	if err := s.showWithdrawal(r); err != nil {
		return parts.Slip{}, err
	}
	members, err := s.members(r)
	if err != nil {
		return parts.Slip{}, err
	}
	s = leading(members)
	facts, err := s.facts(r, members)
	if err != nil {
		return parts.Slip{}, err
	}
	status, err := s.billedNotice(r)
	if err != nil {
		return parts.Slip{}, err
	}
	step, err := nextStep(r, members)
	if err != nil {
		return parts.Slip{}, err
	}
	invoice, err := s.invoice(r)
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
