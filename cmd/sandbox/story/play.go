package story

import (
	"context"
	"errors"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/scripted"
)

// chapter is one step before it was played.
type chapter struct {
	name string
	most time.Duration // how long it may take on a busy machine
	play func(context.Context, *tale) (detail string, err error)
}

// chapters are the story, in order.
var chapters = []chapter{
	{"the county's schedules reach station A", 2 * time.Minute, schedules},
	{"card sign-in and consent at station A", time.Minute, signIn},
	{"others sign in at both stations", 2 * time.Minute, othersSignIn},
	{"a blood pressure shows on the kiosk within 1 s, in the portal within 2 s, held by the county", time.Minute, bloodPressure},
	{"station A's line is cut", 30 * time.Second, cut},
	{"a villager books a slot in A's custody; the slip says saved here", time.Minute, bookOffline},
	{"the village doctor keeps a photo without a line", time.Minute, takePhoto},
	{"a cuff drops out between two patients: each sees their own reading", time.Minute, cuffDropsOut},
	{"a fixed-firmware monitor restarts its counter: no reading is lost or doubled", time.Minute, fixedFirmware},
	{"the portal sells the other slots meanwhile", time.Minute, sellMeanwhile},
	{"a slot outside custody is refused, with a plain reason and an offer to request it", time.Minute, refused},
	{"a resident of B visits A, which registers her with another number and writes a note", time.Minute, visitOffline},
	{"kill -9 of station A, restart: all there", time.Minute, killStation},
	{"kill -9 of the county's leader: service goes on", 90 * time.Second, killLeader},
	{"line restored: all catches up, each booking once at the hospital, one acknowledgement lost", 2 * time.Minute, restored},
	{"the slip now says delivered", time.Minute, delivered},
	{"the county holds the photo, every node shows it", time.Minute, photoHeldEverywhere},
	{"the county has each of the cuff's readings in the right chart", time.Minute, cuffCharts},
	{"the visitor still belongs to B and signs in with her own phone; her doctor sees the visit", time.Minute, visitorAtHome},
	{"her critical result reaches both stations; her doctor accepts the address, not the number", time.Minute, visitorReviewed},
	{"the hospital sends lab reports in GB 18030 and UTF-8: read and printed at A", 2 * time.Minute, labReports},
	{"a report in two panels without flags is assessed from its ranges", time.Minute, unflaggedPanels},
	{"a correction with the same report time alerts the village doctor", time.Minute, sameTimeCorrection},
	{"a PDF report is kept and shown at A", time.Minute, pdfReport},
	{"a report's images come from the PACS to A", time.Minute, imagingReport},
	{"station A is restored from an older copy and registers a resident offline", 2 * time.Minute, restoreStation},
	{"it rejoins: its lost records come back, no patients are mixed, security is told", 2 * time.Minute, rejoin},
	{"digests equal everywhere, chains verify", 2 * time.Minute, allEqual},
	{"nothing of anybody can be read on any disk", time.Minute, nothingReadable},
}

// Play plays the story in a county that is ready, and tells how each step ended. The error names the step that failed.
func Play(ctx context.Context, c *county.County, report scripted.Report) error {
	t, err := newTale(c)
	if err != nil {
		return err
	}
	defer t.close()
	for _, ch := range chapters {
		play := func(ctx context.Context) (string, error) { return ch.play(ctx, t) }
		if err := report.StepWithin(ctx, ch.name, ch.most, play); err != nil {
			return err
		}
	}
	return nil
}

// until is outsider.Poll for a check that says what is still missing.
func until(ctx context.Context, every time.Duration, look func() (missing string, err error)) error {
	return outsider.Poll(ctx, every, func() error {
		missing, err := look()
		if err == nil && missing != "" {
			return errors.New(missing)
		}
		return err
	})
}

// soon is how often somebody who waits looks again.
const soon = 100 * time.Millisecond
