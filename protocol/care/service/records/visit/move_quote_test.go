package visit_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/correction"
)

func TestAMovedNoteQuotesOnlyTheReadingsThatMove(t *testing.T) {
	for name, test := range map[string]struct {
		typed string // where %s is the prefilled passage without its full stop
		cut   string // from that passage
		moves bool   // the pulse
		want  string
	}{
		"none moves":       {typed: "%s。腹软。", want: "腹软。"},
		"one moves":        {typed: "%s。腹软。", moves: true, want: "今日 08:00 青石村卫生站手工录入：脉搏 72 次/分。腹软。"},
		"typed into it":    {typed: "%s，腹软；咽部：充血。", want: "今日 腹软；咽部：充血。"},
		"no full stop":     {typed: "%s"},
		"the doctor's own": {typed: "%s。血压 150/95 mmHg，今日体温：36.9。", want: "血压 150/95 mmHg，今日体温：36.9。"},
		"no origin":        {typed: "神清，%s。腹软。", cut: "今日 07:00 青石村卫生站手工录入：", want: "神清。腹软。"},
	} {
		t.Run(name, func(t *testing.T) {
			c := moveClinic(t)
			y, m, d := c.Now().In(care.Zone).Date()
			c.At(time.Date(y, m, d+1, 7, 0, 0, 0, care.Zone))
			_, err := c.submit("exam.enter", "person=p1&technique=counted&systolic=128/82&temperature=38.1")
			c.must(err)
			c.Advance(time.Hour)
			pulse, err := c.submit("exam.enter", "person=p1&technique=counted&pulse=72")
			c.must(err)
			prefilled := regexp.MustCompile(`今日 07:00[^。]*`).FindString(html.UnescapeString(c.get(care.Desk, doctor, "/visit/new/p1")))
			shows(t, prefilled, "128/82", "38.1", "72")
			typed := fmt.Sprintf(test.typed, strings.TrimPrefix(prefilled, test.cut))
			note := c.saved(onWrongChart + "&findings=" + url.QueryEscape(typed))

			fields := "to=p2&kind=visit-note&id=" + string(note)
			for _, group := range c.movePage(note, "p2").Groups {
				for _, row := range group.Rows {
					fields += "&listed=" + url.QueryEscape(row.Key)
					if test.moves && row.Key == observation.ObservationKind.Ref(pulse).String() {
						fields += "&items=" + url.QueryEscape(row.Key)
					}
				}
			}
			moved, err := c.submit(correction.Withdraw, fields)
			c.must(err)
			c.station.Look(func(r protocol.Reader) error {
				n, _, err := care.Read(r, chart.VisitNoteKind, moved)
				if got := strings.TrimSpace(n.Findings); got != test.want {
					t.Errorf("the examination is %q, want %q", got, test.want)
				}
				return err
			})
		})
	}
}
