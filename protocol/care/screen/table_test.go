package screen_test

import (
	"slices"
	"strconv"
	"testing"

	"xiangyi/protocol/care/screen"
)

func TestWindowOfPrefixShowsThePagesOfTheWholeList(t *testing.T) {
	for _, all := range [][]int{nil, {1, 2, 3, 4}, {1, 2, 3, 4, 5}} {
		for page := -1; page <= 4; page++ {
			want, whole := screen.Window(all, 2, page, strconv.Itoa)
			read := all[:min(len(all), screen.ItemsThrough(2, page))]
			got, pager := screen.WindowOfPrefix(read, 2, page, strconv.Itoa)
			if !slices.Equal(got, want) || pager.Next != whole.Next || pager.Prev != whole.Prev {
				t.Errorf("page %d of %v is %v %+v, want %v %+v", page, all, got, pager, want, whole)
			}
			if !pager.Uncounted && pager.Pages != whole.Pages {
				t.Errorf("page %d of %v says that there are %d", page, all, pager.Pages)
			}
		}
	}
}
