package tables

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// linkedRecord is a resident record as it is stored.
type linkedRecord struct {
	subject
	care.Person
	first bool // of the person's records
}

var linkedRecords = expand(indexed[care.Person](care.ResidentsByRecent), readLinkedRecord)

func readLinkedRecord(s *snapshot, f *care.Found[care.Person]) ([]linkedRecord, error) {
	about, err := s.subjectOf(f.Ref.ID)
	if err != nil {
		return nil, err
	}
	all, err := care.StoredRecords(s.all, f.Ref.ID)
	if err != nil {
		return nil, err
	}
	return []linkedRecord{{subject: about, Person: f.Value, first: all[0].Ref == f.Ref}}, nil
}

// resident is a person, with the details of all of their records.
type resident struct {
	subject
	care.Person
	movedOut care.MoveOut
}

var people = expand(linkedRecords, func(s *snapshot, r *linkedRecord) ([]resident, error) {
	if !r.first {
		return nil, nil
	}
	p, rec, err := care.Read(s.all, care.ResidentKind, r.filedAs)
	if err != nil {
		return nil, err
	}
	out := resident{subject: r.subject, Person: p}
	out.protected, err = care.IsProtected(s.all, rec.Head())
	if err != nil {
		return nil, err
	}
	out.inError = p.Unlisted()
	out.movedOut, err = care.MovedOut(s.all, r.filedAs)
	return []resident{out}, err
})

var residents = table[resident]{
	name:    "residents",
	key:     "resident_id",
	meaning: "One row for each person, living or dead. Somebody whom only a withdrawn import registered is in error.",
	filter:  notInError,
	rows:    people,
	cells: func(r *resident) []cell {
		return r.clinical(
			text("name", r.Name, "Full name."),
			text("document_type", r.Document.Type, "CV02.01.101; 01 is the resident identity card."),
			text("document_number", r.Document.Number, "The whole number."),
			text("sex", r.Sex, "GB/T 2261.1: 1 male, 2 female, 0 unknown, 9 not stated."),
			date("birth_date", r.Birth, "The middle of the known year or month, if it is estimated."),
			boolean("birth_estimated", r.BirthEstimated(), "Only the year or month of birth is known."),
			text("ethnicity", r.Ethnic, "GB/T 3304."),
			text("occupation", r.Occupation, "As on a notifiable disease card."),
			text("phone", r.Phone, "Mobile number."),
			text("landline", r.Landline, "Landline number."),
			text("address", r.Address, "Where they live."),
			text("card_address", r.CardAddress, "The address on the identity card."),
			text("household", r.Household, "Household number within the village."),
			text("village_group", r.Group, "Group within the village."),
			text("home_site", r.Home, "The station that looks after them: organisations.site."),
			text("health_record_number", r.RecordNumber, "Number of the public health record."),
			text("insurance_type", r.InsuranceType, "As an imported list gave it."),
			text("contract", r.Contract, "With a family doctor: signed, unsigned, expired or ended."),
			date("contract_until", r.ContractUntil, "The last day of that contract."),
			instant("registered_at", r.Registered, "When they were registered."),
			date("died_on", r.Died, "The day of death."),
			instant("moved_out_at", r.movedOut.At, "When their move out of the county was recorded.").known(r.movedOut.Out),
		)
	},
}

var residentRecords = table[linkedRecord]{
	name:    "resident_records",
	key:     "resident_record_id",
	meaning: "One row for each registration. A person has several if a doctor has linked duplicates.",
	rows:    linkedRecords,
	cells: func(r *linkedRecord) []cell {
		return []cell{
			text("resident_record_id", r.filedAs, "The record."),
			text("resident_id", r.resident, "Its person, in residents."),
			text("name", r.Name, "As this record has it."),
			text("document_type", r.Document.Type, "CV02.01.101."),
			text("document_number", r.Document.Number, "As this record has it."),
			instant("registered_at", r.Registered, "When this record was made."),
		}
	},
}

func siteCell(site protocol.Site) cell {
	return text("site", site, "Where it was recorded: organisations.site, or "+string(protocol.County)+".")
}
