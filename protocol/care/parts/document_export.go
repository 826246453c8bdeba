package parts

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/cda"
)

// SharedDocument begins a document that hospitals and platforms keep: whom it is about, who wrote it, and who keeps it, which is the first of
// the places that has a unified social credit code on record, or else the author's own organisation.
func SharedDocument(r protocol.Reader, person, author care.ID, keepers ...care.ID) (out cda.Document, err error) {
	who, _, err := care.Read(r, care.ResidentKind, person)
	if err != nil {
		return out, err
	}
	out.Patient = cda.Patient{ID: string(person), Name: who.Name, Sex: who.Sex, Phone: who.Phone}
	if who.Document.Type == care.DocumentCard {
		out.Patient.Number = who.Document.Number
	}
	born, _ := time.ParseInLocation(time.DateOnly, who.Birth, care.Zone) // zero if there is none
	if who.BirthEstimated() {
		out.Patient.EstimatedBirth = born
	} else {
		out.Patient.Birth = born
	}
	if out.Author, err = SharedPerson(r, author); err != nil {
		return out, err
	}
	if author != "" {
		staff, err := care.ReadOrNone(r, care.StaffKind, author)
		if err != nil {
			return out, err
		}
		keepers = append(keepers, staff.Organisation)
	}
	for _, id := range keepers {
		if id == "" || out.Custodian.Code != "" {
			continue
		}
		var o care.Organisation
		if o, err = care.ReadOrNone(r, care.OrganisationKind, id); o.Code != "" {
			out.Custodian = cda.Organisation{Code: o.Code, Name: o.Name}
		}
	}
	return out, err
}

// SharedPerson is a member of staff as such a document names them.
func SharedPerson(r protocol.Reader, id care.ID) (cda.Person, error) {
	if id == "" {
		return cda.Person{}, nil
	}
	s, _, err := care.Read(r, care.StaffKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return cda.Person{ID: string(id), Name: string(id)}, nil
	}
	return cda.Person{ID: string(id), Name: s.Name}, err
}
