package prescription

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindHandout is the kind of what was handed out.
const KindHandout protocol.Kind = "hand-out"

// Handout is one prescription in somebody's hand.
type Handout struct {
	Person       care.ID       `json:"person"`
	Prescription care.ID       `json:"prescription"`
	Code         string        `json:"code"` // empty: dispensed offline, before review
	Place        care.ID       `json:"place"`
	Site         protocol.Site `json:"site"`
	By           care.ID       `json:"by"`
	At           time.Time     `json:"at"`
	Lines        []Given       `json:"lines"`
	Fen          care.Fen      `json:"fen"`              // of what was given
	Paid         string        `json:"paid"`             // see payments: as who was there says
	Billed       bool          `json:"billed,omitzero"`  // its price is accounted for in the order
	Why          string        `json:"why,omitempty"`    // it was less than prescribed
	Back         time.Time     `json:"back,omitzero"`    // it was taken back
	BackBy       care.ID       `json:"backBy,omitempty"` //
	Wrong        string        `json:"wrong,omitempty"`  // what was wrong with it
	Rest         protocol.Rest `json:",unknown"`

	Verified string  `json:"verified,omitempty"` // why it was given despite an alert that arose after the review
	Drawn    []Draw  `json:"drawn,omitempty"`
	Shipment care.ID `json:"shipment,omitempty"`
	Bill     care.ID `json:"bill,omitempty"` // the visit whose order has its price, in place of the prescription's
	Split    []Split `json:"split,omitempty"`

	// For its care.Sale, which has the same ID.
	picked picking
	tender Tender
	others []care.BillLine
}

// Split says that only some pieces were given of a line's last pack.
type Split struct {
	Line    int `json:"line"`
	Pieces  int `json:"pieces"`
	PerPack int `json:"perPack"`
}

// Quantity is how many packs a line gave, with a split pack as a fraction.
func (h *Handout) Quantity(line int) float64 {
	n := float64(h.Lines[line].Packs)
	for _, s := range h.Split {
		if s.Line == line && s.PerPack > 0 {
			n += float64(s.Pieces)/float64(s.PerPack) - 1
		}
	}
	return n
}

// Given is one line of it.
type Given struct {
	Medicine care.ID `json:"medicine"`
	Batch    string  `json:"batch,omitempty"` // 批号
	Packs    int     `json:"packs"`           // a split pack counts as one
}

// Slip is the input of prescription.hand-out: what stands on the slip, and line by line what was given.
type Slip struct {
	Code  string   `json:"code"`
	Batch []string `json:"batch"`
	Packs []string `json:"packs" form:"int"`
	Paid  string   `json:"paid"`
	Why   string   `json:"why,omitempty"`

	Verified string `json:"verified,omitempty"`
	Waybill  string `json:"waybill,omitempty"` // of a delivery

	Pieces     []string `json:"pieces,omitempty" form:"int"` // of a split pack, on top of Packs
	Codes      string   `json:"codes,omitempty"`             // traceability codes, one a line
	Cash       string   `json:"cash,omitempty"`              // as in Tender
	Settlement string   `json:"settlement,omitempty"`
	Authorised bool     `json:"authorised,omitzero"`
	Later      bool     `json:"later,omitzero"`

	anyBatch bool // a line needs no batch
}

// counters hand out. At a station that is the village doctor.
var counters = []care.Role{care.Doctor, care.Pharmacist}

func (k *desk) handOut() care.Action {
	a := act("prescription.hand-out", "发药", counters...)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in Slip) error {
		t, err := atCounter(d, d.Actor, in.Code)
		if err != nil {
			return err
		}
		if err := t.right.usable(d); err != nil {
			return err
		}
		h, err := t.handout(d, &in)
		if err != nil {
			return err
		}
		if h.Verified, err = k.verify(d, &t, in.Verified); err != nil {
			return err
		}
		id, err := h.issue(d, t.sheet.Lines)
		if err == nil && h.Shipment != "" {
			err = k.dispatch(d, &t, id, &in)
		}
		if err != nil {
			return err
		}
		return t.use(d, id)
	})
}

// use spends the right on a hand-out.
func (t *counter) use(d *care.Deed, handout care.ID) error {
	t.right.Used, t.right.Handout = "yes", handout
	_, err := care.Write(d, t.right.Draft(t.rec.Ref, nil), &t.right)
	return err
}

// handout checks what the dispenser entered against the prescription and the stock.
func (t *counter) handout(d *care.Deed, in *Slip) (*Handout, error) {
	h := &Handout{
		Person: t.choice.Person, Prescription: t.right.Prescription, Code: t.code, Place: t.choice.Place, Site: d.Site(),
		By: d.Actor.ID, At: d.Now(), Paid: in.Paid, Why: strings.TrimSpace(in.Why), Shipment: t.choice.Shipment,
		tender: Tender{Paid: in.Paid, Cash: in.Cash, Settlement: in.Settlement, Authorised: in.Authorised, Later: in.Later},
	}
	if err := h.fill(d, in, t.sheet.Lines); err != nil {
		return nil, err
	}
	return h, h.draw(d, t.sheet.Lines, in.Codes)
}

// issue writes the hand-out with its medication plan, sale, money and stock movements.
func (h *Handout) issue(d *care.Deed, lines []Line) (care.ID, error) {
	if err := h.needCleared(d, lines); err != nil {
		return "", err
	}
	v, err := h.order(d)
	if err != nil {
		return "", err
	}
	id := d.NewID()
	if _, err := care.Write(d, protocol.Draft{Ref: protocol.Ref{Kind: KindHandout, ID: id}, Subject: h.Person}, h); err != nil {
		return "", err
	}
	if err := h.sell(d, id, v); err != nil {
		return "", err
	}
	return id, errors.Join(h.taken(d, id, lines), h.bookDrawn(d))
}

// taken writes down that the person takes from now on what they were given: the next prescription is judged by it, and they can be reminded.
func (h *Handout) taken(d *care.Deed, id care.ID, lines []Line) error {
	if len(lines) > 0 && lines[0].Herb {
		return h.takeFormula(d, id, lines)
	}
	for i := range h.Lines {
		if h.Lines[i].Packs == 0 {
			continue
		}
		if err := care.Take(d, takingOf(id, i), care.Taking{Person: h.Person, Dosage: lines[i].Dosage, Because: Ref(h.Prescription)}); err != nil {
			return err
		}
	}
	return nil
}

func takingOf(handout care.ID, line int) care.ID { return handout + "." + care.ID(itoa(line)) }

// fill checks each line as it was given against what was prescribed.
func (h *Handout) fill(r protocol.Reader, in *Slip, lines []Line) error {
	if len(in.Packs) != len(lines) || len(in.Batch) != len(lines) {
		return protocol.Refuse("lines-missing", "每种药都要写批号和盒数").OnField("packs")
	}
	if err := h.tender.check(); err != nil {
		return err
	}
	given := 0
	for i := range lines {
		g := Given{Medicine: lines[i].Medicine, Batch: strings.TrimSpace(in.Batch[i])}
		sold, enough, err := in.line(r, i, &lines[i])
		if g.Packs = sold.Quantity; sold.Pieces > 0 {
			g.Packs, h.Split = g.Packs+1, append(h.Split, Split{i, sold.Pieces, sold.PerPack})
		}
		switch {
		case err != nil:
			return err
		case g.Packs > 0 && g.Batch == "" && !in.anyBatch, len([]rune(g.Batch)) > maxBatchesLength:
			return protocol.Refuse("batch-missing", "请照药盒写批号").OnField("batch")
		case !enough && h.Why == "":
			return protocol.Refuse("reason-missing", "比处方少发了，请写明原因").OnField("why")
		}
		given += g.Packs
		h.Fen += sold.Fen
		h.Lines, h.picked.lines = append(h.Lines, g), append(h.picked.lines, sold)
	}
	if given == 0 {
		return protocol.Refuse("nothing-given", "一种药都没有发，取药码还可以用")
	}
	return nil
}

// line prices what is given of a line. enough is true for all that was prescribed, and for a split pack that covers
// the course.
func (in *Slip) line(r protocol.Reader, i int, l *Line) (sold care.BillLine, enough bool, err error) {
	packs, packsGiven, packsOK := countAt(in.Packs, i)
	pieces, piecesGiven, piecesOK := countAt(in.Pieces, i)
	if !packsOK || !packsGiven && !piecesGiven || packs+min(pieces, 1) > l.Packs {
		return sold, false, protocol.Refuse("packs-wrong", "发的盒数不能比处方多；没有发写 0").OnField("packs")
	}
	m, _, err := care.FindMedicine(r, l.Medicine)
	if err == nil && packs+pieces > 0 {
		m, err = medicineOf(r, l.Medicine) // it may have been recalled since
	}
	if err != nil {
		return sold, false, err
	}
	if !piecesOK || pieces >= max(m.Pack, 1) {
		return sold, false, protocol.Refuse("pieces-wrong", "%s：拆零的数量要少于一盒（%d）", l.Name, max(m.Pack, 1)).OnField("pieces")
	}
	sold = medicineLine(l, &m)
	sold.Quantity, sold.Pieces, sold.Fen = packs, pieces, sold.Cost(packs, pieces)
	course := piecesFor(&m, &l.Dosage)
	return sold, packs == l.Packs || pieces > 0 && course > 0 && packs*m.Pack+pieces >= course, nil
}

// medicineLine is a prescribed line as it is billed in full.
func medicineLine(l *Line, m *care.Medicine) care.BillLine {
	out := care.BillLine{
		Type: care.LineMedicine, Code: string(l.Medicine), Name: l.Name, Unit: "盒",
		Price: l.Fen, Quantity: l.Packs, PerPack: m.Pack, Piece: m.Piece, Fen: l.Fee(),
	}
	if m.Herb() {
		out.Type, out.Unit = care.LineHerb, "克"
	}
	return out
}

// piecesFor is how many pieces a course needs; zero if that cannot be told.
func piecesFor(m *care.Medicine, d *care.Dosage) int {
	single := *m
	single.Pack = 1
	n, _ := packsFor(&single, d)
	return n
}

// counter is a slip at the place where it is used.
type counter struct {
	code   string
	right  Right
	rec    protocol.Record
	choice Choice
	sheet  Sheet
}

// atCounter reads what a slip stands for. At another village's station that is the sheet that came with the choice.
func atCounter(r protocol.Reader, who protocol.Actor, typed string) (t counter, err error) {
	if t.code = readCode(typed); t.code == "" {
		return t, protocol.Refuse("no-code", "取药码是 16 位字母和数字，印在取药凭条上").OnField("code")
	}
	if t.right, t.rec, err = rightOf(r, t.code); err != nil {
		return t, err
	}
	if t.choice, _, err = care.Read[Choice](r, choiceRef(t.right.Prescription)); errors.Is(err, protocol.ErrNotFound) {
		return t, protocol.Refuse("not-chosen", "本人还没有选择到哪里取药，请在自助机上选，或由医生代选")
	}
	if err != nil {
		return t, err
	}
	if s, err := care.ReadOrNone[Stop](r, stopRef(t.right.Prescription)); err != nil || !s.At.IsZero() {
		return t, errors.Join(err, protocol.Refuse("stopped", "这张处方已经作废"))
	}
	if err := t.place(r, who); err != nil {
		return t, err
	}
	c, err := read(r, t.right.Prescription)
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Code != "special" && t.choice.Sheet != nil {
		t.sheet = *t.choice.Sheet
		return t, nil
	}
	if err != nil {
		return t, err
	}
	if err := c.ready(); err != nil {
		return t, err
	}
	if c.Review.Code != t.code {
		return t, protocol.Refuse("code-old", "这张凭条是以前的，处方后来改过，请重新打印凭条")
	}
	t.sheet, err = c.sheet(r)
	return t, err
}

// place refuses who works in another house of the county than the one that was chosen.
func (t *counter) place(r protocol.Reader, who protocol.Actor) error {
	if t.choice.Site != r.Site() {
		return t.right.usable(r)
	}
	own, err := employer(r, who.ID)
	if err == nil && own != t.choice.Place {
		err = protocol.Refuse("elsewhere", "本人选的取药地点不在这里。要在这里取，请本人在自助机上改选，或由医生代选")
	}
	return err
}

// readCode takes a code as it was typed, or as a scanner reads it off the slip.
func readCode(typed string) string {
	return care.ReadPaperCode(typed[strings.LastIndexAny(typed, "=/")+1:])
}
