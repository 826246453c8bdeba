package relay_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/cloud/relay"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
)

func TestCallRecoversFromADropOfEitherSide(t *testing.T) {
	t.Parallel()
	mobile := newBrowser(t, 360, 740)
	portal := browser{t, webtest.Window(t, mobile.tab, 1280, 900)}
	f := setUp(t, relay.Config{Segment: 3 * time.Second})
	links := map[browser]*slowLink{}
	enter := func(b browser, channel care.Channel, who care.Actor) {
		links[b] = &slowLink{t: t, silent: true}
		links[b].rate.Store(10e6)
		webtest.Open(t, b.tab, f.serve(channel, who, links[b].carry(f.from(protocol.County)), nil)+"/consult/call/"+string(caseID))
		b.number(`document.querySelector('[name=mode][value=video]').remove()`)
		b.submit()
		f.Settle()
	}
	enter(mobile, care.Phone, patient)
	enter(portal, care.Portal, doctor)
	talk := func() {
		t.Helper()
		for b := range links {
			b.shows("talking")
			const packets = `await inbound('audio', 'packetsReceived')`
			b.await(`pc.iceConnectionState === 'connected'`)
			b.await(fmt.Sprint(packets, " > ", b.number(packets)+10))
		}
	}
	talk()

	for _, c := range []struct{ dropped, other browser }{{mobile, portal}, {portal, mobile}} {
		// Neither page may wait for a request or a heartbeat to time out, which takes longer than the drop.
		c.dropped.number(`AbortController.prototype.abort = () => {}`)
		links[c.dropped].rate.Store(0)
		cut := time.Now()
		c.dropped.shows("reconnecting")
		t.Logf("the dropped side was told after %.1f s", time.Since(cut).Seconds())
		c.other.shows("left")
		t.Logf("both were told after %.1f s", time.Since(cut).Seconds())
		if f.finishedStreams() > 0 && c.dropped == mobile {
			t.Error("the other side was told only when the relay had given up")
		}
		time.Sleep(10*time.Second - time.Since(cut))
		links[c.dropped].rate.Store(10e6)
		restored := time.Now()
		talk()
		t.Logf("they talked again %.1f s after the drop", time.Since(restored).Seconds())
	}

	f.relay.Close()
	id := f.segments()[0].Call
	var streams []consult.CallStream
	lengths := map[care.ID]int64{}
	f.county.Look(func(r protocol.Reader) (err error) {
		streams, err = consult.CallStreams(r, id)
		return err
	})
	for _, s := range streams {
		if !s.Complete {
			t.Errorf("stream %d is incomplete", s.Number)
		}
		lengths[s.Segments[0].Consent] += s.Length
	}
	if len(lengths) != 2 {
		t.Errorf("%d parties are in the recording, want 2", len(lengths))
	}
	for consent, ms := range lengths {
		if ms < 10_000 {
			t.Errorf("the recording of %s ends after %d ms, before the other side came back", consent, ms)
		}
	}
}

func (f *fixture) finishedStreams() (n int) {
	for _, s := range f.segments() {
		if s.Last {
			n++
		}
	}
	return n
}
