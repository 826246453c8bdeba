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

// retractionFilter hides withdrawn records from one request. History and AllAbout are the audit trail, and hide
// nothing. The access rule must read past the filter, or it would take a hidden record for one that does not exist.
type retractionFilter struct {
	protocol.Reader
	kinds    map[protocol.Kind]*Retractable // nil: nothing is hidden
	clinical bool                           // it also hides from reads by name
	view     bool
	money    bool // the purpose is payment
	named    []ID
	missed   protocol.Ref // a hidden record that the input names, if it was the last one read
}

// withoutRetracted makes a request's filter. A person's rights and the system's housekeeping concern all that is held.
func (e *Engine) withoutRetracted(r protocol.Reader, who Actor, p protocol.Purpose, view bool, named []ID) *retractionFilter {
	f := &retractionFilter{Reader: r, clinical: p == ForCare || p == ForPrint, view: view, money: p == ForPayment, named: named}
	if housekeeping := !view && who.Role == System && p == ForOperations; p != ForRights && !housekeeping {
		f.kinds = e.retractable
	}
	return f
}

// actionFilter makes an action's filter. Closing a task is no housekeeping: its rule must find the same records in the
// county as within a clinician's action, or a withdrawal at another site would end nothing.
func (e *Engine) actionFilter(r protocol.Reader, who Actor, a *Action, named []ID) *retractionFilter {
	f := e.withoutRetracted(r, who, a.Purpose, false, named)
	if a.Name == CloseTaskAction {
		f.kinds = e.retractable
	}
	return f
}

// hides looks a record up through r. workflow says whether this read hides records of the mode RetractWorkflow too.
func (f *retractionFilter) hides(r protocol.Reader, ref protocol.Ref, workflow bool) (bool, error) {
	k := f.kinds[ref.Kind]
	if k == nil || k.Mode == RetractWorkflow && !workflow || !ref.ID.Valid() {
		return false, nil
	}
	t, err := ReadOrNone[Retraction](r, RetractionRef(ref))
	if err != nil || t.About != ref || t.Stays {
		return false, err
	}
	if k.ActedOn == nil {
		return true, nil
	}
	stays, err := k.ActedOn(r, ref.ID)
	return !stays, err
}

// lookUp gives ErrNotFound for a hidden record.
func (f *retractionFilter) lookUp(ref protocol.Ref) error {
	f.missed = protocol.Ref{}
	if !f.clinical {
		return nil
	}
	named := slices.Contains(f.named, ref.ID)
	hidden, err := f.hides(f.Reader, ref, f.view && named)
	if !hidden || err != nil {
		return err
	}
	if named {
		f.missed = ref
	}
	return fmt.Errorf("%s is entered in error: %w", ref.Kind, protocol.ErrNotFound)
}

func (f *retractionFilter) Get(ref protocol.Ref) (protocol.Record, error) {
	if err := f.lookUp(ref); err != nil {
		return protocol.Record{}, err
	}
	return f.Reader.Get(ref)
}

func (f *retractionFilter) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	if err := f.lookUp(ref); err != nil {
		return nil, err
	}
	return f.Reader.Heads(ref)
}

// Scan reads on behind a Limit for each record that it left out.
func (f *retractionFilter) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if f.kinds[q.Kind] == nil {
		return f.Reader.Scan(q)
	}
	workflow := f.view && !f.money
	return func(yield func(protocol.Record, error) bool) {
		for q := q; ; {
			next, seen, skipped := q, 0, 0
			for rec, err := range f.Reader.Scan(q) {
				hidden := false
				if err == nil {
					hidden, err = f.hides(unnoted{f.Reader}, rec.Ref, workflow)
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
func (f *retractionFilter) explain(who Actor, err error) error {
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

// filteredTx is a transaction under a retractionFilter.
type filteredTx struct {
	protocol.Tx
	filter *retractionFilter
}

func (t filteredTx) Get(ref protocol.Ref) (protocol.Record, error)  { return t.filter.Get(ref) }
func (t filteredTx) Heads(ref protocol.Ref) ([]protocol.Rev, error) { return t.filter.Heads(ref) }

func (t filteredTx) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] { return t.filter.Scan(q) }

// Put refuses to write a hidden record, since nobody would ever see what was saved.
func (t filteredTx) Put(d protocol.Draft) (protocol.Rev, error) {
	hidden, err := t.filter.hides(t.Tx, d.Ref, false)
	if err != nil {
		return protocol.Rev{}, err
	}
	if hidden && t.filter.clinical {
		return protocol.Rev{}, enteredInError()
	}
	return t.Tx.Put(d)
}
