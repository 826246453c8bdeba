package privacy_test

import (
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/serviceregistry"
)

// Every page as its view fills it, with something on it, in both languages.
func TestEveryPageRendersInBothLanguages(t *testing.T) {
	w, v01, who := village(t)
	id := v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Erase, Words: "all"}).About.ID
	w.Settle()
	settle(t, w.County(), 10, func(int) string { return "1962-03-04" })
	extract := project(w, privacy.Wish{Sort: "readings", From: "2030-05-01", To: "2030-05-31", Years: 5, Places: "station", Least: 5})
	w.County().Do(guard, "privacy.approve-extract", privacy.Taking{Extract: extract})
	v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.GiveCopy, Words: "referral"})
	v01.Do(doctor, "privacy.make-copy", care.AboutPerson{Person: who.ID})
	services := serviceregistry.Services()
	set := caretest.Templates(t, serviceregistry.Screens(services)...)
	for _, s := range services {
		if s.Name != "privacy" {
			continue
		}
		for _, p := range s.Pages {
			actor, site := who, v01
			switch {
			case strings.Contains(string(p.Channels), "desk"):
				actor = doctor
			case p.View == "privacy.tie-form":
				actor, site = county, w.County()
			case p.Path == "/privacy/tables":
				actor, site = guard, w.County()
			case p.Channels == "portal":
				actor, site = supervisor, w.County()
			}
			in := strings.NewReplacer("{person}", string(who.ID), "{request}", string(id), "{about}", "leave", "{kind}", "resident", "{extract}", string(extract))
			values := map[string]any{}
			for i, part := range strings.Split(p.Path, "/") {
				if strings.HasPrefix(part, "{") {
					values[strings.Trim(part, "{}")] = strings.Split(in.Replace(p.Path), "/")[i]
				}
			}
			raw, err := protocol.Encode(values)
			if err != nil {
				t.Fatal(err)
			}
			body, err := site.Engine.Show(t.Context(), care.Request{Actor: actor, Name: p.View, Input: raw})
			if err != nil {
				t.Errorf("%s: %v", p.Path, err)
				continue
			}
			if p.Template == "" {
				continue
			}
			for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
				var out strings.Builder
				if err := set.Render(&out, p.Template, screen.Page{Chrome: screen.Chrome{Title: p.Title, Channel: screen.Kiosk, Lang: lang}, Body: body}); err != nil {
					t.Errorf("%s: %v", p.Path, err)
					continue
				}
				_, main, _ := strings.Cut(out.String(), `id="main"`)
				main, _, _ = strings.Cut(main, "</main>")
				main = strings.NewReplacer("张示例", "", "张*例", "", `value="请`, "").Replace(main)
				if len(main) < 100 {
					t.Errorf("%s is empty", p.Path)
				}
				if left := regexp.MustCompile(`>[^<]*[\p{Han}]+[^<]*<`).FindAllString(main, -1); lang == screen.English && len(left) > 0 {
					t.Errorf("%s in English says %q", p.Path, left)
				}
			}
		}
	}
}
