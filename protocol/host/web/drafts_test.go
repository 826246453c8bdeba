package web_test

import (
	"io/fs"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/drafts"
	"xiangyi/protocol/host/web"
)

const (
	noteControls = `<textarea name="text">usual</textarea><input type="checkbox" name="asked" checked>
<select name="often"><option value="qd">1</option><option value="bid" selected>2</option></select>
<input type="password" name="phrase">`
	writePath = "/do/notebook.write"
)

// editor is a signed-in desk with one form. Another one on the same directory is a restart.
func editor(t *testing.T, dir, action, controls string) *desk {
	t.Helper()
	page := `{{define "notebook/edit"}}<form method="post" action="` + action + `">` + controls + `</form>{{end}}`
	look := must(web.LoadLook([]fs.FS{fstest.MapFS{"screens/edit.html": {Data: []byte(page)}}}, nil, nil))
	d := open(t, func(c *web.Config) {
		c.Channel, c.DraftDir, c.Screens = care.Desk, dir, look.Screens
		c.Roster[0].Pages = []care.Page{{Path: "/edit", Channels: "desk", View: "notebook.all", Template: "notebook/edit"}}
	})
	d.post("/enter", nil)
	return d
}

// fields returns what the action form of a page would send.
func fields(page string) url.Values {
	for _, f := range htmlform.Parse([]byte(page)).Forms {
		if strings.HasPrefix(f.Action, "/do/") {
			out := f.Fixed()
			maps.Copy(out, f.Values())
			return out
		}
	}
	return nil
}

func (d *desk) edit() url.Values {
	_, page, _ := d.get("/edit")
	return fields(page)
}

func (d *desk) autosave(text string) url.Values {
	d.t.Helper()
	form := d.edit()
	form.Set("text", text)
	if code, _, _ := d.post(screen.DraftPath, form); code != http.StatusNoContent {
		d.t.Fatalf("autosave: %d", code)
	}
	return form
}

func TestRejectedFormKeepsChoicesAndClearedFields(t *testing.T) {
	for action, status := range map[string]int{writePath: 422, "/do/notebook.swell": 503} {
		d := editor(t, t.TempDir(), action, noteControls)
		form := d.edit()
		maps.Copy(form, url.Values{"text": {""}, "often": {"qd"}, "asked": nil, "phrase": {"hush-hush"}})
		code, page, _ := d.post(action, form)
		got := fields(page)
		if code != status || got.Get("text")+got.Get("asked") != "" || got.Get("often") != "qd" {
			t.Errorf("%s: %d %v", action, code, got)
		}
		if strings.Contains(page, "hush-hush") || (got.Get("key") == form.Get("key")) != (status == 503) {
			t.Errorf("%s: shows the password, or has the wrong idempotency key", action)
		}
	}
}

func TestTextOfferedForCopyingHasNoCodes(t *testing.T) {
	d := editor(t, t.TempDir(), "/do/notebook.swell", noteControls)
	form := d.edit()
	maps.Copy(form, url.Values{"text": {"请急诊救治"}, "often": {"qd"}, "asked": {"true"}, "_from": {"/gone"}})
	_, page, _ := d.post("/do/notebook.swell", form)
	_, box, _ := strings.Cut(page, `id="unsaved"`)
	_, box, _ = strings.Cut(box, ">")
	if box, _, _ = strings.Cut(box, "</textarea>"); strings.TrimSpace(box) != "请急诊救治" {
		t.Errorf("offered %q", box)
	}
}

func TestDraftSurvivesRestartUntilSubmitted(t *testing.T) {
	dir := t.TempDir()
	editor(t, dir, writePath, noteControls).autosave("咳嗽三天")
	files := must(filepath.Glob(filepath.Join(dir, "*", "*")))
	if len(files) != 1 || strings.Contains(string(must(os.ReadFile(files[0]))), "咳嗽") {
		t.Fatalf("want one encrypted file, have %v", files)
	}
	// Meanwhile the record changed in a field that the draft did not touch.
	d := editor(t, dir, writePath, strings.Replace(noteControls, " selected", "", 1))
	form := d.edit()
	if _, home, _ := d.get("/"); form.Get("text") != "咳嗽三天" || form.Get("often") != "qd" || !strings.Contains(home, "恢复草稿") {
		t.Fatalf("not restored or not listed: %v", form)
	}
	d.post(writePath, form)
	d.post(screen.DraftPath, form) // a late autosave
	if got := d.edit().Get("text"); got != "usual" || d.runs.Load() != 1 {
		t.Errorf("after submitting, the form holds %q", got)
	}
}

func TestDraftBelongsToOneUserAndPatient(t *testing.T) {
	d := editor(t, t.TempDir(), writePath, noteControls)
	form := d.autosave("private")
	if _, page, _ := d.get("/edit?person=other"); strings.Contains(page, "private") {
		t.Error("shown for another patient")
	}
	d.host.Handle("POST /other", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		who := web.Session{Actor: care.Actor{ID: "p2", Role: care.Resident}, Idle: time.Hour, Most: time.Hour}
		if err := d.host.Sessions.Begin(w, who); err != nil {
			t.Error(err)
		}
	}))
	d.post("/other", nil)
	if code, _, _ := d.post(screen.DraftPath, form); code != http.StatusForbidden || d.edit().Get("text") != "usual" {
		t.Errorf("another user reaches the draft: %d", code)
	}
}

func TestSubmitAfterTimeOutLeavesADraftThatExpires(t *testing.T) {
	dir := t.TempDir()
	d := editor(t, dir, writePath, noteControls)
	form := d.edit()
	form.Set("text", "late")
	d.advance(20 * time.Minute)
	d.post(writePath, form)
	d.post("/enter", nil)
	if got := d.edit().Get("text"); got != "late" || d.runs.Load() != 0 {
		t.Errorf("the form holds %q after %d runs", got, d.runs.Load())
	}
	d.advance(drafts.Lifetime + time.Minute)
	d.post("/enter", nil)
	d.get("/")
	if files := must(filepath.Glob(filepath.Join(dir, "*", "*"))); len(files) > 0 {
		t.Errorf("expired drafts remain: %v", files)
	}
}

func TestExpiredDraftsAreErasedOnAnUnusedHost(t *testing.T) {
	dir := t.TempDir()
	editor(t, dir, writePath, noteControls).autosave("forgotten")
	files := must(filepath.Glob(filepath.Join(dir, "*", "*")))
	if err := os.Chtimes(files[0], time.Unix(0, 0), time.Unix(0, 0)); err != nil {
		t.Fatal(err)
	}
	open(t, func(c *web.Config) { c.Channel, c.DraftDir = care.Desk, dir })
	if _, err := os.Stat(files[0]); !os.IsNotExist(err) {
		t.Errorf("the draft remains: %v", err)
	}
}

func TestDraftsAreFoundByPatient(t *testing.T) {
	d := editor(t, t.TempDir(), writePath, noteControls+`<input type="hidden" name="person" value="p1">`)
	d.autosave("unfinished")
	found := map[care.ID][]drafts.Draft{}
	d.host.Handle("GET /about", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		found["p1"], found["p2"] = d.host.DraftsAbout(r, "p1"), d.host.DraftsAbout(r, "p2")
	}))
	d.get("/about")
	if len(found["p1"]) != 1 || found["p1"][0].Values.Get("text") != "unfinished" || len(found["p2"]) != 0 {
		t.Errorf("found %v", found)
	}
}

func TestShortFormDraftIsOnlyOffered(t *testing.T) {
	d := editor(t, t.TempDir(), writePath, `<input name="text">`)
	d.autosave("150")
	_, page, _ := d.get("/edit")
	discard := htmlform.Parse([]byte(page)).Find(screen.DiscardDraftPath, nil).Fixed()
	link := "/edit?_draft=" + discard.Get("form")
	if fields(page).Get("text") != "" || !strings.Contains(page, link) {
		t.Error("the draft is filled in, or not offered")
	}
	for _, want := range []string{"150", ""} {
		if _, page, _ = d.get(link); fields(page).Get("text") != want {
			t.Errorf("restored %v, want %q", fields(page), want)
		}
		d.post(screen.DiscardDraftPath, discard)
	}
}

func TestTypingAndRestingKeepTheSession(t *testing.T) {
	d := open(t, func(c *web.Config) {
		c.Frame = func(r *http.Request, _ web.Session, c *screen.Chrome) {
			c.Rest, _ = time.ParseDuration(r.URL.Query().Get("rest"))
		}
	})
	d.post("/enter", nil) // times out after a minute
	for _, step := range []struct {
		after  time.Duration
		path   string
		status int
	}{
		{50 * time.Second, screen.KeepAlivePath, 204}, {50 * time.Second, "/notebook?rest=5m", 200},
		{5 * time.Minute, "/notebook", 200}, {2 * time.Minute, "/notebook", 303},
	} {
		d.advance(step.after)
		if code, _, _ := d.get(step.path); code != step.status {
			t.Errorf("%+v: got %d", step, code)
		}
	}
}

func TestLongestNoteFitsAStaffForm(t *testing.T) {
	d := editor(t, t.TempDir(), writePath, noteControls)
	if code, _, _ := d.post(writePath, d.autosave(strings.Repeat("咳", 18000))); code != http.StatusSeeOther {
		t.Errorf("got %d", code)
	}
}
