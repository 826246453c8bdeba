package stock

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/drugcode"
)

// Kinds behind traceability codes. Neither names a patient, and both stay at their place and in the county.
const (
	KindReceipt protocol.Kind = "drug-receipt"
	KindTrace   protocol.Kind = "drug-trace"
)

// Receipt is one delivery of one batch, or the codes of packs that were already in stock.
type Receipt struct {
	Place    care.ID `json:"place"`
	Medicine care.ID `json:"medicine"`
	medicationdispense.Lot
	Made     string        `json:"made,omitempty"` // yyyy-mm-dd
	Supplier string        `json:"supplier,omitempty"`
	Cost     *care.Fen     `json:"cost,omitzero"` // of a pack; nil: not stated
	Codes    []string      `json:"codes,omitempty"`
	Products []string      `json:"products,omitempty"` // of those codes, by which other packs are recognised
	By       care.ID       `json:"by"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`

	Pieces    int       `json:"pieces,omitzero"`    // loose, on top of Packs
	CostPerKg care.Fen  `json:"costPerKg,omitzero"` // of a herb, whose Cost is rounded
	Document  string    `json:"document,omitempty"` // the delivery note's number
	Replaces  []care.ID `json:"replaces,omitempty"` // receipts of the same codes, whose batch was written off
	Transfer  care.ID   `json:"transfer,omitempty"` // if set, Replaces booked more of its packs by hand
	Besides   []care.ID `json:"besides,omitempty"`  // other sites' receipts of the batch, which were known at booking
}

var (
	ReceiptKind = care.Declare[Receipt](KindReceipt, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	ReceiptsByPlace   = ReceiptKind.Index(protocol.Index{Name: "place", Fields: []string{"place"}, Time: "at"})
	ReceiptsByCode    = ReceiptKind.Index(protocol.Index{Name: "code", Fields: []string{"place", "codes[]"}, Time: "at"})
	ReceiptsByProduct = ReceiptKind.Index(protocol.Index{Name: "product", Fields: []string{"place", "products[]"}, Time: "at"})
	ReceiptsByBatch   = ReceiptKind.Index(protocol.Index{Name: "batch", Fields: []string{"place", "medicine", "batch"}, Time: "at"})
)

// Trace is what one sale or return moved of scanned packs. A Change holds too few writes for a record a pack.
type Trace struct {
	Place  care.ID       `json:"place"`
	Codes  []string      `json:"codes"`
	Pieces []int         `json:"pieces"` // that left each pack; negative for a return
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	TraceKind = care.Declare[Trace](KindTrace, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	TracesByCode = TraceKind.Index(protocol.Index{Name: "code", Fields: []string{"place", "codes[]"}, Time: "at"})
)

// maxCodes is how many packs one receipt, sale or return scans.
const maxCodes = 200

// pack is what a place knows of a scanned code.
type pack struct {
	Code     string     `json:"code"`
	Medicine care.ID    `json:"medicine"` // empty: no pack of this product was ever scanned here
	Name     string     `json:"name"`
	Batch    string     `json:"batch"` // empty: this pack was not scanned at receipt
	Left     int        `json:"left"`  // pieces
	Opened   bool       `json:"opened"`
	Printed  printedLot `json:"printed"`
	Problem  string     `json:"problem,omitempty"` // for the page's script: ambiguous, expired or stopped

	booked     ShelfLot  // its batch
	gone       int       // pieces that were sold by its code
	writtenOff []care.ID // its receipts, if their batch was counted to zero
}

// printedLot is what a GS1 code states, by the names of the receipt form's fields.
type printedLot struct {
	Batch   string `json:"batch,omitempty"`
	Expires string `json:"expires,omitempty"`
	Made    string `json:"made,omitempty"`
}

// splitCodes cuts at line ends and tabs. It cuts at commas only between whole codes, since a serial may hold one.
func splitCodes(text string) (out []string) {
	unreadable := func(part string) bool {
		_, err := drugcode.Parse(part)
		return errors.Is(err, drugcode.ErrFormat)
	}
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune("\r\n\t，", r) }) {
		parts := strings.Split(line, ",")
		if !unreadable(line) && slices.ContainsFunc(parts, unreadable) {
			parts = []string{line}
		}
		out = append(out, parts...)
	}
	return slices.DeleteFunc(out, func(part string) bool { return strings.TrimSpace(part) == "" })
}

// ParseCodes reads what a scanner typed, a code a line.
func ParseCodes(text string) (out []drugcode.Scan, err error) {
	for _, line := range splitCodes(text) {
		code, err := drugcode.Read(line)
		switch {
		case errors.Is(err, drugcode.ErrBarcode):
			return nil, protocol.Refuse("code-barcode", "扫到的是商品条码，请扫“药品追溯码”").OnField("codes")
		case errors.Is(err, drugcode.ErrShipping):
			return nil, protocol.Refuse("code-shipping", "扫到的是外箱的物流码，请扫每一盒的追溯码").OnField("codes")
		case errors.Is(err, drugcode.ErrAmbiguous):
			const words = "第 %d 个码缺少分隔符，有两种读法。请照药盒连括号一起输入，或把扫码枪设为发送 GS 分隔符"
			return nil, protocol.Refuse("code-ambiguous", words, len(out)+1).OnField("codes")
		case err != nil:
			return nil, protocol.Refuse("code-wrong", "第 %d 个码不是药品追溯码，请删去重扫", len(out)+1).OnField("codes")
		case slices.ContainsFunc(out, func(o drugcode.Scan) bool { return o.Code == code.Code }):
			return nil, protocol.Refuse("code-twice", "追溯码 %s 扫了两次", code.Text).OnField("codes")
		case len(out) == maxCodes:
			return nil, protocol.Refuse("codes-many", "一次最多扫 200 个追溯码").OnField("codes")
		}
		out = append(out, code)
	}
	return out, nil
}

func (p Pharmacy) receiptQuery(index protocol.Query, values ...string) protocol.Query {
	return index.Where(append([]string{string(p.ID)}, values...)...).NewestFirst()
}

// receipts lists the place's receipts with a code or batch, newest first, without the reversed ones.
func (p Pharmacy) receipts(r protocol.Reader, index protocol.Query, values ...string) (out []care.Found[Receipt], err error) {
	found, err := care.All(r, ReceiptKind, p.receiptQuery(index, values...))
	if err != nil {
		return nil, err
	}
	for i := range found {
		reversed, err := isReversed(r, found[i].Ref.ID)
		if err != nil {
			return nil, err
		}
		if !reversed {
			out = append(out, found[i])
		}
	}
	return out, nil
}

// ReceiptOf finds the latest receipt with a code, product or batch that is not reversed. It is empty if there is none.
func (p Pharmacy) ReceiptOf(r protocol.Reader, index protocol.Query, values ...string) (out Receipt, err error) {
	for rec, err := range care.Every(r, p.receiptQuery(index, values...)) {
		if err != nil {
			return out, err
		}
		reversed, err := isReversed(r, rec.Ref.ID)
		if err != nil {
			return out, err
		}
		if !reversed {
			err = rec.Head().Decode(&out)
			return out, err
		}
	}
	return out, nil
}

// pack looks a code up. Its scans cannot race with a sale, which also writes the medicine's Stock.
func (p Pharmacy) pack(r protocol.Reader, code drugcode.Scan) (pack, error) {
	out := pack{Code: code.Text, Printed: printedLot{BatchNumber(code.Batch), code.Expires, code.Made}}
	if code.Expires != "" && code.Expires < rx.DayOf(r.Now()) {
		out.Problem = "expired"
	}
	receipts, err := p.receipts(r, ReceiptsByCode, code.Text)
	if err != nil {
		return out, err
	}
	var receipt Receipt
	if len(receipts) > 0 {
		receipt = receipts[0].Value
	} else {
		product, err := p.ReceiptOf(r, ReceiptsByProduct, code.Product)
		if err != nil {
			return out, err
		}
		receipt.Medicine = product.Medicine
	}
	if receipt.Medicine == "" {
		return out, nil
	}
	s, err := p.Shelf(r, receipt.Medicine)
	if err != nil {
		return out, err
	}
	out.gone, err = p.soldOf(r, code.Text)
	if err != nil {
		return out, err
	}
	out.locate(s, &receipt)
	own := s.books[p.Site]
	if own.noteOn(receipt.Batch, receipt.Expires).WrittenOff != "" && s.quantity(receipt.Batch, receipt.Expires) <= 0 {
		for i := range receipts {
			out.writtenOff = append(out.writtenOff, receipts[i].Ref.ID)
		}
	}
	return out, nil
}

// locate holds the code's own history against its batch's balance, since packs also leave without a scan.
func (p *pack) locate(s *shelf, receipt *Receipt) {
	p.Medicine, p.Name, p.Batch = s.id, s.medicine.Generic, receipt.Batch
	batch := cmp.Or(p.Batch, p.Printed.Batch)
	if i := slices.IndexFunc(s.Lots, func(l ShelfLot) bool { return l.Batch == batch }); i >= 0 {
		p.booked = s.Lots[i]
	}
	p.Left, p.Opened = s.PackSize(p.booked.PerPack)-p.gone, p.gone > 0
	if p.booked.Packs <= 0 && p.booked.Pieces > 0 {
		p.Left, p.Opened = min(p.Left, p.booked.Pieces), true
	}
	if s.Stopped(batch) {
		p.Problem = "stopped"
	}
}

// soldOf is how many pieces left by a code and did not come back.
func (p Pharmacy) soldOf(r protocol.Reader, code string) (pieces int, err error) {
	moves, err := care.All(r, TraceKind, TracesByCode.Where(string(p.ID), code))
	for _, f := range moves {
		if i := slices.Index(f.Value.Codes, code); i >= 0 && i < len(f.Value.Pieces) {
			pieces += f.Value.Pieces[i]
		}
	}
	return pieces, err
}

// contradicts compares the expiry by month, because a pack may print only that.
func (p printedLot) contradicts(batch, expires string) bool {
	otherBatch := p.Batch != "" && batch != "" && p.Batch != batch
	otherMonth := p.Expires != "" && expires != "" && !strings.HasPrefix(expires, p.Expires[:len("2006-01")])
	return otherBatch || otherMonth
}

func (p pack) differs() error {
	const words = "追溯码 %s 写的批号和有效期是“%s”，和登记的不一致。不同批号请分开入库；登记错了请先改正库存"
	return protocol.Refuse("pack-differs", words, p.Code, strings.TrimSpace(p.Printed.Batch+" "+p.Printed.Expires)).OnField("codes")
}

func (p pack) expired() error {
	return protocol.Refuse("batch-expired", "追溯码 %s 的这一盒已过期，有效期到 %s", p.Code, p.Printed.Expires).OnField("codes")
}

// scanned reads the packs of a hand-out, the opened ones first so that they are used up.
func (p Pharmacy) scanned(r protocol.Reader, text string) ([]pack, error) {
	codes, err := ParseCodes(text)
	if err != nil {
		return nil, err
	}
	var opened, sealed []pack
	for _, code := range codes {
		found, err := p.pack(r, code)
		if err == nil {
			err = found.sellable()
		}
		switch {
		case err != nil:
			return nil, err
		case found.Opened:
			opened = append(opened, found)
		default:
			sealed = append(sealed, found)
		}
	}
	return append(opened, sealed...), nil
}

func (p pack) sellable() error {
	switch {
	case p.Problem == "expired":
		return p.expired()
	case p.Printed.contradicts(p.Batch, p.booked.Expires):
		return p.differs()
	case p.Medicine == "":
		return protocol.Refuse("code-unknown", "本药房没有登记过追溯码 %s 的药品，请先在药品库存里扫码登记", p.Code).OnField("codes")
	case p.Left <= 0:
		return protocol.Refuse("pack-sold", "追溯码 %s 的这一盒已经售完，请换一盒", p.Code).OnField("codes")
	}
	return nil
}

// unwanted says why no line could use a scanned pack.
func (p pack) unwanted(lines []chart.PrescriptionLine) error {
	switch {
	case !slices.ContainsFunc(lines, func(l chart.PrescriptionLine) bool { return l.Medicine == p.Medicine }):
		return protocol.Refuse("pack-wrong", "拿错药了：扫到的%s不在处方上", p.Name).OnField("codes")
	case p.Opened:
		return protocol.Refuse("pack-opened", "%s：扫到的这一盒已经拆零，不能整盒发", p.Name).OnField("codes")
	}
	return protocol.Refuse("packs-extra", "%s：扫的码比实发的多", p.Name).OnField("codes")
}

// add records that scanned packs left (+1) or came back (-1).
func (t *Trace) add(codes []billing.TraceCode, perPack, sign int) {
	for _, c := range codes {
		t.Codes, t.Pieces = append(t.Codes, c.Code), append(t.Pieces, sign*cmp.Or(c.Pieces, perPack))
	}
}

type packInput struct {
	Place care.ID `json:"place,omitempty"` // empty: the user's own
	Code  string  `json:"code,omitempty"`
}

// packView answers the page's script about one code. The action checks every code again.
func packView() care.View {
	v := care.View{Name: "prescription.pack", Roles: rx.CounterRoles, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in packInput) (care.File, error) {
		out, err := in.lookUp(l)
		if err != nil {
			return care.File{}, err
		}
		data, err := json.Marshal(out)
		return care.File{Name: "pack.json", Type: "application/json", Data: data}, err
	})
}

func (in packInput) lookUp(l *care.Look) (pack, error) {
	code, err := drugcode.Read(in.Code)
	if errors.Is(err, drugcode.ErrAmbiguous) {
		return pack{Problem: "ambiguous"}, nil
	}
	if err != nil {
		return pack{}, nil // the script reports an answer without a code
	}
	place, err := shownPlace(l, in.Place)
	if err != nil {
		return pack{}, err
	}
	p, err := FindPharmacy(l, place)
	if err != nil {
		return pack{}, err
	}
	out, err := p.pack(l, code)
	if out.receivable() {
		out.Batch = ""
	}
	return out, err
}

// receivable reports whether the pack may be counted into stock.
func (p pack) receivable() bool { return p.gone <= 0 && (p.Batch == "" || p.writtenOff != nil) }
