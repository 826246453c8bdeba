package medicine

import (
	"slices"
	"strconv"
	"testing"

	"xiangyi/protocol/care"
)

func TestADraftWithTooManyNamesHidesNoOther(t *testing.T) {
	drafts := make([]care.Found[Draft], 4)
	for n := range 600 {
		drafts[1].Value.Medicine.Keys = append(drafts[1].Value.Medicine.Keys, "name"+strconv.Itoa(n))
	}
	pages, err := draftPages(drafts)
	if err != nil {
		t.Fatal(err)
	}
	var sizes []int
	for _, page := range pages {
		sizes = append(sizes, len(page))
	}
	if want := []int{1, 1, 2}; !slices.Equal(sizes, want) {
		t.Errorf("pages of %v drafts, want %v", sizes, want)
	}
}
