package counter

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// returnAll is the return form's button for everything that can come back.
type returnAll struct {
	Fen     care.Fen
	Treated bool // doses were given, so it covers only the unused medicines and the fees of their doses
}

func (p *SalePage) treated() bool {
	return slices.ContainsFunc(p.Lines, func(l SaleLine) bool { return l.Used > 0 })
}

// fillAll replaces the form's quantities with all that can come back.
func (in *SaleReturn) fillAll(r protocol.Reader, who care.Actor, s *billing.NetSale) error {
	page := SalePage{Finance: moneyOnly(who)}
	fees, err := feeSaleOf(r, s)
	if err != nil {
		return err
	}
	if err := page.addLines(r, s, fees); err != nil {
		return err
	}
	count := func(l SaleLine) (packs, pieces string) {
		keptFee := page.treated() && !isMedicine(l.Sold) // DoseFees counts those that go back
		if l.Herb || keptFee {
			return "", ""
		}
		unused := l.Unused()
		return strconv.Itoa(unused.Quantity), strconv.Itoa(unused.Pieces)
	}
	in.Packs, in.Pieces, in.Fees, in.Batch, in.Doses = nil, nil, nil, nil, ""
	for _, l := range page.Lines {
		packs, pieces := count(l)
		in.Packs, in.Pieces = append(in.Packs, packs), append(in.Pieces, pieces)
	}
	for _, l := range page.Fees {
		packs, _ := count(l)
		in.Fees = append(in.Fees, packs)
	}
	if page.Doses > 0 {
		in.Doses = strconv.Itoa(page.Doses)
	}
	in.DoseFees = true
	return nil
}

// addReturnAll prices the button, as if every pack had been scanned. It offers none if the action would refuse it.
func (p *SalePage) addReturnAll(l *care.Look) error {
	if !p.Open {
		return nil
	}
	var codes []string
	for _, line := range p.Lines {
		for _, c := range line.Left.Codes {
			codes = append(codes, c.Code)
		}
	}
	in := SaleReturn{Sale: p.ID, All: true, Seen: len(p.Returns), WithFees: p.FeeSale != "", FeesSeen: p.FeesSeen}
	in.Codes = strings.Join(codes, "\n")
	parts, _, err := in.plan(l, l.Actor)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	p.All = &returnAll{Treated: p.treated()}
	for _, part := range parts {
		p.All.Fen += (&billing.Sale{Lines: part.lines}).Total()
	}
	return nil
}
