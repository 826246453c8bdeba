package export

import (
	"errors"
	"slices"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
)

// marks tell the next system what it must not show as ordinary data.
type marks struct {
	Protected      bool `json:"protected"`
	EnteredInError bool `json:"enteredInError"`
}

// marksOf judges a revision of a record. Once a record is protected, so are its earlier revisions.
func (r *reader) marksOf(h *protocol.Head, record *protocol.Record) (m marks, err error) {
	if m.EnteredInError, err = r.enteredInError(record); err != nil {
		return m, err
	}
	if m.Protected, err = care.IsProtected(r.stored, h); err != nil {
		return m, err
	}
	for i := range record.Heads {
		if m.Protected {
			return m, nil
		}
		if record.Heads[i].Rev == h.Rev {
			continue
		}
		if m.Protected, err = care.IsProtected(r.stored, &record.Heads[i]); err != nil {
			return m, err
		}
	}
	if !m.Protected {
		m.Protected, err = r.protectedBySource(h)
	}
	return m, err
}

func (r *reader) enteredInError(record *protocol.Record) (bool, error) {
	if voided := r.kinds[record.Ref.Kind].voided; voided != nil {
		return voided(record)
	}
	return care.Retracted(r.stored, record.Ref)
}

// protectedBySource covers the records that have no text to screen, and are withheld with another one.
func (r *reader) protectedBySource(h *protocol.Head) (bool, error) {
	field := func(name string) care.ID {
		text, _ := h.Value.Text(name) // a stored value is valid JSON
		return care.ID(text)
	}
	switch h.Ref.Kind {
	case chart.KindPrescription:
		return prescription.Withheld(r.stored, h.Ref.ID)
	case medicationdispense.KindHandout:
		return prescription.Withheld(r.stored, field("prescription"))
	case report.KindImages:
		return r.locked(diagnosticreport.ReportKind.Ref(field("report")))
	case consult.KindCall:
		return resource.CaseLocked(r.stored, field("case"))
	case attachment.KindMedia:
		return r.sentInLockedCase(h)
	}
	if care.IsDocument(h.Ref.Kind) {
		return care.LockedRef(r.stored, h.Ref)
	}
	return false, nil
}

func (r *reader) locked(ref protocol.Ref) (bool, error) {
	record, err := r.stored.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return care.Locked(&record), err
}

// sentInLockedCase searches the person's messages, since a photo's record does not name its consultation.
func (r *reader) sentInLockedCase(photo *protocol.Head) (bool, error) {
	if photo.Subject == "" {
		return false, nil
	}
	all, err := r.stored.AllAbout(photo.Subject)
	if err != nil {
		return false, err
	}
	if !slices.ContainsFunc(all, func(h protocol.Head) bool { return care.Protected(&h) }) {
		return false, nil
	}
	for i := range all {
		if all[i].Ref.Kind != consult.KindEntry {
			continue
		}
		entry, err := care.ReadOrNone(r.stored, consult.EntryKind, all[i].Ref.ID)
		if err != nil {
			return false, err
		}
		if entry.Media == photo.Ref.ID {
			return resource.CaseLocked(r.stored, entry.Case)
		}
	}
	return false, nil
}
