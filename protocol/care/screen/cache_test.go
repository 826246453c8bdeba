package screen

import (
	"io/fs"
	"testing"
	"testing/fstest"
)

func loadSet(t *testing.T, folders ...fs.FS) *Set {
	t.Helper()
	words, err := LoadWords(folders...)
	if err != nil {
		t.Fatal(err)
	}
	set, err := Load(words, folders...)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func TestSetsShareEmbeddedTemplates(t *testing.T) {
	phone, desk := loadSet(t), loadSet(t)
	if phone.compiled != desk.compiled {
		t.Error("the same folders were compiled twice")
	}
}

func TestMutableFolderIsReadAgain(t *testing.T) {
	folder := fstest.MapFS{}
	loadSet(t, folder)
	folder["new.html"] = &fstest.MapFile{Data: []byte(`{{define "a/new"}}new{{end}}`)}
	if !loadSet(t, folder).Has("a/new") {
		t.Error("the added template is missing")
	}
}
