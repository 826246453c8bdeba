package layout

import (
	"io/fs"
	"os"
	"path"
	"testing"
)

func TestEveryPictureIsUsedByAPage(t *testing.T) {
	dir, used := os.DirFS(root(t)), map[string]bool{}
	for _, page := range markdownFiles(t, dir) {
		for _, link := range links(t, dir, page) {
			used[path.Join(path.Dir(page), link)] = true
		}
	}
	pictures, err := fs.Glob(dir, "docs/images/*")
	if err != nil {
		t.Fatal(err)
	}
	if len(pictures) == 0 {
		t.Fatal("docs/images is empty")
	}
	for _, picture := range pictures {
		if !used[picture] {
			t.Errorf("no page shows or links to %s", picture)
		}
	}
}
