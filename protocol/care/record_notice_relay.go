package care

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// The county relays a patient's notice to each guardian and delegate who may read it, as a notice of their own. So it
// follows their wishes and quota. The county does it because a station need not hold a relative's record.

// RelayNoticeAction writes the relatives' notices about one of a patient's.
const RelayNoticeAction protocol.ActionName = "engine.relay-notice"

// relayValidity is how long a relative's notice is listed and sent, at most.
const relayValidity = 14 * 24 * time.Hour

// reasonRelative is the Reason of a notice that tells a relative of the patient's notice in About.
const reasonRelative = "relative"

// errandOfPage is the errand with which a delegate opens a resident's page, or ErrandWhole if none does.
func errandOfPage(roster []Service, path string) Errand {
	for i := range roster {
		s := &roster[i]
		for n := range s.Pages {
			if !s.Pages[n].Matches(path) {
				continue
			}
			at := slices.IndexFunc(s.Views, func(v View) bool { return v.Name == s.Pages[n].View })
			if at < 0 || !allowed(s.Views[at].Roles, Resident) {
				continue
			}
			if errand := s.Views[at].Errand; errand != "" && errand != ErrandSelf {
				return errand
			}
		}
	}
	return ErrandWhole
}

// reaches reports whether a relative may be told of the notice now.
func (n *Notice) reaches(r protocol.Reader, relative ID) (bool, error) {
	if n.Errand == "" {
		return false, nil
	}
	err := MayActFor(r, relative, n.Person, n.Errand)
	if IsRefusal(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	hidden, err := n.hiddenFromDelegate(r, protocol.Actor{ID: relative, Role: Resident, For: n.Person})
	return !hidden, err
}

// Relayed reports whether the notice tells a relative of the patient's notice in About.
func (n *Notice) Relayed() bool { return n.About.Kind == KindNotice && n.Reason == reasonRelative }

// RightLapsed reports whether a relayed notice must no longer be sent: the relation has ended, or the record has become
// protected. An alarm, which has a number of its own, is sent regardless.
func (n *Notice) RightLapsed(r protocol.Reader) (bool, error) {
	if !n.Relayed() || n.Phone != "" {
		return false, nil
	}
	r = scopeOf(r).linked()
	original, err := ReadOrNone(r, NoticeKind, n.About.ID)
	if err != nil || original.Errand == "" {
		return false, err
	}
	reaches, err := original.reaches(r, n.Person)
	return !reaches, err
}

// relatives lists who may be told of the notice now.
func (n *Notice) relatives(r protocol.Reader) (out []ID, _ error) {
	wards, err := Names(r, n.Person)
	if err != nil {
		return nil, err
	}
	for _, ward := range wards {
		related, err := All(r, RelationKind, RelationsByWard.For(ward))
		if err != nil {
			return nil, err
		}
		for _, rel := range related {
			relative, err := Main(r, rel.Value.Guardian)
			if err != nil {
				return nil, err
			}
			reaches, err := n.reaches(r, relative)
			if err != nil {
				return nil, err
			}
			if reaches {
				out = appendNew(out, relative)
			}
		}
	}
	return out, nil
}

type relayInput struct {
	Notices    []ID `json:"notices"`
	ByResident bool `json:"byResident,omitzero"` // a resident's action wrote them, which counts for the SMS quota
}

// relayNoticeReaction runs after the services' reactions, so that it sees an alarm that one of them sent to a relative.
var relayNoticeReaction = Reaction{
	Name:   string(RelayNoticeAction),
	Place:  InCounty,
	Kinds:  []protocol.Kind{KindNotice},
	Unread: true,
	Do:     followNotices,
}

func followNotices(r protocol.Reader, c protocol.Change) ([]Request, error) {
	if !indexesWards(r) {
		return nil, nil
	}
	in := relayInput{ByResident: c.Actor.Role == Resident}
	for i := range c.Writes {
		w := &c.Writes[i]
		if w.Ref.Kind != KindNotice || len(w.Parents) > 0 {
			continue
		}
		n, err := ReadOrNone(r, NoticeKind, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		if n.Errand == "" {
			continue
		}
		relatives, err := n.relatives(r)
		if err != nil {
			return nil, fmt.Errorf("list the relatives of a notice: %w", err)
		}
		if len(relatives) > 0 {
			in.Notices = append(in.Notices, w.Ref.ID)
		}
	}
	if len(in.Notices) == 0 {
		return nil, nil
	}
	raw, err := protocol.Encode(in)
	if err != nil {
		return nil, err
	}
	return []Request{{Actor: Machine("engine"), Name: RelayNoticeAction, Input: raw}}, nil
}

// indexesWards is false for a roster without the service that keeps relations.
func indexesWards(r protocol.Reader) bool {
	e := reactingEngine(r)
	return e != nil && slices.ContainsFunc(e.indexes[KindRelation], func(x protocol.Index) bool { return x.Name == "ward" })
}

func relayNoticeAction() Action {
	a := Action{
		Name:    RelayNoticeAction,
		Title:   "通知代办人",
		Roles:   []Role{System},
		Purpose: ForNotice,
		Lane:    protocol.Administrative,
		Place:   InCounty,
	}
	return Do(a, func(d *Deed, in relayInput) error {
		told := map[relayedText]bool{}
		for _, id := range in.Notices {
			if err := relayNotice(d, NoticeKind.Ref(id), in.ByResident, told); err != nil {
				return err
			}
		}
		return nil
	})
}

// relayedText is what a relative was told of one Change. Its several notices would read the same, so they get one.
type relayedText struct {
	relative ID
	text     string
}

func relayNotice(d *Deed, ref protocol.Ref, byResident bool, told map[relayedText]bool) error {
	original, _, err := Read(d, NoticeKind, ref.ID)
	if err != nil {
		return err
	}
	stale := d.Now().Add(relayValidity)
	if !original.Stale.IsZero() && original.Stale.Before(stale) {
		stale = original.Stale
	}
	if !d.Now().Before(stale) {
		return nil
	}
	relatives, err := original.relatives(d)
	if err != nil {
		return err
	}
	alarm, err := ReadOrNone(d, NoticeKind, NoticeRef(ref, reasonRelative).ID)
	if err != nil {
		return err
	}
	patient, err := ReadOrNone(d, ResidentKind, original.Person)
	if err != nil {
		return err
	}
	texted := map[string]bool{patient.Phone: original.SMS} // a family may share one number
	if alarm.SMS {
		texted[alarm.Phone] = true
	}
	for _, id := range relatives {
		alarmed, err := SamePerson(d, alarm.Person, id)
		if err != nil {
			return err
		}
		relative, _, err := Read(d, ResidentKind, id)
		if alarmed || errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		n := Notice{Person: id, About: ref, Reason: reasonRelative, Path: "/", Stale: stale, Routine: original.Routine}
		if n.Text, err = original.textForRelative(d, id); err != nil {
			return err
		}
		if told[relayedText{id, n.Text}] {
			continue
		}
		told[relayedText{id, n.Text}] = true
		if !texted[relative.Phone] {
			if n.SMS, err = n.goesBySMS(d, &relative, byResident); err != nil {
				return err
			}
			texted[relative.Phone] = n.SMS
		}
		if err := n.writeOnce(d, relayedRef(ref, id)); err != nil {
			return err
		}
	}
	return nil
}

// relayedRef is a digest, since the two IDs together can exceed the length of one.
func relayedRef(original protocol.Ref, relative ID) protocol.Ref {
	return NoticeKind.Ref(ID(seal.Sum([]byte(original.ID + " " + relative)).String()[:32]))
}

// textForRelative never repeats the patient's text: that says 您, and a relative could take its advice for their own.
func (n *Notice) textForRelative(r protocol.Reader, relative ID) (string, error) {
	const general = "您的家人有一条新的通知，请在自助机或手机上看“我的通知”。"
	opened, err := n.aboutRecordOpenedBy(r, relative)
	if !opened && registry.protections[n.About.Kind].Opener != "" {
		return general, err
	}
	return cmp.Or(KindLabelOf(n.About.Kind).Relayed, general), err
}

// aboutRecordOpenedBy reports whether the notice is about a record whose Protection.Opener is who.
func (n *Notice) aboutRecordOpenedBy(r protocol.Reader, who ID) (bool, error) {
	opener := registry.protections[n.About.Kind].Opener
	if opener == "" {
		return false, nil
	}
	rec, err := r.Get(n.About)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	by, err := rec.Head().Value.Text(opener)
	if err != nil {
		return false, err
	}
	return SamePerson(r, ID(by), who)
}
