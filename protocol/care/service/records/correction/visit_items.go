package correction

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/visitmove"
)

// Selection is what the visit's page adds to a note's withdrawal. An item that the page did not list follows the note
// if it is linked to it, and otherwise stays.
type Selection struct {
	Holder visitmove.Holder `json:"holder,omitempty"`
	Listed []string         `json:"listed,omitempty"` // the items that had a tick box, each as protocol.Ref.String
	Items  []string         `json:"items,omitempty"`  // those that were ticked
}

func partsOf(roster []care.Service) []visitmove.Part {
	parts := append(care.Contributions[visitmove.Part](roster), pregnancyPart)
	sorting.SortStableFunc(parts, func(a, b visitmove.Part) int { return cmp.Compare(a.Stage, b.Stage) })
	return parts
}

// item is a visitmove.Item with the part that moves it. Without a part it can only be withdrawn.
type item struct {
	visitmove.Item
	part *visitmove.Part
}

func (i *item) stage() visitmove.Stage {
	if i.part == nil {
		return visitmove.StageFacts
	}
	return i.part.Stage
}

// items lists all that a visit wrote, in the order of moving.
func (s *service) items(r protocol.Reader, v *visitmove.Visit) (out []item, _ error) {
	for i := range s.parts {
		found, err := s.parts[i].Items(r, v)
		if err != nil {
			return nil, fmt.Errorf("list a visit's %s: %w", s.parts[i].Kind, err)
		}
		for _, it := range found {
			part := &s.parts[i]
			if it.Ref.Kind != part.Kind {
				part = s.partOf(it.Ref.Kind)
			}
			if at := slices.IndexFunc(out, func(other item) bool { return other.Ref == it.Ref }); at >= 0 {
				out[at].Link = min(out[at].Link, it.Link)
				continue
			}
			out = append(out, item{it, part})
		}
	}
	others, err := s.unmovableItems(r, v)
	if err != nil {
		return nil, err
	}
	out = append(out, others...)
	sorting.SortStableFunc(out, func(a, b item) int { return cmp.Compare(a.stage(), b.stage()) })
	return out, nil
}

// decidedBy leaves a supervisor, who reads no content, only what is linked to the note.
func decidedBy(who care.Actor, items []item) []item {
	if who.Role != care.Supervisor {
		return items
	}
	return slices.DeleteFunc(items, func(it item) bool { return it.Link == visitmove.Unlinked })
}

// partOf gives the first part of a kind, or nil.
func (s *service) partOf(kind protocol.Kind) *visitmove.Part {
	if i := slices.IndexFunc(s.parts, func(p visitmove.Part) bool { return p.Kind == kind }); i >= 0 {
		return &s.parts[i]
	}
	return nil
}

// unmovableItems lists the doctor's other records of the day, such as a referral or a hospital's test order. Another
// party has to agree to those, so the doctor makes them again.
func (s *service) unmovableItems(r protocol.Reader, v *visitmove.Visit) (out []item, _ error) {
	all, err := s.recordsOf(r, v.Person)
	if err != nil {
		return nil, err
	}
	for _, h := range all {
		k := s.kind(h.Ref.Kind)
		earlier := h.HLC.Time().Before(v.DayStart()) // the HLC is an upper bound of the record's time
		if s.partOf(k.Kind) != nil || earlier {
			continue
		}
		rec, err := r.Get(h.Ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // withdrawn
		}
		if err != nil {
			return nil, err
		}
		gone, err := withdrawn(r, k, &rec)
		if err != nil {
			return nil, err
		}
		if gone || !slices.Contains(authorsOf(&rec), v.By) || care.Locked(&rec) {
			continue
		}
		written := care.DateOf(rec.Head())
		if !v.Near(v.By, "", written) {
			continue
		}
		out = append(out, item{Item: visitmove.Item{
			Ref:     h.Ref,
			Label:   k.Label,
			Text:    written.In(care.Zone).Format("15:04"),
			Link:    visitmove.Unlinked,
			Blocked: "这种记录不能转移。勾选后作废，并留一条重新开具的待办",
		}})
	}
	return out, nil
}

// supplyOf is nil if no medicine of the visit is out.
func supplyOf(items []item) (all *visitmove.Supply) {
	for _, it := range items {
		if it.Supply != nil {
			all = &visitmove.Supply{Returnable: it.Supply.Returnable && (all == nil || all.Returnable)}
		}
	}
	return all
}

// holder checks the answer about the medicine. A void may leave it open, which keeps the medicine in the checks.
func (in Selection) holder(items []item, void bool) (visitmove.Holder, error) {
	supply := supplyOf(items)
	known := slices.Contains([]visitmove.Holder{visitmove.HeldByPatient, visitmove.HeldByChart, visitmove.HeldByNobody}, in.Holder)
	switch {
	case supply == nil, void && in.Holder == "":
		return "", nil
	case !known:
		return "", protocol.Refuse("holder-missing", "药已经发出，请选择是谁拿走了药").OnField("holder")
	case in.Holder == visitmove.HeldByNobody && !supply.Returnable:
		return "", protocol.Refuse("not-returnable", notReturnable).OnField("holder")
	}
	return in.Holder, nil
}

const notReturnable = "已经给过药，或药是别处发的。请先在发药的地方办理退药"

// chartWasRight reports a void of the patient's own visit. The page ticks entries before it knows the reason, and an
// allergy or pregnancy must not go with a duplicate note.
func (in Input) chartWasRight() bool {
	return in.To == "" && in.Reason != "" && in.Reason != wrongPatient
}

// step is what becomes of an item. There is none for one that stays as it is, or that the note's withdrawal deals with.
func (in Input) step(m *visitmove.Move, it *item) (s visitmove.Step, needed bool) {
	key := it.Ref.String()
	ticked := slices.Contains(in.Items, key)
	s = visitmove.Step{About: it.Ref, Moves: !m.Void && it.Blocked == "", Site: cmp.Or(it.Site, m.Site)}
	switch it.Link {
	case visitmove.Unlinked:
		return s, ticked && !(it.Likely && in.chartWasRight())
	case visitmove.Optional:
		return s, s.Moves && (ticked || !slices.Contains(in.Listed, key))
	case visitmove.Supplied:
		if m.Void && it.Ref.Kind == billing.KindSale { // only a real return is booked
			return s, m.Holder == visitmove.HeldByNobody
		}
		if m.Void {
			return s, m.Holder == visitmove.HeldByPatient
		}
		return s, m.Holder != visitmove.HeldByChart
	}
	return s, s.Moves || it.Supply != nil && m.Holder != "" && m.Holder != visitmove.HeldByChart
}
