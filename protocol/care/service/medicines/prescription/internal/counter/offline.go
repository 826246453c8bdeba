package counter

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// MayIssueOffline applies the county's policy, and gives the days of supply that it allows.
func MayIssueOffline(r protocol.Reader, k *safety.Checker, who care.Actor, c *rx.Case) (days int, _ error) {
	policy, err := care.ReadOrNone(r, OfflinePolicyKind, OfflinePolicyRef.ID)
	if err != nil {
		return 0, err
	}
	if err := needPolicy(r, k, who, c, policy); err != nil {
		return 0, err
	}
	return policy.Days, nil
}

// needPolicy refuses any serious alert, since there is no pharmacist to weigh a reason.
func needPolicy(r protocol.Reader, k *safety.Checker, who care.Actor, c *rx.Case, policy OfflinePolicy) error {
	switch {
	case !policy.Enabled:
		return protocol.Refuse("offline-off", "县里没有允许断网发药，须待药师审核")
	case c.By != who.ID || c.Site != r.Site():
		return protocol.Refuse("not-prescriber", "只有开方医生能在开方的卫生站先发药")
	case c.State == medicationrequest.Returned:
		return protocol.Refuse("not-signed", "药师已退回这张处方，请按退回原因修改后重新签名")
	case c.State == medicationrequest.Draft || c.State == medicationrequest.Second:
		return protocol.Refuse("not-signed", "处方未签名")
	case c.State != medicationrequest.Sent:
		return rx.WhyUnchangeable(c)
	case c.Where != rx.Here:
		return protocol.Refuse("review-first", "线上开的处方一律要先审核")
	case r.Clock().Suspect:
		return protocol.Refuse("clock-suspect", "本站的时钟需要核对，核对好以前不能凭处方发药")
	}
	if err := needEligible(r, c, &policy); err != nil {
		return err
	}
	if _, err := k.NeedSignable(r, c); err != nil {
		return err
	}
	found, err := k.Findings(r, c)
	if err != nil {
		return err
	}
	if len(safety.AlertKeys(c.ID, found)) > 0 {
		return protocol.Refuse("alert-serious", "有严重用药警示的处方要先由药师审核")
	}
	return needNoPharmacist(r, c, &policy) // last, so that the time it names is a promise
}

// ForeseeOffline says, before the signature, why a prescription could not go out before its review. It says nothing
// where no prescription could, or where the station's own pharmacist reviews without the uplink.
func ForeseeOffline(r protocol.Reader, c *rx.Case) ([]rx.Said, error) {
	if r.Site() == protocol.County {
		return nil, nil
	}
	policy, err := care.ReadOrNone(r, OfflinePolicyKind, OfflinePolicyRef.ID)
	if err != nil {
		return nil, err
	}
	if !policy.Enabled {
		return nil, nil
	}
	desk, err := reception.DeskOf(r)
	if err != nil {
		return nil, err
	}
	if desk.Pharmacist {
		return nil, nil
	}
	err = needEligible(r, c, &policy)
	if no, refused := protocol.AsRefusal(err); refused {
		return []rx.Said{{Kind: screen.Warn, Words: no.Words, Args: no.Args}}, nil
	}
	return nil, err
}

// needEligible has the policy's rules that neither a signature nor waiting can satisfy.
func needEligible(r protocol.Reader, c *rx.Case, policy *OfflinePolicy) error {
	if err := withinPolicy(r, c, policy); err != nil {
		return err
	}
	if err := needNoOfflineSupply(r, c); err != nil {
		return err
	}
	return needNeverReturned(r, c)
}

func needNeverReturned(r protocol.Reader, c *rx.Case) error {
	if c.Review.At.IsZero() {
		return nil
	}
	history, err := r.History(medicationrequest.ReviewKind.Ref(c.ID))
	if err != nil {
		return err
	}
	for i := range history {
		var earlier medicationrequest.Review
		if err := history[i].Decode(&earlier); err != nil {
			return err
		}
		if earlier.State == medicationrequest.Returned {
			return protocol.Refuse("was-returned", "药师退回过的处方要先审核")
		}
	}
	return nil
}

const (
	// sendingTime is how long a signature may go without a receipt over a live uplink, before that counts as an outage.
	sendingTime = 30 * time.Second
	// uplinkCheck is how often a page that waits for the receipt looks whether the uplink has failed.
	uplinkCheck = 3 * time.Second
)

// Sending refuses to dispense before review while the signature may still reach the county.
const Sending protocol.Code = "sending"

// CutOff reports whether an outage keeps a prescription's signature from the county.
func CutOff(r protocol.Reader, c *rx.Case) (bool, error) {
	cutOff, _, err := signatureTransit(r, c)
	return cutOff, err
}

// signatureTransit gives two false values once the county has the signature.
func signatureTransit(r protocol.Reader, c *rx.Case) (cutOff, sending bool, _ error) {
	rec, err := r.Get(medicationrequest.ReviewKind.Ref(c.ID))
	if err != nil {
		return false, false, err
	}
	level, err := care.LevelOf(r, &rec)
	if err != nil {
		return false, false, err
	}
	if level != protocol.SavedHere {
		return false, false, nil
	}
	if r.Clock().Connected && r.Now().Before(c.Review.At.Add(sendingTime)) {
		care.RepaintAt(r, r.Now().Add(uplinkCheck))
		return false, true, nil
	}
	return true, false, nil
}

// MattersOnlyOffline reports whether a refusal of MayIssueOffline is worth showing only while the signature is CutOff.
// Otherwise waiting for the review is the usual course.
func MattersOnlyOffline(no *protocol.Refusal) bool {
	return no.Code == "not-listed" || no.Code == "offline-repeat"
}

// needNoPharmacist refuses a prescription that reaches the county, until the policy's wait is over.
func needNoPharmacist(r protocol.Reader, c *rx.Case, policy *OfflinePolicy) error {
	cutOff, sending, err := signatureTransit(r, c)
	switch from := c.Review.At.Add(time.Duration(policy.Wait) * time.Minute); {
	case err != nil:
		return err
	case cutOff:
	case sending:
		return protocol.Refuse(Sending, "正在发往县里。半分钟内送不到的，可以先发药")
	case policy.Wait == 0:
		return protocol.Refuse("county-has-it", "处方已送到县里，请等审核。此后断网又急用，请作废后另开")
	case r.Now().Before(from):
		care.RepaintAt(r, from)
		clock := from.Add(time.Minute - 1).In(care.Zone).Format("15:04") // rounded up
		return protocol.Refuse("county-has-it", "处方已送到县里。到 %s 仍无药师审核，可以先发药", clock)
	}
	return nil
}

func withinPolicy(r protocol.Reader, c *rx.Case, policy *OfflinePolicy) error {
	for _, l := range c.Lines {
		m, err := rx.UsableMedicine(r, l.Medicine)
		if err != nil {
			return err
		}
		if !slices.Contains(policy.Medicines, l.Medicine) || !listable(&m) {
			return protocol.Refuse("not-listed", "%s不在县里允许先发的药品里", l.Name)
		}
	}
	return nil
}

// needNoOfflineSupply keeps several prescriptions from adding up to more days than the policy allows.
func needNoOfflineSupply(r protocol.Reader, c *rx.Case) error {
	earlier, err := care.All(r, medicationdispense.HandoutKind, medicationdispense.HandoutsByPerson.For(c.Person).Since(r.Now().AddDate(0, 0, -rx.UsualDays)))
	for i := range earlier {
		h := &earlier[i].Value
		if h.Code != "" || h.First != "" || !h.Back.IsZero() {
			continue
		}
		p, _, err := rx.Find(care.Unmasked(r), h.Prescription)
		if err != nil {
			return err
		}
		for _, l := range p.Lines {
			given := slices.ContainsFunc(h.Lines, func(g medicationdispense.Given) bool { return g.Medicine == l.Medicine && g.Packs > 0 })
			again := slices.ContainsFunc(c.Lines, func(own chart.PrescriptionLine) bool { return own.Medicine == l.Medicine })
			if given && again && rx.DayOf(r.Now()) < rx.DayOf(h.At.AddDate(0, 0, min(l.Days, cmp.Or(h.Days, l.Days)))) {
				return protocol.Refuse("offline-repeat", "上次先发的%s尚未用完", l.Name)
			}
		}
	}
	return err
}

const uncheckedWords = "有未能自动核对的项目，请用 2 到 200 个字写明人工核对的结果"

// OfflineSlip is the input of prescription.hand-out-offline.
type OfflineSlip struct {
	Prescription care.ID `json:"prescription"`
	Slip
}

const ActHandOutOffline protocol.ActionName = "prescription.hand-out-offline"

func handOutOffline(k *safety.Checker) care.Action {
	a := forms.ClinicalAction(ActHandOutOffline, "断网时先发药", care.Doctor)
	a.Lane, a.Place = protocol.Administrative, care.AtStation
	return care.Do(a, func(d *care.Deed, in OfflineSlip) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		b, err := offlineDraft(d, k, d.Actor, &c)
		if err != nil {
			return err
		}
		return completeCheckout(d, k, b, &in.Slip)
	})
}

// checkoutView is the checkout of one prescription without a pick-up code: before its review, before a place is
// chosen, or for its remainder.
func checkoutView(k *safety.Checker) care.View {
	v := care.View{
		Name: "prescription.offline", Place: care.AtStation, Roles: rx.CounterRoles, Purpose: care.ForCare, Personal: true,
	}
	return care.Show(v, func(l *care.Look, in forms.PrescriptionInput) (CounterPage, error) {
		out := CounterPage{Prescription: in.Prescription}
		c, err := rx.Read(l, in.Prescription)
		if err != nil {
			return out, err
		}
		l.Saw(c.Person, 1)
		var b *draft
		action := ActCheckout
		if c.State == medicationrequest.Good || c.State == medicationrequest.Handed || l.Actor.Role == care.Pharmacist {
			b, err = visitDraft(l, k, l.Actor, c.Note, c.ID)
		} else {
			action = ActHandOutOffline
			b, err = offlineDraft(l, k, l.Actor, &c)
		}
		if err != nil {
			return out, err
		}
		if err := out.show(l, b, action, paths.Checkout(c.ID)); err != nil {
			return out, err
		}
		if action == ActHandOutOffline {
			out.Checkout.Next = paths.Sheet(c.ID)
		}
		if err := out.addHanded(l, &c); err != nil {
			return out, err
		}
		if l.Actor.Role == care.Pharmacist { // who gives no doses
			if out.Checkout.advance {
				out.Checkout.Next = "/"
			}
			return out, nil
		}
		if slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return rx.GivenByStaff(&l) }) {
			out.Treatment = paths.Treatment(c.ID)
		}
		out.Doses = &administration.Treatment{Next: paths.Checkout(c.ID)}
		return out, administration.AddPrescription(l, out.Doses, k, &c)
	})
}

// addHanded keeps the medicines on the page after the payment, when the dispenser fetches them.
func (p *CounterPage) addHanded(r protocol.Reader, c *rx.Case) (err error) {
	if c.State != medicationrequest.Handed {
		return nil
	}
	if p.Rows == nil {
		if p.Sheet, err = rx.DispensingSheet(r, c); err != nil {
			return err
		}
		for i := range c.Lines {
			p.Rows = append(p.Rows, rx.RowOf(&c.Lines[i]))
		}
	}
	f, err := rx.ReadSupply(r, c)
	if err != nil {
		return err
	}
	f.ShowHanded(p.Rows)
	return nil
}
