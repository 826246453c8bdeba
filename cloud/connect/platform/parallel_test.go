package platform_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const crowd, visits = 60, 3

// fill gives each patient a registration and three notes.
func (f fixture) fill() {
	f.license()
	for i := range crowd {
		person := care.ID(fmt.Sprint("q", i))
		f.Seed(care.ResidentKind.Ref(person), person, &care.Person{Name: "示例", Sex: "2", Birth: "1958-03-02"})
		for visit := range visits {
			f.note(care.ID(fmt.Sprint("note-", person, "-", visit)), person, fmt.Sprint("方案", visit))
		}
	}
}

func (f fixture) expectAll(p *region.Platform) {
	f.t.Helper()
	seen, notes := map[string]bool{}, map[string]int{}
	for _, m := range p.Filed() {
		if m.Type != "" && !seen[m.Patient] {
			f.t.Errorf("a document of %s precedes the registration", m.Patient)
		}
		seen[m.Patient] = true
		if m.Type != "" {
			if !strings.Contains(string(m.Document), fmt.Sprint("方案", notes[m.Patient])) {
				f.t.Errorf("note %d of %s is out of order", notes[m.Patient], m.Patient)
			}
			notes[m.Patient]++
		}
	}
	for i := range crowd {
		person := care.ID(fmt.Sprint("q", i))
		f.expect(p, string(person), "C0002 C0002 C0002")
		for _, d := range f.receipts(chart.KindVisitNote, "note-"+person+"-0") {
			if d.State != care.DeliveryAcknowledged {
				f.t.Errorf("%s: %+v", person, d)
			}
		}
	}
}

func TestPatientsAreUploadedAtOnceAndEachInOrder(t *testing.T) {
	took := map[int]time.Duration{}
	for _, width := range []int{1, 0} {
		inBubble(t, fmt.Sprint("parallel ", width), func(f fixture) {
			f.fill()
			p := &region.Platform{Delay: 200 * time.Millisecond}
			p.Set(region.Slow, "")
			var flying, most atomic.Int32
			began := time.Now()
			f.join("city", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if n := flying.Add(1); n > 16 {
					most.Store(n)
				}
				defer flying.Add(-1)
				p.ServeHTTP(w, r)
			}), platform.Mapping{Standard: platform.WST846, Parallel: width})
			for len(p.Filed()) < crowd*(1+visits)+4 && time.Since(began) < time.Hour {
				time.Sleep(100 * time.Millisecond)
			}
			took[width] = time.Since(began)
			time.Sleep(time.Second)
			f.expectAll(p)
			if first := slices.IndexFunc(p.Filed(), func(m region.Message) bool { return m.Type != "" }); first < 2 || most.Load() > 0 {
				f.t.Errorf("the first document is message %d; %d requests were in flight", first, most.Load())
			}
		})
	}
	if took[1] < 10*took[0] {
		t.Errorf("it takes %v, and %v one at a time", took[0], took[1])
	}
}

// Answers to requests that were in flight when an outage began say nothing against the items that then fail.
func TestAnOutageInTheMiddleOfAnUploadParksNothing(t *testing.T) {
	inBubble(t, "outage", func(f fixture) {
		f.fill()
		p := &region.Platform{Delay: 200 * time.Millisecond}
		p.Set(region.Slow, "")
		var requests atomic.Int32
		var over atomic.Bool
		f.join("city", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) > 70 && !over.Load() {
				http.Error(w, "broken", http.StatusInternalServerError)
				return
			}
			p.ServeHTTP(w, r)
		}), platform.Mapping{Standard: platform.WST846})
		time.Sleep(5 * time.Minute)
		over.Store(true)
		time.Sleep(5 * time.Minute)
		f.expectAll(p)
	})
}

func TestAPatientWhoseRequestsHangHoldsUpNobodyElse(t *testing.T) {
	inBubble(t, "hang", func(f fixture) {
		f.fill()
		p := &region.Platform{Delay: time.Hour}
		p.Set(region.Slow, "q0")
		f.join("city", p, platform.Mapping{Standard: platform.WST846})
		time.Sleep(time.Second)
		f.expect(p, "q0", "")
		f.expect(p, fmt.Sprint("q", crowd-1), "C0002 C0002 C0002")
	})
}
