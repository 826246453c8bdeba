package alarm

import (
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

const (
	maxMinutes = 60
	maxDuty    = 20
	maxAddress = 35 - len(Path) // Aliyun cuts a template's variable at 35 characters
)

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
	draft := protocol.Draft{Ref: care.AlarmSettingsRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err := care.Write(d, care.AlarmSettingsKind, draft, &s)
	return err
}

// Contact is the input of alarm.set-contact.
type Contact struct {
	Staff  care.ID `json:"staff"`
	Phone  string  `json:"phone,omitempty"`
	OnDuty bool    `json:"onDuty,omitzero"`
}

func setContact(d *care.Deed, in Contact) error {
	member, err := care.ReadOrNone(d, care.StaffKind, in.Staff)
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
	if normal.Blank(in.Phone) && canAnswer(member) {
		return phoneMissing()
	}
	if err := setPhone(d, in.Staff, in.Phone); err != nil {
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
	NoDuty    bool `json:"noDuty,omitzero"`    // no county doctor, on the list or not, has a number and an open account
	NoAddress bool `json:"noAddress,omitzero"` // messages have no link
	NoPhone   int  `json:"noPhone,omitzero"`   // clinicians without a number
}

// ReadGaps checks the settings against the staff register.
func ReadGaps(r protocol.Reader) (Gaps, error) {
	s, err := care.ReadAlarmSettings(r)
	if err != nil {
		return Gaps{}, err
	}
	all, err := clinicians(r, s)
	if err != nil {
		return Gaps{}, err
	}
	gaps := Gaps{NoDuty: true, NoAddress: s.Address == ""}
	for _, c := range all {
		if c.lacksPhone() {
			gaps.NoPhone++
		}
		if c.Phone != "" && !c.Suspended && slices.Contains(c.Roles, care.CountyDoctor) {
			gaps.NoDuty = false
		}
	}
	return gaps, nil
}

type clinician struct {
	Contact
	care.StaffMember
}

func (c clinician) lacksPhone() bool {
	return c.Phone == "" && canAnswer(c.StaffMember)
}

// clinicians also lists former ones who still have a number, so that it can be removed.
func clinicians(r protocol.Reader, s care.AlarmSettings) ([]clinician, error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return nil, err
	}
	var out []clinician
	for _, member := range staff {
		id := member.Ref.ID
		c, err := care.ReadOrNone(r, contactKind, id)
		if err != nil {
			return nil, err
		}
		if canAnswer(member.Value) || c.Phone != "" {
			out = append(out, clinician{Contact{id, c.Phone, slices.Contains(s.Duty, id)}, member.Value})
		}
	}
	return out, nil
}
