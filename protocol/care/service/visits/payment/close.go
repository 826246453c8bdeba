package payment

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
)

// Close is a cashier's daily close (日结). ID: the billing.Till.Shift that it ends, unless that was closed before.
type Close struct {
	Site    protocol.Site   `json:"site"`
	By      care.ID         `json:"by"`
	Since   time.Time       `json:"since"`
	At      time.Time       `json:"at"`
	Entries int             `json:"entries"`
	In      care.Fen        `json:"in"`
	Out     care.Fen        `json:"out"`
	Sales   int             `json:"sales,omitzero"`
	Returns int             `json:"returns,omitzero"`
	Takings billing.Takings `json:"takings,omitzero"`
	Payers  billing.Balance `json:"payers,omitzero"`
	ByPayer bool            `json:"byPayer,omitzero"` // it has Payers; otherwise the cashier signed the Takings
	Counted care.Fen        `json:"counted"`          // without the float; negative if refunds were paid out of it
	Note    string          `json:"note,omitempty"`
	Rest    protocol.Rest   `json:",unknown"`
}

var (
	CloseKind = care.Declare[Close](KindClose, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	AllCloses       = CloseKind.Index(protocol.Index{Name: "all", Time: "at"})
	ClosesByCashier = CloseKind.Index(protocol.Index{Name: "cashier", Fields: []string{"site", "by"}, Time: "at"})
)

// Count is the input of payment.close-till.
type Count struct {
	Entries int    `json:"entries"` // how many the cashier saw
	Counted string `json:"counted"` // yuan
	Note    string `json:"note,omitempty"`
}

func (b Books) closeTill(d *care.Deed, in Count) error {
	at := billing.TillRef(d.Site(), d.Actor.ID)
	t, err := care.ReadOrNone(d, billing.TillKind, at.ID)
	switch {
	case err != nil:
		return err
	case t.Entries == 0:
		return protocol.Refuse("till-empty", "上次日结以后没有现金收支")
	case t.Entries != in.Entries:
		return protocol.Refuse("till-changed", "刚才又有现金收支，请重新清点")
	}
	digits, negative := strings.CutPrefix(normal.Text(in.Counted), "-")
	counted, ok := care.ParseYuan(digits)
	if !ok {
		return badAmount("counted")
	}
	if negative {
		counted = -counted
	}
	if counted != t.In-t.Out && strings.TrimSpace(in.Note) == "" {
		return protocol.Refuse("till-differs", "实点金额和账面不一致，请重新清点，或写明原因").OnField("note")
	}
	if err := checkNote(in.Note, "note"); err != nil && in.Note != "" {
		return err
	}
	payers, _, err := readShift(d, &t)
	if err != nil {
		return err
	}
	c := Close{
		Site: t.Site, By: t.By, Since: t.Since, At: d.Now(),
		Entries: t.Entries, In: t.In, Out: t.Out, Counted: counted, Note: in.Note,
		Sales: t.Sales, Returns: t.Returns, Takings: t.Takings, Payers: payers, ByPayer: true,
	}
	id := t.Shift
	reopened, err := care.Exists(d, CloseKind.Ref(id))
	if err != nil {
		return err
	}
	if reopened { // by an older disk image; the first close must stay
		id = billing.PaymentNumber(d, "S", d.NewID())
	}
	if err := put(d, CloseKind, id, "", &c, protocol.SiteScope(d.Site())); err != nil {
		return err
	}
	if err := care.Put(d, billing.TillKind, at.ID, &billing.Till{Site: t.Site, By: t.By}); err != nil {
		return err
	}
	return b.clearDebts(d)
}

// readShift gives a till's revenue by payer, and its entries, newest first and with refunds negative. It reads nothing
// from before the last close.
func readShift(r protocol.Reader, t *billing.Till) (payers billing.Balance, entries []tillEntry, err error) {
	payers = t.Posted
	err = eachEntry(r, t, func(_ protocol.Ref, entry tillEntry) error {
		payers.Move(entry.Method, entry.Fen)
		entries = append(entries, entry)
		return nil
	})
	if err != nil {
		return payers, nil, err
	}
	sorting.SortStableFunc(entries, func(a, b tillEntry) int { return b.At.Compare(a.At) })
	payers.Charged, payers.Cash = t.Takings.Revenue(), t.In-t.Out
	return payers, entries, nil
}

func badAmount(field string) error {
	return protocol.Refuse("bad-amount", "请按元填写金额，最多两位小数，例如 12.50").OnField(field)
}

func checkClose(d *care.Deed, in Numbered) error {
	c, err := find(d, CloseKind, in.Number)
	if err != nil || c.Counted == c.In-c.Out {
		return err
	}
	return Difference{
		Type: CashCount, Method: billing.PayCash, Number: in.Number,
		Ours: c.In - c.Out, Theirs: c.Counted, Detail: cashierName(d, c.Site, c.By) + ": " + c.Note,
	}.open(d)
}
