package payment

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestFilingsPageListsEachCodedPlaceOnce(t *testing.T) {
	catalogue := care.Service{Name: "catalogue"}
	for _, kind := range []protocol.Kind{care.KindOrganisation, care.KindMedicine, care.KindPrice} {
		catalogue.Kinds = append(catalogue.Kinds, care.Kind{KindSpec: protocol.KindSpec{
			Kind:      kind,
			Class:     protocol.ClassInternal,
			Retention: protocol.RetainClinical,
			Indexes:   []protocol.Index{{Name: "all"}, {Name: "place", Fields: []string{"organisation"}}},
		}})
	}
	county := caretest.New(t, catalogue, Service(nil)).County()
	county.Seed(care.OrganisationRef("uncoded"), "", &care.Organisation{Name: "uncoded"})
	for n := range pageRows + 1 {
		place := fmt.Sprint("p", n)
		county.Seed(care.OrganisationRef(care.ID(place)), "", &care.Organisation{Name: place})
		county.Seed(mappingRef(CodeInstitution, place), "", &Mapping{Code: fmt.Sprint("H", n)})
	}
	listed := map[string]bool{}
	for i, want := range []int{pageRows, 1} {
		list := caretest.Show[Tables](county, officer, "payment.filings", pageInput{Page: i + 1})[0]
		if len(list.Rows) != want || list.Pager.Pages != 2 {
			t.Errorf("page %d of %d has %d rows, want %d", i+1, list.Pager.Pages, len(list.Rows), want)
		}
		for _, row := range list.Rows {
			listed[row.Cells[0].Text] = true
		}
	}
	if len(listed) != pageRows+1 || listed["uncoded"] {
		t.Errorf("listed: %v", listed)
	}
}
