package platform

import (
	"cmp"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/hip"
)

// merge says that the patient ID prior is replaced by the Patient's.
type merge struct {
	*hip.Patient
	prior string
}

// person sends each revision that changes the demographics, so that a registration precedes the first document.
func (p *Platform) person(r protocol.Reader, it connect.Item, m *message) error {
	l, err := p.lineage(r, it)
	if err != nil || l.superseded {
		return err
	}
	if counts, err := care.Counts(r, l.this.Ref, l.this.Rev); !counts {
		return err
	}
	now, err := p.patient(r, l.this)
	if err != nil {
		return err
	}
	if m.update = l.previous != nil; m.update {
		if before, err := p.patient(r, l.previous); err != nil || *before == *now {
			return err
		}
	}
	m.subject = now
	linked, err := care.Names(r, it.Ref.ID)
	if err != nil {
		return err
	}
	if len(linked) > 1 && linked[0] == it.Ref.ID { // its stored revision would erase what a merge added
		m.subject, err = p.survivor(r, it.Ref.ID)
	}
	return err
}

// survivor is the main record of a person, with what the linked ones add.
func (p *Platform) survivor(r protocol.Reader, id care.ID) (*hip.Patient, error) {
	rec, err := r.Get(care.ResidentKind.Ref(id))
	if err != nil {
		return nil, err
	}
	return p.patient(r, rec.Head())
}

func (p *Platform) patient(r protocol.Reader, h *protocol.Head) (*hip.Patient, error) {
	var who care.Person
	if err := h.Decode(&who); err != nil {
		return nil, err
	}
	born, _ := time.Parse(time.DateOnly, who.KnownBirth()) // zero if it is an estimate
	home, _, err := care.OrganisationAt(r, who.Home)
	if err != nil {
		return nil, err
	}
	at, err := p.firstWithCode(r, home)
	return &hip.Patient{
		Patient: cda.Patient{
			ID: string(h.Ref.ID), Number: who.Document.Number, Name: who.Name, Sex: who.Sex, Birth: born, Phone: who.Phone,
		},
		DocumentType: who.Document.Type, Address: who.Address, Ethnic: who.Ethnic, Died: who.Died, At: at,
	}, err
}

func (p *Platform) link(r protocol.Reader, it connect.Item, m *message) error {
	if counts, err := care.Counts(r, it.Ref, it.Rev); !counts {
		return err
	}
	l, err := p.lineage(r, it)
	same, _, readErr := care.Read(r, care.SameKind, it.Ref.ID)
	switch err = cmp.Or(err, readErr); {
	case err != nil, l.this != l.newest && !it.Sent, !same.On && l.previous == nil && !it.Sent:
		return err
	case !same.On:
		return delivery.ErrNoUnmerge
	}
	survivor, err := p.survivor(r, same.Person)
	m.subject = merge{survivor, string(same.Other)}
	return err
}
