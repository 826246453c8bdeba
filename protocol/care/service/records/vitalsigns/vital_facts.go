package vitalsigns

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// vitalFacts is chart.FactReader: the latest vital signs.
func vitalFacts(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	values, err := latestValues(r, person, r.Now().Add(-chart.VitalsValidity))
	f.Vitals = map[clinical.Vital]chart.VitalSign{}
	for sign, v := range values {
		f.Vitals[sign] = chart.VitalSign{Quantity: v.Quantity, Source: care.FactSource{Ref: observation.ObservationKind.Ref(v.observation), At: v.at}}
	}
	return err
}

// heldVitals is a chart.HeldFactReader: the recent held readings that may answer one of a person's turns. The county
// looks at their home station's.
func heldVitals(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	site, since := r.Site(), r.Now().Add(-chart.VitalsValidity)
	if site == protocol.County {
		p, err := care.ReadOrNone(r, care.ResidentKind, person)
		if err != nil {
			return err
		}
		site = p.Home
	}
	found, err := care.All(r, HeldKind, HeldByState.Where(string(site), string(Waiting)).Since(since))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil
	}
	if err != nil {
		return err
	}
	for i := range found {
		h := &found[i].Value
		theirs, err := h.mayBeOf(r, person)
		if err != nil {
			return err
		}
		if !theirs || h.Reading.ObservedAt.Before(since) {
			continue
		}
		source := care.FactSource{Ref: found[i].Ref, At: h.Reading.ObservedAt}
		for _, v := range h.Reading.Values {
			if sign := vitalOf(v.Code); sign != "" && v.Kept() {
				f.AddHeldVital(sign, chart.VitalSign{Quantity: v.Quantity(), Source: source})
			}
		}
	}
	return nil
}

// mayBeOf reports whether the reading may answer a person's turn, and may be used for their care.
func (h *Held) mayBeOf(r protocol.Reader, person care.ID) (bool, error) {
	if h.Why == heldConsent {
		return false, nil
	}
	records, err := care.Names(r, person)
	if err != nil {
		return false, err
	}
	for _, id := range h.Turns {
		s, err := care.ReadOrNone(r, SessionKind, id)
		if care.IsRefusal(err) { // the turn of somebody whom the viewer does not care for
			continue
		}
		if err != nil {
			return false, err
		}
		if slices.Contains(records, s.Person) {
			return true, nil
		}
	}
	return false, nil
}
