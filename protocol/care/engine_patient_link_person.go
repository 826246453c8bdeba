package care

import (
	"cmp"
	"errors"
	"iter"
	"slices"

	"xiangyi/protocol"
)

// The engine's reader gives the same Person for each of somebody's linked records. It is combined on reading, so no
// service has to know of links, and nothing needs undoing when the records are separated.

// kindStoredResident asks the engine's reader for a resident record as it is stored. No store has this kind.
const kindStoredResident protocol.Kind = "resident/stored"

// StoredPerson reads one record without what linked records add. Whoever rewrites a resident starts from it.
func StoredPerson(r protocol.Reader, id ID) (Person, protocol.Record, error) {
	if !scopeOf(r).resolvesLinks() {
		return Read(Established(r), ResidentKind, id)
	}
	return Read(r, As[Person](kindStoredResident), id)
}

// StoredRecords is StoredPerson for each linked record that this site holds, the main one first. Of a record's heads,
// the one that last recorded or retracted a death decides Died.
func StoredRecords(r protocol.Reader, person ID) (out []Found[Person], err error) {
	all, err := Names(r, person)
	if err != nil {
		return nil, err
	}
	for _, id := range all {
		p, rec, err := StoredPerson(r, id)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		for i := 1; i < len(rec.Heads) && err == nil; i++ {
			var head Person
			if err = rec.Heads[i].Decode(&head); head.DeathNoted.After(p.DeathNoted) {
				p.Died, p.DeathNoted = head.Died, head.DeathNoted
			}
		}
		if err != nil {
			return nil, err
		}
		out = append(out, Found[Person]{Record: rec, Value: p})
	}
	return out, nil
}

// PersonOf reads a resident with what linked records add, also from a reader straight from the store, as connectors have.
func PersonOf(r protocol.Reader, id ID) (Person, error) {
	p, _, err := Read(scopeOf(r).linked(), ResidentKind, id)
	return p, err
}

// getLinked gives a resident in conflict as stored, for whoever resolves it.
func (s RequestScope) getLinked(ref protocol.Ref) (protocol.Record, error) {
	if !s.has(ruleLinks) {
		return s.getUnretracted(ref)
	}
	if ref.Kind == kindStoredResident {
		return s.getUnretracted(ResidentKind.Ref(ref.ID))
	}
	rec, err := s.getUnretracted(ref)
	if err != nil || ref.Kind != KindResident || rec.Conflicted() {
		return rec, err
	}
	all, err := s.names(ref.ID)
	if err != nil || len(all) == 1 {
		return rec, err
	}
	person, err := s.combined(ref.ID)
	if err != nil {
		return protocol.Record{}, err
	}
	rec.Heads = slices.Clone(rec.Heads) // the store may share them
	rec.Heads[0].Value, err = protocol.Encode(&person)
	return rec, err
}

// combined is the person of linked records. A card beats what was typed, and otherwise the main record comes first.
func (s RequestScope) combined(id ID) (Person, error) {
	records, err := StoredRecords(s.beneath(ruleClearance), id)
	if err != nil {
		return Person{}, err
	}
	if at := slices.IndexFunc(records, func(f Found[Person]) bool { return f.Value.SeenOnCard() }); at > 0 {
		records[0], records[at] = records[at], records[0]
	}
	out := records[0].Value
	for i := range records {
		each := &records[i].Value
		if out.Document.Number == "" && each.Document.Number != "" {
			out.Document, out.Last4 = each.Document, each.Last4
		}
		if out.Died == "" && each.Died != "" {
			out.Died, out.DeathNoted = each.Died, each.DeathNoted
		}
		if each.Registered.Before(out.Registered) {
			out.Registered = each.Registered
		}
		out.Ethnic, out.Landline = cmp.Or(out.Ethnic, each.Ethnic), cmp.Or(out.Landline, each.Landline)
		out.RecordNumber = cmp.Or(out.RecordNumber, each.RecordNumber)
		out.InsuranceType = cmp.Or(out.InsuranceType, each.InsuranceType)
		out.Contract, out.ContractUntil = cmp.Or(out.Contract, each.Contract), cmp.Or(out.ContractUntil, each.ContractUntil)
	}
	for _, d := range Details {
		if d.Card && records[0].Value.SeenOnCard() {
			continue
		}
		current, err := d.Current(s.beneath(ruleLinks), records)
		if err != nil {
			return Person{}, err
		}
		switch d.Name {
		case DetailWishes:
			return out, s.combineWishes(&out, current) // the last detail, since it depends on the phone number
		case "home": // a card starts a record wherever it is first shown
			slices.SortStableFunc(current, func(a, b Found[Person]) int {
				return cmp.Or(b.Value.Moved.Compare(a.Value.Moved), a.Value.Registered.Compare(b.Value.Registered))
			})
		}
		at := slices.IndexFunc(current, func(f Found[Person]) bool { return d.Value(&f.Value) != "" })
		d.Copy(&out, &current[max(at, 0)].Value)
	}
	return out, nil
}

// combineWishes turns SMS on as one record would: with a number and consent, unless the person turned them off.
func (s RequestScope) combineWishes(out *Person, records []Found[Person]) error {
	out.Notices, out.Muted = NoticeWishes{}, false
	for i := range records {
		each := &records[i].Value
		own, _, err := recordedConsent(s.beneath(ruleLinks), records[i].Ref.ID, ConsentNotice)
		if err != nil {
			return err
		}
		// Even without Muted, SMS that are off despite a number and consent were turned off.
		out.Muted = out.Muted || each.Muted || len(records) > 1 && own.Given && each.Phone != "" && !each.Notices.SMS
		out.Notices.SMS = out.Notices.SMS || each.Notices.SMS
		out.Notices.Lectures = out.Notices.Lectures || each.Notices.Lectures
		out.Notices.Plain = out.Notices.Plain || each.Notices.Plain
	}
	consent, asked, err := ConsentOf(s.beneath(ruleClearance), records[0].Ref.ID, ConsentNotice)
	if asked {
		out.Notices.SMS = consent.Given
	}
	out.Notices.SMS = out.Notices.SMS && out.Phone != "" && !out.Muted
	return err
}

// scanResidents finds a person once, as their main record, by what any of their records holds. A phone number or home
// that is no longer theirs does not find them.
func (s RequestScope) scanResidents(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		listed := map[ID]bool{}
		for rec, err := range s.scanUnretracted(q) {
			var all []ID
			if err == nil {
				all, err = s.names(rec.Ref.ID)
			}
			if err == nil && len(all) > 1 && q.IndexOnly {
				if _, err = s.headsUnretracted(rec.Ref); errors.Is(err, protocol.ErrNotFound) {
					continue
				}
			}
			if err == nil && len(all) > 1 {
				matches := false
				if rec, matches, err = s.asMain(&q, rec, all[0]); err == nil && (!matches || listed[all[0]]) {
					continue
				}
				listed[all[0]] = true
			}
			if !yield(rec, err) || err != nil {
				return
			}
		}
	}
}

func (s RequestScope) asMain(q *protocol.Query, found protocol.Record, main ID) (protocol.Record, bool, error) {
	person, err := s.combined(found.Ref.ID)
	if err != nil {
		return found, false, err
	}
	at := slices.IndexFunc(Details, func(d Detail) bool { return d.Name == q.Index })
	if at >= 0 && Details[at].Value(&person) != q.Match[0] {
		return found, false, nil
	}
	rec, err := s.getLinked(ResidentKind.Ref(main))
	if errors.Is(err, protocol.ErrNotFound) { // it has not reached this site yet
		return found, true, nil
	}
	rec.Indexed = found.Indexed
	return rec, true, err
}
