package sample

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// unplayed are the declared edit forms that the sample county does not offer in a state that can be saved twice.
var unplayed = map[string]string{
	"consult.opinion":         "no teleconsultation awaits its opinion",
	"referral.summarise":      "no referred patient awaits a summary",
	"equipment.handle":        "no device is faulty",
	"safety.describe-leak":    "no data have leaked",
	"payment.file-department": "no national insurer is configured",
}

// needed is what a user must enter, by action and field, before any change of a form can be saved.
var needed = map[string]map[string]string{
	"record.correct":   {"why": "核对后更正"},
	"payment.map-code": {"confirmed": "true"},
}

// exempt are the forms that show what was saved, and need no stamp.
var exempt = map[string]string{
	"followup.visit": "it makes a new record, and only offers the last visit's habits",
}

// changesRights are played last: an edit of the hospital's type, or of an employer or a role, closes other forms to their users.
var changesRights = []string{"catalogue.organisation", "identity.edit-staff", "identity.assign-roles"}

// TestTwoTabsOnEveryForm finds the forms that show again what they saved, whether or not they are declared. Each must keep
// a change that another tab saved meanwhile.
func TestTwoTabsOnEveryForm(t *testing.T) {
	identity.CheapSecrets(t)
	sandbox, err := county.Open(county.Options{Dir: t.TempDir()})
	check(t, err)
	t.Cleanup(func() { sandbox.Close() })
	h, err := play(t.Context(), sandbox, time.Now())
	check(t, err)
	t.Cleanup(func() { check(t, h.close()) })
	h.do(h.county.site, staff("operator"), "catalogue.draft", form{"id": "aa", "title": "示例", "detail": "示例事项"})
	check(t, h.err)

	declared := map[string]care.EditForm{}
	for _, form := range slices.Concat(care.Contributions[care.EditForms](h.services)...) {
		declared[string(form.Action)] = form
	}
	var edits, others, rights []foundForm
	for _, v := range h.everybody(t) {
		for _, f := range v.forms(t, h) {
			if slices.Contains(changesRights, f.action()) {
				rights = append(rights, f)
			} else if _, ok := declared[f.action()]; ok {
				edits = append(edits, f)
			} else if prefilled(f.form) && exempt[f.action()] == "" {
				others = append(others, f)
			}
		}
	}
	played, tried := map[string]bool{}, map[string]int{}
	for _, f := range slices.Concat(edits, others, rights) { // the others may end what a later form is about
		key := f.action() + " " + string(f.channel)
		_, isEdit := declared[f.action()]
		if played[key] || !isEdit && tried[key] > 0 {
			continue
		}
		tried[key]++
		for h.now.In(care.Zone).Hour() >= 22 { // each save takes a minute, and a consent text takes one change a day
			h.now = h.now.Add(time.Hour)
		}
		tabs := twoTabs{t: t, h: h, foundForm: f, declared: declared[f.action()]}
		if tabs.play() {
			played[key], played[f.action()] = true, true
		}
	}
	for action := range declared {
		if !played[action] && unplayed[action] == "" {
			t.Errorf("%s was not played: give the sample county such a form", action)
		}
	}
}

// entered is what the controls hold, without secrets and files.
func entered(f *formclient.Form) url.Values {
	out := url.Values{}
	for _, x := range f.Fields {
		switch {
		case slices.Contains([]string{"hidden", "submit", "password", "file"}, x.Type):
		case x.Sent:
			out.Add(x.Name, x.Value)
		case !out.Has(x.Name):
			out[x.Name] = nil
		}
	}
	return out
}

// change is one thing that a user does to a form.
type change struct {
	field int // index in Form.Fields
	value string
}

// changesOf lists two ways to change each control.
func changesOf(f *formclient.Form) (out []change) {
	for i, x := range f.Fields {
		var values []string
		switch x.Type {
		case "hidden", "submit", "password", "file":
		case "checkbox":
			values = []string{x.Value}
		case "radio":
			if !x.Sent {
				values = []string{x.Value}
			}
		case "select":
			values = slices.DeleteFunc(slices.Clone(x.Options), func(v string) bool { return v == x.Value || v == "" })
		default:
			values = []string{retyped(x, 1), retyped(x, 2)}
		}
		for _, value := range values[:min(len(values), 2)] {
			out = append(out, change{i, value})
		}
	}
	return out
}

// retyped is the nth other value of the same sort.
func retyped(x formclient.Field, n int) string {
	for layout, step := range map[string]time.Duration{time.DateOnly: day, "15:04": 30 * time.Minute} {
		if at, err := time.Parse(layout, x.Value); err == nil {
			return at.Add(time.Duration(n) * step).Format(layout)
		}
	}
	whole, fraction, _ := strings.Cut(x.Value, ".")
	if number, err := strconv.Atoi(whole); err == nil {
		return strings.TrimSuffix(fmt.Sprintf("%0*d.%s", len(whole), number+n, fraction), ".")
	}
	if x.Value == "" && strings.Contains(x.Name, "phone") {
		return fmt.Sprint(13800009000 + n)
	}
	return x.Value + strings.Repeat("9", n)
}

func (c change) name(f *formclient.Form) string { return f.Fields[c.field].Name }

func (c change) on(f *formclient.Form) *formclient.Form {
	out := *f
	out.Fields = slices.Clone(f.Fields)
	for i := range out.Fields {
		switch x := &out.Fields[i]; {
		case x.Type == "radio" && x.Name == c.name(f):
			x.Sent = i == c.field
		case i != c.field:
		case x.Type == "checkbox":
			x.Sent = !x.Sent
		default:
			x.Value = c.value
		}
	}
	return &out
}

type twoTabs struct {
	t *testing.T
	h *history
	foundForm
	declared care.EditForm
}

// identityOf tells a form from the others on its page.
func (p *twoTabs) identityOf(f *formclient.Form) string {
	hidden := url.Values{}
	for _, x := range f.Fields {
		own := x.Name == "key" || x.Name == "next" || strings.HasPrefix(x.Name, "_")
		counter := slices.Contains([]string{"serial", "edit", "was", "revision", "version", "seen"}, x.Name)
		if x.Type == "hidden" && !own && !counter {
			hidden.Add(x.Name, x.Value)
		}
	}
	return fmt.Sprint(f.Action, hidden.Encode())
}

func (p *twoTabs) formOn(page *formclient.Page) *formclient.Form {
	for _, f := range page.Forms {
		if len(entered(f)) > 0 && p.identityOf(f) == p.identityOf(p.form) {
			return f
		}
	}
	return nil
}

// open returns nil if the page no longer has the form.
func (p *twoTabs) open() *formclient.Form {
	page, err := p.Open(p.t.Context(), p.address)
	check(p.t, err)
	f := p.formOn(page)
	for i := 0; f != nil && i < len(f.Fields); i++ {
		x := &f.Fields[i]
		if value := needed[p.action()][x.Name]; value != "" && (x.Value == "" || !x.Sent) {
			x.Value, x.Sent = value, true
		}
	}
	return f
}

func (p *twoTabs) save(f *formclient.Form) *formclient.Page {
	p.h.now = p.h.now.Add(time.Minute)
	page, err := p.Submit(p.t.Context(), f, nil)
	check(p.t, err)
	return page
}

func (p *twoTabs) shows(name string, f *formclient.Form) bool {
	now := p.open()
	return now != nil && slices.Equal(entered(now)[name], entered(f)[name])
}

// triesUndeclared bounds the search for a change that an undeclared form keeps.
const triesUndeclared = 6

// saveChange opens the form twice, and saves a change in the first tab that the form then shows.
func (p *twoTabs) saveChange() (first, second *formclient.Form, name string) {
	for i := 0; ; i++ {
		first, second = p.open(), p.open()
		if first == nil || i >= len(changesOf(first)) {
			return nil, nil, ""
		}
		c := changesOf(first)[i]
		first, name = c.on(first), c.name(first)
		answer := p.save(first)
		if answer.Status == http.StatusOK && p.shows(name, first) {
			return first, second, name
		}
		if p.declared.Action == "" && i == triesUndeclared {
			return nil, nil, ""
		}
	}
}

func prefilled(f *formclient.Form) bool {
	return slices.ContainsFunc(f.Fields, func(x formclient.Field) bool {
		return entered(f).Has(x.Name) && x.Sent && x.Value != "" && x.Type != "select"
	})
}

// play reports whether the form is one that shows what it saved.
func (p *twoTabs) play() bool {
	before := p.at.store.Last()
	first, second, name := p.saveChange()
	if first == nil {
		return false
	}
	written := p.writtenAfter(before)
	if p.declared.Action == "" {
		if p.save(second); !p.shows(name, first) {
			p.t.Errorf("%s on %s undoes a change of %s: list it in care.EditForms", p.action(), p.address, name)
		}
		return true
	}
	if !slices.Contains(written, p.declared.Kind) {
		p.t.Errorf("%s writes %v, and declares %s", p.action(), written, p.declared.Kind)
	}
	p.otherFieldSurvives(first, second, name)
	p.sameFieldIsContested()
	p.withoutStampTheLastSaveWins()
	return true
}

func (p *twoTabs) writtenAfter(cursor protocol.Cursor) (kinds []protocol.Kind) {
	items, err := p.at.store.Next(p.t.Context(), cursor, 1000, nil)
	check(p.t, err)
	for _, item := range items {
		for _, w := range item.Change.Writes {
			if !slices.Contains(kinds, w.Ref.Kind) {
				kinds = append(kinds, w.Ref.Kind)
			}
		}
	}
	return kinds
}

// otherFieldSurvives saves the second tab with a change of another field or, if none is accepted, as it was opened.
func (p *twoTabs) otherFieldSurvives(first, second *formclient.Form, name string) {
	both := false
	for _, c := range changesOf(second) {
		if c.name(second) != name && p.save(c.on(second)).Status == http.StatusOK {
			if both = p.shows(c.name(second), c.on(second)); both {
				break
			}
		}
	}
	if !both {
		if answer := p.save(second); answer.Says("这一页打开以后") {
			p.t.Errorf("%s: the untouched tab is refused: %s", p.action(), answer.Short())
		}
	}
	if !p.shows(name, first) {
		p.t.Errorf("%s on %s: the second tab undid the change of %s", p.action(), p.address, name)
	}
}

func (p *twoTabs) sameFieldIsContested() {
	first, second, name := p.saveChange()
	if first == nil {
		return
	}
	for _, c := range changesOf(second) {
		typed := c.on(second)
		differs := !slices.Equal(entered(typed)[name], entered(first)[name])
		if c.name(second) != name || !differs || second.Fields[c.field].Type == "checkbox" {
			continue
		}
		answer := p.save(typed)
		again := p.formOn(answer)
		if answer.Status == http.StatusOK || again == nil || !p.shows(name, first) {
			p.t.Errorf("%s: %s was contested, and the answer is %s", p.action(), name, answer.Short())
			return
		}
		if !slices.Equal(entered(again)[name], entered(typed)[name]) {
			p.t.Errorf("%s: what was typed in %s is lost", p.action(), name)
		}
		if answer.Says("您填的是") && (p.save(again).Status != http.StatusOK || !p.shows(name, typed)) {
			p.t.Errorf("%s: saving again does not decide %s", p.action(), name)
		}
		return
	}
}

// withoutStampTheLastSaveWins is the control, and how a released client's form behaves.
func (p *twoTabs) withoutStampTheLastSaveWins() {
	first, second, name := p.saveChange()
	if first == nil {
		return
	}
	second.Fields = slices.DeleteFunc(second.Fields, func(x formclient.Field) bool { return x.Name == "_was" })
	refused := p.save(second).Status != http.StatusOK
	if !refused && p.shows(name, first) {
		p.t.Errorf("%s keeps %s without the stamp, so it needs none", p.action(), name)
	}
}
