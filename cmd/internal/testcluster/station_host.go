package testcluster

import (
	"encoding/hex"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// StationHost is a process of the shipped station program, without devices.
type StationHost struct {
	*county.Process
	Dir, Log               string
	Kiosk, Desk, Ops, MQTT string
	Secrets                seal.Secrets
}

// AddStationHost writes a station's credentials and configuration, to which settings adds keys. It does not start it.
func (g *Group) AddStationHost(site protocol.Site, program string, settings map[string]any) (*StationHost, error) {
	path := func(suffix string) string { return filepath.Join(g.options.Dir, string(site)+suffix) }
	at, err := loopback.Free(4)
	if err != nil {
		return nil, err
	}
	h := &StationHost{Dir: path(""), Log: path(".log"), Secrets: g.secretsOf(site)}
	h.Kiosk, h.Desk, h.Ops, h.MQTT = at[0], at[1], at[2], at[3]
	files, err := g.trust.Files(g.options.Dir, string(site), "station")
	if err != nil {
		return nil, err
	}
	secrets, countyKey := path("-secrets.json"), filepath.Join(g.options.Dir, "county.pub")
	if err := boot.WriteSecrets(secrets, h.Secrets); err != nil {
		return nil, err
	}
	if err := os.WriteFile(countyKey, []byte(hex.EncodeToString(g.Public.Marshal())), 0o600); err != nil {
		return nil, err
	}
	config := map[string]any{
		"site": site, "name": "青石村卫生站", "dir": h.Dir, "terminal": site + "-kiosk",
		"kiosk": h.Kiosk, "desk": h.Desk, "ops": h.Ops, "mqtt": h.MQTT,
		"county": []string{g.Nodes[0].Stations}, "tls": files, "secrets": secrets, "countyKey": countyKey,
		"theme": "xiangyi", "screenWidthPx": 1080, "screenWidthMM": 398,
	}
	maps.Copy(config, settings)
	raw, err := json.Marshal(config)
	if err != nil {
		return nil, err
	}
	h.Process = county.NewProcess(county.Spec{
		Name:      county.Name(site),
		Path:      program,
		Args:      []string{"-config", path(".json")},
		Log:       h.Log,
		NoRestart: true,
	})
	return h, os.WriteFile(path(".json"), raw, 0o600)
}
