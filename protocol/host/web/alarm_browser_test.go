package web_test

import (
	"io/fs"
	"net/http"
	"testing"
	"testing/fstest"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

func TestAlarmsDoNotCoverThePatientWithoutScript(t *testing.T) {
	const page = `{{define "notebook/long"}}{{range 80}}<p>text</p>{{end}}<p id="end">end</p>{{end}}`
	look := must(web.LoadLook([]fs.FS{fstest.MapFS{"screens/long.html": {Data: []byte(page)}}}, nil, nil))
	alarm := screen.Alarm{Label: "急症", Sign: "胸痛", Place: "青石村卫生站", At: start}
	d := open(t, func(c *web.Config) { c.Channel, c.Screens = care.Desk, look.Screens })
	d.host.Handle("GET /long", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		d.host.Answer(w, r, http.StatusOK, "notebook/long", nil, func(c *screen.Chrome) {
			c.Person = &screen.Person{Name: "王样例"}
			c.Alarms = func() screen.Alarms { return screen.Alarms{Ringing: []screen.Alarm{alarm, alarm, alarm}} }
		})
	}))
	const inView = `['.person-who', '.alarm', '#end'].map((selector) => {
		const element = document.querySelector(selector), box = element.getBoundingClientRect();
		return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
	}).join()`
	for _, width := range []int{1280, 400} {
		tab := webtest.Browser(t, width, 720)
		webtest.WithoutScript(t, tab, true)
		webtest.Open(t, tab, d.server.URL+"/long")
		webtest.Eval[bool](t, tab, `(document.querySelector('#end').scrollIntoView({block: 'center'}), true)`)
		if got := webtest.Eval[string](t, tab, inView); got != "true,true,true" {
			t.Errorf("%d px wide, the name, the alarm and the page's end are in view: %s", width, got)
		}
	}
}
