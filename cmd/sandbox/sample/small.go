package sample

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// WriteSmall is Write for a fixture of stored data: it leaves out the year's routine and the starter formulary, and the
// first station ends with unsent Changes. Both the county and those Changes have an allergy, a signature and a debt.
// It returns a resident of each village.
func WriteSmall(ctx context.Context, c *county.County, now time.Time) (patients [2]care.ID, err error) {
	h, err := playPlan(ctx, c, now, (*history).planSmall)
	if err == nil {
		h.endOffline()
		err = h.err
	}
	if err == nil {
		err = h.save()
	}
	if err = errors.Join(err, h.close()); err != nil {
		return patients, fmt.Errorf("write small sample data: %w", err)
	}
	return [2]care.ID{h.residents[0].ID, h.residents[featured-1].ID}, nil
}

func (h *history) planSmall() {
	h.on(historyDays+1, func() { h.stockShelves(h.stations...) })
	h.planFollowUp(h.residents[0], steady)
	h.planResults()
	h.planChildren()
	h.planLectures()
	h.planAlarms()
	h.planToday()
	h.planLocum()
	h.grantCover()
	h.planEndings()
	h.planImport()
}

func (h *history) endOffline() {
	home, synced, unsent, allergic := h.stations[0], h.residents[0], h.residents[2], h.residents[1]
	sellOnAccount := func(p *resident) {
		h.do(home.site, home.doctor, "prescription.checkout", form{"note": p.lastNote, "paid": billing.SoldOnAccount})
	}
	h.review(synced, h.visit(synced, acuteCases[1]))
	sellOnAccount(synced)
	h.review(unsent, h.visit(unsent, acuteCases[2]))
	h.sync(home)

	home.offline = true
	sellOnAccount(unsent)
	allergic.allergies = "青霉素"
	h.visit(allergic, acuteCases[3])
}
