package offlinevisit_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/host/web/webtest"
)

// viewport is a window's size in CSS pixels, and the width of its picture.
type viewport struct{ width, height, pictureWidth int }

var (
	office      = viewport{1366, 768, 1366}
	shortOffice = viewport{1366, 540, 1366}
	tallOffice  = viewport{1366, 840, 1366}
	television  = viewport{1280, 720, 1280}
	kiosk       = viewport{1080, 1920, 405}
	phone       = viewport{360, 740, 360}
)

// camera drives one browser window through the demo, and takes its screenshots.
type camera struct {
	reader
	viewport viewport
}

// newWindow opens a window of the same browser, which closes with the test.
func (c camera) newWindow(v viewport) camera {
	c.tab, c.viewport = webtest.Window(c, c.tab, v.width, v.height), v
	return c
}

// enter opens HOST.localhost as the start page's links do. This signs a member of staff in, and leads to the path.
func (c camera) enter(host, path string) {
	c.Helper()
	origin := strings.Replace(c.startPage, "127.0.0.1", host+".localhost", 1)
	webtest.Open(c, c.tab, origin+"sandbox/enter?"+url.Values{"lang": {c.lang}, "next": {path}}.Encode())
	webtest.Await(c, c.tab, `location.pathname !== '/sandbox/enter'`)
}

// open loads an address, which may be relative to the open page.
func (c camera) open(address string) {
	c.Helper()
	webtest.Open(c, c.tab, webtest.Eval[string](c, c.tab, fmt.Sprintf("new URL(%q, location).href", address)))
}

func (c camera) reloadUntil(address, text string) {
	c.Helper()
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(time.Second) {
		c.open(address)
		if webtest.Eval[bool](c, c.tab, fmt.Sprintf("document.body.innerText.includes(%q)", text)) {
			return
		}
	}
	c.Fatalf("the page lacks %q: %s", text, c.text("body"))
}

// element waits for the first visible match whose text, or whose table row's, has all the texts. It returns a script
// that finds the element.
func (c camera) element(selector string, texts ...string) string {
	c.Helper()
	list, err := json.Marshal(append([]string{}, texts...))
	if err != nil {
		c.Fatal(err)
	}
	script := fmt.Sprintf(`[...document.querySelectorAll(%q)].find((e) => e.checkVisibility() &&
		%s.every((text) => (e.closest('tr') ?? e).innerText.includes(text)))`, selector, list)
	webtest.Await(c, c.tab, script)
	return script
}

// click presses a link or a button that leads to another page.
func (c camera) click(selector string, texts ...string) {
	c.Helper()
	webtest.Follow(c, c.tab, c.element(selector, texts...)+".click()")
}

// tap presses a control that changes the open page.
func (c camera) tap(selector string, texts ...string) {
	c.Helper()
	webtest.Eval[bool](c, c.tab, c.element(selector, texts...)+".click(), true")
}

func (c camera) fill(name, value string) {
	c.Helper()
	const script = `{const f = %s; f.value = %q; f.dispatchEvent(new Event('input', {bubbles: true}))}`
	webtest.Eval[bool](c, c.tab, fmt.Sprintf(script, c.element(fmt.Sprintf("[name=%q]", name)), value))
}

// patientID asks the open desk's patient search.
func (c camera) patientID() string {
	c.Helper()
	const script = `fetch('/visit/patients?q=%s').then((answer) => answer.json()).then((found) => found[0].values.person)`
	return webtest.Eval[string](c, c.tab, fmt.Sprintf(script, url.QueryEscape(patient.Name)))
}

// signInByCard opens the first station's kiosk as the patient. Removing the card afterwards ends the session.
func (c camera) signInByCard() {
	c.Helper()
	c.enter("kiosk-v01", "/")
	c.sees("main", "请把身份证放在读卡器上")
	c.placeCard(patient.Number)
	c.element(".bar-who", "王")
	c.Cleanup(func() { c.placeCard("") })
}

// placeCard lays an ID card on the first station's reader. An empty number removes it.
func (c camera) placeCard(number string) {
	c.Helper()
	answer, err := http.PostForm(c.startPage+"do/card", url.Values{"site": {"v01"}, "card": {number}})
	if err != nil {
		c.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		c.Fatalf("place a card: %s", answer.Status)
	}
}

// inWindow is a script that tells whether some element with a text lies wholly inside the window.
const inWindow = `[...document.body.querySelectorAll('*')].some((e) => {
	if (!e.textContent.includes(%q) || !e.checkVisibility() || e.closest('.spoken')) return false;
	const box = e.getBoundingClientRect();
	return box.top >= 0 && box.bottom <= innerHeight && box.height > 1 && e.innerText?.includes(%[1]q);
})`

// shoot takes a screenshot once the window shows every text, and fails the test if it does not.
func (c camera) shoot(texts ...string) image.Image {
	c.Helper()
	for _, text := range texts {
		webtest.Await(c, c.tab, fmt.Sprintf(inWindow, text))
	}
	webtest.Await(c, c.tab, `document.fonts.status === 'loaded' && [...document.images].every((i) => i.complete)`)
	if webtest.Eval[bool](c, c.tab, `!!document.querySelector('.errors')?.checkVisibility()`) {
		c.Fatalf("the page shows an error: %s", c.text(".errors"))
	}
	webtest.Await(c, c.tab, `document.getAnimations().every((a) => a.effect.getComputedTiming().endTime === Infinity ||
		a.playState !== 'running')`)
	data, err := chromedp.Run(c.tab, chromedp.CaptureScreenshot())
	if err != nil {
		c.Fatal(err)
	}
	shot, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		c.Fatal(err)
	}
	return scaled(shot, c.viewport.pictureWidth)
}
