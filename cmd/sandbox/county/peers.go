package county

import (
	"fmt"
	"path/filepath"
	"strings"

	"xiangyi/cmd/internal/boot"
)

// The configurations of the stand-ins, as package stand reads them.

// LineConfig is of a telephone line: who dials Near reaches one of Far.
type LineConfig struct {
	Near  Address   `json:"near"`
	Far   []Address `json:"far"`
	Admin Address   `json:"admin"`
}

// PaperConfig is of a station's printers.
type PaperConfig struct {
	Slips Address `json:"slips"`
	Pages Address `json:"pages"`
	Admin Address `json:"admin"`
	Dir   string  `json:"dir"`
}

// ReaderConfig is of a card reader.
type ReaderConfig struct {
	Addr  Address `json:"addr"`
	Admin Address `json:"admin"`
}

// PeopleConfig is of the instruments that know people.
type PeopleConfig struct {
	Finger Address `json:"finger"`
	Face   Address `json:"face"`
	Admin  Address `json:"admin"`
	File   string  `json:"file"` // what they remember without power
}

// InstrumentConfig is of an instrument.
type InstrumentConfig struct {
	Broker Address  `json:"broker"`
	Site   Name     `json:"site"`
	Device Name     `json:"device"`
	Secret string   `json:"secret"`
	Model  string   `json:"model"`
	Codes  []string `json:"codes"`
	Admin  Address  `json:"admin"`
}

// HospitalConfig is of the hospital. It sends to whichever of County answers.
type HospitalConfig struct {
	Addr   Address   `json:"addr"`
	Admin  Address   `json:"admin"`
	County []Address `json:"county"`
	File   string    `json:"file"`

	TLS boot.TLSFiles `json:"tls"` // it sends under TLS, and takes both
}

// ProviderConfig is of the hospital's provider of accounts.
type ProviderConfig struct {
	WeChat Address `json:"wechat,omitempty"` // where it also simulates WeChat sign-in
	Phone  string  `json:"phone,omitempty"`  // origin of the phone channel

	Addr   Address         `json:"addr"`
	Client string          `json:"client"`
	Secret string          `json:"secret"`
	Back   []string        `json:"back"`
	People map[Name]string `json:"people"` // names, by the provider's number for them
}

// Role is what a simulator stands in for.
type Role string

// The stand-ins.
const (
	RoleLine       Role = "line"
	RolePaper      Role = "paper"
	RoleReader     Role = "card"
	RolePeople     Role = "people"
	RoleInstrument Role = "instrument"
	RoleHospital   Role = "hospital"
	RoleProvider   Role = "provider"
)

// providerClient is the county's name at the provider of accounts.
const providerClient = "xiangyi"

// outside is how a node's people reach the provider and come back.
func (n *Node) outside() accountsConfig {
	return accountsConfig{Client: providerClient, Portal: strings.TrimSuffix(Browse("portal-"+n.ID, n.Portal), "/")}
}

func (p *Plan) writePeers(dir string, a *authority) error {
	pair, err := a.issue("hospital", "hospital")
	if err != nil {
		return err
	}
	hospital := HospitalConfig{TLS: pair, Addr: p.Hospital.Addr, Admin: p.Hospital.Admin, File: filepath.Join(dir, "hospital.memory")}
	var far []Address
	for _, n := range p.Nodes {
		hospital.County = append(hospital.County, n.HL7)
		far = append(far, n.Stations)
	}
	if err := writeJSON(dir, "hospital", hospital); err != nil {
		return err
	}
	provider := ProviderConfig{Addr: p.Provider.Addr, Client: providerClient, Secret: p.Provider.Secret, People: map[Name]string{}}
	provider.WeChat, provider.Phone = p.WeChat, p.PhoneOrigin()
	for _, n := range p.Nodes {
		provider.Back = append(provider.Back, n.outside().Portal+"/identity/outside/back")
	}
	for i, a := range p.Accounts {
		provider.People[Name(fmt.Sprintf("hz-%04d", 1001+i))] = a.Name
	}
	if err := writeJSON(dir, "provider", provider); err != nil {
		return err
	}
	if err := p.writeProvince(dir, a); err != nil {
		return err
	}
	if err := p.writeSimulators(dir); err != nil {
		return err
	}
	for _, s := range p.Stations {
		files := map[Name]any{
			s.Process("line"): LineConfig{s.Line.Near, far, s.Line.Admin},
			s.Process("paper"): PaperConfig{s.Paper.Slips, s.Paper.Pages, s.Paper.Admin,
				filepath.Join(dir, "printed", string(s.Site))},
			s.Process("card"): ReaderConfig(s.Reader),
			s.Process("people"): PeopleConfig{s.People.Finger, s.People.Face, s.People.Admin,
				filepath.Join(dir, string(s.Process("people"))+".memory")},
		}
		for _, t := range s.Tools {
			files[s.Process(t.Device)] = InstrumentConfig{s.MQTT, s.Site, t.Device, t.Secret, t.Model, t.Codes, t.Admin}
		}
		for name, v := range files {
			if err := writeJSON(dir, name, v); err != nil {
				return err
			}
		}
	}
	return nil
}
