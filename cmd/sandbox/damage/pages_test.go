package damage

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"maps"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
)

const (
	login         = "doctor1"
	firstPassword = "First-pass-2468"
	password      = "Quiet-River-9753"
)

var (
	names     = []string{"岑示甲", "郗示乙", "邝示丙", "禤示丁"}
	allergies = []string{"青霉素", "磺胺", "阿司匹林", "链霉素"}
)

func (c *county) browser(address string) *formclient.Browser {
	b, err := formclient.NewBrowser(address)
	c.must(err)
	c.Cleanup(b.Close)
	return b
}

func (c *county) signIn(address string) (*formclient.Browser, error) {
	b := c.browser(address)
	_, err := b.SignIn(c.Context(), login, password)
	return b, err
}

// populate registers residents with an allergy each, and a photo, and notes what their pages show.
func (c *county) populate() {
	for _, n := range c.Nodes {
		c.settled(n.Door, follows)
	}
	c.settled(c.ops, synced)
	desk := c.browser(c.desk)
	c.eventually("first sign-in", func() error { return desk.EnterStaff(c.Context(), login, firstPassword, password) })
	c.markers = slices.Concat(names, allergies)
	var paths []string
	for i, name := range names {
		p, err := desk.Press(c.Context(), "/identity/register", "/do/identity.register",
			map[string]string{"name": name, "type": "", "number": "", "sex": "2", "birth": fmt.Sprintf("195%d-04-09", i)})
		c.must(err)
		c.people = append(c.people, path.Base(p.URL.Path))
		c.consent(desk, c.people[i])
		paths = append(paths, p.URL.Path, c.writeNote(desk, i, "皮肤痒"), "/record/new/"+c.people[i])
	}
	c.addPhoto(desk)
	for _, at := range paths {
		p, err := desk.Open(c.Context(), at)
		c.must(err)
		c.must(p.OK())
		if c.pages[at] = c.shown(p); len(c.pages[at]) == 0 {
			c.Fatalf("%s shows nothing to compare: %s", at, p.Short())
		}
	}
	c.settled(c.ops, synced)
	for _, n := range c.Nodes {
		c.allRight(n.Portal)
		c.backsUp(n.Door)
	}
}

func (c *county) consent(desk *formclient.Browser, person string) {
	p, err := desk.Open(c.Context(), "/identity/person/"+person)
	c.must(err)
	for _, consent := range p.LinksTo("/identity/person/" + person + "/consent/") {
		page, err := desk.Open(c.Context(), consent.Href)
		c.must(err)
		if form, err := page.Form("/do/identity.consent"); err == nil { // some are given at the kiosk only
			_, err = desk.Submit(c.Context(), form, nil)
			c.must(err)
		}
	}
}

func (c *county) writeNote(desk *formclient.Browser, person int, complaint string) (path string) {
	p, err := desk.Press(c.Context(), "/record/new/"+c.people[person], "/do/record.write", map[string]string{
		"complaint": complaint, "illness": "两天", "allergies": allergies[person], "allergyStatus": "present",
		"findings": "风团", "diagnosis": "荨麻疹", "plan": "观察",
	})
	c.must(err)
	return p.URL.Path
}

func (c *county) addPhoto(desk *formclient.Browser) {
	noise := image.NewGray(image.Rect(0, 0, 320, 240))
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix) // does not fail
	var photo bytes.Buffer
	c.must(jpeg.Encode(&photo, noise, nil))
	p, err := desk.Open(c.Context(), "/media/person/"+c.people[0])
	c.must(err)
	form, err := p.Form("/do/media.add")
	c.must(err)
	p, err = desk.SubmitFile(c.Context(), form, map[string]string{"sort": "wound", "words": "左小腿"}, "photo", photo.Bytes())
	c.must(err)
	c.must(p.OK())
	c.photo = "/media/picture/" + path.Base(p.URL.Path)
	_, _, c.picture, err = desk.Bytes(c.Context(), c.photo)
	c.must(err)
}

func (c *county) shown(p *formclient.Page) []string {
	return slices.DeleteFunc(slices.Clone(c.markers), func(m string) bool { return !bytes.Contains(p.Body, []byte(m)) })
}

// browse opens every page, fails the test if one is wrong, and returns why the others could not be shown.
func (c *county) browse(address string) (unknown error) {
	c.Helper()
	b, err := c.signIn(address)
	if err != nil {
		b.Close()
		return err
	}
	defer b.Close()
	for _, at := range slices.Sorted(maps.Keys(c.pages)) {
		p, err := b.Open(c.Context(), at)
		switch {
		case err != nil:
			unknown = errors.Join(unknown, err)
		case p.Status == http.StatusServiceUnavailable || strings.HasPrefix(p.URL.Path, "/identity/signin"):
			unknown = errors.Join(unknown, fmt.Errorf("%s: %s", at, p.Short()))
		case p.OK() != nil || !slices.Equal(c.shown(p), c.pages[at]):
			c.Fatalf("%s answers %d and shows %v instead of %v: %s", at, p.Status, c.shown(p), c.pages[at], p.Short())
		}
	}
	_, kind, picture, err := b.Bytes(c.Context(), c.photo)
	if err != nil || kind != "image/jpeg" {
		return errors.Join(unknown, errors.New("the photo is not shown"), err)
	}
	if !bytes.Equal(picture, c.picture) {
		c.Fatal("the photo has other bytes")
	}
	return unknown
}

func (c *county) allRight(address string) {
	c.Helper()
	c.eventually("pages of "+address, func() error { return c.browse(address) })
}

// backsUp has a node make a full backup, which it proves before it answers.
func (c *county) backsUp(ops string) {
	c.Helper()
	c.eventually("backup of "+ops, func() error {
		if out, err := c.xyctl("backup", "now", "--node", ops, "--whole"); err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	})
}
