package prescription

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// renewalDays is how far back prescriptions are offered for renewal.
const renewalDays = 180

// Renewable is a line that can be prescribed again, with the dose that the patient takes now.
type Renewable struct {
	rx.Row
	Key    string   // in Order.Renew
	Source *rx.Case // without an ID for a medicine in use that was not prescribed here lately
	Repeat string   // zh-CN: why renewing it now may double the supply

	Left      int    // days for which the last supply still lasts
	Requested bool   // in an online renewal
	HomeStock string // likewise: packs at the patient's station; empty if it keeps no count

	Indication summary.Indication // the diagnoses of Source, led by the one that this medicine treats

	use     string // its key in the summary
	solvent bool
}

// supplyRemark warns of a supply that lasts for more than a week, and otherwise only informs.
func supplyRemark(days int) rx.Said {
	kind := screen.Info
	if days > rx.UsualDays {
		kind = screen.Warn
	}
	return rx.Said{Kind: kind, Words: "上次的药还够 %d 天", Args: []any{days}}
}

// Supply says how long the last supply lasts.
func (r Renewable) Supply() rx.Said { return supplyRemark(r.Left) }

// renewalRequested tells a page whether the patient or a relative has an online renewal open.
func renewalRequested(r protocol.Reader, person care.ID) (bool, error) {
	l, isPage := r.(*care.Look)
	if !isPage || !slices.ContainsFunc(l.Roster(), func(s care.Service) bool { return s.Name == "consult" }) {
		return false, nil
	}
	cases, err := care.IDs(r, consultation.CasesByPerson.For(person).Since(r.Now().AddDate(0, 0, -renewalDays)))
	if err != nil {
		return false, err
	}
	for _, id := range cases {
		v, err := rx.OnlineVisitOf(r, id)
		if err != nil {
			return false, err
		}
		if v.Type == rx.RenewalItem && v.Outcome == "" {
			return true, nil
		}
	}
	return false, nil
}

func repeatWarning(c *rx.Case, now time.Time, requested bool) string {
	switch {
	case safety.AwaitsHandout(c):
		return "已开未取"
	case c.State == medicationrequest.Handed && c.At.AddDate(0, 0, 3).After(now):
		return "近 3 天已开"
	case requested:
		return "有网上续方在办"
	}
	return ""
}

// applyToRenewals reads the offers before the decisions change their keys. A line that is both ticked and adjusted is
// renewed with its new dose.
func (o *Order) applyToRenewals(r protocol.Reader, person care.ID, decided []decision) (err error) {
	if len(o.Renew) == 0 {
		return nil
	}
	if o.offered, err = renewableLines(r, person); err != nil {
		return err
	}
	for i := range o.offered {
		offer := &o.offered[i]
		if !slices.Contains(o.Renew, offer.Key) {
			continue
		}
		for _, c := range decided {
			switch {
			case c.Key != offer.use || offer.continues(c.Order) && c.Holds():
			case c.adjusts() && offer.continues(c.was):
				if err := offer.follow(r, c.Order); err != nil {
					return err
				}
			case !c.Holds() || c.Order.Medicine == offer.Medicine:
				return contradiction(offer.Name)
			}
		}
	}
	return nil
}

// renew adds the ticked lines at today's prices. Lines that shared a bag share one again, at the same rate.
func (o *Order) renew(r protocol.Reader, who care.Actor, p *chart.Prescription) error {
	if len(o.Renew) == 0 {
		return nil
	}
	offered := o.offered
	if offered == nil {
		var err error
		if offered, err = renewableLines(r, p.Person); err != nil {
			return err
		}
	}
	if err := care.NeedConsent(r, who, p.Person, care.ConsentHealth); err != nil {
		return err
	}
	if err := o.refuseFluidAlone(offered); err != nil {
		return err
	}
	groups := map[string]int{}
	for _, key := range o.Renew {
		at := slices.IndexFunc(offered, func(r Renewable) bool { return r.Key == key })
		if at < 0 {
			return protocol.Refuse("not-renewable", "勾选的药品已有变动，请核对后重新勾选").OnField("renew")
		}
		was := &offered[at]
		e := Entry{Dosage: was.Dosage, Heed: rx.OwnInstructions(&was.Row.PrescriptionLine), from: was.Source.ID, Rate: was.Rate, SkinTest: was.Test == rx.TestBefore}
		if bag := was.Bag(); bag != "" {
			groups[bag] = cmp.Or(groups[bag], o.freeGroup(p))
			e.Group = groups[bag]
		}
		if !rx.SingleDose(e.Often) {
			e.Days = cmp.Or(o.Days, e.Days)
		}
		m, err := rx.UsableMedicine(r, e.Medicine)
		if needs, known := rx.PacksFor(&m, &e.Dosage); !known || e.Days == was.Days && was.Pieces == 0 && was.Packs <= needs {
			e.packs = was.Packs
		}
		if e.Days == was.Days {
			e.Quantity = was.typedPieces(&m)
		}
		extended := was.Days <= rx.UsualDays && e.Days > rx.UsualDays
		standard := safety.IsStandardCourse(&chart.Prescription{Code: p.Code, PrescriptionTerms: o.PrescriptionTerms}, chart.PrescriptionLine{Name: was.Name, Dosage: e.Dosage})
		if extended && !standard && o.Why == safety.LongTermReason {
			return protocol.Refuse("reason-missing", "%s上次是短期用药，延长疗程请另写原因", was.Name).OnField("why")
		}
		if err = cmp.Or(err, e.Check()); err == nil {
			err = addLine(r, p, &e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// refuseFluidAlone refuses to renew a bag's fluid without any of the medicines that it carried.
func (o *Order) refuseFluidAlone(offered []Renewable) error {
	for _, fluid := range offered {
		if !fluid.solvent || !slices.Contains(o.Renew, fluid.Key) {
			continue
		}
		carried := slices.DeleteFunc(slices.Clone(offered), func(r Renewable) bool { return r.solvent || r.Bag() != fluid.Bag() })
		ticked := slices.ContainsFunc(carried, func(r Renewable) bool { return slices.Contains(o.Renew, r.Key) })
		if fluid.Group > 0 && len(carried) > 0 && !ticked {
			return protocol.Refuse("not-renewable", "溶媒不能单独续方，上次这组输液里还有%s。如不再用它，请取消溶媒的续方，在“输液”中另开",
				carried[0].Name).OnField("renew")
		}
	}
	return nil
}

// typedPieces is the part of a pack that the doctor typed last time, if the catalogue still allows it.
func (r *Renewable) typedPieces(m *chart.Medicine) string {
	if r.Pieces == 0 {
		return ""
	}
	again, text := rx.NewLine(m, r.Dosage), typedQuantity(&r.Row.PrescriptionLine, m)
	if setQuantity(&again, m, text) != nil {
		return ""
	}
	return text
}

// Bag names the group in which the line was given; empty if it needs none. Group numbers repeat across prescriptions.
func (r *Renewable) Bag() string {
	switch {
	case r.Group > 0:
		return string(r.Source.ID) + " " + strconv.Itoa(r.Group)
	case r.Route == rx.Intravenous:
		return r.Key
	}
	return ""
}
