package privacy

import (
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindHold is the kind of records that say: nothing of a person is destroyed, because a
// court or a quarrel needs it.
const KindHold protocol.Kind = "legal-hold"

// Hold is one. ID: the person.
type Hold struct {
	Person care.ID       `json:"person"`
	On     bool          `json:"on"`
	Why    string        `json:"why"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var HoldKind = care.Declare[Hold](KindHold, protocol.ClassPersonal, protocol.RetainAudit,
	care.Kind{Subject: "person", Decider: care.Supervisor})

// Holding is the input of privacy.hold.
type Holding struct {
	Person care.ID `json:"person"`
	On     bool    `json:"on"`
	Why    string  `json:"why"`
}

// Check implements care.Checked.
func (in Holding) Check() error {
	if utf8.RuneCountInString(strings.TrimSpace(in.Why)) < 4 {
		return protocol.Refuse("why-missing", "请写明原因，例如案号或纠纷编号").OnField("why")
	}
	return nil
}

func hold() care.Action {
	return care.Do(care.Action{Name: "privacy.hold", Title: "暂停或恢复销毁", Roles: []care.Role{care.Supervisor}, Purpose: care.ForRights,
		Lane: protocol.Administrative, Place: care.InCounty}, func(d *care.Deed, in Holding) error {
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		return care.Put(d, HoldKind, in.Person, &Hold{in.Person, in.On, in.Why, d.Actor.ID, d.Now(), nil})
	})
}

// onHold is the refusal that ends when a court is done.
const onHold protocol.Code = "on-hold"

// held refuses when anything under one of somebody's names is on hold.
func held(r protocol.Reader, names []care.ID) error {
	for _, name := range names {
		h, err := care.ReadOrNone(r, HoldKind, name)
		if err != nil {
			return err
		}
		if h.On {
			return protocol.Refuse(onHold, "这位居民的记录因诉讼或纠纷暂停销毁：%s", h.Why)
		}
	}
	return nil
}

// OnHold reports whether a legal hold covers a patient under any of their linked records. It follows the links itself,
// because care.Names does not for the plain Reader that chores get.
func OnHold(r protocol.Reader, person care.ID) (bool, error) {
	link, err := care.ReadOrNone(r, care.SameKind, person)
	if err != nil {
		return false, err
	}
	names := []care.ID{person}
	if link.On {
		person, names = link.Person, append(names, link.Person)
	}
	links, err := care.All(r, care.SameKind, care.SameRecordsByPerson.For(person))
	if err != nil {
		return false, err
	}
	for _, f := range links {
		if f.Value.On {
			names = append(names, f.Value.Other)
		}
	}
	err = held(r, names)
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Code == onHold {
		return true, nil
	}
	return false, err
}
