package privacy

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"testing/fstest"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestEveryWordHasItsEnglish(t *testing.T) {
	// The last ones are of files and paper, which are in Chinese.
	caretest.SoundScreens(t, screens, os.DirFS("."), "accounts.go", "我的信息-", "个人信息副本", "生成时间", "生成站点", "；")
	texts := slices.Collect(maps.Values(care.FieldSorts))
	for _, name := range names().Kinds {
		texts = append(texts, name+asData)
	}
	for _, name := range names().Fields {
		texts = append(texts, name+asData)
	}
	words := fstest.MapFS{} // a service translates its own names
	files, _ := filepath.Glob("../../*/*/words/en*.json")
	for i, name := range files {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		words[fmt.Sprintf("words/en.%d.json", i)] = &fstest.MapFile{Data: raw}
	}
	caretest.HasEnglish(t, words, texts...)
}

func TestEveryKindAboutAPersonHasAName(t *testing.T) {
	files, _ := filepath.Glob("../../*/*/fields.txt")
	personal := regexp.MustCompile(`(?m)^([a-z]\S+) .*\n(?:  .*\n)*?  person `)
	for _, file := range append(files, "../../../fields.txt") {
		table, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range personal.FindAllSubmatch(table, -1) {
			if names().Kinds[protocol.Kind(m[1])] == "" {
				t.Errorf("%s: residents would see the code %s; add it to names.json", file, m[1])
			}
		}
	}
}
