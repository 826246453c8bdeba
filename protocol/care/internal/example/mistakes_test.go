package example

import (
	"io/fs"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"xiangyi/protocol/care/caretest"
)

// overlay is a file system in which some files are replaced.
type overlay struct {
	base     fs.FS
	replaced fstest.MapFS
}

func (o overlay) Open(name string) (fs.File, error) {
	if o.replaced[name] != nil {
		return o.replaced.Open(name)
	}
	return o.base.Open(name)
}

// This tests caretest.Conform, not the example: leave it out of a copy.
func TestConformFindsEachMistake(t *testing.T) {
	root, dir := caretest.Repository(t)
	for _, tt := range []struct{ name, file, right, wrong, want string }{
		{"field without a row", "fields.txt", "  doctor  ", "# doctor  ", "fields are [person vaccine doctor at observed]"},
		{"unknown category", "fields.txt", "4 health", "4 vaccine", "[health payment person public resource treatment]"},
		{"unknown masking", "fields.txt", " text", " blurred", "[address bank card"},
		{"kind without a name", "names.json", `"immunization"`, `"shot"`, "would see the code immunization"},
		{"name without English", "words/en.data.json", "疫苗||data", "疫苗", `add the key "疫苗||data"`},
		{"translation clash", "words/en.json", `"医生": "`, `"医生": "Village `, `such as "医生||example"`},
		{"notice without a template", "immunization.go", "您有一条新的通知", "您打了疫苗", "has no SMS template"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			name := path.Join(dir, tt.file)
			text, err := fs.ReadFile(root, name)
			if err != nil {
				t.Fatal(err)
			}
			edited := fstest.MapFS{name: {Data: []byte(strings.Replace(string(text), tt.right, tt.wrong, 1))}}
			found := caretest.Nonconformities(overlay{root, edited}, dir, Service())
			if len(found) != 1 || !strings.Contains(found[0].Error(), tt.want) {
				t.Errorf("found %q, want one error with %q", found, tt.want)
			}
		})
	}
}
