package knowledge

import (
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"sync"
)

//go:embed data
var data embed.FS

// must unwraps the result of reading embedded data, which fails only in a broken build.
func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Errorf("knowledge: embedded data: %w", err))
	}
	return v
}

func dataFile(name string) string { return string(must(data.ReadFile("data/" + name))) }

func cells(line string) []string {
	out := strings.Split(line, "|")
	for i := range out {
		out[i] = strings.TrimSpace(out[i])
	}
	return out
}

func dataRows(name string) (out [][]string) {
	for _, line := range Lines(dataFile(name)) {
		if line[0] != '#' {
			out = append(out, cells(line))
		}
	}
	return out
}

// Starters returns the articles that ship with the program. Callers must not modify them. See data/README.md.
var Starters = sync.OnceValue(func() (out []Article) {
	for _, file := range must(fs.ReadDir(data, "data/articles")) {
		blocks := strings.Split(dataFile("articles/"+file.Name()), "\n# ")
		for _, block := range blocks[1:] {
			out = append(out, must(parseStarter(blocks[0], Lines(block))))
		}
	}
	return out
})

// stepReference stands for a step in a starter's answer, and #0 for its summary.
var stepReference = regexp.MustCompile(`#\d`)

func parseStarter(category string, lines []string) (Article, error) {
	head := append(cells(lines[0]), "", "")
	a := Article{ID: head[0], Title: head[1], Audience: head[2], Category: category}
	fields := map[string]*string{
		"?": &a.Keywords, ">": &a.Summary, "-": &a.Steps, "!": &a.Warnings, "@": &a.Notes, "=": &a.Sources,
		"en": &a.EnglishSummary, "for": &a.Groups, "not": &a.Withheld, "q": &a.Questions,
	}
	for _, line := range lines[1:] {
		mark, text, _ := strings.Cut(line, " ")
		if fields[mark] == nil {
			return a, fmt.Errorf("%s: unknown mark %q", a.ID, mark)
		}
		*fields[mark] += text + "\n"
	}
	texts := Lines(a.Summary + a.Steps)
	a.Questions = stepReference.ReplaceAllStringFunc(a.Questions, func(reference string) string {
		return texts[reference[1]-'0']
	})
	a.EnglishTitle, a.EnglishSummary, _ = strings.Cut(a.EnglishSummary, "|")
	if r := a.Normalize(); r != nil {
		return a, fmt.Errorf("%s, field %s: %w", a.ID, r.Field, r)
	}
	return a, nil
}
