package story

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
)

type fields = scripted.Fields

// tale is what the story remembers from step to step.
type tale struct {
	*scripted.Script
	villager, neighbour, youngster *scripted.Resident // at A
	farOne, farTwo                 *scripted.Resident // at B
	visitor                        *scripted.Resident // of B, who falls ill in A's village

	node       county.Node    // whose portal is used, since the story kills one
	desk       *scripted.User // A's village doctor
	session    string         // of the booking at A
	offers     []string       // slots of the session that A can sell
	elsewhere  []string       // slots of the session that A cannot sell
	booking    string         // made at A
	number     string         // on its slip
	sold       []string       // bookings made in the portal
	photo      string         // kept at A
	photoBytes []byte
	lost       newcomer // registered at A after its disk was copied
	offline    newcomer // registered at A after the copy was put back
}

func newTale(ctx context.Context, c *county.County) *tale {
	s := scripted.New(ctx, c)
	return &tale{
		Script:    s,
		villager:  s.A.Resident(0, "13800138000"),
		neighbour: s.A.Resident(1, ""),
		youngster: s.A.Resident(2, ""),
		farOne:    s.B.Resident(3, ""),
		farTwo:    s.B.Resident(4, ""),
		visitor:   &scripted.Resident{Station: s.B, Card: visitorCard, PhoneNumber: visitorPhone},
		node:      c.Plan.Nodes[0],
	}
}

// Play plays the story in a county that is ready, and tells how each step ended. The error names the step that failed.
func Play(ctx context.Context, c *county.County, report scripted.Report) error {
	t, step := newTale(ctx, c), scripted.NewStep
	defer t.Close()
	return t.Play(report, []scripted.Step{
		step("the county's schedules reach station A", 2*time.Minute, t.schedules),
		step("card sign-in and consent at station A", time.Minute, t.villager.Register),
		step("others sign in at both stations", 2*time.Minute, t.othersSignIn),
		step("a blood pressure shows on the kiosk within 1 s, in the portal within 2 s, held by the county", time.Minute, t.bloodPressure),
		step("station A's line is cut", 30*time.Second, t.cut),
		step("a villager books a slot in A's custody; the slip says saved here", time.Minute, t.bookOffline),
		step("the village doctor keeps a photo without a line", time.Minute, t.takePhoto),
		step("a cuff drops out between two patients: each sees their own reading", time.Minute, t.cuffDropsOut),
		step("a fixed-firmware monitor restarts its counter: no reading is lost or doubled", time.Minute, t.fixedFirmware),
		step("the portal sells the other slots meanwhile", time.Minute, t.sellMeanwhile),
		step("a slot outside custody is refused, with a plain reason and an offer to request it", time.Minute, t.refused),
		step("a resident of B visits A, which registers her with another number and writes a note", time.Minute, t.visitOffline),
		step("kill -9 of station A, restart: all there", time.Minute, t.killStation),
		step("kill -9 of the county's leader: service goes on", 90*time.Second, t.killLeader),
		step("line restored: all catches up, each booking once at the hospital, one acknowledgement lost", 2*time.Minute, t.restored),
		step("the slip now says delivered", time.Minute, t.delivered),
		step("the county holds the photo, every node shows it", time.Minute, t.photoHeldEverywhere),
		step("the county has each of the cuff's readings in the right chart", time.Minute, t.cuffCharts),
		step("the visitor still belongs to B and signs in with her own phone; her doctor sees the visit", time.Minute, t.visitorAtHome),
		step("her critical result reaches both stations; her doctor accepts the address, not the number", time.Minute, t.visitorReviewed),
		step("the hospital sends lab reports in GB 18030 and UTF-8: read and printed at A", 2*time.Minute, t.labReports),
		step("a report in two panels without flags is assessed from its ranges", time.Minute, t.unflaggedPanels),
		step("a correction with the same report time alerts the village doctor", time.Minute, t.sameTimeCorrection),
		step("a PDF report is kept and shown at A", time.Minute, t.pdfReport),
		step("a report's images come from the PACS to A", time.Minute, t.imagingReport),
		step("station A is restored from an older copy and registers a resident offline", 2*time.Minute, t.restoreStation),
		step("it rejoins: its lost records come back, no patients are mixed, security is told", 2*time.Minute, t.rejoin),
		step("digests equal everywhere, chains verify", 2*time.Minute, t.Converge),
		step("the operator fetches A's diagnostics from every node; nothing of anybody is in them", time.Minute, t.diagnostics),
		step("nothing of anybody can be read on any disk", time.Minute, t.nothingReadable),
	})
}

// othersSignIn brings in those who book elsewhere later.
func (t *tale) othersSignIn() string {
	others := []*scripted.Resident{t.neighbour, t.youngster, t.farOne, t.farTwo}
	for _, r := range others {
		r.Register()
	}
	t.villager.PresentCard()
	return fmt.Sprintf("%d people are known", 1+len(others))
}

// inPortal is the address of a page at the node that is in use.
func (t *tale) inPortal(path string) string { return "http://" + string(t.node.Portal) + path }

// openDesk signs a station's doctor in anew.
func openDesk(s *scripted.Station) *scripted.User { return s.SignIn(s.Desk, s.Doctor) }
