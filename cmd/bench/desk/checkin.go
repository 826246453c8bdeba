package desk

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
)

// CheckIn is the cost of one check-in while many pages are open.
type CheckIn struct {
	CPU     time.Duration // of the station, until it is quiet again
	Pages   int           // that were open
	Updated int           // pages that then named the patient
}

// checkInWatched opens so many home pages at each desk, and checks a patient in.
func (s *site) checkInWatched(ctx context.Context, pagesADesk int, person care.ID, name string) (CheckIn, error) {
	var (
		mu      sync.Mutex
		updated = map[string]bool{} // by desk and page
		form    request
	)
	for i, w := range s.desks {
		pages, err := openHomePages(ctx, w.browser, pagesADesk)
		if err != nil {
			return CheckIn{}, err
		}
		if w == s.reception {
			form = checkInForm(pages[0], person)
		}
		seen := func(page, data string) {
			if strings.Contains(data, name) {
				mu.Lock()
				defer mu.Unlock()
				updated[fmt.Sprint(i, " ", page)] = true
			}
		}
		if err := w.watch(ctx, seen, pages...); err != nil {
			return CheckIn{}, err
		}
	}
	const quiet = 2500 * time.Millisecond // longer than any timer that delays a page's update
	if err := s.settle(ctx, quiet, patience); err != nil {
		return CheckIn{}, err
	}
	before := s.cpu()
	answer, err := form(ctx, s.reception.browser)
	if err != nil {
		return CheckIn{}, err
	}
	if err := answer.OK(); err != nil {
		return CheckIn{}, err
	}
	if err := s.settle(ctx, quiet, patience); err != nil {
		return CheckIn{}, err
	}
	mu.Lock()
	defer mu.Unlock()
	if len(updated) < len(s.doctors)*pagesADesk {
		return CheckIn{}, fmt.Errorf("only %d pages show the patient, fewer than the doctors have", len(updated))
	}
	return CheckIn{CPU: s.cpu() - before, Pages: len(s.desks) * pagesADesk, Updated: len(updated)}, nil
}

func openHomePages(ctx context.Context, b *formclient.Browser, count int) (pages []*formclient.Page, _ error) {
	for range count {
		p, err := b.Open(ctx, "/")
		if err != nil {
			return nil, err
		}
		if err := p.OK(); err != nil {
			return nil, err
		}
		pages = append(pages, p)
	}
	return pages, nil
}
