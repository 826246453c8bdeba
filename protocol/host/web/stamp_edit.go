package web

import (
	"errors"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/internal/merge"
)

// stampField carries digests of the values that a care.EditForm was opened with. They are not sealed, since they give no
// access: the present values come from the form's own page, as its user may see it now.
const stampField = "_was"

// formIdentity is the entry of a stamp that finds its form again. No control has an empty name.
const formIdentity = ""

// stampEdits adds stampField to the edit forms of a service's page.
func (h *Host) stampEdits(page *htmlform.Page) {
	for form, identity := range h.editForms(page) {
		stamp := digestsOf(form, userFields(form.Values()))
		stamp.Set(formIdentity, identity)
		form.AppendHidden(stampField, stamp.Encode())
	}
}

// editForms identifies a page's edit forms by their hidden values. Forms that are alike in these are identified by all
// their values, so that one record's edit is never merged with another record.
func (h *Host) editForms(page *htmlform.Page) map[*htmlform.Form]string {
	identities, count := map[*htmlform.Form]string{}, map[string]int{}
	for _, form := range page.Forms {
		declared, _, ok := h.Engine.EditForm(protocol.ActionName(strings.TrimPrefix(form.Action, "/do/")))
		if !ok {
			continue
		}
		fixed := userFields(form.Fixed())
		fixed.Del(declared.Counter)
		identities[form] = digestOf(form.Action, fixed.Encode())
		count[identities[form]]++
	}
	for form, identity := range identities {
		if count[identity] > 1 {
			identities[form] = digestOf(identity, userFields(form.Values()).Encode())
		}
	}
	return identities
}

// digestsOf gives a digest for each ticked box, and one for all the values of any other name.
func digestsOf(form *htmlform.Form, values url.Values) url.Values {
	out := url.Values{}
	for name, given := range values {
		switch {
		case form.IsCheckboxes(name):
			for _, value := range given {
				out.Add(name, digestOf(value))
			}
		case strings.Join(given, "") != "":
			out.Set(name, digestOf(given...))
		}
	}
	return out
}

// edit is a submitted edit form, merged with what was saved since it was opened.
type edit struct {
	values    url.Values // to save, or to show again; with a stamp of the present values
	basis     care.EditBasis
	contested []*protocol.Refusal // one for each field that both changed
	gone      bool                // the page no longer has the form
}

// mergeEdit draws a stamped form's page again, and merges three ways: as opened, as sent and as it is now. It returns nil
// for a form without a stamp, which is saved as it was sent.
func (h *Host) mergeEdit(r *http.Request, who Session, name protocol.ActionName) (*edit, error) {
	declared, rules, ok := h.Engine.EditForm(name)
	if !ok || r.PostForm.Get(stampField) == "" {
		return nil, nil
	}
	opened, _ := url.ParseQuery(r.PostForm.Get(stampField)) // a damaged stamp finds no form
	e := &edit{values: maps.Clone(r.PostForm), basis: care.EditBasis{Kind: declared.Kind}}
	form, err := h.presentForm(r, who, opened.Get(formIdentity), &e.basis)
	if err != nil {
		return nil, err
	}
	if form == nil {
		e.gone, e.basis.Outdated = true, true
		return e, nil
	}
	opened.Del(formIdentity)
	e.merge(form, opened, rules)
	for _, hidden := range []string{stampField, declared.Counter} {
		if value, ok := form.Fixed()[hidden]; ok {
			e.values[hidden] = value
		}
	}
	e.basis.Outdated = len(e.contested) > 0
	return e, nil
}

// presentForm returns nil if the user's page has no such form now.
func (h *Host) presentForm(r *http.Request, who Session, identity string, basis *care.EditBasis) (*htmlform.Form, error) {
	get, p, ok := h.origin(r)
	if !ok {
		return nil, nil
	}
	p.reads = &care.Reads{Basis: basis}
	shown, err := h.show(get, who, p, h.values(p.Path, get))
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	page := h.draw(get, p, who, h.Store.Last(), shown, nil).page
	for form, found := range h.editForms(page) {
		if found == identity {
			return form, nil
		}
	}
	return nil, nil
}

func (e *edit) merge(form *htmlform.Form, opened url.Values, rules care.MergeRules) {
	present, sent := userFields(form.Values()), url.Values{}
	for name, values := range userFields(e.values) {
		if present.Has(name) || opened.Has(name) {
			sent[name] = values
		}
		if sameAmount(values, present[name]) {
			sent[name] = present[name]
		}
	}
	rules.Together = append([][]string{tableFields(form, sent, present)}, rules.Together...)
	ours, theirs := mergeable(form, digestsOf(form, sent)), mergeable(form, digestsOf(form, present))
	merged, contested := merge.Fields(mergeable(form, opened), ours, theirs, rules)

	for _, name := range slices.Concat(slices.Collect(maps.Keys(ours)), slices.Collect(maps.Keys(theirs))) {
		switch ticked, _ := merged[name].([]any); {
		case slices.Contains(contested, name):
		case form.IsCheckboxes(name):
			e.values[name] = slices.DeleteFunc(form.Choices(name), func(v string) bool {
				return !slices.Contains(ticked, any(digestOf(v)))
			})
		case merged[name] != ours[name]:
			e.values[name] = present[name]
		}
	}
	for _, name := range contested {
		no := protocol.Refuse(care.EditedMeanwhile, "%s：现在是“%s”，您填的是“%s”。再保存一次，就用您填的",
			form.Caption(name), form.Describe(name, present[name]), form.Describe(name, sent[name]))
		e.contested = append(e.contested, no.OnField(name))
	}
}

// sameAmount reports whether two fields hold one number, with different zeros after the point. Leading zeros and other
// forms count as different, since a code may look like a number.
func sameAmount(a, b []string) bool {
	if len(a) != 1 || len(b) != 1 {
		return false
	}
	x, y := amountForm.FindStringSubmatch(normal.Text(a[0])), amountForm.FindStringSubmatch(normal.Text(b[0]))
	return x != nil && y != nil && x[1] == y[1] && x[2] == y[2]
}

var amountForm = regexp.MustCompile(`^(\d+)(?:\.(\d*?)0*)?$`)

// tableFields lists the columns of a form that has rows. They merge as one, since only their order ties a row together.
func tableFields(form *htmlform.Form, sent, present url.Values) (columns []string) {
	var checkboxes []string
	for name := range present {
		switch {
		case form.IsCheckboxes(name):
			checkboxes = append(checkboxes, name)
		case len(sent[name]) > 1 || len(present[name]) > 1:
			columns = append(columns, name)
		}
	}
	if columns == nil {
		return nil
	}
	return append(columns, checkboxes...)
}

// mergeable gives ticked boxes as a list, which merges by element, and any other field as one text.
func mergeable(form *htmlform.Form, digests url.Values) map[string]any {
	out := map[string]any{}
	for name, values := range digests {
		if form.IsCheckboxes(name) {
			out[name] = values
		} else {
			out[name] = strings.Join(values, " ")
		}
	}
	return out
}

// editRefused is the engine's refusal of an edit, with what the page needs to explain it.
type editRefused struct {
	*protocol.Refusal
	edit *edit
}

func (e editRefused) Unwrap() error { return e.Refusal }

// explain adds the merge to a refusal of the edit as outdated.
func (e *edit) explain(err error) error {
	why, refused := protocol.AsRefusal(err)
	if e == nil || !refused || why.Code != care.EditedMeanwhile {
		return err
	}
	return editRefused{why, e}
}

// showContest answers with both values of each contested field. The form keeps what was typed and now rests on the
// present values, so saving it again decides.
func (h *Host) showContest(w http.ResponseWriter, r *http.Request, who Session, no editRefused) {
	r.PostForm = no.edit.values
	switch {
	case no.edit.gone:
		h.again(w, r, who, no.Offer(screen.SafeBack(r.PostForm.Get(fromField))))
	case len(no.edit.contested) == 0: // the record changed between the merge and the action
		h.again(w, r, who, no.Refusal, protocol.Refuse(care.EditedMeanwhile, "请核对后再保存一次"))
	default:
		h.again(w, r, who, no.Refusal, no.edit.contested...)
	}
}
