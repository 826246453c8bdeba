package care

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"xiangyi/protocol"
)

// documentIDs is how many record IDs derive from one document. A record that was registered under somebody else's
// number keeps its ID when the number is corrected, and the document's holder gets the next one.
const documentIDs = 4

// KindVacated is the kind of records that tell every station of such an ID. They name nobody.
const KindVacated protocol.Kind = "vacated-id"

// Vacated is one of them.
type Vacated struct {
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

// VacatedRef names the one for a record's ID.
func VacatedRef(r protocol.Reader, record ID) protocol.Ref {
	return VacatedKind.Ref(r.PersonID("vacated", string(record)))
}

var VacatedKind = Declare[Vacated](KindVacated, protocol.ClassPublic, protocol.RetainClinical, Kind{Stands: true})

// RecordOfDocument is the ID of the record of a document's holder, or the ID that a new one gets. Use it in place of
// Reader.PersonID. An empty type is the identity card.
func RecordOfDocument(r protocol.Reader, doc Document) (id ID, there bool, err error) {
	kind, number := cmp.Or(doc.Type, DocumentCard), DocumentNumber(doc.Number)
	var free ID
	for n := range documentIDs {
		id = r.PersonID(kind, number)
		if n > 0 {
			id = r.PersonID(kind, number+"#"+strconv.Itoa(n))
		}
		p, _, err := StoredPerson(r, id)
		switch {
		case errors.Is(err, protocol.ErrNotFound):
			vacated, err := Exists(r, VacatedRef(r, id))
			if err != nil {
				return "", false, err
			}
			if !vacated {
				free = cmp.Or(free, id) // this site may hold a later one all the same
			}
		case IsRefusal(err):
			return id, true, err
		case err != nil:
			return "", false, err
		case !p.WrongNumber:
			return id, true, nil
		}
	}
	if free == "" {
		return "", false, protocol.Refuse("number-disputed", "这个证件号已经多次被登记错，请联系县里的管理员")
	}
	return free, false, nil
}

// HolderOf is RecordOfDocument for a number in another system's message. An identity number also finds somebody who
// was registered with it on another document, such as the household register.
func HolderOf(r protocol.Reader, doc Document) (ID, error) {
	id, there, err := RecordOfDocument(r, doc)
	if err != nil || there || cmp.Or(doc.Type, DocumentCard) != DocumentCard {
		return id, err
	}
	for _, kind := range Documents[1:] {
		if other, there, err := RecordOfDocument(r, Document{Type: kind.Code, Number: doc.Number}); there || err != nil {
			return other, err
		}
	}
	return id, nil
}

// holdersOf finds the people who have a number on a document of any type.
func holdersOf(r protocol.Reader, typed string) (out []Found[Person], err error) {
	for _, kind := range Documents {
		doc, invalid := ReadDocument(kind.Code, DocumentNumber(typed), r.Now())
		if invalid != nil {
			continue
		}
		id, there, err := RecordOfDocument(r, doc)
		if IsRefusal(err) || err == nil && !there {
			continue
		}
		if err != nil {
			return nil, err
		}
		if id, err = Main(r, id); err != nil {
			return nil, err
		}
		p, rec, err := Read(r, ResidentKind, id)
		if err != nil {
			return nil, err
		}
		out = append(out, Found[Person]{Record: rec, Value: p})
	}
	return out, nil
}
