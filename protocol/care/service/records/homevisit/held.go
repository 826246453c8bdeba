package homevisit

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// KindHeld is the kind of Held records.
const KindHeld protocol.Kind = "home-visit-held"

// The outcomes of a held entry.
const (
	Filed     = "filed"
	Discarded = "discarded"
	InError   = "in-error" // filed, and then withdrawn on the phone: a doctor must void its Records
)

// Held is an entry that the county keeps for a doctor to decide, or as the cause of an alarm or a withdrawal. It is in no
// chart, and stays as it arrived.
type Held struct {
	Entry
	Reason   string    `json:"reason"` // zh-CN
	Received time.Time `json:"received"`

	Records []protocol.Ref `json:"records,omitempty"` // all that was filed from an entry in error

	Outcome string        `json:"outcome,omitempty"`
	Why     string        `json:"why,omitempty"` // of a discarded one
	By      care.ID       `json:"by,omitempty"`
	Decided time.Time     `json:"decided,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	HeldKind = care.Declare[Held](KindHeld, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	HeldByPerson = HeldKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "received"})
)

var heldTask = care.TaskType{
	Reason:     "home-visit-held",
	Label:      "入户记录待处理",
	For:        care.Roles(care.Doctor),
	Paths:      []string{heldPath + "{entry}"},
	ListPath:   heldListPath,
	Grade:      care.GradeCallBack,
	Lower:      care.AlarmIfUrgent,
	Within:     3 * 24 * time.Hour,
	OpensChart: true,
}

// heldTaskType closes the task of an entry in error once its records are void. filedKinds are those of other services.
func heldTaskType(filedKinds []protocol.Kind) care.TaskType {
	reads := []protocol.Kind{KindHeld, KindNote, care.KindStatement, care.KindConsent, chart.KindMedicationStatement}
	t := heldTask
	t.OpenWhile = care.TaskRule{Reads: append(reads, filedKinds...), Result: heldResult}
	return t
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

func heldTaskID(id care.ID) care.ID   { return "held-" + id }
func dangerTaskID(id care.ID) care.ID { return "danger-" + id }

// taskID names the task that asks for the next decision.
func (h *Held) taskID(id care.ID) care.ID {
	if h.Outcome == InError {
		return "void-" + id + "-" + care.ID(strconv.Itoa(len(h.Records))) // a filing that arrives late adds records
	}
	return heldTaskID(id)
}

func heldResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	h, _, err := care.Read(care.Unmasked(r), HeldKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if id == heldTaskID(t.About.ID) {
		return map[string]string{Filed: "已入档", InError: "已入档", Discarded: "不入档"}[h.Outcome], nil
	}
	left, err := h.counting(care.Unmasked(r), care.RosterOf(r))
	if err != nil {
		return "", err
	}
	if h.Outcome != InError || len(left) > 0 {
		return "", nil
	}
	return "已作废", nil
}

// Hold is the input of HoldAction. A repeated ID changes nothing.
type Hold struct {
	ID     care.ID `json:"id"`
	Entry  Entry   `json:"entry"`
	Reason string  `json:"reason"`

	Filed     bool `json:"filed,omitzero"`     // the form's action has run, and only its alarm is missing
	Withdrawn bool `json:"withdrawn,omitzero"` // the doctor marked it 录入有误 on the phone

	Change string `json:"change,omitempty"` // with Withdrawn: the position of the Change in which the county filed it
}

func holdEntry(d *care.Deed, in Hold) error {
	ref, e := HeldKind.Ref(in.ID), &in.Entry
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
	signs, err := dangers(d, e.formIn(d.Roster()), e.Person, e.typed())
	if err != nil {
		return err
	}
	dangerous := len(signs) > 0 || e.Urgent
	if !in.Filed {
		if err := e.openHeldTask(d, in.ID, dangerous); err != nil {
			return err
		}
	}
	if !dangerous {
		return nil
	}
	return e.raiseAlarm(d, in.ID, signs)
}

func (e *Entry) openHeldTask(d *care.Deed, id care.ID, dangerous bool) error {
	severe, err := e.statesSevereAllergy(d)
	if err != nil {
		return err
	}
	task := e.task(id, "入户记录未能入档，请核对后处理")
	task.Now = dangerous || severe
	return heldTask.Open(d, heldTaskID(id), task)
}

func (e *Entry) site() protocol.Site { return cmp.Or(e.Station, e.Home) }

func (e *Entry) task(id care.ID, words string) care.Task {
	return care.Task{
		Site:   e.site(),
		Staff:  e.Doctor,
		About:  HeldKind.Ref(id),
		Person: e.Person,
		Path:   heldPath + string(id),
		Words:  words,
	}
}

func (h *Held) write(d *care.Deed, id care.ID) error {
	draft := protocol.Draft{Ref: HeldKind.Ref(id), Subject: h.Person}
	if h.site() != "" {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(h.site())} // the resident may have left that station
	}
	_, err := care.Write(d, HeldKind, draft, h)
	return err
}

// raiseAlarm dates the alarm at the visit, as the form's own action would.
func (e *Entry) raiseAlarm(d *care.Deed, id care.ID, signs []string) error {
	alarm := care.Task{
		Reason:  dangerTask.Reason,
		About:   HeldKind.Ref(id),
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
	h, _, err := care.Read(d, HeldKind, id)
	if err != nil {
		return h, err
	}
	if _, err := care.TaskToHandle(d, h.taskID(id)); err != nil {
		return h, err
	}
	if h.Outcome == InError {
		return h, protocol.Refuse("in-error", inErrorWords)
	}
	h.Outcome, h.Why, h.By, h.Decided = outcome, why, d.Actor.ID, d.Now()
	err = care.Put(d, HeldKind, id, &h)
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

// Decision is all that a phone learns of a held entry.
type Decision struct {
	Decided bool `json:"decided"`
}

// decided reports whether nobody has a task for a held entry any more. An unknown entry is not decided.
func decided(l *care.Look, in heldInput) (Decision, error) {
	h, err := care.ReadOrNone(care.Unmasked(l), HeldKind, in.Entry)
	if err != nil {
		return Decision{}, err
	}
	task, err := care.ReadOrNone(l, care.TaskKind, h.taskID(in.Entry))
	return Decision{Decided: task.State == "done"}, err
}
