package vitalsigns

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Held is a reading of nobody: it waits at the station for the doctor to say
// whose it is. ID: minted, or its note's; the observation that it becomes has the same.
type Held struct {
	Site    protocol.Site           `json:"site"`
	State   HeldState               `json:"state"`
	Why     string                  `json:"why"` // why it was not filed
	Reading observation.Observation `json:"reading"`
	Turns   []care.ID               `json:"turns,omitempty"` // the sessions that it may answer, the latest first
	Done    time.Time               `json:"done,omitzero"`
	By      care.ID                 `json:"by,omitempty"`
	Reason  string                  `json:"reason,omitempty"`  // why it was discarded
	Problem string                  `json:"problem,omitempty"` // with Excerpt: see Unreadable
	Excerpt string                  `json:"excerpt,omitempty"`
	Name    string                  `json:"name,omitempty"` // under which the patient was registered here, if it is contested
	Rest    protocol.Rest           `json:",unknown"`
}

var (
	HeldKind = care.Declare[Held](KindHeld, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Merge: mergeHeld, Decider: care.Doctor})
	HeldByState = HeldKind.Index(protocol.Index{Name: "state", Fields: []string{"site", "state"}, Time: "reading.received"})
)

// HeldState is how far a held reading has come.
type HeldState string

// The states.
const (
	Waiting   HeldState = "waiting"
	Deferred  HeldState = "deferred" // typed with the note of the same ID; it waits for consent, not for the doctor
	Assigned  HeldState = "assigned"
	Discarded HeldState = "discarded"
)

func hold(d *care.Deed, h Held) error {
	id, o := d.NewID(), &h.Reading
	if err := h.assess(d); err != nil {
		return err
	}
	o.Person = ""
	here := protocol.SiteScope(d.Site())
	h.Site, h.State = d.Site(), Waiting
	if _, err := care.Write(d, HeldKind, protocol.Draft{Ref: HeldKind.Ref(id), Scopes: []protocol.Scope{here}}, &h); err != nil {
		return err
	}
	t := care.Task{Reason: TaskAssign, For: care.Doctor, Site: d.Site(), About: HeldKind.Ref(id), Path: heldPath(id)}
	switch {
	case o.Flag.Alarming():
		t.Words = "有危急的测量读数没有对上人，请马上确认是谁的"
		return ringHeld(d, t, &h)
	case h.Why == heldUnreadable:
		t.Words = "仪器发来的消息读不懂，可能有读数没有记录，请查看"
	default:
		t.Words = "有一条测量读数没有对上人，请确认是谁的"
	}
	return t.Open(d, assignTask(id), here)
}

// assignForm is the input of exam.assign, with the doctor's decision about a stored reading's time.
type assignForm struct {
	Reading        care.ID `json:"reading"`
	Person         care.ID `json:"person"`
	UseDeviceTime  bool    `json:"useDeviceTime,omitzero"`
	UseArrivalTime bool    `json:"useArrivalTime,omitzero"`
}

func (in assignForm) Subject() care.ID { return in.Person }

func (in assignForm) Check() error {
	if !in.Person.Valid() {
		return protocol.Refuse("no-person", "请先选择这是谁的读数").OnField("person")
	}
	return nil
}

// assigners say whose a held reading is. Only a doctor discards one.
var assigners = []care.Role{care.Doctor, care.Nurse}

func assign() care.Action {
	return care.Do(care.Action{
		Name: "exam.assign", Title: "确认读数是谁的", Roles: assigners,
		Purpose: care.ForCare, Lane: protocol.Clinical, Consent: care.ConsentHealth,
	}, func(d *care.Deed, in assignForm) error {
		h, err := waiting(d, in.Reading)
		if err != nil {
			return err
		}
		if err := known(d, in.Person); err != nil {
			return err
		}
		if h.Why == heldUnreadable {
			return protocol.Refuse("no-values", "这条消息里没有可用的读数，请重测或手工录入")
		}
		o := h.Reading
		if in.UseDeviceTime && deviceTimeUsable(&o) {
			o.ObservedAt, o.TimeRule = o.DeviceTime, observation.TimeOfDevice
		}
		if in.UseArrivalTime && isBackdated(&o) {
			o.ObservedAt, o.TimeRule = o.Received, observation.TimeReceived
		}
		o.Person = in.Person
		if !h.typedWithNote() {
			o.By = d.Actor.ID
		} else if err := needNotesPatient(d, in.Reading, in.Person); err != nil {
			return err
		}
		return h.fileAs(d, in.Reading, &o)
	})
}

// fileAs files a held reading as o, which names the person, and notes which of their turns it answers.
func (h *Held) fileAs(d *care.Deed, id care.ID, o *observation.Observation) (err error) {
	o.Values = slices.Clone(o.Values) // the held copy keeps its assessment
	if err := file(d, id, o); err != nil {
		return err
	}
	if err := keepTaken(d, h, id); err != nil {
		return err
	}
	if h.Reading.Session, err = h.turnOf(d, o.Person); err != nil {
		return err
	}
	h.State, h.Done, h.By = Assigned, d.Now(), d.Actor.ID
	if err := care.Put(d, HeldKind, id, h); err != nil {
		return err
	}
	return narrowAlarm(d, h, id)
}

// discardForm is the input of exam.discard, with the critical readings that the doctor saw beside this one.
type discardForm struct {
	Reading care.ID `json:"reading"`
	Reason  string  `json:"reason"`
	Others  bool    `json:"others,omitempty"` // those of the same instrument too: somebody left it running
	Listed  string  `json:"listed,omitempty"` // IDs, separated by spaces
}

func (in discardForm) Check() error { return needReason(in.Reason) }

// others returns the readings that go with h.
func (in discardForm) others(r protocol.Reader, h *Held) ([]care.Found[Held], error) {
	if in.Others {
		return alike(r, r.Site(), in.Reading, h)
	}
	listed := strings.Fields(in.Listed)
	if len(listed) == 0 || !h.Reading.Flag.Alarming() {
		return nil, nil
	}
	if len(listed) > maxListed {
		return nil, protocol.Refuse("bad-input", "没有找到这条读数").Offer("/exam/unassigned")
	}
	found, err := otherCritical(r, h, in.Reading)
	unseen := func(f care.Found[Held]) bool { return !slices.Contains(listed, string(f.Ref.ID)) }
	return slices.DeleteFunc(found, unseen), err
}

func discard() care.Action {
	return care.Do(care.Action{
		Name: "exam.discard", Title: "读数不属于任何人", Roles: []care.Role{care.Doctor},
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in discardForm) error {
		h, err := waiting(d, in.Reading)
		if err != nil {
			return err
		}
		others, err := in.others(d, &h)
		if err != nil {
			return err
		}
		all := append([]care.Found[Held]{{Record: protocol.Record{Ref: HeldKind.Ref(in.Reading)}, Value: h}}, others...)
		var done []care.ID
		for i := range all {
			if err := all[i].Value.discard(d, all[i].Ref.ID, in.Reason); err != nil {
				return err
			}
			done = append(done, all[i].Ref.ID)
		}
		return narrowAlarm(d, &h, done...)
	})
}

func (h *Held) discard(d *care.Deed, id care.ID, reason string) error {
	h.State, h.Done, h.By, h.Reason = Discarded, d.Now(), d.Actor.ID, strings.TrimSpace(reason)
	return care.Put(d, HeldKind, id, h)
}

// mostAlike is how many readings are dealt with at once besides one; each writes its task too.
const mostAlike = protocol.MaxWrites/2 - 1

// alike are other readings of the instrument that wait, the newest first. A critical one is never discarded unseen,
// and readings and unreadable messages do not take each other along.
func alike(r protocol.Reader, site protocol.Site, than care.ID, h *Held) ([]care.Found[Held], error) {
	found, err := heldAt(r, site)
	found = slices.DeleteFunc(found, func(f care.Found[Held]) bool {
		return f.Ref.ID == than || f.Value.Reading.Device != h.Reading.Device || f.Value.Reading.Flag.Alarming() ||
			(f.Value.Why == heldUnreadable) != (h.Why == heldUnreadable)
	})
	if h.Reading.Flag.Alarming() {
		return found[:min(len(found), maxListed)], err // its shared task takes a write
	}
	return found[:min(len(found), mostAlike)], err
}

// waiting reads a held reading that nobody dealt with yet.
func waiting(d *care.Deed, id care.ID) (Held, error) {
	h, _, err := care.Read(d, HeldKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return h, protocol.Refuse("no-reading", "没有找到这条读数").Offer("/exam/unassigned")
	}
	if err == nil && h.State != Waiting {
		err = protocol.Refuse("already-assigned", "这条读数已经处理过了").Offer("/exam/unassigned")
	}
	return h, err
}

// known refuses a person whom this site has no record of.
func known(r protocol.Reader, person care.ID) error {
	there, err := care.Exists(r, care.ResidentKind.Ref(person))
	if err == nil && !there {
		err = protocol.Refuse("no-such-person", "没有找到这位居民，请先登记").OnField("person").Offer("/identity/register")
	}
	return err
}

func needReason(reason string) error { return needWords("reason", reason) }

func needWords(field, text string) error {
	switch n := len([]rune(strings.TrimSpace(text))); {
	case n == 0:
		return protocol.Refuse("no-reason", "请写明原因或处理经过").OnField(field)
	case n > 200:
		return protocol.Refuse("long-reason", "请写在 200 字以内").OnField(field)
	}
	return nil
}
