package referral_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestASignedLetterPrintsOfflineAndItsCopiesAreCounted(t *testing.T) {
	f := setUp(t)
	f.station.Cut()
	f.must(f.write(referrer, nil))
	letter, inBrowser := form{"referral": f.id}, form{"referral": f.id, "browser": true}
	f.station.Refused("referral-draft", referrer, referral.ActPrint, inBrowser)
	f.must(f.sign(referrer, referral.KindLetter))
	if n := len(f.sheet(referrer).Papers); n != 2 {
		t.Errorf("the page has %d print buttons, want the station's and the browser's", n)
	}
	f.station.ShowRefused("not-requested", referrer, referral.BrowserFile, letter)

	f.station.Do(referrer, referral.ActPrint, inBrowser)
	paper := fmt.Sprint(caretest.Show[parts.Sheet](f.station, referrer, referral.BrowserFile, letter))
	if strings.Contains(paper, "出生日期") {
		t.Error("the birth date fills in the masked ID number")
	}
	for _, want := range []string{"转诊单", "Anna", "高血压", "查继发原因", "还没送到"} {
		if !strings.Contains(paper, want) {
			t.Errorf("the paper lacks %q: %s", want, paper)
		}
	}
	if printed := fmt.Sprint(caretest.Show[parts.Sheet](f.station, care.Machine("printing"), referral.File, letter)); printed != paper {
		t.Errorf("the station's printer gets %s, and the browser %s", printed, paper)
	}
	f.station.Do(referrer, referral.ActPrint, inBrowser)
	if mark := caretest.Show[parts.Sheet](f.station, referrer, referral.BrowserFile, letter).Watermark; mark != "补打" {
		t.Errorf("the second copy is marked %q", mark)
	}

	f.station.Restore()
	f.Settle()
	f.county.Refused("no-tie", surgeon, referral.ActPrint, inBrowser)
	f.must(f.withdraw())
	f.station.ShowRefused("referral-withdrawn", referrer, referral.BrowserFile, letter)
}

func TestAProtectedLetterPrintsOnlyWhileItIsOpened(t *testing.T) {
	f := setUp(t)
	opening := &care.Reason{Person: patient.ID, By: referrer.ID, At: f.Now(), Until: f.Now().Add(time.Hour)}
	f.station.Seed(protocol.Ref{Kind: care.KindOpening, ID: "opening"}, patient.ID, opening)
	f.must(f.write(referrer, form{"diagnosis": "艾滋病"}))
	f.must(f.sign(referrer, referral.KindLetter))
	f.station.Do(referrer, referral.ActPrint, form{"referral": f.id})
	f.Advance(2 * time.Hour)
	f.station.Refused("special", referrer, referral.ActPrint, form{"referral": f.id})
}

func TestThePrintedNumberFindsAReferralOnlyForItsParties(t *testing.T) {
	f := setUp(t)
	f.must(f.write(referrer, nil))
	f.must(f.sign(referrer, referral.KindLetter))
	f.Settle()
	paper := caretest.Show[parts.Sheet](f.station, care.Machine("printing"), referral.File, form{"referral": f.id})
	number := strings.TrimPrefix(paper.Number, "转诊单号 ")
	for _, tt := range []struct {
		who   care.Actor
		typed string
		rows  int
	}{
		{referrer, number, 1}, {internist, number, 1}, {scheduler, strings.ReplaceAll(number, "-", " "), 1},
		{surgeon, number, 0}, {stranger, number, 0}, {scheduler, "0000-0000", 0}, {scheduler, "12", 0},
	} {
		page := caretest.Show[referral.ListPage](f.county, tt.who, "referral.list", form{"number": tt.typed})
		if len(page.Table.Rows) != tt.rows || (page.Search.Error != "") != (tt.typed == "12") {
			t.Errorf("%s types %q: %d rows, error %q", tt.who.ID, tt.typed, len(page.Table.Rows), page.Search.Error)
		}
		page = caretest.Show[referral.ListPage](f.county, tt.who, "referral.list", form{"q": tt.typed})
		if tt.typed == number && len(page.Table.Rows) != tt.rows {
			t.Errorf("%s searches for %q: %d rows", tt.who.ID, tt.typed, len(page.Table.Rows))
		}
	}
}
