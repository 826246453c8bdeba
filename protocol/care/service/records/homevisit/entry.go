package homevisit

import (
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/screening"
)

// maxRoundAge is how long after packing an entry is filed without a doctor's decision.
const maxRoundAge = 30 * 24 * time.Hour

const redFlagSign = "文字记录中有危险征象"

// Entry is one form that a doctor saved on a phone, after the host has verified its token.
type Entry struct {
	Person  care.ID       `json:"person"`
	Doctor  care.ID       `json:"doctor"`
	Station protocol.Site `json:"station"` // the doctor's, at packing
	Home    protocol.Site `json:"home"`    // the resident's, at packing
	Form    string        `json:"form"`
	Version string        `json:"version"` // see offlineform.Form.Version
	Values  []Value       `json:"values,omitempty"`
	Urgent  bool          `json:"urgent,omitzero"` // the phone found a dangerous value
	Packed  time.Time     `json:"packed"`
	Visited time.Time     `json:"visited,omitzero"` // zero: the phone's clock leaves it open
}

// Value is what was typed or ticked under one name.
type Value struct {
	Name  string   `json:"name"`
	Texts []string `json:"texts"`
}

func (e *Entry) typed() url.Values {
	values := url.Values{}
	for _, v := range e.Values {
		values[v.Name] = v.Texts
	}
	return values
}

// formIn is nil if an upgrade has removed the entry's form.
func (e *Entry) formIn(roster []care.Service) *offlineform.Form {
	for _, f := range offlineform.Of(roster) {
		if f.Name == e.Form {
			return &f
		}
	}
	return nil
}

// Prepared is the ordinary action that files an entry, or why the entry must be held.
type Prepared struct {
	Action protocol.ActionName
	Input  url.Values
	Doubt  string // zh-CN

	NeedsAlarm bool // a text has a danger sign, and the action raises no alarm for this entry
}

func prepare(l *care.Look, e Entry) (Prepared, error) {
	form := e.formIn(l.Roster())
	prepared, err := actionOrDoubt(l, form, &e)
	if err != nil {
		return Prepared{}, err
	}
	prepared.NeedsAlarm, err = needsAlarm(l, form, &e)
	return prepared, err
}

// actionOrDoubt finds the doubts that the action itself would not refuse.
func actionOrDoubt(l *care.Look, form *offlineform.Form, e *Entry) (Prepared, error) {
	switch {
	case form == nil || form.Version() != e.Version:
		return Prepared{Doubt: "系统升级后表单有变动，请核对各项"}, nil
	case e.Visited.IsZero():
		return Prepared{Doubt: "手机的时间被改动过，请填写入户时间"}, nil
	case l.Now().Sub(e.Packed) > maxRoundAge:
		return Prepared{Doubt: "名单下载已超过 30 天，请核对后入档"}, nil
	}
	ending, err := care.PatientEnding(l, e.Person, care.Contributions[care.EndingSource](l.Roster()))
	if err != nil {
		return Prepared{}, err
	}
	if ending.Cause != "" {
		return Prepared{Doubt: ending.Cause.Label()}, nil
	}
	p, _, err := care.Read(l, care.ResidentKind, e.Person)
	if errors.Is(err, protocol.ErrNotFound) {
		return Prepared{Doubt: "没有找到这位居民，请先登记"}, nil
	}
	if err != nil {
		return Prepared{}, err
	}
	if p.Home != e.Home {
		return Prepared{Doubt: "居民已转到其他卫生站"}, nil
	}
	doubt, err := consentDoubt(l, e)
	if err != nil {
		return Prepared{}, err
	}
	if doubt != "" {
		return Prepared{Doubt: doubt}, nil
	}
	return Prepared{Action: form.Action, Input: form.Input(e.Person, e.Visited, e.typed())}, nil
}

// hasRedFlag screens every control without options, whether or not the form's action does.
func hasRedFlag(c *offlineform.Control, text string, typed url.Values) bool {
	return len(c.Options) == 0 && !c.IsPast(typed) && screening.RedFlag(text) != ""
}

// needsAlarm reports whether all of an entry's dangers are in texts that its action does not screen.
func needsAlarm(r protocol.Reader, form *offlineform.Form, e *Entry) (bool, error) {
	if form == nil {
		return false, nil
	}
	others, found := e.typed(), false
	for _, c := range form.Controls() {
		if !c.Screened && slices.ContainsFunc(others[c.Name], func(text string) bool { return hasRedFlag(&c, text, others) }) {
			found = true
			others.Del(c.Name)
		}
	}
	if !found {
		return false, nil
	}
	signs, err := dangers(r, form, e.Person, others)
	return len(signs) == 0, err
}

// dangers words the values that call for an alarm. It quotes no free text.
func dangers(r protocol.Reader, form *offlineform.Form, person care.ID, typed url.Values) (signs []string, _ error) {
	if form == nil {
		return nil, nil
	}
	fit, err := form.FitFor(r, person)
	if err != nil {
		return nil, err
	}
	for _, c := range form.Controls() {
		for _, text := range typed[c.Name] {
			if hasRedFlag(&c, text, typed) {
				signs = append(signs, redFlagSign)
			}
			if slices.ContainsFunc(fit.Limits, func(l offlineform.Limit) bool { return l.Field == c.Name && l.MetBy(text) }) {
				c.Value = text
				signs = append(signs, strings.TrimSpace(c.Label+" "+c.Chosen()+" "+c.Unit))
			}
		}
	}
	return signs, nil
}
