package homevisit

import (
	"errors"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// fileInput has the controls of any form, each under its fieldName.
type fileInput struct {
	Entry   care.ID               `json:"entry"`
	Visited time.Time             `json:"visited,omitzero"`
	Values  map[string]fieldInput `json:"values,omitempty"`

	AsArrived bool `json:"asArrived,omitzero"` // in place of Visited and Values
}

type fieldInput struct {
	Texts     []string `json:"texts,omitempty"`
	Confirmed string   `json:"textsConfirmed,omitempty"` // see care.NeedsConfirmation
}

func fieldName(control string) string { return "values." + control + ".texts" }

func (in *fileInput) typed() url.Values {
	values := url.Values{}
	for name, field := range in.Values {
		values[name] = field.Texts
		if field.Confirmed != "" {
			values.Set(name+screen.ConfirmedSuffix, field.Confirmed)
		}
	}
	return values
}

// Check refuses the mask of a protected text, which a page has if it was drawn before the record was opened.
func (in fileInput) Check() error {
	for name, field := range in.Values {
		if slices.Contains(field.Texts, care.Withheld) {
			return protocol.Refuse("masked", "这一项受特别保护，请先查看原文").OnField(fieldName(name))
		}
	}
	return nil
}

// fileHeld runs the form's action on the values as the doctor has corrected them.
func fileHeld(d *care.Deed, in fileInput) error {
	h, err := decide(d, in.Entry, Filed, "")
	if err != nil {
		return err
	}
	form := h.formIn(d.Roster())
	if form == nil {
		return protocol.Refuse("no-form", "这种表单已停用，请另行录入")
	}
	visited, typed := in.Visited, in.typed()
	if in.AsArrived {
		if h.Reason != AccountChanged || h.Version != form.Version() {
			return protocol.Refuse("needs-review", "这条记录须打开后逐项核对")
		}
		visited, typed = h.Visited, h.typed()
	}
	if visited.Before(h.Packed.Truncate(time.Minute)) || visited.After(h.Received) {
		const words = "入户时间应在 %s 至 %s 之间"
		return protocol.Refuse("bad-time", words, screen.Stamp(h.Packed), screen.Stamp(h.Received)).OnField("visited")
	}
	if missing := form.Missing(typed); missing != "" {
		return protocol.Refuse("field-missing", "请填写这一项").OnField(fieldName(missing))
	}
	alarmed, err := h.alarmCovers(d, in.Entry, typed)
	if err != nil {
		return err
	}
	earlier, err := openAlarms(d, h.Person)
	if err != nil {
		return err
	}
	err = d.RunForm(form.Action, form.Input(h.Person, visited, typed), visited)
	if err != nil {
		return atFieldName(err)
	}
	if !alarmed {
		return nil
	}
	return closeRepeatedAlarms(d, h.Person, earlier)
}

// atFieldName points the refusal of the form's own action at the held entry's control.
func atFieldName(err error) error {
	refusal, refused := errors.AsType[*protocol.Refusal](err)
	if !refused || refusal.Field == "" {
		return err
	}
	renamed := *refusal
	return renamed.OnField(fieldName(refusal.Field))
}

// alarmCovers reports whether the entry raised an alarm when it was held, and the corrected values add no other danger.
func (h *Held) alarmCovers(d *care.Deed, id care.ID, corrected url.Values) (bool, error) {
	alarmed, err := care.Exists(d, care.TaskKind.Ref(dangerTaskID(id)))
	if !alarmed {
		return false, err
	}
	form := h.formIn(d.Roster())
	before, err := dangers(d, form, h.Person, h.typed())
	if err != nil {
		return false, err
	}
	after, err := dangers(d, form, h.Person, corrected)
	return len(after) > 0 && slices.Equal(before, after), err
}

func openAlarms(d *care.Deed, person care.ID) (ids []care.ID, _ error) {
	open, err := care.All(d, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
	for _, t := range open {
		if t.Value.Now {
			ids = append(ids, t.Ref.ID)
		}
	}
	return ids, err
}

// closeRepeatedAlarms ends the form's own alarm in the Change that opens it, so that it never rings.
func closeRepeatedAlarms(d *care.Deed, person care.ID, earlier []care.ID) error {
	d.ScanOwnWrites()
	open, err := openAlarms(d, person)
	if err != nil {
		return err
	}
	for _, id := range open {
		if slices.Contains(earlier, id) {
			continue
		}
		if err := care.DecideTask(d, id, "收到入户记录时已报警"); err != nil {
			return err
		}
	}
	return nil
}
