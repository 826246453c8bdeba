package episode

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/outsider"
)

// fields are the values typed into a form.
type fields = map[string]string

func casePath(id string) string { return "/consult/case/" + id }

// inOrder runs steps until one fails.
func inOrder(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// once checks that a page has each text exactly once.
func once(p *outsider.Page, texts ...string) error {
	for _, text := range texts {
		if n := strings.Count(p.Text, text); n != 1 {
			return fmt.Errorf("%s says %q %d times", p.URL.Path, text, n)
		}
	}
	return nil
}

// page waits until a page says all the words to a member of staff, the kiosk or the phone.
func (e *episode) page(ctx context.Context, who, address string, words ...string) (*outsider.Page, error) {
	b, err := e.browser(ctx, who)
	if err != nil {
		return nil, err
	}
	return b.AwaitText(ctx, address, words...)
}

func (e *episode) sees(ctx context.Context, who, address string, words ...string) error {
	_, err := e.page(ctx, who, address, words...)
	return err
}

// form waits until a page offers an action.
func (e *episode) form(ctx context.Context, who, address, action string) (b *outsider.Browser, f *outsider.Form, err error) {
	if b, err = e.browser(ctx, who); err != nil {
		return nil, nil, err
	}
	f, err = b.AwaitForm(ctx, address, "/do/"+action)
	return b, f, err
}

// accepted turns the answer to a refused form into an error.
func accepted(p *outsider.Page, err error) error {
	if err != nil {
		return err
	}
	return p.OK()
}

// do submits the form of an action.
func (e *episode) do(ctx context.Context, who, address, action string, values fields) error {
	b, f, err := e.form(ctx, who, address, action)
	if err != nil {
		return err
	}
	return accepted(b.Submit(ctx, f, values))
}

// request opens a case, pressing the button twice as people do. It becomes the current case.
func (e *episode) request(ctx context.Context, who, address, action string, values fields) error {
	b, f, err := e.form(ctx, who, address, action)
	if err != nil {
		return err
	}
	values["agreed"] = "true"
	if err := accepted(b.Submit(ctx, f, values)); err != nil {
		return err
	}
	p, err := b.Submit(ctx, f, values)
	if err := accepted(p, err); err != nil {
		return err
	}
	if p, err = b.DenyDanger(ctx, p); err != nil {
		return err
	}
	e.cases = append(e.cases, path.Base(p.URL.Path))
	return nil
}

// current is the ID of the villager's latest case.
func (e *episode) current() string { return e.cases[len(e.cases)-1] }

func (e *episode) say(ctx context.Context, who, text string) error {
	return e.do(ctx, who, casePath(e.current()), "consult.send", fields{"text": text})
}

// sendFile sends a "photo" or "voice" in the current case.
func (e *episode) sendFile(ctx context.Context, who, field string, data []byte) error {
	b, f, err := e.form(ctx, who, casePath(e.current()), "consult.send")
	if err != nil {
		return err
	}
	return accepted(b.SubmitFile(ctx, f, nil, field, data))
}

var fileAddress = regexp.MustCompile(`src="(/consult/file/[^"]+)"`)

// receivesFiles waits until somebody can load the current case's files, which must be of these media types.
func (e *episode) receivesFiles(ctx context.Context, who string, want ...string) error {
	b, err := e.browser(ctx, who)
	if err != nil {
		return err
	}
	_, err = b.Await(ctx, casePath(e.current())+"?all=true", func(p *outsider.Page) error {
		var got []string
		for _, found := range fileAddress.FindAllSubmatch(p.Body, -1) {
			file, err := b.Open(ctx, string(found[1]))
			if err := accepted(file, err); err != nil {
				return err
			}
			got = append(got, file.Type)
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("%s has the files %v, want %v", who, got, want)
		}
		return nil
	})
	return err
}
