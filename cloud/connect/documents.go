package connect

import (
	"cmp"
	"context"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/service/operations/delivery"
)

// DocumentSender is a Connector whose receiver holds the current version of some classes of documents. The Loop queues
// a new version when another record changes one, or when an operator asks for corrections.
type DocumentSender interface{ Documents() []parts.DocumentClass }

// Digested is a Letter whose receipt records which content it carried.
type Digested interface{ Digest() string }

// ClassOf finds the class whose receipts name a kind; nil if the connector sends none.
func ClassOf(s DocumentSender, kind protocol.Kind) *parts.DocumentClass {
	for _, class := range s.Documents() {
		if class.Names(kind) {
			return &class
		}
	}
	return nil
}

// Documents lists the classes that the loop's connector sends.
func (l *Loop) Documents() []parts.DocumentClass {
	if s, ok := l.Connector.(DocumentSender); ok {
		return s.Documents()
	}
	return nil
}

// DueVersion renders an item's document as it is now, with its ID and parent. It is nil if the receiver holds that already,
// or if another item will send it.
func DueVersion(r protocol.Reader, to string, class *parts.DocumentClass, it Item, hospital care.ID,
	number func(protocol.Rev) string) (*delivery.Comparison, error) {
	stop := it.Ref.Kind == class.Stop
	if stop { // a draft that is cancelled has no document
		if issued, err := care.Exists(r, protocol.Ref{Kind: class.Kind, ID: it.Ref.ID}); !issued {
			return nil, err
		}
	}
	own, err := care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef(to, it.Rev).ID)
	if err != nil {
		return nil, err
	}
	now, err := class.Current(r, it.Ref.ID, hospital)
	if err != nil {
		return nil, err
	}
	c, err := delivery.Compare(r, class, now, to, delivery.Attempt{Source: it.Rev.String(), Lost: it.lost})
	if err != nil {
		return nil, err
	}
	c.ID, c.Version = number(it.Rev), len(c.Held)+1
	if last := c.Last(); last != nil {
		rev, err := protocol.ParseRev(last.Source)
		if err != nil {
			return nil, err
		}
		c.Replaces = number(rev)
	}
	if it.lost { // the receiver may hold the earlier attempt under this number, and would then ignore this one
		former, err := own.SentAs.Mistaken(r, it.Subject)
		if err != nil {
			return nil, err
		}
		renamed, err := c.RenamedSince(r, own.SentAs)
		if err != nil {
			return nil, err
		}
		if cmp.Or(own.Digest, c.Digest) != c.Digest || former != nil || renamed {
			c.Digest = delivery.DigestUncertain
		}
		return &c, nil
	}
	if !c.Differs {
		return nil, nil
	}
	upgrade, err := upgradesAfter(r, it.Cursor)
	if err != nil {
		return nil, err
	}
	older := !stop && now.Head.Rev.String() != cmp.Or(own.Resends, it.Rev.String())
	var skip bool
	switch {
	case c.Withdrawn:
		skip = upgrade.leavesToOperator(class, &c) || upgrade.comparison && older
	case own.Resends != "":
		skip = older && c.Queued
	default:
		skip = older || stop || c.Restated
	}
	if skip {
		return nil, nil
	}
	return &c, nil
}

// takeCauses queues the writes that can change a document. Each waits behind its patient's earlier items, so that it is
// compared with their receipts.
func (l *Loop) takeCauses(it *protocol.Item) {
	for n := range it.Change.Writes {
		w := &it.Change.Writes[n]
		everyClass := w.Ref.Kind == delivery.KindCorrection || delivery.Separated(w, l.Connector.Name()) != ""
		for _, class := range l.Documents() {
			if id, others := affected(&class, w); id != "" || others || everyClass {
				item := Item{Cursor: it.Cursor, Rev: it.Change.Rev(n), Ref: w.Ref, Subject: w.Subject}
				l.waiting = append(l.waiting, &work{Item: item, cause: w, class: &class})
			}
		}
	}
}

// affected is DocumentClass.Affected, to which a resident's decision or an edit of their details adds all their documents.
func affected(class *parts.DocumentClass, w *protocol.Write) (id care.ID, others bool) {
	id, others = class.Affected(w)
	restricts, _ := disclosure.Restricts(w)
	return id, others || restricts || editsResident(w)
}

func editsResident(w *protocol.Write) bool {
	return w.Ref.Kind == care.KindResident && len(w.Parents) > 0
}

// renamesResident tells the edit that corrects a name. Other causes leave a wrong name to the operator, since it can date
// from before an upgrade.
func renamesResident(r protocol.Reader, w *protocol.Write) (bool, error) {
	if !editsResident(w) {
		return false, nil
	}
	var now care.Person
	if err := w.Decode(&now); err != nil {
		return false, err
	}
	history, err := r.History(w.Ref)
	if err != nil {
		return false, err
	}
	for _, h := range history {
		if !slices.Contains(w.Parents, h.Rev) {
			continue
		}
		var was care.Person
		if err := h.Decode(&was); err != nil {
			return false, err
		}
		if was.Name != now.Name {
			return true, nil
		}
	}
	return false, nil
}

// reconcile queues a new version of each document that a cause has made wrong. A second run queues nothing.
func (l *Loop) reconcile(ctx context.Context, w *work) (done bool, err error) {
	var due []delivery.Mark
	err = View(ctx, l.Store, l.Engine, func(r protocol.Reader) error {
		upgrade, err := upgradesAfter(r, w.Cursor)
		if err != nil {
			return err
		}
		earlierSignature := upgrade.disclosure && w.Ref.Kind == attestation.KindSignature
		if !upgrade.comparison && !earlierSignature {
			due, err = l.outdated(r, w.class, w.cause, upgrade)
		}
		return err
	})
	if err != nil {
		w.unfit++
		if w.unfit < unfitTries {
			return false, err
		}
		l.Log.Error("documents were not compared with their receipts", "to", l.Connector.Name(), "rev", w.Rev.String(), "err", err)
		return true, nil
	}
	for _, m := range due {
		if err := l.do(ctx, delivery.QueueVersion, m); err != nil {
			return false, err
		}
	}
	return true, nil
}

func (l *Loop) outdated(r protocol.Reader, class *parts.DocumentClass, cause *protocol.Write, upgrade upgrades) (
	due []delivery.Mark, err error,
) {
	named, ofContent := class.Affected(cause)
	_, others := affected(class, cause)
	ruleOnly := others && !ofContent
	found := []care.Found[struct{}]{{Record: protocol.Record{Ref: protocol.Ref{ID: named}}}}
	separated := delivery.Separated(cause, l.Connector.Name())
	switch {
	case separated != "":
		found, err = recordsOf(r, class, separated)
	case others:
		found, err = recordsOfSubject(r, class, cause)
	case cause.Ref.Kind == delivery.KindCorrection:
		found, err = l.requested(r, class, cause)
	}
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		if ruleOnly { // spares rendering each of a resident's documents at every consent
			sent, err := l.hasReceipt(r, f.Ref)
			if err != nil {
				return nil, err
			}
			if !sent {
				continue
			}
		}
		now, err := class.Current(r, f.Ref.ID, "")
		if delivery.Incomplete(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		c, err := delivery.Compare(r, class, now, l.Connector.Name(), delivery.Attempt{})
		if err != nil {
			return nil, err
		}
		reinstated := c.Last() != nil && c.Last().Digest == care.DigestWithdrawn
		sameContent := others && f.Ref.ID != named || cause.Ref.Kind == attestation.KindSignature
		ruleChanged := (c.Withdrawn || reinstated) && !editsResident(cause)
		unasked := c.Restated && sameContent || ruleOnly && !ruleChanged && !c.WrongNumber
		if unasked && c.WrongName {
			renames, err := renamesResident(r, cause)
			if err != nil {
				return nil, err
			}
			unasked = !renames
		}
		if unasked || upgrade.leavesToOperator(class, &c) {
			continue
		}
		released := separated != "" || cause.Ref == chart.VisitNoteKind.Ref(care.ID(now.VisitID))
		backfill := cause.Ref.Kind == delivery.KindCorrection && c.Unsent(r.Now())
		if c.NeedsCorrection() || c.Due() && (c.Withdrawn || released) || backfill {
			due = append(due, delivery.Mark{
				To: l.Connector.Name(), Source: now.Head.Rev.String(), About: now.Head.Ref, Person: now.Head.Subject, State: care.DeliveryPending,
			})
		}
	}
	return due, nil
}

func (l *Loop) hasReceipt(r protocol.Reader, about protocol.Ref) (bool, error) {
	all, err := care.Deliveries(r, about)
	return slices.ContainsFunc(all, func(d care.Delivery) bool { return d.To == l.Connector.Name() }), err
}

func recordsOf(r protocol.Reader, class *parts.DocumentClass, person care.ID) ([]care.Found[struct{}], error) {
	return care.All(r, care.As[struct{}](class.Kind), care.ByPerson(class.Kind).For(person))
}

// recordsOfSubject lists the records of a write's patient, and after an unlinking also those of the record that left.
func recordsOfSubject(r protocol.Reader, class *parts.DocumentClass, cause *protocol.Write) ([]care.Found[struct{}], error) {
	found, err := recordsOf(r, class, cause.Subject)
	if err != nil || cause.Ref.Kind != care.KindSame {
		return found, err
	}
	linked, err := care.SamePerson(r, cause.Subject, cause.Ref.ID)
	if linked || err != nil {
		return found, err
	}
	others, err := recordsOf(r, class, cause.Ref.ID)
	return append(found, others...), err
}

// requested lists the records of the period that an operator wants corrected, if the request is for this connector.
func (l *Loop) requested(r protocol.Reader, class *parts.DocumentClass, request *protocol.Write) ([]care.Found[struct{}], error) {
	var asked delivery.Correction
	if err := request.Decode(&asked); err != nil || string(asked.System) != l.Connector.Name() {
		return nil, err
	}
	from, to, err := asked.Period()
	if err != nil {
		return nil, err
	}
	var found []care.Found[struct{}]
	for ref, err := range care.StoredRefs(r, care.AllOf(class.Kind).Since(from).Before(to)) {
		if err != nil {
			return nil, err
		}
		found = append(found, care.Found[struct{}]{Record: protocol.Record{Ref: ref}})
	}
	return found, nil
}
