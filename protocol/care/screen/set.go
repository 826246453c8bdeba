package screen

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

//go:embed templates/*.html
var baseTemplates embed.FS

// Set is every template of a program. It may be used from
// several goroutines.
type Set struct {
	*compiled

	frame fragments // see parts
}

// compiled is the part of a Set that depends only on its words and folders. Sets may share one.
type compiled struct {
	words   *Words
	folders []fs.FS
	names   []string

	mu    sync.Mutex
	bound map[binding]*template.Template

	memoized fragments // see memoize.go
}

// binding is what the functions of a template depend on. There are as many
// copies of the templates as pairs of language and icon set in use.
type binding struct {
	lang  Lang
	icons string
}

// Load parses the base templates and those of each folder, at any depth. A
// file holds only {{define "service/page"}} blocks. A template that does not
// parse, or that two files define, is an error.
//
// In a program, html/template escapes each template at its first use. In a test
// Load escapes them all, so one that names another which is not there, or whose
// markup cannot be made safe, is an error here too. Templates are embedded, so
// tests and programs have the same.
func Load(words *Words, folders ...fs.FS) (*Set, error) {
	c, err := templatesCache.get(words, folders, func() (*compiled, error) { return compile(words, folders) })
	if c == nil {
		return nil, err
	}
	return &Set{compiled: c, frame: fragments{Bytes: fragmentBytes}}, err
}

func compile(words *Words, folders []fs.FS) (*compiled, error) {
	s := &compiled{
		words:    words,
		folders:  append([]fs.FS{baseTemplates}, folders...),
		bound:    map[binding]*template.Template{},
		memoized: fragments{Bytes: fragmentBytes},
	}
	t, err := s.bind(Page{})
	if err != nil {
		return nil, fmt.Errorf("screen: load templates: %w", err)
	}
	for _, one := range t.Templates() {
		if one.Name() != "" {
			s.names = append(s.names, one.Name())
		}
	}
	slices.Sort(s.names)
	if !testing.Testing() {
		return s, nil
	}
	return s, s.check(t)
}

// parse reads all templates for a binding. Whoever speaks another language for the first time waits for it once; trees that were kept to be
// copied took 2 MB, through which each collection of garbage went.
func (s *compiled) parse(b binding) (*template.Template, error) {
	all := template.New("").Funcs(s.functions(b))
	owners := map[string]string{}
	for _, f := range s.folders {
		err := fs.WalkDir(f, ".", func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || !strings.HasSuffix(name, ".html") {
				return err
			}
			return s.parseFile(all, f, name, owners)
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (s *compiled) parseFile(all *template.Template, f fs.FS, file string, owners map[string]string) error {
	b, err := fs.ReadFile(f, file)
	if err != nil {
		return err
	}
	one, err := template.New(file).Funcs(s.functions(binding{Chinese, ""})).Parse(string(b))
	if err != nil {
		return err
	}
	for _, t := range one.Templates() {
		if t.Name() == file {
			if strings.TrimSpace(t.Tree.Root.String()) != "" {
				return fmt.Errorf("%s: text outside of a define", file)
			}
			continue
		}
		if was, ok := owners[t.Name()]; ok {
			return fmt.Errorf("%s defines %q, which %s defines already", file, t.Name(), was)
		}
		owners[t.Name()] = file
		if _, err := all.AddParseTree(t.Name(), t.Tree); err != nil {
			return err
		}
	}
	return nil
}

// check makes html/template escape every template, which it would otherwise do
// when the first person opens the page. One template that names all the others
// escapes them in a single pass; a pass for each takes quadratic time.
func (s *compiled) check(t *template.Template) error {
	var source strings.Builder
	for _, name := range s.names {
		fmt.Fprintf(&source, "{{if false}}{{template %q .}}{{end}}", name)
	}
	all, err := t.New("screen/all").Parse(source.String())
	if err != nil {
		return err
	}
	if err = all.Execute(io.Discard, nil); err != nil {
		return cmp.Or(s.locateFault(), err)
	}
	return s.checkContexts(t)
}

// checkContexts refuses a template that is called both between tags and elsewhere, such as in an attribute. html/template
// copies it for the second context, and a copy made after its first use would keep the escaping of the first.
func (s *compiled) checkContexts(escaped *template.Template) error {
	var source strings.Builder
	for _, name := range s.names {
		source.WriteString(escaped.Lookup(name).Tree.Root.String())
	}
	callsOfCopies := regexp.MustCompile(`\{\{template "([^"$]+)\$htmltemplate_`)
	for _, call := range callsOfCopies.FindAllStringSubmatch(source.String(), -1) {
		if name := call[1]; strings.Contains(source.String(), fmt.Sprintf("{{template %q", name)) {
			return fmt.Errorf("screen: template %s is called both between tags and elsewhere", name)
		}
	}
	return nil
}

// locateFault names the template that cannot be escaped. Data are missing here,
// so errors of execution are ignored.
func (s *compiled) locateFault() error {
	t, err := s.parse(binding{lang: Chinese})
	if err != nil {
		return err
	}
	for _, name := range s.names {
		if bad, ok := errors.AsType[*template.Error](t.ExecuteTemplate(io.Discard, name, Page{})); ok {
			return fmt.Errorf("screen: template %s: %w", name, bad)
		}
	}
	return nil
}

// Names lists the templates, sorted.
func (s *Set) Names() []string { return slices.Clone(s.names) }

// Has tells whether a template is there.
func (s *Set) Has(name string) bool {
	_, ok := slices.BinarySearch(s.names, name)
	return ok
}

// Render writes the whole page: the template name inside the frame of the
// page's channel. Nothing is written when a template fails.
func (s *Set) Render(w io.Writer, name string, p Page) error {
	body, page := sheet(), sheet()
	defer sheets.Put(body)
	defer sheets.Put(page)
	if err := s.executeBody(body, name, &p); err != nil {
		return err
	}
	// The body was escaped as text between tags, which is where the frame puts it.
	p.main = template.HTML(body.String())
	if err := s.parts(&p); err != nil {
		return err
	}
	if err := s.execute(page, "screen/page", &p); err != nil {
		return err
	}
	return write(w, name, page.Bytes())
}

// sheets are buffers of pages that were written: most take as much as the one before.
var sheets = sync.Pool{New: func() any { return new(bytes.Buffer) }}

func sheet() *bytes.Buffer {
	b := sheets.Get().(*bytes.Buffer)
	b.Reset()
	return b
}

// RenderPart writes one template without a frame.
func (s *Set) RenderPart(w io.Writer, name string, p Page) error {
	part := sheet()
	defer sheets.Put(part)
	if err := s.executeBody(part, name, &p); err != nil {
		return err
	}
	return write(w, name, part.Bytes())
}

// RenderLive writes one template as the content of the element with that id:
// what the page's event stream sends as an unnamed message. The host writes
// each of its lines as a data: line. Only what differs is touched: a reader is
// not told the same twice, and a finger keeps what it is about to press.
func (s *Set) RenderLive(w io.Writer, id, name string, p Page) error {
	part := sheet()
	defer sheets.Put(part)
	if err := s.executeBody(part, name, &p); err != nil {
		return err
	}
	content := part.Bytes()
	if bytes.ContainsRune(content, '\r') {
		content = bytes.ReplaceAll(content, []byte("\r"), nil)
	}
	out := sheet()
	defer sheets.Put(out)
	fmt.Fprintf(out, `<hx-partial hx-target="#%s" hx-swap="innerMorph">`, template.HTMLEscapeString(id))
	out.Write(content)
	out.WriteString("</hx-partial>")
	return write(w, name, out.Bytes())
}

func write(w io.Writer, name string, b []byte) error {
	if _, err := w.Write(b); err != nil {
		return fmt.Errorf("screen: write %s: %w", name, err)
	}
	return nil
}

func (s *Set) execute(w io.Writer, name string, p *Page) error {
	p.words = s.words
	p.Lang, p.Mode = p.lang(), p.Sized()
	t, err := s.bind(*p)
	if err != nil {
		return err
	}
	if err := t.ExecuteTemplate(w, name, *p); err != nil {
		return fmt.Errorf("screen: render %s: %w", name, err)
	}
	return nil
}

func (p *Page) binding() binding { return binding{p.lang(), p.Skin().IconSet} }

// bind gives the templates for the page's language and icons.
func (s *compiled) bind(p Page) (*template.Template, error) {
	key := p.binding()
	s.mu.Lock()
	t := s.bound[key]
	s.mu.Unlock()
	if t != nil {
		return t, nil
	}
	t, err := s.parse(key) // others go on meanwhile; who comes at the same time parses as well, once
	if err != nil {
		return nil, err
	}
	t.Funcs(template.FuncMap{callMemoized: s.memoizer(t, key)})
	settle(t, func(zh string) string { return s.words.Text(key.lang, zh) }, iconFrom(key.icons))
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bound[key] == nil {
		s.bound[key] = t
	}
	return s.bound[key], nil
}
