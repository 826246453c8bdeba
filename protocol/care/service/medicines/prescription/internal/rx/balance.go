package rx

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
)

// Balance is a prescription's lines after its hand-outs, returns and doses. The checkout, a return and a dose all
// draw on it.
type Balance struct {
	Lines []LineBalance

	First   medicationdispense.Handout // zero: nothing is handed out
	FirstID care.ID
	LastID  care.ID // of the latest hand-out that stands
	NextID  care.ID // derived, so that two presses cannot both draw the remainder
}

// ReadBalance follows the hand-outs from the first, which may be empty. The caller shows quantities only.
func ReadBalance(r protocol.Reader, lines []chart.PrescriptionLine, first care.ID) (*Balance, error) {
	r = care.Unmasked(r)
	lines, err := withUnits(r, lines) // they may come from a dispensing sheet or another revision
	if err != nil {
		return nil, err
	}
	b := &Balance{FirstID: first, Lines: slices.Grow([]LineBalance(nil), len(lines))}
	for _, l := range lines {
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, err
		}
		b.Lines = append(b.Lines, LineBalance{PrescriptionLine: l, Entry: m})
	}
	b.NextID = first
	for n := 2; first != ""; n++ {
		h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, b.NextID)
		if err != nil {
			return nil, err
		}
		if h.Person == "" {
			break
		}
		if err := b.addHandout(r, b.NextID, &h); err != nil {
			return nil, err
		}
		b.NextID = first + "-" + care.ID(strconv.Itoa(n))
	}
	if b.First.Person == "" {
		return b, nil
	}
	if err := b.addPlans(r); err != nil {
		return nil, err
	}
	return b, b.addDoses(r)
}

func (b *Balance) addHandout(r protocol.Reader, id care.ID, h *medicationdispense.Handout) error {
	if !h.Back.IsZero() || len(h.Lines) != len(b.Lines) {
		return nil
	}
	if b.LastID = id; id == b.FirstID {
		b.First = *h
	}
	for i := range b.Lines {
		pieces := int(math.Round(h.Quantity(i) * float64(b.Lines[i].PerPack)))
		b.Lines[i].Handed += pieces
		b.Lines[i].parts = append(b.Lines[i].parts, handedPart{handout: id, pieces: pieces})
		if h.Lines[i].Packs > 0 {
			b.Lines[i].Batches = h.Lines[i].Batch
		}
	}
	s, err := billing.ReadSale(r, id)
	if errors.Is(err, protocol.ErrNotFound) { // a hand-out without a sale has no returns
		return nil
	}
	for _, back := range s.Returns {
		if !back.NoGoods {
			b.AddReturn(id, back.Lines, back.At)
		}
	}
	return err
}

// LineOf finds the prescribed line behind a line of a hand-out's sale; nil for a fee.
func (b *Balance) LineOf(handout care.ID, sold *billing.BillLine) *LineBalance {
	for i := range b.Lines {
		if sold.Key == string(TakingID(handout, i)) {
			return &b.Lines[i]
		}
	}
	return nil
}

// PiecesOf counts a sold quantity of this line in pieces.
func (b *LineBalance) PiecesOf(sold *billing.BillLine) int {
	return sold.Quantity*b.PerPack + sold.Pieces
}

// AddReturn counts the goods that came back of a hand-out.
func (b *Balance) AddReturn(handout care.ID, lines []billing.BillLine, at time.Time) {
	for i := range lines {
		if l := b.LineOf(handout, &lines[i]); l != nil {
			l.Returned += l.PiecesOf(&lines[i])
			l.ReturnedAt = LaterOf(l.ReturnedAt, at)
			if n := slices.IndexFunc(l.parts, func(p handedPart) bool { return p.handout == handout }); n >= 0 {
				l.parts[n].returned += l.PiecesOf(&lines[i])
			}
		}
	}
}

// NeedInHand refuses to take back what has been injected.
func (b *Balance) NeedInHand(handout care.ID, lines []billing.BillLine) error {
	for i := range lines {
		l := b.LineOf(handout, &lines[i])
		if l == nil {
			continue
		}
		if later := l.ReturnFirst(handout); later != "" {
			return protocol.Refuse("doses-given", "%s：后来还发过这种药，请先退后发的", l.Name).Offer(paths.Sale(later))
		}
		if l.Given > 0 && l.PiecesOf(&lines[i]) > l.InHand() {
			return protocol.Refuse("doses-given", "%s：已给药的部分不能退回，未用的数量为 %d", l.Name, l.InHand()).OnField("packs")
		}
	}
	return nil
}

// Formula reports whether the lines are the herbs of one formula.
func (b *Balance) Formula() bool { return len(b.Lines) > 0 && b.Lines[0].Herb }

// planOf names a line's entry on the medication list. A formula has one for all its herbs.
func (b *Balance) planOf(line int) care.ID {
	if b.Formula() {
		line = 0
	}
	return TakingID(b.FirstID, line)
}

func (b *Balance) addPlans(r protocol.Reader) error {
	for i := range b.Lines {
		plan := chart.MedicationStatementKind.Ref(b.planOf(i))
		t, err := care.ReadOrNone(r, chart.MedicationStatementKind, plan.ID)
		if err != nil {
			return err
		}
		why, err := whyEnded(r, plan, &t)
		if err != nil {
			return err
		}
		b.Lines[i].Ended, b.Lines[i].EndedBy = why, t.EndedBy
	}
	return nil
}

func (b *Balance) addDoses(r protocol.Reader) error {
	if !slices.ContainsFunc(b.Lines, func(l LineBalance) bool { return GivenByStaff(&l.PrescriptionLine) }) {
		return nil
	}
	from := b.First.At.AddDate(0, 0, -MaxValidDays-1) // an earlier hand-out may have been taken back
	doses, err := DosesOf(r, b.First.Person, b.First.Prescription, from)
	b.CountDoses(doses)
	return err
}

// CountDoses adds recorded doses to each line of their groups.
func (b *Balance) CountDoses(doses []care.Found[medicationadministration.Administration]) {
	for _, dose := range doses {
		at := slices.IndexFunc(b.Lines, func(l LineBalance) bool { return l.Medicine == dose.Value.Medicine })
		for i := 0; at >= 0 && i < len(b.Lines); i++ {
			l := &b.Lines[i]
			if together := i == at || l.Group != 0 && l.Group == b.Lines[at].Group; !together {
				continue
			}
			if dose.Value.Reaction && !StopsLine(l.Ended) { // a later prescription may have renewed its entry
				l.Ended = PlanReaction
			}
			if l.recorded++; dose.Value.Outcome != medicationadministration.DoseOmitted {
				l.Given++
				l.GivenAt = LaterOf(l.GivenAt, dose.Value.At)
			}
		}
	}
}

// CaseBalance is that of the hand-out which stands, as far as this site knows.
func CaseBalance(r protocol.Reader, c *Case) (*Balance, error) {
	switch {
	case IssuedOffline(&c.Offline):
		return ReadBalance(r, c.Lines, c.Offline.Handout)
	case c.State != medicationrequest.Handed:
		return ReadBalance(r, c.Lines, "")
	}
	right, err := KnownRight(r, c)
	if err != nil {
		return nil, err
	}
	return ReadBalance(r, c.Lines, right.Handout)
}

// HandoutBalance is that of the hand-out's prescription. Another village's station has only the dispensing sheet.
func HandoutBalance(r protocol.Reader, h *medicationdispense.Handout, id care.ID) (*Balance, error) {
	if h.Prescription == "" {
		return &Balance{}, nil
	}
	p, _, err := Find(care.Unmasked(r), h.Prescription)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		var choice medicationrequest.Choice
		if choice, err = care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, h.Prescription); choice.Sheet != nil {
			p.Lines = choice.Sheet.Lines
		}
	}
	if err != nil {
		return nil, err
	}
	return ReadBalance(r, p.Lines, cmp.Or(h.First, id))
}

// FormulaDoses counts the 剂 in some grams of each herb. The heaviest herb decides, because it is rounded least.
func (b *Balance) FormulaDoses(grams []int) int {
	i := slices.Index(grams, slices.Max(grams))
	if grams[i] == 0 {
		return 0
	}
	l := &b.Lines[i]
	return max(int(math.Round(float64(grams[i]*l.Days)/float64(l.Packs))), 1)
}

// Kept is the pieces of a line that were handed out and not returned.
func (b *Balance) Kept(i int) int { return b.Lines[i].Handed - b.Lines[i].Returned }

// LaterOf is the later of two times.
func LaterOf(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }
