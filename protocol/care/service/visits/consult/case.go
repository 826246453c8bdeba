package consult

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// ByCase is the input of what needs only a case.
type ByCase struct {
	Case care.ID `json:"case"`
}

// Load reads a case without checking access. A Stop counts even before the county has applied it.
func Load(r protocol.Reader, id care.ID) (*consultation.Case, error) {
	c, _, err := care.Read(r, consultation.CaseKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, protocol.Refuse("not-found", "没有找到这次问诊")
	}
	if err != nil {
		return nil, err
	}
	return &c, applyStop(r, &c)
}

// saveCase writes the case. Except for its first revision, call it in the county only.
func saveCase(d *care.Deed, c *consultation.Case) error {
	return care.Put(d, consultation.CaseKind, c.ID, c)
}

// casesOf lists a person's cases, newest first. In a delegate's view or action it lists only those open to them.
func casesOf(r protocol.Reader, person care.ID) ([]*consultation.Case, error) {
	cases, err := findCases(r, consultation.CasesByPerson.For(person).NewestFirst())
	if err != nil {
		return nil, err
	}
	return withoutPrivate(r, cases)
}

func findCases(r protocol.Reader, q protocol.Query) (out []*consultation.Case, err error) {
	found, err := care.All(r, consultation.CaseKind, q)
	if err != nil {
		return nil, err
	}
	return withStops(r, found)
}

func withStops(r protocol.Reader, found []care.Found[consultation.Case]) (out []*consultation.Case, err error) {
	for i := 0; i < len(found) && err == nil; i++ {
		out, err = append(out, &found[i].Value), applyStop(r, &found[i].Value)
	}
	return out, err
}
