package care

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"xiangyi/protocol"
)

// hiddenKinds maps each kind that the engine hides when withdrawn to its declaration, or to that of its whole.
func hiddenKinds(roster []Service) map[protocol.Kind]*Retractable {
	kinds := map[protocol.Kind]*Retractable{}
	for _, k := range Retractables(roster) {
		if k.Mode == RetractSelfMarked {
			continue
		}
		kinds[k.Kind] = &k
		for _, part := range k.Parts {
			kinds[part] = &k
		}
	}
	return kinds
}

// hiding is which withdrawn records a request does not see.
type hiding struct {
	any      bool // those of the kinds in Engine.retractable, from scans
	byName   bool // also from reads by name
	workflow bool // also those of the mode RetractWorkflow
	misfiled bool // what is Misfiled, from scans of a person's records
}

var hidingOfViews = hiding{any: true, byName: true, workflow: true, misfiled: true}

// hidingFor hides nothing withdrawn for a person's rights or the system's housekeeping, which concern all that is held.
func hidingFor(who Actor, p protocol.Purpose, view bool) hiding {
	if housekeeping := !view && who.Role == System && p == ForOperations; p == ForRights || housekeeping {
		return hiding{misfiled: view}
	}
	return hiding{any: true, byName: p == ForCare || p == ForPrint, workflow: view && p != ForPayment, misfiled: true}
}

// hiding of an action. Closing a task is no housekeeping: its rule must find the same records in the county as within a
// clinician's action, or a withdrawal at another site would end nothing.
func (a *Action) hiding(who Actor) hiding {
	h := hidingFor(who, a.Purpose, false)
	h.any = h.any || a.Name == CloseTaskAction
	return h
}

// retractions is the state of the stage that hides withdrawn records. The access rule must read without that stage, or
// it would take a hidden record for one that does not exist.
type retractions struct {
	hiding
	named  []ID         // by the input
	missed protocol.Ref // a hidden record that the input names, if it was the last one read
}

func (s RequestScope) withRetractions(h hiding, named []ID) RequestScope {
	s = s.fork()
	s.retractions = &retractions{hiding: h, named: named}
	return s.with(ruleRetractions)
}

// retractable is nil for a kind of which the scope hides nothing.
func (s RequestScope) retractable(kind protocol.Kind) *Retractable {
	if !s.has(ruleRetractions) || !s.retractions.any {
		return nil
	}
	return s.engine.retractable[kind]
}

// hides reports whether a record is withdrawn. workflow says whether this read hides the mode RetractWorkflow too.
func (s RequestScope) hides(ref protocol.Ref, workflow bool) (bool, error) {
	if k := s.retractable(ref.Kind); k != nil {
		return k.hides(s.beneath(ruleRetractions), ref, workflow)
	}
	return false, nil
}

// hides looks the retraction up through r. k may be nil.
func (k *Retractable) hides(r protocol.Reader, ref protocol.Ref, workflow bool) (bool, error) {
	if k == nil || k.Mode == RetractWorkflow && !workflow || !ref.ID.Valid() {
		return false, nil
	}
	t, err := ReadOrNone(r, RetractionKind, RetractionRef(ref).ID)
	if err != nil || t.About != ref || t.Stays {
		return false, err
	}
	if k.ActedOn == nil {
		return true, nil
	}
	stays, err := k.ActedOn(r, ref.ID)
	return !stays, err
}

// needUnretracted gives ErrNotFound for a hidden record.
func (s RequestScope) needUnretracted(ref protocol.Ref) error {
	if !s.has(ruleRetractions) || !s.retractions.byName {
		return nil
	}
	s.retractions.missed = protocol.Ref{}
	named := slices.Contains(s.retractions.named, ref.ID)
	hidden, err := s.hides(ref, s.retractions.workflow && named)
	if !hidden || err != nil {
		return err
	}
	if named {
		s.retractions.missed = ref
	}
	return fmt.Errorf("%s is entered in error: %w", ref.Kind, protocol.ErrNotFound)
}

func (s RequestScope) getUnretracted(ref protocol.Ref) (protocol.Record, error) {
	if err := s.needUnretracted(ref); err != nil {
		return protocol.Record{}, err
	}
	return s.getEstablished(ref)
}

func (s RequestScope) headsUnretracted(ref protocol.Ref) ([]protocol.Rev, error) {
	if err := s.needUnretracted(ref); err != nil {
		return nil, err
	}
	return s.headsEstablished(ref)
}

// scanUnretracted reads on behind a Limit for each record that it left out.
func (s RequestScope) scanUnretracted(q protocol.Query) iter.Seq2[protocol.Record, error] {
	person := s.chartOf(&q)
	if s.retractable(q.Kind) == nil && person == "" {
		return s.scanCreated(q)
	}
	return func(yield func(protocol.Record, error) bool) {
		for q := q; ; {
			next, seen, skipped := q, 0, 0
			for rec, err := range s.scanCreated(q) {
				hidden := false
				if err == nil {
					hidden, err = s.with(peeking).hides(rec.Ref, s.retractions.workflow)
				}
				if err == nil && !hidden {
					hidden, err = s.leavesOut(rec.Ref, person)
				}
				seen, next.After = seen+1, protocol.IndexKey{Time: rec.Indexed, ID: rec.Ref.ID}
				if hidden && err == nil {
					skipped++
				} else if !yield(rec, err) || err != nil {
					return
				}
			}
			if skipped == 0 || q.Limit == 0 || seen < q.Limit {
				return
			}
			q, q.Limit = next, skipped
		}
	}
}

// explain replaces a service's "not found" by the reason, when the request failed on a withdrawn record that it named.
func (f *retractions) explain(who Actor, err error) error {
	if f.missed.ID == "" || !IsRefusal(err) && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	if allowed(Clinicians, who.Role) || who.Role == Supervisor {
		return enteredInError().Offer(RetractionPath(f.missed))
	}
	return enteredInError()
}

func enteredInError() *protocol.Refusal {
	return protocol.Refuse("entered-in-error", "这条记录录入有误，已经作废")
}

// putUnretracted refuses to write a hidden record, since nobody would ever see what was saved.
func (s RequestScope) putUnretracted(d protocol.Draft) (protocol.Rev, error) {
	hidden, err := s.hides(d.Ref, false)
	if err != nil {
		return protocol.Rev{}, err
	}
	if hidden && s.retractions.byName {
		return protocol.Rev{}, enteredInError()
	}
	return s.putEstablished(d)
}
