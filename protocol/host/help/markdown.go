package help

import (
	"fmt"
	"io/fs"
	"iter"
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// document is one parsed page of the manual.
type document struct {
	markdown goldmark.Markdown
	source   []byte
	root     ast.Node
}

func parse(manual fs.FS, name string) (*document, error) {
	source, err := fs.ReadFile(manual, name)
	if err != nil {
		return nil, fmt.Errorf("read the manual: %w", err)
	}
	// Without goldmark's Unsafe option, raw HTML and script addresses are left out.
	markdown := goldmark.New(
		goldmark.WithExtensions(
			// Alignment would be a style attribute, which the pages' content security policy blocks.
			extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignNone)),
			extension.CJK, // a wrapped line of Chinese gains no space
		),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	)
	context := parser.NewContext(parser.WithIDs(anchors{}))
	root := markdown.Parser().Parse(text.NewReader(source), parser.WithContext(context))
	return &document{markdown, source, root}, nil
}

// comments yields each HTML block's first line, with the anchor of the heading above it.
func (d *document) comments() iter.Seq2[string, string] {
	return func(yield func(anchor, comment string) bool) {
		var anchor string
		for node := d.root.FirstChild(); node != nil; node = node.NextSibling() {
			switch node := node.(type) {
			case *ast.Heading:
				anchor = anchorOf(node)
			case *ast.HTMLBlock:
				line := node.Lines().At(0)
				if !yield(anchor, strings.TrimSpace(string(line.Value(d.source)))) {
					return
				}
			}
		}
	}
}

func anchorOf(heading *ast.Heading) string {
	value, _ := heading.AttributeString("id")
	id, _ := value.([]byte)
	return string(id)
}

var notInAnchors = regexp.MustCompile(`[^\pL\pN_ -]`)

// anchors names headings as GitHub does, so one link works in the repository and in the product. Goldmark's own
// scheme drops Chinese characters.
type anchors map[string]int

func (a anchors) Generate(heading []byte, _ ast.NodeKind) []byte {
	id := strings.ReplaceAll(notInAnchors.ReplaceAllString(strings.ToLower(string(heading)), ""), " ", "-")
	earlier := a[id]
	a[id]++
	if earlier > 0 {
		id += "-" + strconv.Itoa(earlier)
	}
	return []byte(id)
}

func (a anchors) Put(id []byte) { a[string(id)]++ }
