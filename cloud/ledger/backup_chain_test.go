package ledger

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/archive"
)

// listing is a place that has only names, and counts those that it lists.
type listing struct {
	archive.Place
	names  []string
	listed int
}

func (p *listing) Names(_ context.Context, prefix string) ([]string, error) {
	names := slices.DeleteFunc(slices.Clone(p.names), func(name string) bool { return !strings.HasPrefix(name, prefix) })
	p.listed += len(names)
	return names, nil
}

func TestAChainOfFourWeeksStaysInOrderAndIsContinuedFromItsEnd(t *testing.T) {
	const minutes = 28 * 24 * 60
	began := time.Date(2030, 5, 6, 0, 0, 0, 0, time.UTC)
	whole := wholeName("n1", began)
	link := func(n int) Backup {
		return Backup{Whole: whole, Number: n, Name: linkName(whole, n, began.Add(time.Duration(n)*time.Minute))}
	}
	p := &listing{names: []string{whole}}
	for n := range minutes {
		p.names = append(p.names, link(n+1).Name)
	}
	slices.Sort(p.names)
	chains, err := listChains(t.Context(), p, "")
	if err != nil {
		t.Fatal(err)
	}
	if links, err := chains[0].gapless(); err != nil || len(links) != minutes {
		t.Fatalf("%d links: %v", len(links), err)
	}
	check := func(n int) error {
		_, err := (&Ledger{}).checkContinuable(t.Context(), p, link(n))
		return err
	}
	p.listed = 0
	if err := check(minutes); err != nil || p.listed > 100 {
		t.Errorf("%d names were listed: %v", p.listed, err)
	}
	for _, n := range []int{1999, 9998, 9999, 10_000, minutes - 2, minutes + 1} { // an older disk image, or a lost file
		if err := check(n); !errors.Is(err, ErrWhole) {
			t.Errorf("continuing from link %d: %v", n, err)
		}
	}
}
