package ordered

import (
	"errors"
	"runtime"
	"slices"
	"testing"

	"xiangyi/protocol"
)

func plainView(look func(protocol.Reader) error) error { return look(nil) }

func count(t *testing.T, view View, items int, prepare Prepare[int]) error {
	return Run(t.Context(), view, func(protocol.Reader) Prepare[int] { return prepare }, func(add func(int) error) error {
		for n := range items {
			if err := add(n); err != nil {
				return err
			}
		}
		return nil
	})
}

func TestStepsKeepTheirOrderWhenTheFirstItemEndsLast(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	const items = 50*batchItems + 1
	steps := func(n int) int { return n % 3 * (1 + n%1000/999*5*chunkSteps) }
	var got, want []int
	for n := range items {
		want = append(want, slices.Repeat([]int{n}, steps(n))...)
	}
	overtaken := make(chan struct{})
	err := count(t, plainView, items, func(n int, then func(Step)) error {
		switch n {
		case 0:
			<-overtaken
		case 3 * batchItems:
			close(overtaken)
		}
		for range steps(n) {
			then(func() error { got = append(got, n); return nil })
		}
		return nil
	})
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("%d steps ran, want %d in order: %v", len(got), len(want), err)
	}
}

func TestEveryFailureEndsTheRun(t *testing.T) {
	fault := errors.New("fault")
	nothing := func(int, func(Step)) error { return nil }
	for name, c := range map[string]struct {
		view    View
		prepare Prepare[int]
		want    error
	}{
		"no view":         {func(func(protocol.Reader) error) error { return fault }, nothing, fault},
		"end of the view": {func(look func(protocol.Reader) error) error { return errors.Join(look(nil), fault) }, nothing, fault},
		"item":            {plainView, func(int, func(Step)) error { return fault }, fault},
		"step":            {plainView, func(_ int, then func(Step)) error { then(func() error { return fault }); return nil }, fault},
		"panic":           {plainView, func(int, func(Step)) error { panic("bug") }, ErrPanic},
	} {
		if err := count(t, c.view, 100*batchItems, c.prepare); !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
