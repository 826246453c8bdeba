package alarm

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

const kindContact protocol.Kind = "alarm-contact"

// contact is a clinician's mobile number. Unlike the staff record, it stays in the county. ID: the clinician.
type contact struct {
	Phone string        `json:"phone,omitempty"`
	Rest  protocol.Rest `json:",unknown"`
}

var contactKind = care.Declare[contact](kindContact, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor, Stands: true})

// parsePhone gives the digits of one typed mobile number, or a refusal on the field "phone".
func parsePhone(typed string) (string, error) {
	refusal := protocol.Refuse("bad-phone", "请填写一个 11 位手机号").OnField("phone")
	numbers, rest := normal.Phones(typed)
	if len(numbers) != 1 || !numbers[0].Mobile || !normal.Blank(rest) {
		return "", refusal
	}
	if _, err := idnumber.ParsePhone(numbers[0].Digits); err != nil {
		return "", refusal
	}
	return numbers[0].Digits, nil
}

func phoneMissing() error {
	return protocol.Refuse("phone-missing", "村医和县乡医生必须有接收警报的手机号").OnField("phone")
}

// ensurePhone is the care.AlarmPhone.
func ensurePhone(d *care.Deed, staff care.ID, typed string) error {
	if !normal.Blank(typed) {
		return setPhone(d, staff, typed)
	}
	member, _, err := care.Read(d, care.StaffKind, staff)
	if err != nil {
		return err
	}
	c, err := care.ReadOrNone(d, contactKind, staff)
	if err != nil {
		return err
	}
	if c.Phone == "" && care.HasClinicianRole(member.Roles) {
		return phoneMissing()
	}
	return nil
}

// setPhone stores a number. A blank one removes it.
func setPhone(d *care.Deed, staff care.ID, typed string) error {
	c, err := care.ReadOrNone(d, contactKind, staff)
	if err != nil {
		return err
	}
	c.Phone = ""
	if !normal.Blank(typed) {
		c.Phone, err = parsePhone(typed)
		if err != nil {
			return err
		}
	}
	return care.Put(d, contactKind, staff, &c)
}
