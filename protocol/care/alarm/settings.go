package alarm

import (
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

const (
	maxMinutes = 60
	maxDuty    = 20
	maxAddress = 35 - len(Path) // Aliyun cuts a template's variable at 35 characters
)

const kindContact protocol.Kind = "alarm-contact"

// contact is a clinician's mobile number. Unlike the staff record, it stays in the county. ID: the clinician.
type contact struct {
	Phone string        `json:"phone,omitempty"`
	Rest  protocol.Rest `json:",unknown"`
}

func contactRef(staff care.ID) protocol.Ref { return protocol.Ref{Kind: kindContact, ID: staff} }

// Timing is the input of alarm.set-timing.
type Timing struct {
	Doctor  int    `json:"doctor"` // minutes, as in care.AlarmSettings
	Duty    int    `json:"duty"`
	Repeat  int    `json:"repeat"`
	Address string `json:"address,omitempty"`
}

// Check implements care.Checked.
func (in Timing) Check() error {
	fields := []string{"doctor", "duty", "repeat"}
	for i, minutes := range []int{in.Doctor, in.Duty, in.Repeat} {
		if minutes < 1 || minutes > maxMinutes {
			return protocol.Refuse("bad-minutes", "请填写 %d 到 %d 分钟", 1, maxMinutes).OnField(fields[i])
		}
	}
	if origin := in.origin(); origin != "" && !isShortOrigin(origin) {
		return protocol.Refuse("bad-address", "请填写以 https:// 开头、不带路径的地址，最多 %d 个字符", maxAddress).OnField("address")
	}
	return nil
}

func (in Timing) origin() string { return strings.TrimSuffix(strings.TrimSpace(in.Address), "/") }

func isShortOrigin(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	web := u.Scheme == "https" || u.Scheme == "http"
	return web && u.Hostname() != "" && address == u.Scheme+"://"+u.Host && len(address) <= maxAddress
}

func setTiming(d *care.Deed, in Timing) error {
	s, err := care.ReadAlarmSettings(d)
	if err != nil {
		return err
	}
	s.DoctorMinutes, s.DutyMinutes, s.RepeatMinutes, s.Address = in.Doctor, in.Duty, in.Repeat, in.origin()
	return writeSettings(d, s)
}

func writeSettings(d *care.Deed, s care.AlarmSettings) error {
	_, err := care.Write(d, protocol.Draft{Ref: care.AlarmSettingsRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &s)
	return err
}

// Contact is the input of alarm.set-contact.
type Contact struct {
	Staff  care.ID `json:"staff"`
	Phone  string  `json:"phone,omitempty"`
	OnDuty bool    `json:"onDuty,omitzero"`
}

func (in Contact) number() (string, error) {
	if normal.Blank(in.Phone) && !in.OnDuty {
		return "", nil
	}
	refusal := protocol.Refuse("bad-phone", "请填写一个 11 位手机号").OnField("phone")
	numbers, rest := normal.Phones(in.Phone)
	if len(numbers) != 1 || !numbers[0].Mobile || !normal.Blank(rest) {
		return "", refusal
	}
	if _, err := idnumber.ParsePhone(numbers[0].Digits); err != nil {
		return "", refusal
	}
	return numbers[0].Digits, nil
}

func setContact(d *care.Deed, in Contact) error {
	member, err := care.ReadOrNone[care.StaffMember](d, care.StaffRef(in.Staff))
	if err != nil {
		return err
	}
	if member.Name == "" {
		return protocol.Refuse("no-staff", "请从名单中选择医生").Offer(settingsPath)
	}
	activeCountyDoctor := !member.Suspended && slices.Contains(member.Roles, care.CountyDoctor)
	if in.OnDuty && !activeCountyDoctor {
		return protocol.Refuse("not-county-doctor", "只有在岗的县乡医生可以列入值班名单").OnField("onDuty")
	}
	c, err := care.ReadOrNone[contact](d, contactRef(in.Staff))
	if err != nil {
		return err
	}
	c.Phone, err = in.number()
	if err != nil {
		return err
	}
	if _, err := care.Write(d, protocol.Draft{Ref: contactRef(in.Staff)}, &c); err != nil {
		return err
	}
	s, err := care.ReadAlarmSettings(d)
	if err != nil {
		return err
	}
	switch listed := slices.Contains(s.Duty, in.Staff); {
	case listed == in.OnDuty:
		return nil
	case listed:
		s.Duty = slices.DeleteFunc(s.Duty, func(id care.ID) bool { return id == in.Staff })
	case len(s.Duty) >= maxDuty:
		return protocol.Refuse("too-many", "值班名单最多 %d 人", maxDuty).OnField("onDuty")
	default:
		s.Duty = append(s.Duty, in.Staff)
	}
	return writeSettings(d, s)
}

// Gaps is what the county has left unset, so that an alarm would miss a phone.
type Gaps struct {
	NoDuty    bool `json:"noDuty,omitzero"`    // nobody on the list has a number and an open account
	NoAddress bool `json:"noAddress,omitzero"` // messages have no link
	NoPhone   int  `json:"noPhone,omitzero"`   // village doctors without a number
}

// ReadGaps checks the settings against the staff register.
func ReadGaps(r protocol.Reader) (Gaps, error) {
	s, err := care.ReadAlarmSettings(r)
	if err != nil {
		return Gaps{}, err
	}
	duty, err := phonesOf(r, s.Duty)
	if err != nil {
		return Gaps{}, err
	}
	all, err := clinicians(r, s)
	if err != nil {
		return Gaps{}, err
	}
	gaps := Gaps{NoDuty: len(duty) == 0, NoAddress: s.Address == ""}
	for _, c := range all {
		if c.lacksPhone() {
			gaps.NoPhone++
		}
	}
	return gaps, nil
}

type clinician struct {
	Contact
	care.StaffMember
}

func (c clinician) lacksPhone() bool {
	return c.Phone == "" && !c.Suspended && slices.Contains(c.Roles, care.Doctor)
}

// clinicians also lists former ones who still have a number, so that it can be removed.
func clinicians(r protocol.Reader, s care.AlarmSettings) ([]clinician, error) {
	staff, err := care.All[care.StaffMember](r, protocol.Query{Kind: care.KindStaff, Index: "all"})
	if err != nil {
		return nil, err
	}
	var out []clinician
	for _, member := range staff {
		id := member.Ref.ID
		c, err := care.ReadOrNone[contact](r, contactRef(id))
		if err != nil {
			return nil, err
		}
		if canAnswer(member.Value) || c.Phone != "" {
			out = append(out, clinician{Contact{id, c.Phone, slices.Contains(s.Duty, id)}, member.Value})
		}
	}
	return out, nil
}
