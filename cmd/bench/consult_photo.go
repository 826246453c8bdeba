package main

import (
	"context"
	_ "embed"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/chromedp/chromedp"

	sandbox "xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/episode"
	"xiangyi/cmd/sandbox/peer/line"
)

//go:embed testdata/report_photo.js
var drawReportPhoto string

// pressSend chooses the photo and sends it at once, so that shrinking it is part of the time. It gives the photo's size.
const pressSend = `.then((photo) => {
	const chosen = new DataTransfer();
	chosen.items.add(photo);
	document.getElementById('f-photo').files = chosen.files;
	setTimeout(() => document.querySelector('#compose .send button').click());
	return photo.size;
})`

// consultPhoto measures a 12-megapixel photo of a report from the phone's page in Chromium to the doctor, at 256 kbit/s
// with 100 ms each way.
func consultPhoto(r *run) error {
	browser, stop := chromedp.NewExecAllocator(r.ctx, chromedp.ExecPath(os.Getenv("CHROMIUM")),
		chromedp.Headless, chromedp.NoSandbox, chromedp.Flag("disable-background-networking", true))
	defer stop()
	tab, closeTab := chromedp.NewContext(browser)
	defer closeTab()
	if err := chromedp.Do(tab); err != nil {
		return fmt.Errorf("start Chromium (install the package chromium, or name one in CHROMIUM): %w", err)
	}
	return r.inSandbox(4*time.Minute, func(ctx context.Context, c *sandbox.County) error {
		county := func() []string { return []string{string(c.Plan.Nodes[0].Phone)} }
		uplink, err := line.Open("127.0.0.1:0", county, line.Settings{Rate: 256_000, Delay: 100 * time.Millisecond})
		if err != nil {
			return err
		}
		defer uplink.Close()
		defer context.AfterFunc(ctx, closeTab)()
		var size float64
		var before int64
		took, err := episode.PhotoLatency(ctx, c, func(path string, cookies []*http.Cookie) (err error) {
			if err := openSignedIn(tab, "http://"+uplink.Addr(), path, cookies); err != nil {
				return fmt.Errorf("open the case in Chromium: %w", err)
			}
			before = uplink.Counts().Up
			size, err = chromedp.Run(tab, chromedp.Evaluate[float64](drawReportPhoto+pressSend, chromedp.EvalAwaitPromise))
			return err
		})
		if err != nil {
			return err
		}
		r.emit(Figure{Bench: "consult.photo", Metric: "seconds", Value: took.Seconds(), Unit: "s"})
		r.emit(Figure{Bench: "consult.photo", Metric: "original_kb", Value: size / 1000, Unit: "kB"})
		r.emit(Figure{Bench: "consult.photo", Metric: "sent_kb", Value: float64(uplink.Counts().Up-before) / 1000, Unit: "kB"})
		return nil
	})
}

func openSignedIn(tab context.Context, origin, path string, cookies []*http.Cookie) error {
	if err := chromedp.Do(tab, chromedp.Navigate(origin)); err != nil {
		return err
	}
	for _, cookie := range cookies {
		if _, err := chromedp.Run(tab, chromedp.Evaluate[string](fmt.Sprintf("document.cookie = %q", cookie))); err != nil {
			return err
		}
	}
	return chromedp.Do(tab, chromedp.Navigate(origin+path))
}
