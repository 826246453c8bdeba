package prescription

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// orderInput is an order that is being typed. Each list has one entry on each line of its text.
type orderInput struct {
	Order    bool   `json:"order,omitzero"`
	Lines    string `json:"lines,omitempty"`  // each a URL-encoded quoteInput
	Items    string `json:"items,omitempty"`  // each a URL-encoded OrderedService
	Waived   string `json:"waived,omitempty"` // codes of route fees
	VisitFee bool   `json:"visitFee,omitzero"`
	Glucose  bool   `json:"glucose,omitzero"` // one is typed among the vital signs
}

// maxQuotedLines is more than the order form has rows and renewals.
const maxQuotedLines = 60

// orderQuote is the price of a whole course, with its fees. Amounts are in yuan.
type orderQuote struct {
	Medicines  string            `json:"medicines"`
	Treatments string            `json:"treatments"` // and materials; empty: none
	Total      string            `json:"total"`
	Items      []string          `json:"items"`    // by entry of orderInput.Items: 8.00 × 2 = 16.00
	Fees       map[string]string `json:"fees"`     // the route fees by code, also if waived: × 6 = 36.00
	Unpriced   bool              `json:"unpriced"` // the total leaves an incomplete entry out
}

// entriesOf reads a list of orderInput. An entry that does not fit its type is nil.
func entriesOf[T any](list string) (out []*T) {
	for text := range strings.Lines(list) {
		if len(out) == maxQuotedLines {
			break
		}
		out = append(out, entryOf[T](strings.TrimSpace(text)))
	}
	return out
}

func entryOf[T any](text string) *T {
	values, err := url.ParseQuery(text)
	if err != nil {
		return nil
	}
	raw, err := care.FromForm[T](values)
	if err != nil {
		return nil
	}
	entry := new(T)
	if protocol.Decode(raw, entry) != nil {
		return nil
	}
	return entry
}

func (in *quoteInput) quoteOrder(l *care.Look) (out orderQuote, err error) {
	var order quote.Input
	if order.Schedule, err = administration.OrderSchedule(l); err != nil {
		return out, err
	}
	if out.Unpriced, err = in.addMedicines(l, &order); err != nil {
		return out, err
	}
	pieces := order.ProposedPieces()
	out.Fees = map[string]string{}
	for _, row := range order.Propose(pieces) {
		out.Fees[row.Price.Code] = fmt.Sprintf("× %d = %s", row.Count, row.Line().Fen.Yuan())
	}
	order.Schedule.Waived = strings.Fields(in.Waived)
	in.addItems(&order, &out)
	choices := quote.Choices{Pieces: pieces, Rows: order.Propose(pieces)}
	if fees := order.Quote(choices).OtherFen; fees > 0 {
		out.Treatments = fees.Yuan()
	}
	if in.VisitFee {
		if order.VisitFee, err = counter.OwnVisitFee(l); err != nil {
			return out, err
		}
	}
	q := order.Quote(choices)
	out.Medicines, out.Total = q.MedicineFen.Yuan(), q.Due.Yuan()
	return out, nil
}

// addMedicines adds the lines that can be priced, with their doses and skin tests.
func (in *quoteInput) addMedicines(r protocol.Reader, order *quote.Input) (unpriced bool, _ error) {
	var lines []chart.PrescriptionLine
	for i, typed := range entriesOf[quoteInput](in.Lines) {
		line, err := typed.pricedLine(r)
		if _, refused := protocol.AsRefusal(err); refused {
			unpriced = true
			continue
		}
		if err != nil {
			return false, err
		}
		if line.Test == rx.TestBefore && !typed.Allergic {
			order.Events = append(order.Events, quote.SkinTest(care.ID(strconv.Itoa(i)), r.Now(), false))
		}
		lines = append(lines, line)
	}
	if strings.TrimSpace(in.Herbs) != "" {
		herbs, err := in.herbs(r)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return false, err
		}
		if err != nil {
			herbs = nil
		}
		lines, unpriced = append(lines, herbs...), unpriced || len(herbs) == 0 || herbs[0].Days != in.Days
	}
	b, err := rx.ReadBalance(r, lines, "")
	if err != nil {
		return false, err
	}
	for i := range b.Lines {
		order.Medicines = append(order.Medicines, quote.Medicine{Product: *rx.ProductOf(&b.Lines[i].PrescriptionLine), Proposed: b.Lines[i].Prescribed()})
	}
	order.Groups = counter.DoseGroups(b, "")
	return unpriced, nil
}

func (in *quoteInput) pricedLine(r protocol.Reader) (chart.PrescriptionLine, error) {
	if in == nil {
		return chart.PrescriptionLine{}, protocol.Refuse("dose-missing", "请写每次用多少")
	}
	id, err := forms.MedicineNamed(r, in.Medicine)
	if err != nil {
		return chart.PrescriptionLine{}, err
	}
	m, err := rx.UsableMedicine(r, id)
	if err != nil {
		return chart.PrescriptionLine{}, err
	}
	return in.line(id, m)
}

func (in *quoteInput) addItems(order *quote.Input, out *orderQuote) {
	var items []administration.ServiceOrder
	for _, item := range entriesOf[OrderedService](in.Items) {
		text := ""
		if item == nil || item.Count < 0 || item.Count > administration.MaxCount {
			out.Unpriced = true
		} else if i := slices.IndexFunc(order.Schedule.Prices, func(p billing.Price) bool { return p.Code == item.Code }); i >= 0 {
			line := quote.Row{Price: order.Schedule.Prices[i], Count: max(item.Count, 1)}.Line()
			text = fmt.Sprintf("%s × %d = %s", line.Price.Yuan(), line.Quantity, line.Fen.Yuan())
			items = append(items, administration.ServiceOrder{Code: item.Code, Count: line.Quantity})
		}
		out.Items = append(out.Items, text)
	}
	if price, ordered := administration.GlucosePrice(order.Schedule.Prices, items); in.Glucose && price != nil && !ordered {
		items = append(items, administration.ServiceOrder{Code: price.Code, Count: 1})
	}
	for _, p := range order.Schedule.Prices {
		order.Events = append(order.Events, quote.Ordered(p.Code, administration.OrderedCount(items, p.Code), time.Time{}, false)...)
	}
}
