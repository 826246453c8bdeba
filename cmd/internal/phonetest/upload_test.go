package phonetest

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/picture"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// fault is what the line does to a form: one of these, or an HTTP status that the proxy answers itself.
type fault int

const (
	none fault = iota
	cut
	stall
	loseAnswer
)

// badLine is a proxy before the phone channel.
type badLine struct {
	county http.Handler

	mu    sync.Mutex
	fault fault
	forms [][]byte // that were posted to an action
}

func (l *badLine) set(f fault) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fault, l.forms = f, nil
}

func (l *badLine) seen() [][]byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.forms
}

func (l *badLine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		l.county.ServeHTTP(w, r)
		return
	}
	body, _ := io.ReadAll(r.Body) // the county refuses what is cut off
	r.Body = io.NopCloser(bytes.NewReader(body))
	l.mu.Lock()
	l.forms = append(l.forms, body)
	f := l.fault
	l.mu.Unlock()
	switch f {
	case none:
		l.county.ServeHTTP(w, r)
		return
	case stall:
		<-r.Context().Done()
	case loseAnswer:
		l.county.ServeHTTP(httptest.NewRecorder(), r)
	case cut:
	default:
		http.Error(w, http.StatusText(int(f)), int(f))
		return
	}
	panic(http.ErrAbortHandler)
}

// uploader is the mother's phone, signed in behind a bad line, at the form for a question.
type uploader struct {
	*phone
	tab  webtest.Tab
	line *badLine
}

func newUploader(t *testing.T) uploader {
	tab := webtest.Browser(t, width, height, webtest.Seeing)
	p := &phone{county: newCounty(t), Engine: webtest.Chromium{Tab: tab}}
	origin, err := url.Parse(p.origin)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(origin)
	proxy.ErrorHandler = func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }
	u := uploader{p, tab, &badLine{county: proxy}}
	server := httptest.NewUnstartedServer(u.line)
	server.Config.SetKeepAlivesEnabled(false) // after a reset, Chromium repeats a form on each of its idle connections
	server.Start()
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	p.origin = server.URL
	p.open(askPath)
	p.signIn(p.mother)
	return u
}

func (u uploader) choose(name string, data []byte) {
	u.t.Helper()
	file := filepath.Join(u.t.TempDir(), name)
	if err := os.WriteFile(file, data, 0o600); err != nil {
		u.t.Fatal(err)
	}
	if err := chromedp.Do(u.tab, chromedp.SetUploadFiles("#f-photo", []string{file})); err != nil {
		u.t.Fatal(err)
	}
}

func (u uploader) awaitState(state string) {
	u.t.Helper()
	webtest.Await(u.t, u.tab, fmt.Sprintf(`document.querySelector('.upload').dataset.state === %q`, state))
}

func (u uploader) send() { u.value(`document.querySelector('#compose .send button').click()`) }

// files lists the stored files of the case that the phone shows.
func (u uploader) files() (media []string) {
	u.Settle()
	id := u.value(`location.pathname.split('/').pop()`)
	for _, e := range caretest.Show[consult.CasePage](u.centre, u.mother.Actor, "consult.case", form{"case": id, "all": true}).Items {
		if e.Media != "" {
			media = append(media, string(e.ID))
		}
	}
	return media
}

const exifSecret = "Qingshi village, no. 7"

// sidewaysPhoto is 3200 × 2400 with a black top left corner, and has EXIF data that turn it clockwise.
func sidewaysPhoto(t *testing.T) []byte {
	m := image.NewGray(image.Rect(0, 0, 3200, 2400))
	draw.Draw(m, m.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(m, image.Rect(0, 0, 400, 400), image.Black, image.Point{}, draw.Src)
	var b bytes.Buffer
	if err := jpeg.Encode(&b, m, nil); err != nil {
		t.Fatal(err)
	}
	exif := "Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00" + exifSecret
	return slices.Concat([]byte{0xFF, 0xD8, 0xFF, 0xE1, 0, byte(len(exif) + 2)}, []byte(exif), b.Bytes()[2:])
}

func TestUploadSurvivesABadLineWithoutADuplicate(t *testing.T) {
	u := newUploader(t)
	u.write("text", "请看看这张化验单")
	u.choose("report.jpg", sidewaysPhoto(t))
	u.tap("按一下，说话")
	u.says("正在录音")
	webtest.Eval[bool](t, u.tab, `new Promise((done) => setTimeout(done, 1000, true))`) // the length of the recording

	u.line.set(stall)
	u.agree()
	u.awaitState("waiting")
	u.value(`document.querySelector('[name=agreed]').click(), document.querySelector('form.steps').requestSubmit()`)
	u.judge("upload")
	forms := u.line.seen()
	if len(forms) != 1 {
		t.Fatalf("a second tap makes %d requests", len(forms))
	}
	if bytes.Contains(forms[0], []byte(exifSecret)) {
		t.Error("the original photo was sent")
	}

	u.value(`window.realTimeout = setTimeout, window.setTimeout = (f, ms) => realTimeout(f, ms / 10)`)
	u.value(`document.querySelector('[data-retry]').click()`)
	u.awaitState("slow")
	u.line.set(cut) // the stalled request stays open
	u.awaitState("cut")
	u.says("都还在")
	u.value(`window.setTimeout = realTimeout`)
	u.line.set(loseAnswer)
	u.value(`document.querySelector('[data-retry]').click()`)
	u.awaitState("cut")
	u.tap("先不发了")
	u.awaitState("cancelled")
	u.judge("upload-cancelled")
	u.line.set(none)
	u.blobs.full.Store(true) // this refusal must not renew the key of a form that has arrived
	u.agree()
	u.says("存储空间不够")
	u.blobs.full.Store(false)
	u.agree()
	u.says("有没有下面的情况")

	u.open("/consult/mine")
	if n := u.value(`document.querySelectorAll('main a[href^="/consult/case/"]').length`); n != "1" {
		t.Fatalf("%s cases were opened", n)
	}
	u.tap("图文问诊")
	if files := u.files(); len(files) != 2 {
		t.Errorf("the case has %d files, want a photo and a recording", len(files))
	}

	u.write("text", "已经三天了")
	u.choose("second.jpg", sidewaysPhoto(t))
	u.line.set(loseAnswer)
	u.value(`document.body.dataset.left = 1`)
	u.send()
	u.awaitState("cut")
	u.line.set(none) // the page tries again by itself
	webtest.Await(t, u.tab, `!document.body.dataset.left`)
	u.holdsText("")
	if files := u.files(); len(files) != 3 {
		t.Errorf("after another photo the case has %d files, want 3", len(files))
	}
	u.blobs.Range(func(_, stored any) bool {
		if b := stored.(blob); b.mediaType == picture.MediaType {
			checkUpright(t, b.data)
		}
		return true
	})
}

func TestUploadRetriesOnlyAProxysTemporaryRefusal(t *testing.T) {
	u := newUploader(t)
	u.write("text", "请看看这张化验单")
	u.choose("report.jpg", sidewaysPhoto(t))
	for _, c := range []struct {
		status      fault
		state, text string
	}{
		{http.StatusRequestEntityTooLarge, "too-large", "照片或录音太大"},
		{http.StatusForbidden, "blocked", "被网络拦下了"},
		{http.StatusRequestTimeout, "cut", "会自动再发"},
		{http.StatusTooManyRequests, "cut", "会自动再发"},
		{http.StatusBadGateway, "cut", "会自动再发"},
		{http.StatusOK, "blocked", "被网络拦下了"}, // a firewall's own page
	} {
		u.line.set(c.status)
		u.agree()
		u.awaitState(c.state)
		u.says(c.text)
		u.says("请马上打 120")
		if c.state == "cut" {
			u.value(`document.querySelector('[data-cancel]').click()`)
			continue
		}
		u.until(`!document.querySelector('#f-photo').disabled`)
		u.judge("upload-" + c.state)
		if sent := len(u.line.seen()); sent != 1 {
			t.Errorf("after status %d the form was sent %d times", c.status, sent)
		}
	}
	u.line.set(none)
	u.agree()
	u.says("有没有下面的情况")
	u.open("/consult/mine")
	u.tap("图文问诊")
	if files := u.files(); len(files) != 1 {
		t.Errorf("the case has %d files, want the photo", len(files))
	}
}

func checkUpright(t *testing.T, data []byte) {
	m, err := jpeg.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	size := m.Bounds().Size()
	topRight := color.GrayModel.Convert(m.At(size.X-50, 50)).(color.Gray)
	if size != image.Pt(1200, picture.Side) || topRight.Y > 50 {
		t.Errorf("the stored photo is %v, with %v at the top right", size, topRight)
	}
}

func TestUploadKeepsItsFilesThroughARefusalAndASignIn(t *testing.T) {
	u := newUploader(t)
	const heic = "\x00\x00\x00\x18ftypheic, which Chromium cannot decode"
	u.write("text", "请看看这张化验单")
	u.choose("report.heic", []byte(heic))
	u.agree()
	u.says("不支持 HEIC 格式")
	u.until(`document.querySelector('#f-photo').getClientRects().length`) // at the step that is wrong
	u.judge("upload-refused")

	u.choose("report.jpg", sidewaysPhoto(t))
	u.write("text", strings.Repeat("长", 2001))
	u.agree()
	u.until(`document.querySelector('.errors [href="#f-text"]') && document.querySelectorAll('.errors').length === 1`)
	u.write("text", "请看看这张化验单")

	u.endSession()
	u.agree()
	u.awaitState("signed-out")
	u.judge("upload-signed-out")
	other := &phone{county: u.county, Engine: webtest.Chromium{Tab: webtest.Window(t, u.tab, width, height)}}
	other.open("/identity/signin")
	other.signIn(u.mother)
	u.agree()
	u.says("有没有下面的情况")
	u.open("/consult/mine")
	u.tap("图文问诊")
	if files := u.files(); len(files) != 1 {
		t.Errorf("the case has %d files, want the photo", len(files))
	}

	u.write("text", "胸口疼得厉害，喘不上气")
	u.choose("report.heic", []byte(heic))
	u.send()
	u.until(`document.querySelector('section.emergency')`)
	u.judge("upload-emergency")
}

func TestUploadOnTheDeskAndInThePortal(t *testing.T) {
	tab, c := webtest.Browser(t, width, height), newCounty(t)
	const id = "case1"
	villageDoctor := caretest.Staff("vd1", care.Doctor)
	c.centre.Seed(care.StaffKind.Ref(villageDoctor.ID), "", &care.StaffMember{Name: "林村医", Roles: []care.Role{care.Doctor}})
	c.centre.Seed(consultation.CaseKind.Ref(id), c.mother.ID, &consultation.Case{
		ID: id, Type: consultation.Question, Person: c.mother.ID, Site: "v01", Terms: "1", Doctor: doctor.ID,
		State: consultation.Active, At: c.Now(), Queued: c.Now(), Accepted: c.Now(), Answered: c.Now(),
	})
	c.Settle()
	sites := c.pages()
	sites.Blobs = c.blobs
	for channel, who := range map[care.Channel]care.Actor{care.Desk: villageDoctor, care.Portal: doctor} {
		b := sites.Serve(t, tab, pagetest.On(channel, screen.Chinese), who)
		b.Open("/consult/case/" + id)
		u := uploader{phone: &phone{county: c, Engine: webtest.Chromium{Tab: b.Tab}}, tab: b.Tab}
		u.write("text", "请看这张照片")
		u.choose("report.jpg", sidewaysPhoto(t))
		webtest.Follow(t, b.Tab, `document.querySelector('#compose .send button').click()`)
		u.until(`document.querySelector('#timeline img')?.naturalHeight === 1600`)
		u.holdsText("")
	}
}

func TestUnsentFilesOutlastAReloadAndTheSession(t *testing.T) {
	u := newUploader(t)
	const attached = `[...document.querySelectorAll('main input[type=file]')].filter((f) => f.files.length).length`
	awaitKept := func(n int) {
		t.Helper()
		webtest.Eval[bool](t, u.tab, fmt.Sprintf(`new Promise((done) => {
			const look = () => indexedDB.open('xiangyi-draft-files').onsuccess = ({target: {result: db}}) => {
				const count = db.transaction('files').objectStore('files').count();
				count.onsuccess = () => count.result === %d ? done(true) : setTimeout(look, 20);
				db.close();
			};
			look();
		})`, n))
	}
	u.write("text", "请看看这张化验单")
	u.choose("report.jpg", sidewaysPhoto(t))
	u.tap("按一下，说话")
	u.says("正在录音")
	webtest.Eval[bool](t, u.tab, `new Promise((done) => setTimeout(done, 1000, true))`) // the length of the recording
	u.tap("说完了")
	awaitKept(2)

	u.endSession()
	u.open(askPath)
	u.signIn(u.mother)
	u.until(attached + ` === 2 && document.querySelector('.photo-preview')`)
	u.says("上次没发的照片还在")
	u.says("录好了")
	u.judge("upload-restored")
	u.agree()
	u.says("有没有下面的情况")
	awaitKept(0)
	u.open("/consult/mine")
	u.tap("图文问诊")
	if files := u.files(); len(files) != 2 {
		t.Errorf("the case has %d files, want a photo and a recording", len(files))
	}

	conversation := u.value(`location.pathname`)
	u.choose("second.jpg", sidewaysPhoto(t))
	awaitKept(1)
	u.open(conversation)
	u.until(attached + ` === 1 && document.querySelector('.photo-preview')`)
	u.judge("upload-restored-conversation")
	u.tap("不要这张照片")
	awaitKept(0)

	u.choose("third.jpg", sidewaysPhoto(t))
	awaitKept(1)
	webtest.Follow(t, u.tab, `document.querySelector('[action="/leave"] button').click()`)
	if webtest.Eval[bool](t, u.tab, `indexedDB.databases().then((all) => all.some((db) => db.name === 'xiangyi-draft-files'))`) {
		t.Error("the photo outlasts signing out")
	}
}
