package help

import (
	"bytes"
	"fmt"
	"html/template"
	"image/png"
	"io/fs"
	"net/url"
	"path"
	"strconv"

	"github.com/yuin/goldmark/ast"
)

// page is the body of the template "web/help".
type page struct {
	Contents []heading
	Text     template.HTML
}

type heading struct{ Title, Anchor string }

func render(manual fs.FS, name string) (*page, error) {
	doc, err := parse(manual, name)
	if err != nil {
		return nil, err
	}
	var (
		p    page
		dead []*ast.Link
	)
	err = ast.Walk(doc.root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Heading:
			if node.Level == 2 {
				p.Contents = append(p.Contents, heading{string(node.Lines().Value(doc.source)), anchorOf(node)})
			}
			node.Level = min(node.Level+1, 6) // the frame has the h1
		case *ast.Image:
			return ast.WalkContinue, sizeImage(manual, name, node)
		case *ast.Link:
			if !isServed(manual, name, string(node.Destination)) {
				dead = append(dead, node)
			}
		}
		return ast.WalkContinue, nil
	})
	if err != nil {
		return nil, fmt.Errorf("render %s: %w", name, err)
	}
	for _, link := range dead {
		unlink(link)
	}
	var out bytes.Buffer
	if err := doc.markdown.Renderer().Render(&out, doc.source, doc.root); err != nil {
		return nil, fmt.Errorf("render %s: %w", name, err)
	}
	p.Text = template.HTML(out.String()) // goldmark has escaped the text and left out raw HTML
	return &p, nil
}

// sizeImage reserves a picture's room, so that a section stays in view while the pictures above it load.
func sizeImage(manual fs.FS, from string, image *ast.Image) error {
	file, err := manual.Open(path.Join(path.Dir(from), string(image.Destination)))
	if err != nil {
		return err
	}
	defer file.Close()
	size, err := png.DecodeConfig(file)
	if err != nil {
		return fmt.Errorf("%s: %w", image.Destination, err)
	}
	image.SetAttributeString("width", strconv.Itoa(size.Width))
	image.SetAttributeString("height", strconv.Itoa(size.Height))
	image.SetAttributeString("loading", "lazy")
	return nil
}

// isServed reports whether a link leads anywhere from the product. One to a file of the repository may not.
func isServed(manual fs.FS, from, destination string) bool {
	target, err := url.Parse(destination)
	if err != nil {
		return false
	}
	return target.IsAbs() || target.Path == "" || isFile(manual, path.Join(path.Dir(from), target.Path))
}

// unlink replaces a link with its text.
func unlink(link *ast.Link) {
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(parent, link, link.FirstChild())
	}
	parent.RemoveChild(parent, link)
}
