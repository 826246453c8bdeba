package rx

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// ReadChoice is where a prescription is to be collected. It is empty if nobody has chosen.
func ReadChoice(r protocol.Reader, prescription care.ID) (medicationrequest.Choice, error) {
	choice, err := care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, prescription)
	if err != nil {
		return choice, err
	}
	choice.Place, err = care.StoredPlace(r, choice.Place, choice.Site)
	return choice, err
}

// PickupPlace is the organisation that handed the medicine out or, until then, the one that the patient chose. The two differ
// if the patient chose anew while the first was offline.
func PickupPlace(r protocol.Reader, c *Case) (care.ID, error) {
	handout := c.Offline.Handout
	if c.State == medicationrequest.Handed && !IssuedOffline(&c.Offline) {
		right, err := KnownRight(r, c)
		if err != nil {
			return "", err
		}
		handout = right.Handout
	}
	if c.State == medicationrequest.Handed && handout != "" {
		h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, handout)
		if err != nil {
			return "", err
		}
		if h.Place != "" {
			return care.StoredPlace(r, h.Place, h.Site)
		}
	}
	want, err := ReadChoice(r, c.ID)
	return want.Place, err
}

// DispensingSheet is what a counter needs of a prescription.
func DispensingSheet(r protocol.Reader, c *Case) (out medicationrequest.Sheet, err error) {
	out = medicationrequest.Sheet{Age: c.Age, Diagnosis: c.Diagnosis, Until: c.Until(), Lines: c.Lines, Formula: c.Formula, Note: c.Note}
	holds, err := ReadHolds(r, c)
	if err != nil {
		return out, err
	}
	out.Cleared = !slices.ContainsFunc(holds, func(h Hold) bool { return h != NoHold })
	if out.Name, err = forms.PatientName(r, c.Person); err == nil {
		out.Doctor, err = forms.StaffName(r, c.By)
	}
	return out, err
}

// SiteOf is the site that keeps an organisation's records.
func SiteOf(o *care.Organisation) protocol.Site {
	if o.Site == "" || o.Handover == care.HandoverDue {
		return protocol.County
	}
	return o.Site
}

// NeedCollectable refuses what cannot be collected.
func NeedCollectable(c *Case) error {
	switch c.State {
	case medicationrequest.Good:
		return nil
	case medicationrequest.Stopped, medicationrequest.Void:
		return WhyUnchangeable(c)
	case medicationrequest.Handed:
		return protocol.Refuse("used", "这个取药码已经用过，药已经发出")
	}
	return protocol.Refuse("not-ready", "药师还没有审核，审核好才能取药")
}

// shareChoice lets another village's station read the choice, with what it needs to hand out: it has nothing else of the person.
func shareChoice(d *care.Deed, c *Case, want *medicationrequest.Choice) ([]protocol.Scope, error) {
	var scopes []protocol.Scope
	before, err := d.Get(medicationrequest.PharmacyChoiceKind.Ref(c.ID))
	if err == nil {
		scopes = slices.Clone(before.Head().Scopes)
	} else if !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	if want.Site == protocol.County || want.Site == d.Site() {
		return scopes, nil
	}
	s, err := DispensingSheet(d, c)
	if err != nil {
		return nil, err
	}
	locked, err := care.LockedRef(d, chart.PrescriptionKind.Ref(c.ID))
	if locked {
		s.Diagnosis = "" // the other station dispenses the lines, and cannot open the person's records
	}
	want.Sheet = &s
	if there := protocol.SiteScope(want.Site); !slices.Contains(scopes, there) {
		scopes = append(scopes, there)
	}
	return scopes, err
}

// applyRequestedPlace records the place that a renewal's request named, and gives the right's first holder.
func applyRequestedPlace(d *care.Deed, c *Case) (protocol.Site, error) {
	visit, err := OnlineVisitOf(d, c.Note)
	if err != nil {
		return "", err
	}
	if visit.Pickup == "" { // a patient who named no place expects to collect where they asked, even offline
		return cmp.Or(visit.Site, c.Site), nil
	}
	place, _, err := care.Read(d, care.OrganisationKind, visit.Pickup)
	if errors.Is(err, protocol.ErrNotFound) { // the patient chooses later
		return c.Site, nil
	}
	if err != nil {
		return "", err
	}
	want := medicationrequest.Choice{Person: c.Person, Place: visit.Pickup, Site: SiteOf(&place), By: visit.By, At: d.Now(), Code: c.Review.Code}
	if err := NeedMovable(d, c, &want, c.Site); err != nil {
		return c.Site, forms.UnlessRefusal(err)
	}
	return want.Site, WriteChoice(d, c, &want)
}

// WriteChoice saves a choice where the chosen place can read it.
func WriteChoice(d *care.Deed, c *Case, want *medicationrequest.Choice) error {
	scopes, err := shareChoice(d, c, want)
	if err != nil {
		return err
	}
	_, err = care.Write(d, medicationrequest.PharmacyChoiceKind, protocol.Draft{Ref: medicationrequest.PharmacyChoiceKind.Ref(c.ID), Subject: c.Person, Scopes: scopes}, want)
	return err
}
