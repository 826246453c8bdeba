package stock

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationdispense"
)

// A transfer is a series of steps. One side writes each, once, together with its own shelf, so either side may be
// offline. The state is derived from the steps that a site holds.
const (
	kindTransfer protocol.Kind = "drug-transfer"

	stepOrder   = "order"   // the destination's order list
	stepIssue   = "issue"   // what left the source. Later steps have its ID, a dot and their name
	stepArrival = "arrival" // what the destination accepted
	stepReturn  = "return"  // what the source put back after the arrival; the rest is lost
	stepCancel  = "cancel"  // the source put everything back, and knew of no arrival
	stepReissue = "reissue" // takes off the source's shelf what was accepted in spite of a cancellation

	maxTransferLines = 30 // an arrival writes two records a line: see protocol.MaxWrites
	transferPrefix   = "DB"
)

type transferStep struct {
	Step     string         `json:"step"`
	Place    care.ID        `json:"place"`   // the source
	Station  care.ID        `json:"station"` // the destination
	Document string         `json:"document,omitempty"`
	Lines    []transferLine `json:"lines"` // after the issue, one for each of its lines
	Why      string         `json:"why,omitempty"`
	By       care.ID        `json:"by"`
	At       time.Time      `json:"at"`
	Rest     protocol.Rest  `json:",unknown"`
}

var (
	transferKind = care.Declare[transferStep](kindTransfer, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	transfersByFrom    = transferKind.Index(protocol.Index{Name: "from", Fields: []string{"step", "place"}, Time: "at"})
	transfersByTo      = transferKind.Index(protocol.Index{Name: "to", Fields: []string{"step", "station"}, Time: "at"})
	transfersByBetween = transferKind.Index(protocol.Index{Name: "between", Fields: []string{"step", "place", "station"}, Time: "at"})
)

// transferLine is sealed packs of one batch, with what its Receipt says. An order has only Medicine and Packs.
type transferLine struct {
	Medicine care.ID `json:"medicine"`
	medicationdispense.Lot
	PerPack   int       `json:"perPack,omitzero"`
	Made      string    `json:"made,omitempty"`
	Cost      *care.Fen `json:"cost,omitzero"`
	CostPerKg care.Fen  `json:"costPerKg,omitzero"`
	Codes     []string  `json:"codes,omitempty"`
	Products  []string  `json:"products,omitempty"`
}

type transfer struct {
	ID       care.ID
	From, To Pharmacy
	Document string
	steps    map[string]transferStep
}

func (t *transfer) ref(step string) protocol.Ref {
	if step == stepOrder || step == stepIssue {
		return transferKind.Ref(t.ID)
	}
	return transferKind.Ref(t.ID + "." + care.ID(step))
}

func (t *transfer) has(step string) bool { return t.steps[step].Step == step }

func (t *transfer) inTransit() bool { return !t.has(stepArrival) && !t.has(stepCancel) }

// unsettled reports whether packs were not accepted, and the source has yet to say what became of them.
func (t *transfer) unsettled() bool {
	return t.has(stepArrival) && !t.has(stepCancel) && !t.has(stepReturn) && packsIn(t.unaccepted()) > 0
}

func (t *transfer) unaccepted() []transferLine {
	rest := slices.Clone(t.steps[stepIssue].Lines)
	for i, l := range t.steps[stepArrival].Lines {
		rest[i].Packs -= l.Packs
		rest[i].Codes = slices.DeleteFunc(slices.Clone(rest[i].Codes), l.hasCode)
	}
	return rest
}

func (l *transferLine) hasCode(code string) bool { return slices.Contains(l.Codes, code) }

func packsIn(lines []transferLine) (packs int) {
	for i := range lines {
		packs += lines[i].Packs
	}
	return packs
}

func readTransfer(r protocol.Reader, id care.ID) (t *transfer, err error) {
	t = &transfer{ID: id, steps: map[string]transferStep{}}
	for _, step := range []string{stepIssue, stepArrival, stepReturn, stepCancel, stepReissue} {
		if t.steps[step], err = care.ReadOrNone(r, transferKind, t.ref(step).ID); err != nil {
			return nil, err
		}
	}
	if !t.has(stepIssue) {
		return nil, protocol.Refuse("not-found", "没有找到这张调拨单")
	}
	issue := t.steps[stepIssue]
	t.Document = issue.Document
	if t.From, err = FindPharmacy(r, issue.Place); err != nil {
		return nil, err
	}
	t.To, err = FindPharmacy(r, issue.Station)
	return t, err
}

// transfers lists the issues from or to a place, or between two, newest first.
func transfers(r protocol.Reader, index protocol.Query, places ...care.ID) ([]*transfer, error) {
	found, err := care.All(r, transferKind, stepQuery(stepIssue, index, places...))
	out := make([]*transfer, len(found))
	for i := range found {
		t, err := readTransfer(r, found[i].Ref.ID)
		if err != nil {
			return nil, err
		}
		out[i] = t
	}
	return out, err
}

func stepQuery(step string, index protocol.Query, places ...care.ID) protocol.Query {
	q := index.Where(step).NewestFirst()
	for _, id := range places {
		q.Match = append(q.Match, string(id))
	}
	return q
}

// supplied counts by medicine the packs that are in transit, or were accepted after a time on the destination's clock.
func supplied(all []*transfer, after time.Time) map[care.ID]int {
	packs := map[care.ID]int{}
	for _, t := range all {
		step := t.steps[stepArrival]
		if t.inTransit() {
			step = t.steps[stepIssue]
		} else if !step.At.After(after) {
			continue
		}
		for _, l := range step.Lines {
			packs[l.Medicine] += l.Packs
		}
	}
	return packs
}

// record sends a step to both sides.
func (t *transfer) record(d *care.Deed, step transferStep) error {
	step.Place, step.Station, step.Document = t.From.ID, t.To.ID, t.Document
	step.By, step.At, step.Why = d.Actor.ID, d.Now(), strings.TrimSpace(step.Why)
	scopes := slices.Compact([]protocol.Scope{protocol.SiteScope(t.From.Site), protocol.SiteScope(t.To.Site)})
	_, err := care.Write(d, transferKind, protocol.Draft{Ref: t.ref(step.Step), Scopes: scopes}, &step)
	return err
}

// post records a step, and books the moved lines on the shelf of the side that takes it.
func (t *transfer) post(d *care.Deed, step transferStep, moved []transferLine) error {
	if err := t.record(d, step); err != nil {
		return err
	}
	here, other, sign, m := t.From, t.To, +1, Movement{Type: movedTransferBack, Transfer: t.ID}
	switch step.Step {
	case stepIssue, stepReissue:
		m.Type, sign = movedTransferOut, -1
	case stepArrival:
		m.Type, here, other = movedTransferIn, t.To, t.From
	}
	m.Why = t.Document + " " + other.Name
	for i, l := range moved {
		s, err := here.Shelf(d, l.Medicine)
		if err != nil {
			return err
		}
		if step.Lines[i].Packs > 0 {
			m.Lines = append(m.Lines, s.line(billing.SoldLot{Batch: l.Batch, Expires: l.Expires, Packs: sign * l.Packs}, l.PerPack))
		}
		for _, code := range l.Codes {
			m.trace.add([]billing.TraceCode{{Code: code}}, l.PerPack, -sign)
		}
	}
	return here.post(d, t.ref(step.Step).ID, &m)
}

// ownPharmacy is the user's workplace, if its shelf is kept at this site.
func ownPharmacy(r protocol.Reader, who care.Actor) (Pharmacy, error) {
	id, err := Employer(r, who.ID)
	if err != nil {
		return Pharmacy{}, err
	}
	p, err := FindPharmacy(r, id)
	if err == nil && p.Site != r.Site() {
		return Pharmacy{}, notOwnStock()
	}
	return p, err
}
