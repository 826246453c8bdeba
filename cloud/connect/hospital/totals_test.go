package hospital

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/host/web/webtest"
)

func TestUploadTotalsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	l := newLink(t)
	note, _ := l.visitWithSkinTest()
	for _, ref := range []protocol.Ref{chart.VisitNoteKind.Ref(note), {Kind: medicationrequest.KindReview, ID: "rx9"}} { // as release 0.4 left them
		l.county.Do(machine, delivery.Record, delivery.Mark{
			To: string(care.HospitalRecords), Source: l.head(ref), About: ref, State: care.DeliveryAcknowledged,
		})
	}
	l.county.Do(machine, delivery.Join, delivery.Joined{
		Documents: map[care.ID][]string{care.HospitalRecords: {"note", "prescription"}, care.Platform: {"note"}},
	})
	l.station = l.County() // whose pages serveService serves
	portal, tab := l.serveService(delivery.Service(), care.Portal, engineer), webtest.Browser(t, 1280, 1100)
	for lang, want := range map[screen.Lang]string{screen.Chinese: "待更正的文档", screen.English: "Documents to correct"} {
		webtest.Open(t, tab, fmt.Sprint(portal, "/delivery/totals?lang=", lang))
		l.reads(webtest.Eval[string](t, tab, "document.body.innerText"), want)
		webtest.Clean(t, tab)
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("totals-%s.png", lang)))
		}
	}
	l.is("before the operator asks", l.deliver(), "")
	before := l.county.Last()
	webtest.Eval[bool](t, tab, `document.querySelector('form[action$="delivery.correct"] button').click(), true`)
	_, err := protocol.News(tab, l.county.Model, before, func(c *protocol.Change) bool { return c.Action == "delivery.correct" })
	mustSucceed(t, err)
	l.is("corrections", l.deliver(), "MDM^T10")
}
