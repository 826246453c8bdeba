package episode

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol"
)

// freeDoctor charges no fee.
const freeDoctor = "county5"

// inFreeCase measures once the villager has asked freeDoctor a question, and that is accepted.
func inFreeCase(ctx context.Context, c *county.County, measure func(e *episode, path string)) error {
	e := newEpisode(ctx, c)
	defer e.Close()
	return scripted.Try(func() {
		e.register()
		id := e.request(kiosk, "/consult/ask/d05", "consult.ask", fields{"text": complaint})
		e.accept(freeDoctor, id)
		e.Converge()
		measure(e, casePath(id))
	})
}

// PhotoLatency times a photo from a phone until the doctor has loaded it. send gets the case's path and the phone's
// cookies, and returns once it has pressed Send. It needs a new county that is ready.
func PhotoLatency(
	ctx context.Context, c *county.County, send func(path string, cookies []*http.Cookie) error,
) (took time.Duration, err error) {
	err = inFreeCase(ctx, c, func(e *episode, path string) {
		e.As(phone).Form(path, "consult.send")
		scripted.Check(send(path, e.As(phone).Browser.Cookies()))
		began := time.Now()
		e.receivesFiles(freeDoctor, "image/jpeg")
		took = time.Since(began)
	})
	return took, err
}

// MessageLatency times n text messages from pressing Send at a kiosk until the doctor's open page receives them,
// over an uplink that carries a photo all the while. It needs a new county that is ready.
func MessageLatency(ctx context.Context, c *county.County, uplink line.Settings, n int) (took []time.Duration, err error) {
	const uploading = "还在从卫生站上传"
	err = inFreeCase(ctx, c, func(e *episode, path string) {
		e.SetLine(uplink)
		for range 1 + n/20 {
			e.sendFile(kiosk, "photo", noisePhoto(1200))
		}
		doctor := e.As(freeDoctor)
		stream := scripted.Must(doctor.Browser.Live(ctx, doctor.Sees(path, uploading).Page))
		defer stream.Close()
		before := e.bytesSent()
		took = e.timeMessages(stream, n)
		if sent := e.bytesSent() - before; sent < int64(n)*minBytesPerMessage {
			scripted.Failf("no photo was uploading throughout: %d bytes left the station", sent)
		}
		doctor.Sees(path).Expect(uploading)
	})
	return took, err
}

// minBytesPerMessage is well above a text message's own traffic.
const minBytesPerMessage = 5000

func (e *episode) bytesSent() int64 {
	return scripted.Ask[stand.LineState](e.Script, e.Line.Admin, "/line").Counts.Up
}

func (e *episode) timeMessages(stream io.Reader, n int) (took []time.Duration) {
	events := bufio.NewReader(stream)
	for i := range n {
		// Varying pauses let the upload resume, and meet it in different phases.
		scripted.Check(protocol.Pause(e.Ctx, 2*time.Second+time.Duration(i%7)*170*time.Millisecond))
		u := e.As(kiosk)
		f := u.Form(casePath(e.current()), "consult.send")
		text, began := fmt.Sprintf("第 %d 条：今天早上起来还是有点痒", i), time.Now()
		u.Send(f, fields{"text": text})
		for event := ""; !strings.Contains(event, text); {
			event = scripted.Must(events.ReadString('\n'))
		}
		took = append(took, time.Since(began))
	}
	return took
}
