package county

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"xiangyi/cloud/connect/payment/adapters"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cmd/internal/boot"
)

// The configuration files of cmd/station and cmd/cloud, as those programs read them.

type stationConfig struct {
	Site          Name           `json:"site"`
	Name          string         `json:"name"`
	Dir           string         `json:"dir"`
	Kiosk         Address        `json:"kiosk"`
	Desk          Address        `json:"desk"`
	Ops           Address        `json:"ops"`
	MQTT          Address        `json:"mqtt"`
	County        []Address      `json:"county"`
	TLS           boot.TLSFiles  `json:"tls"`
	Secrets       string         `json:"secrets"`
	CountyKey     string         `json:"countyKey"`
	Devices       []deviceConfig `json:"devices"`
	Models        string         `json:"models,omitempty"`
	Terminal      string         `json:"terminal"`
	Theme         string         `json:"theme"`
	Check         string         `json:"check"` // where anybody can check a paper's code
	ScreenWidthPx int            `json:"screenWidthPx"`
	ScreenWidthMM int            `json:"screenWidthMM"`
	Printers      printersConfig `json:"printers"`
	Reader        Address        `json:"reader"`
	Finger        Address        `json:"finger"`
	Face          Address        `json:"face"`
	Disk          int            `json:"disk"`
}

type deviceConfig struct {
	Name      Name   `json:"name"`
	Secret    string `json:"secret"`
	Terminal  string `json:"terminal"`
	Model     string `json:"model,omitempty"`
	Plaintext bool   `json:"plaintext"` // the simulators speak no TLS
}

type printersConfig struct {
	Slips Address `json:"slips"`
	Pages string  `json:"pages"`
}

// disk is how much of the developer's disk the county reckons with, in bytes: what happens here must not rest on how full the rest is.
const disk = 1 << 30

type nodeConfig struct {
	Node       Name           `json:"node"`
	Dir        string         `json:"dir"`
	Raft       Address        `json:"raft"`
	Stations   Address        `json:"stations"`
	Routes     Address        `json:"routes"`
	Portal     Address        `json:"portal"`
	Ops        Address        `json:"ops"`
	Phone      *phoneConfig   `json:"phone,omitempty"`
	Calls      callsConfig    `json:"calls,omitzero"`
	FHIR       map[string]any `json:"fhir,omitempty"`
	TV         map[string]any `json:"tv,omitempty"`
	Lectures   map[string]any `json:"lectures,omitempty"`
	Peers      []peerConfig   `json:"peers"`
	TLS        boot.TLSFiles  `json:"tls"`
	Secrets    string         `json:"secrets"`
	Hospital   hospitalConfig `json:"hospital"`
	Sites      []Name         `json:"sites"`
	Backups    backupsConfig  `json:"backups"`
	Theme      string         `json:"theme"`
	Disk       int            `json:"disk"`
	Check      string         `json:"check"`
	Neighbours *othersConfig  `json:"neighbours,omitempty"`
	Accounts   accountsConfig `json:"accounts"`
	// Demo gives each login of the demonstration its first password. All nodes hold it: whoever leads first begins.
	Demo  map[string]string `json:"demo"`
	Trial bool              `json:"trial"`
	Small bool              `json:"small,omitempty"`

	Payment   adapters.Config  `json:"payment"`
	SMS       sms.Settings     `json:"sms"`
	Platforms []map[string]any `json:"platforms,omitempty"`
}

type accountsConfig struct {
	Issuer string `json:"issuer"`
	Client string `json:"client"`
	Secret string `json:"secret"`
	Portal string `json:"portal"`
}

type othersConfig struct {
	Name   Name      `json:"name"`
	Title  string    `json:"title"`
	Phone  string    `json:"phone"`
	Listen Address   `json:"listen"`
	Doors  []Address `json:"doors"`
}

type backupsConfig struct {
	Dir string `json:"dir"`
}

type peerConfig struct {
	ID     Name    `json:"id"`
	Raft   Address `json:"raft"`
	Routes Address `json:"routes"`
}

type hospitalConfig struct {
	Addr         Address `json:"addr"`
	Listen       Address `json:"listen"`
	Organisation string  `json:"organisation"` // which of the county's first organisations it is
	Profiles     string  `json:"profiles"`
	PACS         struct {
		URL string `json:"url"`
	} `json:"pacs"`
	TLS trusted `json:"tls"`
}

// trusted names whose certificates count; the machine shows its own.
type trusted struct {
	CA string `json:"ca"`
}

// terminal is the name of the one screen of a sandbox station, as the county's first records register it.
func terminal(site string) string { return site + "-kiosk" }

// A 32-inch panel standing upright.
const (
	panelPx = 1080
	panelMM = 398
)

// writeConfigs mints what every process must hold and writes their configurations. The files of a kept county stay.
func (p *Plan) writeConfigs(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "trust")); err == nil {
		return nil
	}
	trust := filepath.Join(dir, "trust")
	if err := os.MkdirAll(trust, 0o700); err != nil {
		return fmt.Errorf("write configurations: %w", err)
	}
	a, err := newAuthority(trust)
	if err != nil {
		return err
	}
	if err := a.mintCounty(); err != nil {
		return err
	}
	if err := os.WriteFile(a.path("county.pub"), []byte(hex.EncodeToString(a.own.Key.Public().Marshal())), 0o600); err != nil {
		return fmt.Errorf("write county's key: %w", err)
	}
	for i := range p.Nodes {
		if err := p.writeNode(dir, a, &p.Nodes[i]); err != nil {
			return err
		}
	}
	for i := range p.Stations {
		if err := p.writeStation(dir, a, &p.Stations[i]); err != nil {
			return err
		}
	}
	return p.writePeers(dir, a)
}

func (p *Plan) writeNode(dir string, a *authority, n *Node) error {
	pair, err := a.issue(n.ID, UnitNode)
	if err != nil {
		return err
	}
	c := nodeConfig{Node: n.ID, Dir: filepath.Join(dir, string(n.ID)), Raft: n.Raft, Stations: n.Stations, Routes: n.Routes,
		Portal: n.Portal, Ops: n.Ops, TLS: pair, Secrets: a.path("county.json"),
		Hospital: hospitalConfig{Addr: p.Hospital.Addr, Listen: n.HL7, Organisation: "c1", TLS: trusted{pair.CA}}, Theme: "xiangyi", Disk: disk, Check: p.check(), Demo: map[string]string{}}
	c.Trial, c.Small = true, p.SmallNodes
	c.Hospital.PACS.URL = "http://" + string(p.Hospital.Admin) + "/dicom-web"
	c.Hospital.Profiles = configPath(dir, "hospital-profiles")
	feeds := map[string]any{"name": "simulator", "application": "HIS", "receives": []string{"charges", "referrals"}}
	if err := writeJSON(dir, "hospital-profiles", []any{feeds}); err != nil {
		return err
	}
	c.Accounts = n.outside()
	c.Accounts.Issuer, c.Accounts.Secret = "http://"+string(p.Provider.Addr), a.path("provider.secret")
	if err := os.WriteFile(c.Accounts.Secret, []byte(p.Provider.Secret), 0o600); err != nil {
		return fmt.Errorf("write configuration of %s: %w", n.ID, err)
	}
	if c.FHIR, err = p.fhirConfig(a, n); err != nil {
		return err
	}
	c.Calls.Listen = n.Calls
	c.Platforms = p.platforms()
	c.Lectures, c.TV = n.lectureConfig()
	if c.Phone, err = p.phoneConfig(a, n, c.Accounts.Secret); err != nil {
		return err
	}
	if p.Among != nil {
		c.Neighbours = &othersConfig{Name: p.Among.Name, Title: p.Among.Title, Phone: "0000-000000", Listen: n.Others}
		for _, node := range p.Nodes {
			c.Neighbours.Doors = append(c.Neighbours.Doors, node.Others)
		}
	}
	if n.ID == p.Nodes[0].ID {
		c.Backups.Dir = filepath.Join(dir, "backups")
	}
	for _, peer := range p.Nodes {
		c.Peers = append(c.Peers, peerConfig{peer.ID, peer.Raft, peer.Routes})
	}
	for _, s := range p.Stations {
		c.Sites = append(c.Sites, s.Site)
	}
	for _, account := range p.Accounts {
		c.Demo[account.Login] = account.Password
	}
	p.useSimulators(dir, n, &c)
	return writeJSON(dir, n.ID, c)
}

func (p *Plan) writeStation(dir string, a *authority, s *Station) error {
	pair, err := a.issue(s.Site, UnitStation)
	if err != nil {
		return err
	}
	if err := a.mintStation(s.Site); err != nil {
		return err
	}
	c := stationConfig{Site: s.Site, Name: s.Title, Dir: filepath.Join(dir, string(s.Site)), Kiosk: s.Kiosk, Desk: s.Desk,
		Ops: s.Ops, MQTT: s.MQTT, County: []Address{s.Line.Near}, TLS: pair, Secrets: a.path(string(s.Site) + ".json"),
		CountyKey: a.path("county.pub"), Terminal: terminal(string(s.Site)), Theme: s.Theme, Check: p.check(), ScreenWidthPx: panelPx, ScreenWidthMM: panelMM,
		Printers: printersConfig{Slips: s.Paper.Slips, Pages: "http://" + string(s.Paper.Pages) + "/ipp/print"}, Reader: s.Reader.Addr,
		Finger: s.People.Finger, Face: s.People.Face, Disk: disk}
	for _, t := range s.Tools {
		c.Devices = append(c.Devices, deviceConfig{t.Device, t.Secret, cmp.Or(t.Terminal, c.Terminal), "", true})
	}
	if err := a.sealStation(keystorePath(dir, s.Site), c.Secrets, pair.Key); err != nil {
		return fmt.Errorf("make the keystore of %s: %w", s.Site, err)
	}
	if err := c.addWardMonitor(dir); err != nil {
		return err
	}
	return writeJSON(dir, s.Site, c)
}

// check is the portal of the first node, as a phone in the village would reach it.
func (p *Plan) check() string { return "http://" + string(p.Nodes[0].Portal) }

func writeJSON(dir string, name Name, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err == nil {
		err = os.WriteFile(configPath(dir, name), b, 0o600)
	}
	if err != nil {
		return fmt.Errorf("write configuration of %s: %w", name, err)
	}
	return nil
}

func configPath(dir string, name Name) string { return filepath.Join(dir, string(name)+".json") }

type callsConfig struct {
	Listen Address `json:"listen"`
}
