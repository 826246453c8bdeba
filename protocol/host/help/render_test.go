package help

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestRenderKeepsOnlyLinksThatTheProductServes(t *testing.T) {
	page, err := render(fstest.MapFS{
		"guides/a.md": {Data: []byte("## 收费\n\n[有](b.md#x)\n[无](../../deploy/a.yml) <script>1</script>\n")},
		"guides/b.md": {},
	}, "guides/a.md")
	if err != nil {
		t.Fatal(err)
	}
	text := string(page.Text)
	for _, want := range []string{`<h3 id="收费">`, `<a href="b.md#x">有</a>`, "无"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in %s", want, text)
		}
	}
	for _, unwanted := range []string{"deploy", "<script"} {
		if strings.Contains(text, unwanted) {
			t.Errorf("%s in %s", unwanted, text)
		}
	}
}
