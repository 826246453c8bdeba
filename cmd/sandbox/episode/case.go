package episode

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"image"
	"image/jpeg"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/seal"
)

func casePath(id string) string { return "/consult/case/" + id }

// current is the ID of the villager's latest case.
func (e *episode) current() string { return e.cases[len(e.cases)-1] }

// request opens a case, pressing the button twice as people do. It becomes the current case.
func (e *episode) request(who, address, action string, values fields) (id string) {
	u := e.As(who)
	f := u.Form(address, action)
	values["agreed"] = "true"
	u.Send(f, values)
	e.cases = append(e.cases, u.DenyDanger(u.Send(f, values)).ID())
	return e.current()
}

func (e *episode) say(who, text string) {
	e.As(who).Do(casePath(e.current()), "consult.send", fields{"text": text})
}

// sendFile sends a "photo" or "voice" in the current case.
func (e *episode) sendFile(who, field string, data []byte) {
	u := e.As(who)
	u.SubmitFile(u.Form(casePath(e.current()), "consult.send"), nil, field, data).Accepted()
}

// noisePhoto is a square JPEG that no site has yet, and that does not compress.
func noisePhoto(side int) []byte {
	m := image.NewGray(image.Rect(0, 0, side, side))
	_, _ = rand.Read(m.Pix) // does not fail
	var b bytes.Buffer
	scripted.Check(jpeg.Encode(&b, m, nil))
	return b.Bytes()
}

var fileAddress = regexp.MustCompile(`src="(/consult/file/[^"]+)"`)

// receivesFiles waits until somebody can load the current case's files, which must be of these media types.
func (e *episode) receivesFiles(who string, want ...string) {
	u := e.As(who)
	u.Await(casePath(e.current())+"?all=true", func(p scripted.Page) {
		var got []string
		for _, found := range fileAddress.FindAllSubmatch(p.Body, -1) {
			got = append(got, u.Open(string(found[1])).Accepted().Type)
		}
		if !slices.Equal(got, want) {
			scripted.Failf("%s has the files %v, want %v", who, got, want)
		}
	})
}

// presence gives the fields of the real-name check for an action, as the browser's script derives them from a PIN.
func (e *episode) presence(login, action string) fields {
	if e.pins[login] == nil {
		e.pins[login] = scripted.Must(seal.NewPrivateKey(rand.Reader))
		public := hex.EncodeToString(e.pins[login].Public().Marshal())
		e.As(login).Do("/identity/computer", "identity.bind-computer", fields{"public": public})
	}
	at := strconv.FormatInt(time.Now().UnixMilli(), 10)
	statement := strings.Join([]string{"xiangyi/here/1", e.County.Plan.Account(login).Staff, action, at}, "\n")
	signature := scripted.Must(e.pins[login].SignSame([]byte(statement)))
	return fields{"again.at": at, "again.sign": hex.EncodeToString(signature)}
}

// accept has a doctor accept a case once it is in their queue: by certificate if they have one, and else by PIN.
func (e *episode) accept(login, id string) {
	doctor := e.As(login)
	doctor.Await("/consult/workbench", func(p scripted.Page) { p.Link(casePath(id)) })
	if !e.Certified(login) {
		doctor.Do(casePath(id), "consult.accept", e.presence(login, "consult.accept"))
		return
	}
	for _, f := range doctor.Open(casePath(id)).Forms {
		if hasField(f, "again.password") {
			doctor.Submit(f, fields{"again.password": "wrong-2026"}).Refused()
			doctor.Send(f, fields{"again.password": county.SigningPassword})
			return
		}
	}
	scripted.Failf("the case cannot be accepted by certificate")
}

func hasField(f *formclient.Form, name string) bool {
	return slices.ContainsFunc(f.Fields, func(x formclient.Field) bool { return x.Name == name })
}

// firstChoice is the first value that a form offers for a field.
func firstChoice(f *formclient.Form, field string) string {
	choices := f.Choices(field)
	if len(choices) == 0 {
		scripted.Failf("%s offers no %s", f.Action, field)
	}
	return choices[0]
}
