package privacy_test

import (
	"encoding/csv"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/oversight/privacy"
)

// settle has people in the county, each with one reading of the second of May.
func settle(t *testing.T, county *caretest.Site, people int, born func(i int) string) {
	t.Helper()
	at := time.Date(2030, 5, 2, 9, 0, 0, 0, care.Zone)
	for i := range people {
		id := care.ID(fmt.Sprint("p-", i))
		_, err := county.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForCare}, func(tx protocol.Tx) error {
			for _, w := range []struct {
				ref   protocol.Ref
				value any
			}{
				{care.ResidentKind.Ref(id), &care.Person{Name: "石示例", Sex: "2", Birth: born(i), Phone: "13800138000", Address: "示范镇一村", Home: "v01", Registered: at}},
				{care.ConsentRef(id, care.ConsentHealth), &care.Consent{Person: id, Purpose: care.ConsentHealth, Given: i != 0, At: at}},
				{protocol.Ref{Kind: observation.KindObservation, ID: id}, map[string]any{"person": id, "site": "v01", "status": "final", "observedAt": at,
					"values": []map[string]any{{"code": "8867-4", "value": 72, "unit": "/min"}, {"code": "note", "value": "石示例说头晕"}}}},
			} {
				if _, err := care.Write(tx, care.As[any](w.ref.Kind), protocol.Draft{Ref: w.ref, Subject: id}, &w.value); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// project asks for data for one that was assessed and approved.
func project(w *caretest.World, wish privacy.Wish) care.ID {
	w.At(time.Date(2030, 6, 3, 9, 0, 0, 0, care.Zone))
	wish.Use = w.County().Do(supervisor, "privacy.register", privacy.NewUse{Title: "x", Data: "x", Why: "x", Ground: care.ByDuty, Until: "2031-01-01"}).About.ID
	w.County().Do(supervisor, "privacy.assess", privacy.Assessment{Use: wish.Use, Risk: "x", Measures: "x"})
	w.County().Do(guard, "privacy.admit", privacy.Named{Use: wish.Use})
	return w.County().Do(supervisor, "privacy.extract", wish).About.ID
}

func TestResearchGetsGroupsAndNobodyOfThem(t *testing.T) {
	w, _, _ := village(t)
	county := w.County()
	settle(t, county, 31, func(i int) string { // thirty of one age, of whom one said no, and one of ninety
		if i == 30 {
			return "1939-01-01"
		}
		return "1962-03-04"
	})
	w.At(time.Date(2030, 6, 3, 9, 0, 0, 0, care.Zone))
	use := county.Do(supervisor, "privacy.register", privacy.NewUse{Title: "血压研究", Data: "体征", Why: "慢病管理", Ground: care.ByDuty, Until: "2031-01-01"}).About.ID
	wish := privacy.Wish{Use: use, Sort: "readings", From: "2030-05-01", To: "2030-05-31", Years: 5, Places: "station", Least: 5}
	county.Refused("no-project", supervisor, "privacy.extract", wish)
	county.Do(supervisor, "privacy.assess", privacy.Assessment{Use: use, Risk: "被认出来", Measures: "去标识化"})
	county.Do(guard, "privacy.admit", privacy.Named{Use: use})
	few := wish
	few.Least = 4
	county.Refused("least-wrong", supervisor, "privacy.extract", few)

	id := county.Do(supervisor, "privacy.extract", wish).About.ID
	taking := privacy.Taking{Extract: id}
	county.ShowRefused("not-approved", supervisor, "privacy.extract-file", taking)
	alone := supervisor
	alone.Role = care.Security
	county.Refused("two-people", alone, "privacy.approve-extract", taking)
	if page := caretest.Show[privacy.ExtractPage](county, guard, "privacy.extract-page", taking); page.Refused != nil || len(page.Approve) == 0 {
		t.Errorf("who approves sees %+v", page)
	}
	county.Do(guard, "privacy.approve-extract", taking)
	file := caretest.Show[care.File](county, supervisor, "privacy.extract-file", taking)
	rows, err := csv.NewReader(strings.NewReader(string(file.Data))).ReadAll()
	if err != nil || len(rows) != 1+29 {
		t.Fatalf("%d rows, %v, want those of 29 people", len(rows), err)
	}
	for _, secret := range []string{"石", "138", "示范镇", "1962", "05-02", "p-1", "头晕"} {
		if strings.Contains(string(file.Data), secret) {
			t.Errorf("the file tells %q", secret)
		}
	}
	if r := rows[1]; r[1] != "女" || r[2] != "65-69" || r[6] != "72" || r[8] != "29" {
		t.Errorf("%v", r)
	}
	if got := caretest.Show[privacy.SharesPage](county, supervisor, "privacy.shares", nil); len(got.Table.Rows) == 0 {
		t.Error("the sharing ledger does not know of it")
	}
	w.Advance(31 * 24 * time.Hour)
	county.ShowRefused("approval-over", supervisor, "privacy.extract-file", taking)
}

func TestGroupsThatAreTooSmallAreRefusedWithTheReason(t *testing.T) {
	w, _, _ := village(t)
	county := w.County()
	settle(t, county, 13, func(i int) string { return fmt.Sprintf("%d-01-01", 1940+5*i) })
	id := project(w, privacy.Wish{Sort: "readings", From: "2030-05-01", To: "2030-05-31", Years: 5, Places: "county", Least: 5})
	county.Do(guard, "privacy.approve-extract", privacy.Taking{Extract: id})
	county.ShowRefused("small-groups", supervisor, "privacy.extract-file", privacy.Taking{Extract: id})
	if page := caretest.Show[privacy.ExtractPage](county, guard, "privacy.extract-page", privacy.Taking{Extract: id}); page.Refused == nil {
		t.Error("who approves is not told")
	}
}

func TestExtractsAreListed(t *testing.T) {
	w, _, _ := village(t)
	for _, least := range []int{5, 6} {
		project(w, privacy.Wish{Sort: "readings", From: "2030-05-01", To: "2030-05-31", Years: 5, Places: "station", Least: least})
	}
	if rows := caretest.Show[privacy.ResearchPage](w.County(), guard, "privacy.research", nil).Table.Rows; len(rows) != 2 {
		t.Errorf("the extracts are %+v", rows)
	}
}
