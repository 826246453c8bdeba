package care

import (
	"reflect"

	"xiangyi/protocol"
)

// Put writes a revision of a record, about the person in the field that its Kind.Subject names.
func Put[T any](tx protocol.Tx, c Collection[T], id ID, record *T) error {
	return c.declared.put(tx, id, record)
}

// Write is Put with a draft of the caller's own, for a revision that needs scopes, custody, parents, a class, or a
// subject that it does not hold. The draft's Value is filled in.
func Write[T any](tx protocol.Tx, c Collection[T], draft protocol.Draft, record *T) (protocol.Rev, error) {
	return c.declared.write(tx, &draft, record)
}

func (d *declaration) put(tx protocol.Tx, id ID, record any) error {
	draft := protocol.Draft{Ref: d.ref(id)}
	if d.subject != nil {
		draft.Subject = ID(reflect.ValueOf(record).Elem().FieldByIndex(d.subject).String())
	}
	_, err := d.write(tx, &draft, record)
	return err
}

func (d *declaration) write(tx protocol.Tx, draft *protocol.Draft, record any) (protocol.Rev, error) {
	if err := d.holds(draft.Ref.Kind); err != nil {
		return protocol.Rev{}, err
	}
	value, err := protocol.Encode(record)
	if err != nil {
		return protocol.Rev{}, err
	}
	draft.Value = value
	return tx.Put(*draft)
}
