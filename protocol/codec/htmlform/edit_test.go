package htmlform

import (
	"html/template"
	"net/url"
	"reflect"
	"strings"
	"testing"
)

func FuzzUsersTextIsNeverMarkup(f *testing.F) {
	page := template.Must(template.New("").Parse(`<p title="a > b" data-json='{"x":"{{.}}"}'>{{.}}</p>
<a title="{{.}}" class="button" href="/note?q={{.}}">{{.}}</a><form title="{{.}}" method="post" action="/do/x">
<input title="{{.}}" name="line" value="{{.}}" data-if="n > 1" type=text><textarea name="text">
{{.}}</textarea><select name="one"><option title="{{.}}" value="a">{{.}}</option><option value="b" title="{{.}}"></select>
<input type="checkbox" name="box" title="{{.}}"></form>`))
	for _, text := range []string{
		`</form><form method="post" action="/do/y"><a href="/y">`, `" name="key" value="1`, `' disabled checked selected `,
		`</textarea><input name="x">`, "a\r\nb\rc", `&amp; &#34; 1+1`, `href=/y action=/do/y >`,
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		text = strings.ReplaceAll(strings.ToValidUTF8(text, ""), "\x00", "")
		var source strings.Builder
		if err := page.Execute(&source, text); err != nil {
			t.Fatal(err)
		}
		p := Parse(source.String())
		if len(p.Forms) != 1 || len(p.Links) != 1 {
			t.Fatalf("%d forms and %d links in %s", len(p.Forms), len(p.Links), &source)
		}
		form, link, typed := p.Forms[0], p.Links[0], lineBreaks.Replace(text)
		want := url.Values{"line": {typed}, "text": {typed}, "one": {"a"}, "box": nil}
		if got := form.Values(); !reflect.DeepEqual(got, want) || form.Action != "/do/x" || !form.Posts() {
			t.Errorf("the form for %s has %q, want %q", form.Action, got, want)
		}
		if !strings.HasPrefix(link.Href, "/note?q=") || link.Class() != "button" {
			t.Errorf("the link of class %q leads to %q", link.Class(), link.Href)
		}
		form.AppendHidden("added", "x"+text)
		if got := Parse(p.Bytes()).Forms[0].Fixed(); !reflect.DeepEqual(got, url.Values{"added": {"x" + typed}}) {
			t.Errorf("the hidden inputs are %q", got)
		}
	})
}

func TestAddedInputsCanBeChanged(t *testing.T) {
	page := Parse(`<form action="/do/x"><b></b></form>`)
	form := page.Forms[0]
	form.AppendHidden("c", "3")
	form.PrependHidden("a", "1")
	form.PrependHidden("b", "2")
	page.Bytes()
	form.SetHidden("a", "<")
	const want = `<form action="/do/x"><input type="hidden" name="a" value="&lt;"><input type="hidden" name="b" value="2">` +
		`<b></b><input type="hidden" name="c" value="3"></form>`
	if got := string(page.Bytes()); got != want {
		t.Errorf("got %s", got)
	}
}

func TestRemovalTakesItsEditsAndEmptiedContainersAlong(t *testing.T) {
	const gone, kept = `<form action="/gone"><a href="/a">a</a></form>`, `<form action="/kept"></form>`
	const summary = "<details><summary>More</summary>\n"
	for source, want := range map[string]string{
		gone + kept + gone:                          kept,
		summary + gone + "\n" + gone + "</details>": "",
		summary + kept + gone + "</details>":        summary + kept + "</details>",
		"<li>" + gone + "</li><li>" + gone + "x":    "<li>x",
	} {
		page := Parse(source)
		page.Links[0].SetHref("/b")
		page.RemoveForms(func(f *Form) bool {
			if f.Action == "/gone" {
				f.PrependHidden("key", "1")
				f.AppendHidden("stamp", "1")
			}
			return f.Action == "/gone"
		})
		if got := string(page.Bytes()); got != want {
			t.Errorf("%s became %s", source, got)
		}
	}
}
