package stock

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

type transferInput struct {
	Transfer care.ID `json:"transfer"`
}

// answerInput is the input of each step that follows an issue.
type answerInput struct {
	Transfer care.ID             `json:"transfer"`
	Step     string              `json:"step"`
	Lines    map[string]countRow `json:"lines,omitempty"` // by position in the issue
	None     bool                `json:"none,omitzero"`   // every quantity is zero
	Codes    string              `json:"codes,omitempty"` // of the packs that are taken of a line that is short
	Why      string              `json:"why,omitempty"`
	Early    map[string]struct {
		Same string `json:"same"` // yes or no
	} `json:"early,omitempty"` // by receipt
}

// earlyReceipt was booked by hand, and may be of goods that arrived before their transfer's record.
type earlyReceipt struct {
	Receipt
	ID      care.ID
	Certain bool // it has the transfer's number or one of its codes
	line    int
}

// earlyDays is how long before the source entered an issue its goods may have been booked by hand.
const earlyDays = 7

func (t *transfer) earlyReceipts(r protocol.Reader) (out []earlyReceipt, _ error) {
	issue, q := t.steps[stepIssue], t.To.receiptQuery(ReceiptsByPlace)
	q.From = issue.At.AddDate(0, 0, -earlyDays)
	found, err := care.All(r, ReceiptKind, q)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		e := earlyReceipt{Receipt: f.Value, ID: f.Ref.ID, line: -1}
		for i, l := range issue.Lines {
			e.Certain = e.Certain || e.Document == t.Document || slices.ContainsFunc(e.Codes, l.hasCode)
			if l.Medicine == e.Medicine && (l.Batch == e.Batch || e.Certain && e.line < 0) {
				e.line = i
			}
		}
		reversed, err := isReversed(r, e.ID)
		if err != nil {
			return nil, err
		}
		if e.line >= 0 && e.Packs > 0 && !reversed && !ofTransfer(found, e.ID) {
			out = append(out, e)
		}
	}
	return out, nil
}

// ofTransfer reports whether an arrival wrote a receipt, or counted it as its own.
func ofTransfer(receipts []care.Found[Receipt], id care.ID) bool {
	return slices.ContainsFunc(receipts, func(f care.Found[Receipt]) bool {
		return f.Value.Transfer != "" && (f.Ref.ID == id || slices.Contains(f.Value.Replaces, id))
	})
}

// next is the step that a pharmacy can take, if any. Goods booked under a cancelled number are still confirmed.
func (t *transfer) next(r protocol.Reader, p Pharmacy) (step string, early []earlyReceipt, err error) {
	switch {
	case p == t.From && t.inTransit():
		step = stepCancel
	case p == t.From && t.unsettled():
		step = stepReturn
	case p == t.To && !t.has(stepArrival):
		early, err = t.earlyReceipts(r)
		if t.inTransit() || slices.ContainsFunc(early, func(e earlyReceipt) bool { return e.Document == t.Document }) {
			step = stepArrival
		}
	}
	return step, early, err
}

func answerTransfer(d *care.Deed, in answerInput) error {
	p, err := ownPharmacy(d, d.Actor)
	if err != nil {
		return err
	}
	t, err := readTransfer(d, in.Transfer)
	if err != nil {
		return err
	}
	next, early, err := t.next(d, p)
	if err != nil {
		return err
	}
	if next == "" || next != in.Step {
		return protocol.Refuse("transfer-changed", "这张调拨单已有变动，或不由本药房办理").Offer(transferPath(t.ID))
	}
	step := transferStep{Step: next, Why: in.Why, Lines: t.unaccepted()}
	if next != stepCancel {
		if err := in.reduce(step.Lines, early); err != nil {
			return err
		}
	}
	short := packsIn(step.Lines) < packsIn(t.unaccepted())
	if short || next == stepCancel || in.Why != "" {
		if err := (forms.Reason{Why: in.Why}).Check(); err != nil {
			return err
		}
	}
	if next == stepArrival {
		return t.arrive(d, step, early, &in)
	}
	return t.post(d, step, step.Lines)
}

// reduce cuts lines down to the form's quantities. A short line keeps the codes that were scanned, now or early.
func (in *answerInput) reduce(lines []transferLine, early []earlyReceipt) error {
	codes, err := ParseCodes(in.Codes)
	if err != nil {
		return err
	}
	var scanned []string
	for _, c := range codes {
		if !slices.ContainsFunc(lines, func(l transferLine) bool { return l.hasCode(c.Text) }) {
			return protocol.Refuse("pack-wrong", "追溯码 %s 不在待收的药品里", c.Text).OnField("codes")
		}
		scanned = append(scanned, c.Text)
	}
	for i := range early {
		scanned = append(scanned, early[i].Codes...)
	}
	for i := range lines {
		l := &lines[i]
		packs, given, ok := forms.CountAt([]string{in.Lines[strconv.Itoa(i)].Packs}, 0)
		if in.None || l.Packs == 0 {
			packs = 0
		} else if !given || !ok || packs > l.Packs {
			return protocol.Refuse("packs-wrong", "批号 %s：请写 0 到 %d 的整数", l.Batch, l.Packs).OnField(countField(i))
		}
		uncoded := l.Packs - len(l.Codes)
		if packs < l.Packs {
			l.Codes = slices.DeleteFunc(slices.Clone(l.Codes), func(c string) bool { return !slices.Contains(scanned, c) })
		}
		if l.Packs = packs; len(l.Codes) > packs || len(l.Codes)+uncoded < packs {
			return protocol.Refuse("codes-missing", "批号 %s：请扫收下的每一盒，码数要与数量相符", l.Batch).OnField("codes")
		}
	}
	return nil
}

// arrive books what was accepted, less what was booked by hand. The codes come into stock by the receipts.
func (t *transfer) arrive(d *care.Deed, step transferStep, early []earlyReceipt, in *answerInput) error {
	moved, counted := slices.Clone(step.Lines), map[int][]care.ID{}
	for _, e := range early {
		same := in.Early[string(e.ID)].Same
		if e.Certain || same == "yes" {
			moved[e.line].Packs -= e.Packs
			counted[e.line] = append(counted[e.line], e.ID)
		} else if same != "no" && !in.None {
			return protocol.Refuse("early-unanswered", "批号 %s 手工入过库，请选择是不是这批货", e.Batch).OnField(e.Field().Name)
		}
	}
	for i, l := range moved {
		if l.Packs < 0 {
			const words = "批号 %s：手工入库的比实收的多。请改正实收数量，或先冲销那次入库"
			return protocol.Refuse("early-more", words, l.Batch).OnField(countField(i))
		}
		if moved[i].Codes = nil; step.Lines[i].Packs == 0 {
			continue
		}
		err := put(d, t.To, ReceiptKind, t.ID+care.ID("."+strconv.Itoa(i)), &Receipt{
			Place: t.To.ID, Medicine: l.Medicine, Lot: l.Lot, Made: l.Made,
			Cost: l.Cost, CostPerKg: l.CostPerKg, Codes: l.Codes, Products: l.Products,
			Supplier: t.From.Name, Document: t.Document, Transfer: t.ID, Replaces: counted[i],
			By: d.Actor.ID, At: d.Now(),
		})
		if err != nil {
			return err
		}
	}
	return t.post(d, step, moved)
}

// needNoTransfer refuses a receipt by hand under the number of a transfer whose record is here.
func (p Pharmacy) needNoTransfer(r protocol.Reader, document string) error {
	if !strings.HasPrefix(document, transferPrefix) {
		return nil
	}
	all, err := transfers(r, transfersByTo, p.ID)
	if slices.ContainsFunc(all, func(t *transfer) bool { return t.Document == document }) {
		return protocol.Refuse("is-transfer", "这是调拨单的单号，请在「药品调拨」里确认收货").OnField("document")
	}
	return err
}

// crossed reports whether this site has put back goods that the destination accepted. Whoever holds them is right.
func (t *transfer) crossed(r protocol.Reader) bool {
	accepted := packsIn(t.steps[stepArrival].Lines) > 0
	return t.From.Site == r.Site() && accepted && t.has(stepCancel) && !t.has(stepReissue)
}

func reissueTransfer(d *care.Deed, in transferInput) error {
	t, err := readTransfer(d, in.Transfer)
	if err != nil {
		return err
	}
	if !t.crossed(d) {
		return nil
	}
	accepted := t.steps[stepArrival].Lines
	return t.post(d, transferStep{Step: stepReissue, Lines: accepted}, accepted)
}

func reissuesDue(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	i := slices.IndexFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == kindTransfer })
	if i < 0 {
		return nil, nil
	}
	step := c.Writes[i].Ref.ID
	t, err := readTransfer(r, step[:max(strings.LastIndex(string(step), "."), 0)])
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	if !t.crossed(r) {
		return nil, nil
	}
	input, err := protocol.Encode(transferInput{t.ID})
	return []care.Request{{Actor: care.Machine("prescription"), Name: actReissue, Input: input}}, err
}
