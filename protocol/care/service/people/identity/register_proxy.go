package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// entrustInput is the input of identity.entrust. A doctor may add what registers the proxy.
type entrustInput struct {
	Entrusting
	Name  string `json:"name,omitzero"`
	Phone string `json:"phone,omitzero"`
	Named string `json:"named,omitzero"` // the resident's own word for the proxy, compared with no record
}

// registerProxy gives a proxy who has no record one, at the resident's station. An existing record is only compared:
// knowing somebody's number is no ground to change their name or the phone with which they sign in (G18).
func (in entrustInput) registerProxy(d *care.Deed) error {
	if normal.Blank(in.Name) && normal.Blank(in.Phone) {
		return nil
	}
	if d.Actor.Role != care.Doctor {
		return protocol.Refuse("by-doctor", "代办人的姓名和手机号要由村医登记")
	}
	typed := Registration{Name: in.Name, Phone: in.Phone, Type: care.DocumentCard, Number: in.Number}
	if err := typed.Check(); err != nil {
		return err
	}
	ward, _, err := resident(d, in.Person)
	if err != nil {
		return err
	}
	typed.Home = ward.Home
	id, p, err := typed.person(d, d.Actor.ID)
	if err != nil {
		return err
	}
	known, err := care.ReadOrNone(d, care.ResidentKind, id)
	if err != nil {
		return err
	}
	switch {
	case known.Name == "":
	case name(known.Name) != p.Name:
		return protocol.Refuse("number-contradicts", "这个身份证号登记的不是这个姓名，请核对").OnField("number")
	case p.Phone != "" && p.Phone != known.Phone:
		return protocol.Refuse("already-registered", "代办人已有档案，手机号要在他自己的档案里更正。这里请留空").OnField("phone")
	default:
		return nil
	}
	if err := putStored(d, id, &p); err != nil {
		return err
	}
	if err := suspect(d, id, &p); err != nil {
		return err
	}
	return follow(d, id, p.Home)
}
