package payment

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
)

const pageRows = 30

func TestFilingsPageListsEachCodedPlaceOnce(t *testing.T) {
	catalogue := care.Service{Name: "catalogue"}
	for _, kind := range []protocol.Kind{care.KindOrganisation, chart.KindMedicine, billing.KindPrice} {
		catalogue.Kinds = append(catalogue.Kinds, care.Kind{KindSpec: protocol.KindSpec{
			Kind:      kind,
			Class:     protocol.ClassInternal,
			Retention: protocol.RetainClinical,
			Indexes:   []protocol.Index{{Name: "all"}, {Name: "place", Fields: []string{"organisation"}}},
		}})
	}
	county := caretest.New(t, catalogue, Service(nil)).County()
	county.Seed(care.OrganisationKind.Ref("uncoded"), "", &care.Organisation{Name: "uncoded"})
	for n := range pageRows + 1 {
		place := fmt.Sprint("p", n)
		county.Seed(care.OrganisationKind.Ref(care.ID(place)), "", &care.Organisation{Name: place})
		county.Seed(MappingKind.Ref(mappingID(CodeInstitution, place)), "", &Mapping{Code: fmt.Sprint("H", n)})
	}
	listed := map[string]bool{}
	for i, want := range []int{pageRows, 1} {
		page := caretest.Show[Tables](county, officer, "payment.filings", list.Query{Page: i + 1, Size: pageRows})[0]
		if len(page.Rows) != want || page.Pager.Pages != 2 {
			t.Errorf("page %d of %d has %d rows, want %d", i+1, page.Pager.Pages, len(page.Rows), want)
		}
		for _, row := range page.Rows {
			listed[row.Cells[0].Text] = true
		}
	}
	if len(listed) != pageRows+1 || listed["uncoded"] {
		t.Errorf("listed: %v", listed)
	}
	if found := caretest.Show[Tables](county, officer, "payment.filings", list.Query{Search: "p17"})[0]; len(found.Rows) != 1 {
		t.Errorf("a place's name finds %d filings", len(found.Rows))
	}
}
