package episode

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"net/http"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/protocol"
)

// noisePhoto is a square JPEG that no site has yet, and that does not compress.
func noisePhoto(side int) ([]byte, error) {
	m := image.NewGray(image.Rect(0, 0, side, side))
	_, _ = rand.Read(m.Pix) // does not fail
	var b bytes.Buffer
	err := jpeg.Encode(&b, m, nil)
	return b.Bytes(), err
}

// freeDoctor charges no fee.
const freeDoctor = "county5"

// openFreeCase registers the villager, whose question freeDoctor then accepts.
func (e *episode) openFreeCase(ctx context.Context) error {
	return inOrder(
		func() error { _, err := register(ctx, e); return err },
		func() error {
			return e.request(ctx, kiosk, "/consult/ask/d05", "consult.ask", fields{"text": complaint})
		},
		func() error { return e.accept(ctx, freeDoctor, e.current()) },
		func() error { _, err := e.Converged(ctx); return err },
	)
}

// PhotoLatency times a photo from a phone until the doctor has loaded it. send gets the case's path and the phone's
// cookies, and returns once it has pressed Send. It needs a new county that is ready.
func PhotoLatency(ctx context.Context, c *county.County, send func(path string, cookies []*http.Cookie) error) (time.Duration, error) {
	e, err := newEpisode(c)
	if err != nil {
		return 0, err
	}
	defer e.close()
	if err := e.openFreeCase(ctx); err != nil {
		return 0, err
	}
	b, _, err := e.form(ctx, phone, casePath(e.current()), "consult.send")
	if err != nil {
		return 0, err
	}
	if err := send(casePath(e.current()), b.Cookies()); err != nil {
		return 0, err
	}
	began := time.Now()
	err = e.receivesFiles(ctx, freeDoctor, "image/jpeg")
	return time.Since(began), err
}

// MessageLatency times n text messages from pressing Send at a kiosk until the doctor's open page receives them,
// over an uplink that carries a photo all the while. It needs a new county that is ready.
func MessageLatency(ctx context.Context, c *county.County, uplink line.Settings, n int) (took []time.Duration, err error) {
	e, err := newEpisode(c)
	if err != nil {
		return nil, err
	}
	defer e.close()
	const doctor, uploading = freeDoctor, "还在从卫生站上传"
	if err := e.openFreeCase(ctx); err != nil {
		return nil, err
	}
	if err := e.SetLine(ctx, uplink); err != nil {
		return nil, err
	}
	for range 1 + n/20 {
		photo, err := noisePhoto(1200)
		if err := cmp.Or(err, e.sendFile(ctx, kiosk, "photo", photo)); err != nil {
			return nil, err
		}
	}
	page, err := e.page(ctx, doctor, casePath(e.current()), uploading)
	if err != nil {
		return nil, err
	}
	stream, err := e.browsers[doctor].Live(ctx, page)
	if err != nil {
		return nil, err
	}
	defer stream.Close()
	before, err := e.bytesSent(ctx)
	if err != nil {
		return nil, err
	}
	if took, err = e.timeMessages(ctx, stream, n); err != nil {
		return nil, err
	}
	after, err := e.bytesSent(ctx)
	if err == nil {
		page, err = e.page(ctx, doctor, casePath(e.current()))
	}
	if err == nil && (!page.Says(uploading) || after-before < int64(n)*minBytesPerMessage) {
		err = fmt.Errorf("no photo was uploading throughout: %d bytes left the station", after-before)
	}
	return took, err
}

// minBytesPerMessage is well above a text message's own traffic.
const minBytesPerMessage = 5000

func (e *episode) bytesSent(ctx context.Context) (int64, error) {
	status, err := outsider.Ask[struct{ Counts line.Counts }](ctx, string(e.county.Plan.Stations[0].Line.Admin), "/line")
	return status.Counts.Up, err
}

func (e *episode) timeMessages(ctx context.Context, stream io.Reader, n int) (took []time.Duration, err error) {
	events := bufio.NewReader(stream)
	for i := range n {
		// Varying pauses let the upload resume, and meet it in different phases.
		if err := protocol.Pause(ctx, 2*time.Second+time.Duration(i%7)*170*time.Millisecond); err != nil {
			return nil, err
		}
		b, f, err := e.form(ctx, kiosk, casePath(e.current()), "consult.send")
		if err != nil {
			return nil, err
		}
		text, began := fmt.Sprintf("第 %d 条：今天早上起来还是有点痒", i), time.Now()
		err = accepted(b.Submit(ctx, f, fields{"text": text}))
		for event := ""; err == nil && !strings.Contains(event, text); {
			event, err = events.ReadString('\n')
		}
		if err != nil {
			return nil, errors.Join(fmt.Errorf("message %d did not arrive", i), err)
		}
		took = append(took, time.Since(began))
	}
	return took, nil
}
