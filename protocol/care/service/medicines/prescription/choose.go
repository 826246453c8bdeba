package prescription

import (
	"errors"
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

// Wanted is the input of prescription.choose.
type Wanted struct {
	Prescription care.ID `json:"prescription"`
	Place        care.ID `json:"place"`
}

// Choose is the action that the station's printing follows: a slip comes of it.
const Choose protocol.ActionName = "prescription.choose"

// choose says where. The right to hand out moves there: at once if this site has it, else when its holder hears of it.
func choose() care.Action {
	a := forms.ClinicalAction(Choose, "选择取药地点", care.Resident, care.Doctor)
	a.Errand, a.Lane = care.ErrandResults, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in struct {
		Wanted
		Total care.Fen `json:"total,omitzero"` // as in Choice; only compared
	}) error {
		return choosePlace(d, in.Wanted, "", in.Total)
	})
}

func choosePlace(d *care.Deed, in Wanted, why string, total care.Fen) error {
	c, err := rx.Read(d, in.Prescription)
	if err != nil {
		return err
	}
	if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
		return err
	}
	place, _, err := care.Read(d, care.OrganisationKind, in.Place)
	if errors.Is(err, protocol.ErrNotFound) || !in.Place.Valid() {
		return protocol.Refuse("no-place", "请选择到哪里取药").OnField("place")
	}
	if err != nil {
		return err
	}
	if err := rx.NeedCollectable(&c); err != nil {
		return err
	}
	if err := care.NeedLiving(d, c.Person); err != nil {
		return err
	}
	want := medicationrequest.Choice{Person: c.Person, Place: in.Place, Site: rx.SiteOf(&place), By: d.Actor.ID, At: d.Now(), Code: c.Review.Code}
	before, err := rx.ReadChoice(d, c.ID)
	if err != nil {
		return err
	}
	if d.Actor.Role == care.Pharmacist {
		right, _, err := rx.RightOf(d, want.Code)
		if err != nil {
			return err
		}
		if err := (forms.Reason{Why: why}).Check(); err != nil && (why != "" || !counter.Unclaimed(&right, &before)) {
			return err
		}
	}
	if want.Why = why; why != "" && before.Place == want.Place { // a takeover does not call a delivery off
		want.Shipment = before.Shipment
	}
	want.Total = total
	if err := counter.ChoosePlace(d, &c, &want); err != nil {
		return err
	}
	return counter.BillJointly(d, &c, &want)
}

// takeOver moves the right to dispense without waiting for its holder, which may have dispensed already.
func takeOver() care.Action {
	a := forms.ClinicalAction("prescription.take-over", "转移发药权", care.Pharmacist)
	a.Place, a.Lane = care.InCounty, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in struct {
		Wanted
		Why string `json:"why"`
	}) error {
		if d.Clock().Frozen {
			return protocol.Refuse("custody-frozen", "县里刚从备份恢复，正在和各村站核对，请稍后再试")
		}
		return choosePlace(d, in.Wanted, strings.TrimSpace(in.Why), 0)
	})
}

// pass is the holder's answer to a choice that was made elsewhere.
func pass() care.Action {
	a := forms.ClinicalAction("prescription.pass", "把发药权转到取药地点", care.System)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in forms.Coded) error {
		c, _, err := care.Read(d, medicationrequest.PharmacyChoiceKind, in.Prescription)
		if err != nil {
			return err
		}
		right, rec, err := rx.RightOf(d, c.Code)
		if err != nil {
			return err
		}
		return rx.PassRight(d, &right, &rec, c.Site)
	})
}

// follows has the holder of a right hear a choice, also the one that a cashier's advance records.
func follows() care.Reaction {
	on := []protocol.ActionName{Choose, rx.ActDeliver, counter.ActCheckout}
	return care.Reaction{Name: "prescription-chosen", Place: care.Everywhere, On: on, Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		at := slices.IndexFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == chart.KindPharmacyChoice })
		handedOut := slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == medicationdispense.KindHandout })
		if at < 0 || handedOut {
			return nil, nil
		}
		id := c.Writes[at].Ref.ID // even if the chooser passed the right on, since it may have been taken over by then
		want, err := care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, id)
		if err != nil {
			return nil, err
		}
		right, _, err := rx.RightOf(r, want.Code)
		if _, none := protocol.AsRefusal(err); none || err == nil && (right.Holder != r.Site() || right.Holder == want.Site) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		in, err := protocol.Encode(forms.Coded{Prescription: id})
		return []care.Request{{Actor: care.Machine("prescription"), Name: "prescription.pass", Input: in}}, err
	}}
}
