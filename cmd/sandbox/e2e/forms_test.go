package e2e

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
)

const formSeed = 1

// everyForm fills each form that any role can reach with seeded values, has it rejected, and expects the same values
// back. It starts from the same addresses as everyPage.
func everyForm(t *testing.T, w *world) {
	check := formCheck{random: rand.New(rand.NewPCG(formSeed, 0)), tried: map[string]bool{}, actions: map[string]bool{}}
	w.layForGuest(t, granny)
	eventually(t, "the kiosk lets her in", func() bool {
		p, err := w.atKiosk.Open(t.Context(), "/arrived?back="+url.QueryEscape("/identity/me"))
		return err == nil && p.URL.Path == "/identity/me"
	})
	check.crawl(t, w, w.atKiosk, care.Kiosk)
	for _, login := range []string{
		"doctor1", "scheduler", "county1", "operator", "security", "auditor", "supervisor", "pharmacist1",
	} {
		w.enter(t, login)
		channel, address := care.Portal, w.county.Plan.Nodes[0].Portal
		if login == "doctor1" {
			channel, address = care.Desk, w.a.Desk
		}
		b := guest(t, address) // the first session may have timed out by now
		if _, err := b.SignIn(t.Context(), login, w.county.Password(login)); err != nil {
			t.Fatal(err)
		}
		check.crawl(t, w, b, channel)
	}
	t.Logf("%d forms of %d actions: %s", len(check.tried), len(check.actions), slices.Sorted(maps.Keys(check.actions)))
	for _, action := range []string{"record.correct", "identity.register", "appointment.open", "medicine.enter"} {
		if !check.actions[action] {
			t.Errorf("the crawl did not reach %s", action)
		}
	}
}

type formCheck struct {
	random         *rand.Rand
	tried, actions map[string]bool
}

func (c *formCheck) crawl(t *testing.T, w *world, b *formclient.Browser, channel care.Channel) {
	pages := newWalk(w, nil, channel)
	queue := append([]string{"/", "/identity/find?q=" + w.lastFour(granny)}, w.landed[channel]...)
	known, visits := map[string]bool{}, map[string]int{}
	for ; len(queue) > 0; queue = queue[1:] {
		address, pattern := queue[0], pages.pattern(queue[0])
		_, query, _ := strings.Cut(address, "?")
		variant, _, _ := strings.Cut(query, "=")
		if !strings.HasPrefix(address, "/") || known[address] || pattern == "" || visits[pattern+variant] >= mostFollowed {
			continue
		}
		known[address] = true
		visits[pattern+variant]++
		p, err := b.Open(t.Context(), address)
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range p.Links {
			if strings.HasPrefix(l.Href, "?") {
				l.Href = p.URL.Path + l.Href
			}
			queue = append(queue, l.Href)
		}
		for _, f := range slices.Backward(p.Forms) { // of similar forms, the last is the hardest to find again
			action, posts := strings.CutPrefix(f.Action, "/do/")
			names := slices.Sorted(maps.Keys(entered(f)))
			if key := fmt.Sprint(channel, pattern, action, names); posts && len(names) > 0 && !c.tried[key] {
				c.tried[key], c.actions[action] = true, true
				datesAreNormalised(t, p, f)
				for round := range 4 {
					c.reject(t, b, f, round == 0)
				}
			}
		}
	}
}

// editable leaves out secrets and files, which never come back.
func editable(f *formclient.Form, x formclient.Field) bool {
	oneTime := x.Name == "again.code" || x.Name == "code" && (strings.Contains(f.Action, "factor") || f.Action == "/do/payment.code")
	return !oneTime && !slices.Contains([]string{"hidden", "submit", "password", "file"}, x.Type)
}

func entered(f *formclient.Form) url.Values {
	out := url.Values{}
	for _, x := range f.Fields {
		switch {
		case !editable(f, x):
		case x.Sent:
			out.Add(x.Name, x.Value)
		case !out.Has(x.Name):
			out[x.Name] = nil
		}
	}
	return out
}

func (c *formCheck) reject(t *testing.T, b *formclient.Browser, original *formclient.Form, cleared bool) {
	pick := func(from ...string) string { return from[c.random.IntN(len(from))] }
	f, radios := *original, map[string]string{}
	f.Fields = slices.Clone(f.Fields)
	for _, x := range f.Fields {
		if x.Type == "radio" {
			radios[x.Name] = pick(f.Choices(x.Name)...)
		}
	}
	for i := range f.Fields {
		switch x := &f.Fields[i]; {
		case !editable(&f, *x):
		case x.Type == "radio":
			x.Sent = radios[x.Name] == x.Value
		case x.Type == "checkbox":
			x.Sent = !cleared && c.random.IntN(2) == 0
		case x.Type == "select" && len(x.Options) > 0:
			x.Value = pick(x.Options...)
		case cleared:
			x.Value = ""
		default:
			x.Value = pick("", "7", " ３６。５ ", "1958年3月2日", `"></textarea><b>&amp;`, "青霉素，磺胺", "c1", x.Value)
		}
	}
	// A byte that is not UTF-8 has any form rejected before its action runs.
	f.Fields = append(f.Fields, formclient.Field{Name: "damaged", Value: "\xff", Type: "hidden", Sent: true})
	p, err := b.Submit(t.Context(), &f, nil)
	if err != nil {
		t.Fatal(err)
	}
	var got []url.Values
	for _, back := range p.Forms {
		if back.Action == f.Action {
			got = append(got, entered(back))
		}
	}
	want := entered(&f)
	same := func(v url.Values) bool { return v.Encode() == want.Encode() }
	if p.Status != http.StatusUnprocessableEntity || !slices.ContainsFunc(got, same) {
		t.Errorf("%s on %s: status %d\nsent %q\n got %q", f.Action, f.Get("_from"), p.Status, want, got)
	}
}

// datesAreNormalised fails for a date field whose action lacks the `form` tag.
func datesAreNormalised(t *testing.T, p *formclient.Page, f *formclient.Form) {
	for _, s := range services() {
		for _, a := range s.Actions {
			for _, x := range f.Fields {
				markup := fmt.Sprintf(`name="%s" value="%s" type="text" data-format="date"`, x.Name, x.Value)
				// Identity reads birth dates itself, since they may be estimates.
				if "/do/"+string(a.Name) != f.Action || x.Name == "birth" || !strings.Contains(string(p.Body), markup) {
					continue
				}
				if input, _ := a.FromForm(url.Values{x.Name: {"2030年3月2日"}}); !strings.Contains(string(input), "2030-03-02") {
					t.Errorf("%s does not normalise the date in %s", a.Name, x.Name)
				}
			}
		}
	}
}
