package payment

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func tableText(t screen.Table) (text string) {
	for _, row := range t.Rows {
		for _, c := range row.Cells {
			text += " " + c.Text
		}
		text += ";"
	}
	return strings.TrimSpace(strings.ReplaceAll(text, ".00", ""))
}

func (f *monthFixture) claims() screen.Table {
	return caretest.Show[ClaimsPage](f.county, officer, "payment.claims", periodInput{Month: january}).Table
}

// countingReader counts the records that a page scans.
type countingReader struct {
	protocol.Reader
	scanned int
}

func (r *countingReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	for range r.Reader.Scan(q) {
		r.scanned++
	}
	return r.Reader.Scan(q)
}

func TestClaimsReadNoPaymentAndNoDayTotal(t *testing.T) {
	f := setUpMonth(t)
	stored := dayTotal{Through: f.Now(), Places: []claimSum{{Name: "old", Fund: 1}}}
	f.county.Seed(dayTotalKind.Ref(care.ID(dayOf(f.Now())+".1")), "", &stored)
	for day := 20; day < 30; day++ {
		f.on(time.January, day)
		p := f.pay(care.ID(fmt.Sprint("s", day)), billing.PayTerminal, 100)
		claim := Claim{InstitutionName: "=East", Settlement: Settlement{Fund: 500, Account: 300}, Settled: f.Now()}
		f.county.Seed(ClaimRef(p.Number), anna.ID, &claim)
		f.count()
		f.county.Look(func(r protocol.Reader) error {
			counting := &countingReader{Reader: r}
			_, err := claimsPage(care.NewLook(counting, care.Actor{}), periodInput{})
			if counting.scanned != 2 {
				t.Errorf("on day %d the page scans %d records", day, counting.scanned)
			}
			return err
		})
	}
	if got := tableText(f.claims()); got != "=East 10 0 50 30 10 90;" {
		t.Errorf("got %s", got)
	}
}

func TestTalliesCoverWhatAnEarlierReleaseCounted(t *testing.T) {
	f := setUpMonth(t)
	f.pay("a", billing.PayTerminal, 400)
	f.count()
	f.county.Seed(ClaimRef("P9"), anna.ID, &Claim{InstitutionName: "West", Settlement: Settlement{Fund: 500}, Settled: f.Now()})
	f.on(time.March, 1)
	f.county.Seed(monthCheckpointKind.Ref(monthCheckpointID), "", &monthCheckpoint{Cursor: f.county.Model.Last(), Through: f.Now()})
	if got := fmt.Sprint(f.claims().Controls.Warnings); !strings.Contains(got, stillCounting) {
		t.Errorf("before the recount it warns: %s", got)
	}
	f.count()
	if got := f.claims(); tableText(got) != "=East 0 0 0 0 4 4; West 1 0 5 0 0 5;" || got.Controls.Warnings != nil {
		t.Errorf("got %s, %v", tableText(got), got.Controls.Warnings)
	}
	f.expect(january, "医保终端 claimed 4.00")
	f.expect(january+"&late", "")
}

func TestFinanceListsTotalTheirRows(t *testing.T) {
	f := setUpMonth(t)
	for _, id := range []care.ID{"a", "b", "c"} {
		f.county.Seed(CloseKind.Ref(id), "", &Close{Site: "v01", By: id, At: f.Now(), In: 200, Counted: 150, Note: "找错钱"})
		f.county.Seed(billing.TillRef("v01", id), "", &billing.Till{Site: "v01", By: id, Since: f.Now(), In: 200})
		statement := Statement{Day: "2030-01-19", Method: billing.PayWeChat}
		statement.Books.In = 200
		f.county.Seed(StatementKind.Ref(id), "", &statement)
		for _, state := range []string{differenceOpen, differenceDone} {
			f.county.Seed(DifferenceKind.Ref(id+care.ID(state)), "", &Difference{Type: CashCount, State: state, At: f.Now(), Ours: 200})
		}
	}
	for _, table := range slices.Concat(
		caretest.Show[TillPage](f.county, officer, "payment.till", nil).Everybody,
		caretest.Show[ReconciliationPage](f.county, officer, "payment.differences", nil).Tables,
		caretest.Show[ReconciliationPage](f.county, officer, "payment.differences", map[string]any{"of": "done"}).Tables,
	) {
		if got := fmt.Sprint(table.Controls.Totals); len(table.Rows) != 3 || !strings.Contains(got, " 6.00") {
			t.Errorf("%s has %d rows and the totals %s", table.Caption, len(table.Rows), got)
		}
	}
}

func TestAPlaceKeepsItsSettlementsAfterANewNameAndCode(t *testing.T) {
	f := setUpMonth(t)
	local := caretest.Staff("f02", care.Finance)
	f.county.Seed(care.StaffKind.Ref(local.ID), "", &care.StaffMember{Roles: []care.Role{care.Finance}, Organisation: "t1"})
	for i, name := range []string{"Old", "New"} {
		code := fmt.Sprint("H", i)
		f.county.Seed(care.OrganisationKind.Ref("t1"), "", &care.Organisation{Name: name, Type: "township"})
		f.county.Seed(MappingKind.Ref(mappingID(CodeInstitution, "t1")), "", &Mapping{Type: CodeInstitution, Own: "t1", Code: code})
		for _, place := range []string{name, "Neighbour"} { // which shares the code
			claim := Claim{Institution: code, InstitutionName: place, Settlement: Settlement{Fund: 500}, Settled: f.Now()}
			f.county.Seed(ClaimRef(care.ID(code+place)), anna.ID, &claim)
		}
	}
	f.count()
	got := tableText(caretest.Show[ClaimsPage](f.county, local, "payment.claims", periodInput{Month: january}).Table)
	if !strings.Contains(got, "Old") || !strings.Contains(got, "New") || strings.Contains(got, "Neighbour") {
		t.Errorf("the township sees %s", got)
	}
}
