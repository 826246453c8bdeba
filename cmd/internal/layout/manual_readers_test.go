package layout

import (
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func isChinesePage(name string) bool {
	return below(name, "docs/guides", "docs/runbook") || strings.HasSuffix(name, ".zh-CN.md")
}

func TestChinesePagesLinkToNoEnglishPage(t *testing.T) {
	dir := os.DirFS(root(t))
	for _, name := range markdownFiles(t, dir) {
		if !below(name, "docs/guides", "docs/runbook") {
			continue
		}
		for _, link := range links(t, dir, name) {
			target, err := url.Parse(link)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			isPage := !target.IsAbs() && path.Ext(target.Path) == ".md"
			if isPage && !isChinesePage(path.Join(path.Dir(name), target.Path)) {
				t.Errorf("%s links to the English page %s", name, link)
			}
		}
	}
}

// hexWord has the length of a short or a full commit hash.
var hexWord = regexp.MustCompile(`\b(?:[0-9a-f]{7,12}|[0-9a-f]{40})\b`)

// foreignCommits pin a source in another project, which has no release number.
var foreignCommits = []string{"164c3f6", "52b9c75"}

func TestReleasesAreNamedByNumber(t *testing.T) {
	dir := os.DirFS(root(t))
	for _, name := range markdownFiles(t, dir) {
		if slices.Contains([]string{"CHANGELOG.md", "docs/compatibility.md"}, name) {
			continue
		}
		for _, word := range hexWord.FindAllString(prose(t, dir, name), -1) {
			isHash := strings.ContainsAny(word, "abcdef") && strings.ContainsAny(word, "0123456789")
			if isHash && !slices.Contains(foreignCommits, word) {
				t.Errorf("%s has the commit hash %s; docs/compatibility.md gives each release's number", name, word)
			}
		}
	}
}
