package serviceregistry_test

import (
	"encoding/json"
	"io/fs"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/jsontree"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
)

// programWords are the text fields that the program fills from its own dictionary, always or as one of several choices.
var programWords = []string{
	// Codes and catalogue entries.
	"disease-card:diseases[]", "disease-filing:diseases[]", "insurance-answer:covers[].name", "insurance-terms:cover.name",
	"prescription:age", "prescription:lines[].name", "prescription:lines[].test", "previsit:answers[].value", "sale:lines[].name",
	"note-protection:note", "treatment-plan:items[].name", "drug-dose:name", "drug-choice:sheet.lines[].test",
	// The program's own phrases.
	"appointment:reason", "away-answer:told[].lines[].note", "away-visit:told[].lines[].note", "pay-difference:detail",
	"retraction:reason", "task:subject", "home-visit-held:reason", "medicine-draft:why",
}

var (
	// remark finds the free text that the field table does not mask.
	remark     = regexp.MustCompile(`(^|\.)(why|note|remark|answer|supplier)$`)
	translated = regexp.MustCompile(`translated\((.*?)\)`)
	leakedHint = regexp.MustCompile(`>[^<]*\p{Han}\|\|[a-z]+`)
)

// typedMarker replaces the content of a field that people type, and is empty for other fields.
func typedMarker(kind protocol.Kind, path string) string {
	f, _ := care.FieldOf(kind, path)
	name := string(kind) + ":" + path
	if free := f.Shown == "text" || remark.MatchString(path); !free || slices.Contains(programWords, name) {
		return ""
	}
	return "typed(" + name + ")"
}

// markerTemplates have a dictionary that knows every marker.
func markerTemplates(t *testing.T) *screen.Set {
	words := map[string]string{}
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		for _, path := range caretest.PathsOf(k.Record) {
			marker := typedMarker(k.Kind, path)
			words[marker] = strings.Replace(marker, "typed", "translated", 1)
		}
	}
	data, err := json.Marshal(words)
	if err != nil {
		t.Fatal(err)
	}
	folders := []fs.FS{fstest.MapFS{"words/en.json": {Data: data}}}
	for _, s := range serviceregistry.Services() {
		if s.Screens != nil {
			folders = append(folders, s.Screens)
		}
	}
	return caretest.Templates(t, folders...)
}

// TestNoPageTranslatesRecordedText draws the pages of every service's own tests in English, with a marker in each free text.
func TestNoPageTranslatesRecordedText(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	pages := map[protocol.ActionName][]care.Page{}
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			if p.Template != "" {
				pages[p.View] = append(pages[p.View], p)
			}
		}
	}
	b, set, marked := newBench(t), markerTemplates(t), map[protocol.ActionName]bool{}
	for _, s := range readSamples(t) {
		view := s.Request.Name
		if pages[view] == nil {
			continue
		}
		body := b.scene(&s).showWithMarkers()
		to, redirects := body.(interface{ RedirectPath() string })
		redirects = redirects && to.RedirectPath() != ""
		if _, export := body.(care.File); export || redirects || body == nil {
			continue
		}
		for _, p := range pages[view] {
			channel, _, _ := strings.Cut(string(p.Channels), ",")
			chrome := screen.Chrome{Channel: screen.Channel(channel), Lang: screen.English, Now: s.Now}
			var html strings.Builder
			if err := set.RenderPart(&html, p.Template, screen.Page{Chrome: chrome, Body: body}); err != nil {
				if p.Template != "today/queue" { // the host adds its pane
					b.report("%v", err)
				}
			}
			if strings.Contains(html.String(), "typed(") {
				marked[view] = true
			}
			for _, found := range translated.FindAllStringSubmatch(html.String(), -1) {
				b.report("%s is translated by %s, in one of %v", found[1], p.Template, placesOf(body, found[1]))
			}
			if hint := leakedHint.FindString(html.String()); hint != "" {
				b.report("%s shows a dictionary hint: %s", p.Template, hint)
			}
		}
	}
	if t.Logf("%d views show recorded text", len(marked)); len(marked) < 50 {
		t.Error("too few samples have recorded text")
	}
}

// showWithMarkers gives the sample's page, or nil if the view refuses the altered records.
func (w *scene) showWithMarkers() any {
	for i := range w.records {
		h := &w.records[i]
		tree, err := jsontree.Parse(h.Value)
		if err != nil { // destroyed
			continue
		}
		altered := false
		tree = jsontree.Mask(tree, "", func(path, text string) (string, bool) {
			marker := typedMarker(h.Ref.Kind, path)
			replace := marker != "" && text != ""
			altered = altered || replace
			return marker, replace
		})
		if !altered {
			continue
		}
		if h.Value, err = json.Marshal(tree); err != nil {
			w.t.Fatal(err)
		}
	}
	if w.sites[w.site] == nil {
		w.sites[w.site] = w.world.Station(w.site)
	}
	w.treating(w.sample.Request.Actor)
	w.world.At(w.sample.Now)
	w.sites[w.site].Load(w.records)
	body, err := w.sites[w.site].Engine.Show(w.t.Context(), w.sample.Request)
	if err != nil {
		return nil
	}
	return body
}

// placesOf names the members of a page's body that hold a field's marker.
func placesOf(body any, field string) (places []string) {
	var lines strings.Builder
	dump(&lines, reflect.ValueOf(body), "", 0)
	for line := range strings.Lines(lines.String()) {
		if place, found := strings.CutSuffix(line, " typed("+field+")\n"); found && !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	return places
}
