package report

import (
	"cmp"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// Reasons why a report is held.
const (
	heldUnknown = "unknown"         // nobody is registered under this document
	heldName    = "name-differs"    // the registered name is another
	heldOther   = "other-person"    // an earlier version was somebody else's
	heldDiffers = "version-differs" // this version is here already, and says something else
	heldOrder   = "other-order"     // it answers another patient's order
	heldRefused = "refused"         // the hospital was told that its message cannot be filed
)

// whose finds the person of a report; why says what speaks against filing it.
func whose(d *care.Deed, in *diagnosticreport.Incoming) (person care.ID, why string, err error) {
	person = in.Person
	if in.Document.Number != "" {
		holder, err := care.HolderOf(d, care.Document{Type: in.Document.Type, Number: in.Document.Number})
		if err != nil {
			return person, "", err
		}
		person = cmp.Or(person, holder)
		if same, err := care.SamePerson(d, person, holder); !same {
			return person, heldOther, err
		}
	}
	p, _, err := care.Read(d, care.ResidentKind, person)
	switch {
	case errors.Is(err, protocol.ErrNotFound):
		return person, heldUnknown, nil
	case err != nil:
		return person, "", err
	case !sameName(p.Name, in.Name):
		return person, heldName, nil
	}
	return person, "", nil
}

// sameName compares names as two systems write them.
func sameName(a, b string) bool { return care.FoldName(a) == care.FoldName(b) }
