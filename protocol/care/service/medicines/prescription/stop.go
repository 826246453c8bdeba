package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// cancelInput is the input of prescription.cancel.
type cancelInput struct {
	forms.Reason
	Rewrite bool `json:"rewrite,omitzero"` // it is written again, which is reason enough
}

func (in cancelInput) why() string {
	typed := strings.TrimSpace(in.Why)
	if typed == "" && in.Rewrite {
		return "修改后重开"
	}
	return typed
}

// Check implements care.Checked.
func (in cancelInput) Check() error { return forms.Reason{Why: in.why()}.Check() }

// stop has its writer take it back, for good, as long as nothing was handed out.
func stop() care.Action {
	return care.Do(forms.ClinicalAction("prescription.cancel", "作废处方", care.Clinicians...), func(d *care.Deed, in cancelInput) error {
		c, err := rx.Read(d, in.Prescription)
		switch {
		case err != nil:
			return err
		case c.By != d.Actor.ID:
			return rx.NotPrescriber()
		case c.State == medicationrequest.Stopped || c.State == medicationrequest.Handed:
			return rx.WhyUnchangeable(&c)
		}
		return rx.Cancel(d, &c, in.why())
	})
}

// afterwards has the county, which hears of everything, follow up a cancellation and what sites did apart.
func afterwards() care.Reaction {
	return care.Reaction{
		Name:      "prescription-stopped",
		Place:     care.InCounty,
		Unread:    true,
		Do:        followUps(one(contested), mergedContacts),
		OnHistory: followUps(one(cancelledUntold)),
	}
}

// finder names the prescriptions that a write concerns.
type finder func(protocol.Reader, protocol.Ref) ([]care.ID, error)

// one makes a finder of a function that names one prescription, or none.
func one(find func(protocol.Reader, protocol.Ref) (care.ID, error)) finder {
	return func(r protocol.Reader, written protocol.Ref) ([]care.ID, error) {
		id, err := find(r, written)
		if id == "" {
			return nil, err
		}
		return []care.ID{id}, err
	}
}

// followUps requests prescription.stopped for each prescription that a finder names.
func followUps(finders ...finder) func(protocol.Reader, protocol.Change) ([]care.Request, error) {
	return func(r protocol.Reader, change protocol.Change) (out []care.Request, _ error) {
		var ids []care.ID
		for _, w := range change.Writes {
			for _, find := range finders {
				found, err := find(r, w.Ref)
				if err := forms.UnlessRefusal(err); err != nil {
					return nil, err
				}
				ids = append(ids, found...)
			}
		}
		for _, id := range ids {
			in, err := protocol.Encode(forms.Coded{Prescription: id})
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("prescription"), Name: "prescription.stopped", Input: in})
		}
		return out, nil
	}
}

// cancelledUntold narrows contested to a cancellation that the patient was not told of, so that an upgrade cancels nothing.
func cancelledUntold(r protocol.Reader, written protocol.Ref) (care.ID, error) {
	id, err := contested(r, written)
	if id == "" {
		return "", err
	}
	if cancelled, err := care.Exists(r, rx.StopKind.Ref(id)); !cancelled {
		return "", err
	}
	told, err := care.Exists(r, contactTask(id))
	if told {
		return "", nil
	}
	return id, err
}

// contested names the prescription of a written record, if followHandouts may have something to do.
func contested(r protocol.Reader, written protocol.Ref) (_ care.ID, err error) {
	h := medicationdispense.Handout{Prescription: written.ID}
	switch written.Kind {
	case medicationdispense.KindHandout:
		if h, err = care.ReadOrNone(r, medicationdispense.HandoutKind, written.ID); err != nil {
			return "", err
		}
	case chart.KindPrescription, medicationrequest.KindReview, KindStop, chart.KindPharmacyChoice:
	default:
		return "", nil
	}
	c, err := rx.Read(r, h.Prescription)
	objected := c.Review.State == medicationrequest.Returned || !c.Stop.At.IsZero()
	cleared := c.Review.Code != "" || c.State == medicationrequest.Handed
	otherApproval := h.Code != "" && h.Code != c.Review.Code
	bothWays := written.Kind == medicationdispense.KindHandout && c.Review.Code != "" && rx.IssuedOffline(&c.Offline)
	if c.Review.Crossed || objected && cleared || otherApproval || bothWays {
		return c.ID, err
	}
	return "", err
}

// carry is idempotent, so the records may arrive in any order.
func carry() care.Action {
	a := forms.ClinicalAction("prescription.stopped", "处方的后续处理", care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in forms.Coded) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := followHandouts(d, &c); err != nil {
			return err
		}
		if err := counter.AskReturnOfWithdrawn(d, &c); err != nil {
			return err
		}
		return shareStop(d, &c)
	})
}

// shareStop sends a cancellation to the stations that could dispense. One that has only the sheet gets no
// reviews, so a prescription is also cancelled if the approval on that sheet is superseded.
func shareStop(d *care.Deed, c *rx.Case) error {
	choice, err := care.ReadOrNone(d, medicationrequest.PharmacyChoiceKind, c.ID)
	if err != nil {
		return err
	}
	if choice.Sheet != nil && choice.Site != c.Site && choice.Code != c.Review.Code {
		if err := rx.Cancel(d, c, crossedWhy); err != nil {
			return err
		}
	}
	if c.Stop.At.IsZero() {
		return nil
	}
	rec, err := d.Get(rx.StopKind.Ref(c.ID))
	if err != nil {
		return err
	}
	right, err := rx.KnownRight(d, c)
	if err != nil {
		return err
	}
	scopes := slices.Clone(rec.Head().Scopes)
	for _, site := range []protocol.Site{right.Holder, choice.Site} {
		if site != "" && site != protocol.County && !slices.Contains(scopes, protocol.SiteScope(site)) {
			scopes = append(scopes, protocol.SiteScope(site))
		}
	}
	if len(scopes) > len(rec.Head().Scopes) {
		_, err = care.Write(d, rx.StopKind, protocol.Draft{Ref: rec.Ref, Scopes: scopes}, &c.Stop)
	}
	return err
}
