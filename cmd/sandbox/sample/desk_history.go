package sample

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
)

// DeskSize is the size of the first village of WriteDesk. The second has as many residents and a tenth of the history.
type DeskSize struct {
	Residents   int
	Regulars    int // the residents who have consented, and who come in turn
	Days        int // that the visits span
	VisitsADay  int
	RefillYears int // of one patient's monthly refills
	Cases       int // of the day that follows, at each site
}

// Register gives the n-th of the county's residents who never visit.
type Register func(n int, home protocol.Site) identity.Registration

const (
	refillInterval = 30 // days
	// certificateDays is when a signer renews: within the notice period of a certificate of three years.
	certificateDays = 3*365 - 10
)

var refillCase = clinicalCase{
	complaint: "慢性病复诊取药",
	illness:   "规律服药，近期自觉良好。",
	findings:  "心律齐，双下肢无水肿。",
	diagnosis: "原发性高血压；2型糖尿病；冠心病",
	code:      "I10,E11.9,I25.1",
	plan:      "继续按时服药，一个月后复诊。",
	drugs: []drug{
		{id: "amlodipine-5", dose: "5", frequency: "qd", days: 28},
		{id: "valsartan-80", dose: "80", frequency: "qd", days: 28},
		{id: "metformin-500", dose: "0.5", frequency: "bid", days: 28},
		{id: "atorvastatin-20", dose: "20", frequency: "hs", days: 28},
		{id: "aspirin-100", dose: "100", frequency: "qd", days: 28},
	},
}

// prescribedCases are the acute cases that end with a prescription.
var prescribedCases = acuteCases[:4]

// village is a station while its history is written.
type village struct {
	*station
	visitDays, refillDays int // how far its visits and its refills go back
	regulars              []*resident
	longTerm              *resident
	visits                int // of regulars, so far
}

// WriteDesk fills a county with a township node for measuring its desks, and returns the cases of the next day.
// Further counties with the same keys get the same records. The node serves the second village.
func WriteDesk(ctx context.Context, size DeskSize, listed Register, counties ...*county.County) (DeskCases, error) {
	h, villages, err := playDeskHistory(ctx, counties[0], size, listed)
	if err != nil {
		return DeskCases{}, errors.Join(fmt.Errorf("write the desks' history, at %s: %w", h.today(), err), h.close())
	}
	cases := h.prepareDeskDay(villages, size.Cases)
	for _, c := range counties {
		c.Plan.Accounts, h.sandbox = counties[0].Plan.Accounts, c
		h.saveDelivered()
	}
	if err := errors.Join(h.err, h.close()); err != nil {
		return cases, fmt.Errorf("prepare the desks' day: %w", err)
	}
	return cases, nil
}

func playDeskHistory(ctx context.Context, c *county.County, size DeskSize, listed Register) (*history, []*village, error) {
	days := max(size.Days, size.RefillYears*365)
	h, err := beginDaysAgo(ctx, c, time.Now(), days+1)
	if err != nil {
		return h, nil, err
	}
	villages := []*village{
		{station: h.stations[0], visitDays: size.Days, refillDays: size.RefillYears * 365},
		{station: h.stations[1], visitDays: size.Days / 10, refillDays: size.RefillYears * 365 / 10},
	}
	for _, v := range villages {
		h.registerPatients(v, size.Regulars)
	}
	for ago := days; ago > 0; ago-- {
		h.now = h.daysAgo(ago, 8)
		if (days-ago+1)%certificateDays == 0 {
			h.renewCertificates(pharmacist, villages[0].doctor, villages[1].doctor)
		}
		for _, v := range villages {
			h.playDay(v, ago, size.VisitsADay)
		}
		if h.err != nil {
			return h, nil, h.err
		}
	}
	h.now = h.end
	for _, v := range villages {
		h.importRegister(v, size.Residents, listed)
	}
	return h, villages, h.err
}

// registerPatients registers those of a village who visit.
func (h *history) registerPatients(v *village, regulars int) {
	name := func(n int) string { return surnames[n%len(surnames)] + givenNames[1][n%len(givenNames[1])] }
	for n := range regulars {
		v.regulars = append(v.regulars, h.registerRegular(v.station, name(n)))
	}
	v.longTerm = h.registerRegular(v.station, name(regulars))
	h.sync(v.station)
}

// importRegister adds a village's other residents. It skips the county's reactions, such as its search for duplicates.
func (h *history) importRegister(v *village, residents int, listed Register) {
	reactions := h.county.reactions
	h.county.reactions = nil
	first := slices.Index(h.stations, v.station) * residents
	for n := len(v.regulars) + 1; n < residents; n++ {
		h.do(v.site, v.doctor, "identity.register", listed(first+n, v.name))
	}
	h.sync(v.station)
	h.county.reactions = reactions
}

// registerRegular registers a man who is between 45 and 60 today, so that no case needs a caution about age or pregnancy.
func (h *history) registerRegular(home *station, name string) *resident {
	n := len(h.residents)
	number := fmt.Sprintf("990103%d%02d%02d%02d1", h.end.Year()-46-n%13, 1+n%12, 1+n%28, n%97)
	h.register(home, name, demo.Checked(number), villageGroups[n%len(villageGroups)])
	p := h.residents[n]
	p.hypertension, p.systolic, p.allergies = false, 124, "无" // no trend in the readings, which suits only one year
	return p
}

func (h *history) renewCertificates(signers ...care.Actor) {
	for _, who := range signers {
		h.certify(who)
	}
	h.runRegistrar()
	h.sync(h.stations...)
}

// playDay takes each visit of a past day from the vital signs to the checkout, and closes the till.
func (h *history) playDay(v *village, ago, visits int) {
	see := func(p *resident, c clinicalCase) {
		h.now = h.now.Add(7 * time.Minute)
		h.restock(v.station, c)
		h.review(p, h.visit(p, c))
		h.checkout(p, p.lastNote)
	}
	if ago <= v.refillDays && ago%refillInterval == 0 {
		see(v.longTerm, refillCase)
	}
	for n := 0; n < visits && ago <= v.visitDays; n++ {
		see(v.nextRegular())
	}
	h.events = nil // only the closes that each checkout has planned
	h.closeTill(v.station, 0, "")
}

// nextRegular is the patient who has not come for the longest time, with another case than at that visit.
func (v *village) nextRegular() (*resident, clinicalCase) {
	round, n := v.visits/len(v.regulars), v.visits%len(v.regulars)
	v.visits++
	return v.regulars[n], prescribedCases[(round+n)%len(prescribedCases)]
}

// restock receives a batch of each medicine of a case that is running out.
func (h *history) restock(s *station, c clinicalCase) {
	const reorderPacks, deliveredPacks = 40, 100
	stocks := find(h, s.site, prescription.StockKind, prescription.StockByPlace.Where(string(s.name)))
	for _, d := range c.drugs {
		if h.usablePacks(stocks, d.id) >= reorderPacks {
			continue
		}
		lot := medicationdispense.Lot{
			Batch:   h.now.Format("D060102"),
			Expires: h.now.AddDate(3, 0, 0).Format(time.DateOnly),
			Packs:   deliveredPacks,
		}
		h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockDelivery{
			StockIn:        prescription.StockIn{Place: care.ID(s.name), Medicine: d.id, Lot: lot},
			Cost:           h.costOf(s, d.id),
			BatchConfirmed: lot.Batch, // a medicine can be delivered twice on one day
		})
	}
}

// usablePacks leaves out batches that expire within a quarter.
func (h *history) usablePacks(stocks []care.Found[prescription.Stock], medicine care.ID) (packs int) {
	i := slices.IndexFunc(stocks, func(s care.Found[prescription.Stock]) bool { return s.Value.Medicine == medicine })
	if i < 0 {
		return 0
	}
	for _, lot := range stocks[i].Value.Lots {
		if lot.Expires > h.now.AddDate(0, 3, 0).Format(time.DateOnly) {
			packs += lot.Packs
		}
	}
	return packs
}

// saveDelivered saves the history as if the external systems had it already. Sending it would take longer than the day.
func (h *history) saveDelivered() {
	for _, connector := range []string{"hospital", string(care.HospitalRecords), string(care.WeChatNotices)} {
		if h.err == nil {
			h.err = h.county.skipFeed(h.ctx, "connect."+connector)
		}
	}
	if h.err == nil {
		h.err = h.save()
	}
}
