package care

import (
	"strings"

	"xiangyi/protocol"
)

// KindOfficer is the kind of the one record that says who answers for personal data, and how people reach
// them (PIPL 52). The privacy service keeps it.
const KindOfficer protocol.Kind = "data-officer"

// OfficerRef names it.
var OfficerRef = protocol.Ref{Kind: KindOfficer, ID: "county"}

// Officer is that person, as everybody reads it at the kiosk.
type Officer struct {
	Name  string        `json:"name"`
	Phone string        `json:"phone"`
	Mail  string        `json:"mail,omitempty"`
	Rest  protocol.Rest `json:",unknown"`
}

var OfficerKind = Declare[Officer](KindOfficer, protocol.ClassPublic, protocol.RetainAudit,
	Kind{Decider: Supervisor})

// Check implements Checked.
func (in Officer) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Name))); n < 2 || n > 60 {
		return protocol.Refuse("name-missing", "请填写负责人的姓名或办公室").OnField("name")
	}
	digits := strings.Trim(in.Phone, "0123456789-+ ")
	if n := len(strings.TrimSpace(in.Phone)); digits != "" || n < 5 || n > 30 {
		return protocol.Refuse("phone-wrong", "请填写居民打得通的电话").OnField("phone")
	}
	if len([]rune(in.Mail)) > 100 {
		return protocol.Refuse("too-long", "写得太长，请缩短").OnField("mail")
	}
	return nil
}

// OfficerContact is what people read; where nobody was named, whom they can ask all the same.
func OfficerContact(r protocol.Reader) (string, error) {
	o, err := ReadOrNone(r, OfficerKind, OfficerRef.ID)
	if o.Name == "" {
		return "先问村医，或打县医院服务台电话", err
	}
	return strings.TrimSpace(o.Name + " " + o.Phone + " " + o.Mail), err
}
