package cell

import (
	"encoding/hex"
	"os"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
)

// StationFiles writes what the shipped station program needs to belong to this county, and returns the keys of its
// configuration that name those files.
func (g *Group) StationFiles(site protocol.Site) (map[string]any, error) {
	dir := g.options.Dir
	files, err := g.trust.Files(dir, string(site), "station")
	if err != nil {
		return nil, err
	}
	secrets, key := filepath.Join(dir, string(site)+"-secrets.json"), filepath.Join(dir, "county.pub")
	if err := boot.WriteSecrets(secrets, g.secretsOf(site)); err != nil {
		return nil, err
	}
	if err := os.WriteFile(key, []byte(hex.EncodeToString(g.Public.Marshal())), 0o600); err != nil {
		return nil, err
	}
	return map[string]any{"site": site, "tls": files, "secrets": secrets, "countyKey": key}, nil
}
