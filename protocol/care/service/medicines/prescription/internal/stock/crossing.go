package stock

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sides"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// A count books a difference. If the county booked the batch meanwhile, no record says whether those packs were on the
// shelf, so the batch is counted again.
var recount = care.TaskType{
	Reason:    "stock-recount",
	Label:     "重新盘点",
	For:       []care.Role{care.Doctor},
	Paths:     []string{lotsPath("{medicine}")},
	Within:    7 * 24 * time.Hour,
	Sides:     recountSides,
	OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindMovement}, About: medicinesMoved, Result: recountResult},
}

var stoppedBatchGiven = care.TaskType{
	Reason:     "stopped-batch",
	Label:      "停售批号已发出",
	For:        []care.Role{care.Doctor},
	Paths:      []string{paths.Sale("{id}")},
	Grade:      care.GradeCallBack,
	OpensChart: true,
	Outcomes:   care.CallBackOutcomes,
	Sides:      stoppedBatchSides,
	OpenWhile: care.TaskRule{
		Reads:  []protocol.Kind{billing.KindSale, medicationdispense.KindHandout, KindMovement},
		About:  crossingsResumed,
		Result: stoppedBatchResult,
	},
}

const (
	actCheckCrossing protocol.ActionName = "prescription.check-stock-crossing"

	recountPrefix  = "recount-"       // and the count's ID
	crossingPrefix = "stopped-batch-" // and the hand-out's ID
)

// crossingChecker has the county pass stops on, and check the counts and hand-outs of stations.
func crossingChecker() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var out []care.Request
		for _, w := range c.Writes {
			if c.Site == protocol.County || len(w.Parents) > 0 {
				continue
			}
			due := w.Ref.Kind == KindMovement && c.Action == "prescription.stocktake"
			if w.Ref.Kind == medicationdispense.KindHandout {
				_, stops, err := stopsOfHandout(r, w.Ref, r.Now())
				if err != nil {
					return nil, err
				}
				due = len(stops) > 0
			}
			if due {
				input, err := protocol.Encode(w.Ref)
				if err != nil {
					return nil, err
				}
				out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actCheckCrossing, Input: input})
			}
		}
		follow, err := stopsToFollow(r, &c) // last, so that no list opens for a patient who gets a task of their own
		return append(out, follow...), err
	}
	return care.Reaction{
		Name: "prescription-stock", Place: care.InCounty, Unread: true, Do: do,
	}
}

func checkCrossing() care.Action {
	a := forms.AdminAction(actCheckCrossing, "核对断网期间的库存", care.InCounty, care.System)
	return care.Do(a, func(d *care.Deed, in protocol.Ref) error {
		if in.Kind == KindMovement {
			return checkCount(d, in.ID)
		}
		h, _, err := care.Read(d, medicationdispense.HandoutKind, in.ID)
		if err != nil {
			return err
		}
		return stoppedBatchGiven.Open(d, crossingPrefix+in.ID, care.Task{
			Site:   h.Site,
			Person: h.Person,
			About:  in,
			Path:   paths.Sale(in.ID),
			Now:    true,
			Words:  "断网期间发给这位患者的药，有县里已停售的批号。请联系患者，收回或更换",
		})
	})
}

// batchAt is one batch on a place's shelf.
type batchAt struct {
	Pharmacy
	shelf *shelf
	MovementLine
}

// last is the county's latest movement of the batch, up to a time, of some types. It is nil if there is none.
func (b *batchAt) last(r protocol.Reader, until time.Time, types ...MovementType) (*care.Found[Movement], error) {
	q := MovementsByMedicine.Where(string(b.ID), string(b.Medicine)).NewestFirst()
	for f, err := range care.Each(r, MovementKind, q) {
		if err != nil {
			return nil, err
		}
		m := &f.Value
		ofBatch := slices.Contains(types, m.Type) && m.Lines[0].Batch == b.Batch
		if ofBatch && f.Head().Site == protocol.County && !m.At.After(until) {
			return &f, nil
		}
	}
	return nil, nil
}

func (b *batchAt) side(f *care.Found[Movement]) care.CrossingSide {
	m, what := &f.Value, b.String()
	if n := m.Lines[0].Quantity; n != 0 {
		what += fmt.Sprintf(" %+d %s", n, b.shelf.medicine.Piece)
	}
	return care.SideOf(f.Head(), m.By, m.At, movementNames[m.Type], strings.TrimSpace(what+" "+m.Why))
}

func (b *batchAt) String() string { return b.shelf.medicine.Generic + " " + b.Batch }

// countyPart is what the county has booked of a batch, in the smallest unit.
func (s *shelf) countyPart(l *MovementLine) int {
	book := s.books[protocol.County]
	b := book.batchBalance(l.Batch, l.Expires)
	return b.packs*l.PerPack + b.pieces
}

func readCount(r protocol.Reader, id care.ID) (count care.Found[Movement], b batchAt, err error) {
	if count.Value, count.Record, err = care.Read(r, MovementKind, id); err != nil {
		return count, b, err
	}
	b = batchAt{Pharmacy: Pharmacy{ID: count.Value.Place, Site: count.Head().Site}, MovementLine: count.Value.Lines[0]}
	b.shelf, err = b.Shelf(r, b.Medicine)
	return count, b, err
}

func (b *batchAt) crossed(r protocol.Reader, count *Movement) (bool, error) {
	if count.CountySeen != nil {
		return *count.CountySeen != b.shelf.countyPart(&b.MovementLine), nil
	}
	booked, err := b.last(r, r.Now(), MovedIn, MovedReversal)
	late := sides.Late(r, count.At) // the count does not say what its site had seen
	return late && booked != nil && count.At.Sub(booked.Value.At) < sides.AssumedOutage, err
}

// checkCount marks the batch in the county's balance, as a fork does, so that the station shows and clears the mark.
func checkCount(d *care.Deed, id care.ID) error {
	count, b, err := readCount(d, id)
	if err != nil {
		return err
	}
	crossed, err := b.crossed(d, &count.Value)
	if err != nil {
		return err
	}
	book, station := b.shelf.books[protocol.County], b.shelf.books[b.Site]
	n, answered := book.noteOn(b.Batch, b.Expires), station.noteOn(b.Batch, b.Expires).Counted
	if !crossed || n.Forked > answered {
		return nil
	}
	book.Notes = slices.DeleteFunc(book.Notes, func(o BatchNote) bool { return o == n })
	n.Forked = max(d.Now().UnixMilli(), answered+1)
	book.Notes = append(book.Notes, n)
	if err := put(d, b.Pharmacy, StockKind, StockRef(b.ID, b.Medicine, protocol.County).ID, &book); err != nil {
		return err
	}
	return recount.Open(d, recountPrefix+id, care.Task{
		Site:    b.Site,
		About:   chart.MedicineKind.Ref(b.Medicine),
		Subject: b.String(),
		Path:    lotsPath(b.Medicine),
		Words:   "盘点时还没收到县里对这一批的入库或冲销，结存可能不对。请再盘点一次",
	})
}

func countOfTask(task care.ID) care.ID {
	return care.ID(strings.TrimPrefix(string(task), recountPrefix))
}

func medicinesMoved(r protocol.Reader, movement protocol.Ref) ([]care.ID, error) {
	m, _, err := care.Read(r, MovementKind, movement.ID)
	if m.Type != MovedCount && m.Type != MovedWriteOff {
		return nil, err
	}
	return m.Medicines, nil
}

func recountResult(r protocol.Reader, id care.ID, _ care.Task) (string, error) {
	_, b, err := readCount(r, countOfTask(id))
	if err != nil {
		return "", err
	}
	if b.shelf.uncountedFork(b.Batch, b.Expires) != 0 {
		return "", nil
	}
	return "counted", nil
}

func recountSides(l *care.Look, id care.ID, t care.Task) ([]care.CrossingSide, error) {
	count, b, err := readCount(l, countOfTask(id))
	if err != nil {
		return nil, err
	}
	booked, err := b.last(l, t.Opened, MovedIn, MovedReversal)
	if booked == nil {
		return []care.CrossingSide{b.side(&count)}, err
	}
	return []care.CrossingSide{b.side(booked), b.side(&count)}, nil
}

// stopsOfHandout describes the county's stops of the batches that a hand-out gave, and names those batches. A station
// that knew of a stop would have refused.
func stopsOfHandout(r protocol.Reader, ref protocol.Ref, until time.Time) (given []string, stops []care.CrossingSide, _ error) {
	h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, ref.ID)
	if err != nil {
		return nil, nil, err
	}
	for _, line := range h.Lines {
		b := batchAt{Pharmacy: Pharmacy{ID: h.Place, Site: h.Site}, MovementLine: MovementLine{Medicine: line.Medicine}}
		if b.shelf, err = b.Shelf(r, line.Medicine); err != nil {
			return nil, nil, err
		}
		for _, b.Batch = range batchesOf(&line) {
			if line.Packs == 0 || !h.Back.IsZero() || b.shelf.stopBy(protocol.County, b.Batch).Stopped == "" {
				continue
			}
			stop, err := b.last(r, until, MovedStop)
			if err != nil {
				return nil, nil, err
			}
			if stop != nil {
				given, stops = append(given, b.String()), append(stops, b.side(stop))
			}
		}
	}
	return given, stops, nil
}

// crossingsResumed gives the hand-outs whose task a resumption can end.
func crossingsResumed(r protocol.Reader, written protocol.Ref) (out []care.ID, _ error) {
	if written.Kind != KindMovement || r.Site() != protocol.County {
		return nil, nil
	}
	m, _, err := care.Read(r, MovementKind, written.ID)
	if err != nil {
		return nil, err
	}
	if m.Type != MovedResume {
		return nil, nil
	}
	handouts, err := Pharmacy{ID: m.Place}.handoutsOf(r, m.Lines[0].Medicine, m.Lines[0].Batch)
	for i := range handouts {
		out = append(out, handouts[i].Ref.ID)
	}
	return out, err
}

// stoppedBatchResult ends the task once the stopped batches are back, or no longer stopped. A station may have the task
// before the stop, so the county decides.
func stoppedBatchResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County {
		return "", nil
	}
	h, _, err := care.Read(r, medicationdispense.HandoutKind, t.About.ID)
	if err != nil {
		return "", err
	}
	balance, err := rx.HandoutBalance(r, &h, t.About.ID)
	if err != nil {
		return "", err
	}
	result := "resumed"
	for i := range h.Lines {
		line := &h.Lines[i]
		s, err := Pharmacy{ID: h.Place, Site: h.Site}.Shelf(r, line.Medicine)
		if err != nil {
			return "", err
		}
		if line.Packs == 0 || !slices.ContainsFunc(batchesOf(line), s.Stopped) {
			continue
		}
		returned := i < len(balance.Lines) && balance.Lines[i].AllBack(t.About.ID)
		if !returned && h.Back.IsZero() {
			return "", nil
		}
		result = "returned"
	}
	return result, nil
}

func stoppedBatchSides(l *care.Look, _ care.ID, t care.Task) ([]care.CrossingSide, error) {
	r := care.Unmasked(l)
	h, rec, err := care.Read(r, medicationdispense.HandoutKind, t.About.ID)
	if err != nil {
		return nil, err
	}
	given, out, err := stopsOfHandout(r, t.About, t.Opened)
	if err != nil {
		return nil, err
	}
	out = append(out, care.SideOf(rec.Head(), h.By, h.At, "发药", strings.Join(given, "、")))
	source := care.FactSource{Ref: chart.PrescriptionKind.Ref(h.Prescription), At: h.At}
	source.Protected, err = care.LockedRef(l, source.Ref)
	for i := range out { // beside the patient's name, the stop too tells what they take
		out[i].Source = source
	}
	return out, err
}
