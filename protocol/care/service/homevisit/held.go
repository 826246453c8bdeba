package homevisit

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// KindHeld is the kind of Held records.
const KindHeld protocol.Kind = "home-visit-held"

// The outcomes of a held entry.
const (
	Filed     = "filed"
	Discarded = "discarded"
	InError   = "in-error" // filed, and then withdrawn on the phone: a doctor must void the record
	Voided    = "voided"   // a doctor has confirmed that
)

// Held is an entry that the county keeps for a doctor to decide, or as the cause of an alarm or a withdrawal. It is in no
// chart, and stays as it arrived.
type Held struct {
	Entry
	Reason   string    `json:"reason"` // zh-CN
	Received time.Time `json:"received"`

	Record protocol.Ref `json:"record,omitzero"` // what an entry in error was filed as, if the county filed it

	Outcome string        `json:"outcome,omitempty"`
	Why     string        `json:"why,omitempty"` // of a discarded one
	By      care.ID       `json:"by,omitempty"`
	Decided time.Time     `json:"decided,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

var heldKind = care.Kind{Record: Held{}, Decider: care.Doctor, Edits: care.MergeRules{Whole: true}, KindSpec: protocol.KindSpec{
	Kind:      KindHeld,
	Class:     protocol.ClassHealth,
	Retention: protocol.RetainClinical,
	Indexes:   []protocol.Index{{Name: "person", Fields: []string{"person"}, Time: "received"}},
}}

var heldTask = care.TaskType{
	Reason:     "home-visit-held",
	Label:      "入户记录待处理",
	For:        care.Roles(care.Doctor),
	Paths:      []string{heldPath + "{entry}"},
	Within:     3 * 24 * time.Hour,
	OpensChart: true,
	OpenWhile:  care.TaskRule{Reads: []protocol.Kind{KindHeld}, Result: heldResult},
}

// dangerTask is apart from heldTask, since whoever answers the alarm may be unable to file the entry.
var dangerTask = care.TaskType{
	Reason:      "home-visit-danger",
	Label:       "入户发现危急情况",
	For:         care.Clinicians,
	Paths:       []string{heldPath + "{entry}"},
	Grade:       care.GradeAlarm,
	OpensChart:  true,
	FollowsMove: true,
	Outcomes:    care.CallBackOutcomes,
}

func heldRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindHeld, ID: id} }
func heldTaskID(id care.ID) care.ID   { return "held-" + id }
func dangerTaskID(id care.ID) care.ID { return "danger-" + id }

// taskID names the task that asks for the next decision.
func (h *Held) taskID(id care.ID) care.ID {
	if h.Outcome == InError {
		return "void-" + id
	}
	return heldTaskID(id)
}

func heldResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	h, _, err := care.Read[Held](care.Unmasked(r), t.About)
	return map[string]string{Filed: "已入档", Discarded: "不入档", Voided: "已作废"}[h.Outcome], err
}

// Hold is the input of HoldAction. A repeated ID changes nothing.
type Hold struct {
	ID     care.ID `json:"id"`
	Entry  Entry   `json:"entry"`
	Reason string  `json:"reason"`

	Filed     bool `json:"filed,omitzero"`     // the form's action has run; without Withdrawn, only its alarm is missing
	Withdrawn bool `json:"withdrawn,omitzero"` // the doctor marked it 录入有误 on the phone

	Record protocol.Ref `json:"record,omitzero"` // with both: the first record that the action wrote
}

func holdEntry(d *care.Deed, in Hold) error {
	ref, e := heldRef(in.ID), &in.Entry
	if !in.ID.Valid() || !e.Person.Valid() {
		return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	if in.Withdrawn {
		return withdraw(d, &in)
	}
	exists, err := care.Exists(d, ref)
	if err != nil {
		return err
	}
	if exists {
		return nil
	}
	h := Held{Entry: *e, Reason: in.Reason, Received: d.Now()}
	if in.Filed {
		h.Reason, h.Outcome, h.By, h.Decided = redFlagSign, Filed, e.Doctor, d.Now()
	}
	if err := h.write(d, in.ID); err != nil {
		return err
	}
	if !in.Filed {
		if err := heldTask.Open(d, heldTaskID(in.ID), e.task(in.ID, "入户记录未能入档，请核对后处理")); err != nil {
			return err
		}
	}
	return alarmIfDangerous(d, in.ID, e)
}

func (e *Entry) site() protocol.Site { return cmp.Or(e.Station, e.Home) }

func (e *Entry) task(id care.ID, words string) care.Task {
	return care.Task{
		Site:   e.site(),
		Staff:  e.Doctor,
		About:  heldRef(id),
		Person: e.Person,
		Path:   heldPath + string(id),
		Words:  words,
	}
}

func (h *Held) write(d *care.Deed, id care.ID) error {
	draft := protocol.Draft{Ref: heldRef(id), Subject: h.Person}
	if h.site() != "" {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(h.site())} // the resident may have left that station
	}
	_, err := care.Write(d, draft, h)
	return err
}

// alarmIfDangerous dates the alarm at the visit, as the form's own action would.
func alarmIfDangerous(d *care.Deed, id care.ID, e *Entry) error {
	signs, err := dangers(d, e.formIn(d.Roster()), e.Person, e.typed())
	if err != nil {
		return err
	}
	if len(signs) == 0 && !e.Urgent {
		return nil
	}
	alarm := care.Task{
		Reason:  dangerTask.Reason,
		About:   heldRef(id),
		Person:  e.Person,
		Path:    heldPath + string(id),
		Words:   "入户时发现危急情况，请核实是否已处置",
		Subject: strings.Join(signs, " · "),
	}
	if e.Visited.IsZero() {
		alarm.Words = "入户时发现危急情况，入户时间不详，请核实是否已处置"
		alarm.Subject = strings.Join(append(signs, "入户时间不详"), " · ")
	}
	return alarm.OpenEmergency(d.As(d.Actor.ID, e.Visited), dangerTaskID(id))
}

// decide ends a held entry whose task the actor may take.
func decide(d *care.Deed, id care.ID, outcome, why string) (Held, error) {
	h, rec, err := care.Read[Held](d, heldRef(id))
	if err != nil {
		return h, err
	}
	if _, err := care.TaskToHandle(d, h.taskID(id)); err != nil {
		return h, err
	}
	if h.Outcome == InError {
		if outcome == Filed {
			return h, protocol.Refuse("in-error", inErrorWords)
		}
		if err := h.needVoided(d); err != nil {
			return h, err
		}
		outcome = Voided
	}
	h.Outcome, h.Why, h.By, h.Decided = outcome, why, d.Actor.ID, d.Now()
	_, err = care.Write(d, protocol.Draft{Ref: rec.Ref}, &h)
	return h, err
}

type discardInput struct {
	Entry care.ID `json:"entry"`
	Why   string  `json:"why"`
}

// Check implements care.Checked.
func (in discardInput) Check() error { return checkText("why", in.Why) }

func discardHeld(d *care.Deed, in discardInput) error {
	_, err := decide(d, in.Entry, Discarded, strings.TrimSpace(in.Why))
	return err
}

// fileInput has the controls of any form, each under its fieldName.
type fileInput struct {
	Entry   care.ID               `json:"entry"`
	Visited time.Time             `json:"visited,omitzero"`
	Values  map[string]fieldInput `json:"values,omitempty"`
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
	if in.Visited.Before(h.Packed.Truncate(time.Minute)) || in.Visited.After(h.Received) {
		const words = "入户时间应在 %s 至 %s 之间"
		return protocol.Refuse("bad-time", words, screen.Stamp(h.Packed), screen.Stamp(h.Received)).OnField("visited")
	}
	alarmed, err := h.alarmCovers(d, in.Entry, in.typed())
	if err != nil {
		return err
	}
	earlier, err := openAlarms(d, h.Person)
	if err != nil {
		return err
	}
	err = d.RunForm(form.Action, form.Input(h.Person, in.Visited, in.typed()), in.Visited)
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
	alarmed, err := care.Exists(d, care.TaskRef(dangerTaskID(id)))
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
	open, err := care.All[care.Task](d, protocol.Query{Kind: care.KindTask, Index: "person", Match: []string{string(person), "open"}})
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
