package help

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"xiangyi/docs"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/menu"
	"xiangyi/protocol/host/menu/menutest"
)

func readIndex(t *testing.T, manual fs.FS) *Index {
	t.Helper()
	index, err := ReadIndex(manual)
	if err != nil {
		t.Fatal(err)
	}
	return index
}

func TestFindPrefersOwnAndSharedGuides(t *testing.T) {
	index := readIndex(t, fstest.MapFS{
		"guides/a.md": {Data: []byte("# A\n<!-- roles: doctor -->\n## 甲、一\n<!-- pages: / /x /tie -->\n" +
			"<!-- pages: /far => runbook/r.md#远 -->\n")},
		"guides/b.md":     {Data: []byte("# Finance\n<!-- roles: finance -->\n## b\n<!-- pages: /x/other /only -->\n")},
		"guides/topic.md": {Data: []byte("# Topic\n## t\n<!-- pages: /x/*/edit /tie -->\n")},
	})
	for page, want := range map[string]Section{
		"/":         {"guides/a.md", "甲一"},
		"/x/other":  {"guides/a.md", "甲一"},
		"/tie":      {"guides/a.md", "甲一"},
		"/x/7/edit": {"guides/topic.md", "t"},
		"/only":     {"guides/b.md", "b"},
		"/far/1":    {"runbook/r.md", "远"},
		"/xy":       {File: "guides/a.md"},
		"":          {File: "guides/a.md"},
	} {
		if got := index.Find(care.Doctor, page); got != want {
			t.Errorf("%q leads to %v, want %v", page, got, want)
		}
	}
}

// staffPages lists the paths of the pages that a post may open.
func staffPages(services []care.Service, post menu.Post) (paths []string) {
	allowed := map[string]bool{}
	for _, s := range services {
		for _, v := range s.Views {
			allowed[string(v.Name)] = slices.Contains(v.Roles, post.Role)
		}
	}
	for _, s := range services {
		for _, p := range s.Pages {
			if p.Template != "" && p.Channels.Has(post.Channel) && allowed[string(p.View)] {
				paths = append(paths, p.Path)
			}
		}
	}
	return paths
}

func TestEveryStaffPageHasASection(t *testing.T) {
	index, services := readIndex(t, docs.Chinese), serviceregistry.Services()
	for _, post := range menutest.Posts() {
		if index.Guide(post.Role) == commonGuide {
			t.Errorf("no guide declares the role %s", post.Role)
		}
		for _, page := range staffPages(services, post) {
			if _, ok := index.match(post.Role, page); !ok {
				t.Errorf("no guide has %s in a pages comment", page)
			}
		}
	}
}

func TestEveryDailyEntryHasItsOwnSection(t *testing.T) {
	index, services := readIndex(t, docs.Chinese), serviceregistry.Services()
	for _, post := range menutest.Posts() {
		for _, item := range menu.For(services, post.Role, post.Channel).Daily {
			e, _ := index.match(post.Role, item.Path)
			writtenForRole := e.guide == index.Guide(post.Role) || index.isShared(e.guide)
			if e.page != item.Path || !writtenForRole {
				t.Errorf("%v: %s has only the section for %q in %s", post, item.Path, e.page, e.guide)
			}
		}
	}
}

func TestEachGuideNamesTheDailyEntriesOfItsRole(t *testing.T) {
	index, services := readIndex(t, docs.Chinese), serviceregistry.Services()
	codeBlock := regexp.MustCompile("(?ms)^ *```.*?^ *```")
	for _, post := range menutest.Posts() {
		guide := index.Guide(post.Role)
		page, err := fs.ReadFile(docs.Chinese, guide)
		if err != nil {
			t.Fatal(err)
		}
		text := codeBlock.ReplaceAllString(string(page), "")
		for _, item := range menu.For(services, post.Role, post.Channel).Daily {
			label, _, _ := strings.Cut(item.Label, "||") // the rest is a context for translation
			if !strings.Contains(text, "「"+label+"」") {
				t.Errorf("docs/%s does not name 「%s」, a daily entry of %v", guide, label, post)
			}
		}
	}
}

func TestEveryDirectiveNamesAPageAndASection(t *testing.T) {
	var pages []string
	for _, s := range serviceregistry.Services() {
		for _, p := range s.Pages {
			pages = append(pages, p.Path)
		}
	}
	for _, e := range readIndex(t, docs.Chinese).entries {
		if !slices.ContainsFunc(pages, func(page string) bool { return covers(e.page, page) }) {
			t.Errorf("%s names %s, which is no page", e.guide, e.page)
		}
		page, err := render(docs.Chinese, e.section.File)
		if err != nil {
			t.Fatal(err)
		}
		if e.section.Anchor != "" && !strings.Contains(string(page.Text), ` id="`+e.section.Anchor+`"`) {
			t.Errorf("%s leads to %v, which does not exist", e.guide, e.section)
		}
	}
}

var picture = regexp.MustCompile(`<img src="\.\./([^"]+)"`)

// Every station carries the embedded files and downloads them with each update.
func TestOnlyPicturesInUseAreEmbedded(t *testing.T) {
	var pages, embedded, shown []string
	err := fs.WalkDir(docs.Chinese, ".", func(name string, _ fs.DirEntry, err error) error {
		switch path.Ext(name) {
		case ".md":
			pages = append(pages, name)
		case ".png":
			embedded = append(embedded, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range pages {
		page, err := render(docs.Chinese, name)
		if err != nil {
			t.Fatalf("%v; docs/docs.go lists the embedded pictures", err)
		}
		for _, match := range picture.FindAllStringSubmatch(string(page.Text), -1) {
			shown = append(shown, match[1])
		}
	}
	for _, name := range embedded {
		if !slices.Contains(shown, name) {
			t.Errorf("docs/docs.go embeds %s, which no page shows", name)
		}
	}
}
