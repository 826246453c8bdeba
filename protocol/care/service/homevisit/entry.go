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
}

// prepare finds the doubts that the action itself would not refuse.
func prepare(l *care.Look, e Entry) (Prepared, error) {
	form := e.formIn(l.Roster())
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
	p, _, err := care.Read[care.Person](l, care.ResidentRef(e.Person))
	if errors.Is(err, protocol.ErrNotFound) {
		return Prepared{Doubt: "没有找到这位居民，请先登记"}, nil
	}
	if err != nil {
		return Prepared{}, err
	}
	if p.Home != e.Home {
		return Prepared{Doubt: "居民已转到其他卫生站"}, nil
	}
	return Prepared{Action: form.Action, Input: form.Input(e.Person, e.Visited, e.typed())}, nil
}

// dangers words the values for which a form's action raises an alarm. It quotes no free text.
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
			if c.Screened && screening.RedFlag(text) != "" {
				signs = append(signs, "文字记录中有危险征象")
			}
			if slices.ContainsFunc(fit.Limits, func(l offlineform.Limit) bool { return l.Field == c.Name && l.MetBy(text) }) {
				c.Value = text
				signs = append(signs, strings.TrimSpace(c.Label+" "+c.Chosen()+" "+c.Unit))
			}
		}
	}
	return signs, nil
}
