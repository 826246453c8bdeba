package identity

import (
	"reflect"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// put writes a person as an action read and changed them. Of a linked person only the changed details are written, to
// the record that was open, and the other records' values are superseded. also edits the record before it is stored.
func put(d *care.Deed, person care.ID, p *care.Person, also ...func(*care.Person)) error {
	records, err := care.StoredRecords(d, person)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(records, func(f care.Found[care.Person]) bool { return f.Ref.ID == person })
	var changed []care.Detail
	if len(records) > 1 && at >= 0 {
		before, _, err := resident(d, person)
		if err != nil {
			return err
		}
		changed = changedDetails(&before, p)
		for _, detail := range changed {
			detail.Copy(&records[at].Value, p)
		}
		p = &records[at].Value
	}
	for _, edit := range also {
		edit(p)
	}
	if err := putStored(d, person, p); err != nil {
		return err
	}
	winners := map[string]care.ID{}
	for _, detail := range changed {
		winners[detail.Name] = person
	}
	return supersede(d, records, winners)
}

// changedDetails counts the wishes as changed with the phone number: a number without SMS would read as a refusal.
func changedDetails(before, after *care.Person) (out []care.Detail) {
	for _, detail := range care.Details {
		var a, b care.Person
		detail.Copy(&a, before)
		detail.Copy(&b, after)
		if !reflect.DeepEqual(a, b) || detail.Name == care.DetailWishes && before.Phone != after.Phone {
			out = append(out, detail)
		}
	}
	return out
}

// putStored writes one record as it is given, with its search keys.
func putStored(d *care.Deed, record care.ID, p *care.Person) error {
	care.Findable(p)
	_, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(record), Subject: record}, p)
	return err
}

// supersede makes one record's value count for each detail that winners names.
func supersede(d *care.Deed, records []care.Found[care.Person], winners map[string]care.ID) error {
	for i := 0; i < len(records) && len(winners) > 0; i++ {
		id, p := records[i].Ref.ID, &records[i].Value
		err := editSuperseded(d, id, func(digests []care.ID) []care.ID {
			for _, detail := range care.Details {
				digest := detail.Digest(d, id, p)
				switch winner := winners[detail.Name]; {
				case winner == id:
					digests = slices.DeleteFunc(digests, func(x care.ID) bool { return x == digest })
				case winner != "" && detail.Value(p) != "" && !slices.Contains(digests, digest):
					digests = append(digests, digest)
				}
			}
			return digests
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func editSuperseded(d *care.Deed, record care.ID, edit func([]care.ID) []care.ID) error {
	s, err := care.ReadOrNone(d, care.SupersededKind, record)
	if err != nil {
		return err
	}
	digests := edit(slices.Clone(s.Digests))
	if slices.Equal(digests, s.Digests) {
		return nil
	}
	s.Person, s.Digests, s.At = record, digests, d.Now()
	_, err = care.Write(d, care.SupersededKind, protocol.Draft{Ref: care.SupersededKind.Ref(record), Subject: record}, &s)
	return err
}

// difference is a detail of which a person's records hold several values that nobody has chosen between.
type difference struct {
	care.Detail
	records []care.Found[care.Person] // one for each value
}

func differences(r protocol.Reader, records []care.Found[care.Person]) (out []difference, err error) {
	card := slices.ContainsFunc(records, func(f care.Found[care.Person]) bool { return f.Value.SeenOnCard() })
	for _, detail := range care.Details {
		if len(records) < 2 || detail.Name == care.DetailWishes || detail.Card && card {
			continue
		}
		current, err := detail.Current(r, records)
		if err != nil {
			return nil, err
		}
		open, seen := difference{Detail: detail}, map[string]bool{"": true}
		for _, f := range current {
			if value := detail.Value(&f.Value); !seen[value] {
				seen[value], open.records = true, append(open.records, f)
			}
		}
		if len(open.records) > 1 {
			out = append(out, open)
		}
	}
	return out, nil
}

// recordsOfBoth lists the records that linking two makes one person, as far as this site holds them.
func recordsOfBoth(r protocol.Reader, in Two) ([]care.Found[care.Person], error) {
	records, err := care.StoredRecords(r, in.Person)
	if err != nil || slices.ContainsFunc(records, func(f care.Found[care.Person]) bool { return f.Ref.ID == in.Other }) {
		return records, err
	}
	others, err := care.StoredRecords(r, in.Other)
	return append(records, others...), err
}

// replacedPhone is the number of a linked record that a Change set aside; empty if there is none.
func replacedPhone(r protocol.Reader, c *protocol.Change) (string, error) {
	phone := care.Details[slices.IndexFunc(care.Details, func(d care.Detail) bool { return d.Name == "phone" })]
	for n, w := range c.Writes {
		if w.Ref.Kind != care.KindSuperseded {
			continue
		}
		p, _, err := care.StoredPerson(r, w.Ref.ID)
		if err != nil {
			return "", err
		}
		lists := func(v protocol.Value) bool {
			var s care.Superseded
			return protocol.Decode(v, &s) == nil && slices.Contains(s.Digests, phone.Digest(r, w.Ref.ID, &p))
		}
		history, err := r.History(w.Ref)
		if err != nil {
			return "", err
		}
		earlier := func(h protocol.Head) bool { return slices.Contains(w.Parents, h.Rev) && lists(h.Value) }
		written := func(h protocol.Head) bool { return h.Rev == c.Rev(n) && lists(h.Value) }
		if slices.ContainsFunc(history, written) && !slices.ContainsFunc(history, earlier) {
			return p.Phone, nil
		}
	}
	return "", nil
}
