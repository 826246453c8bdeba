package county

import (
	"context"
	"path/filepath"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/internal/province"
)

// platforms is the "platforms" section of a node's configuration.
func (p *Plan) platforms() []map[string]any {
	if p.Province == "" {
		return nil
	}
	return []map[string]any{{
		"name":     province.PlatformName,
		"title":    "省平台",
		"standard": "wst790",
		"url":      "http://" + string(p.Province) + province.PlatformPath,
		"sender":   "XIANGYI",
		"receiver": "PROVINCE",
	}}
}

func (p *Plan) writeProvince(dir string, a *authority) error {
	if p.Province == "" {
		return nil
	}
	return writeJSON(dir, province.Role, province.Config{
		Addr:    string(p.Province),
		Journal: filepath.Join(dir, "province.memory"),
		FHIR:    "http://" + string(p.Nodes[0].FHIR),
		KeyFile: a.path(fhirKeyFile),
	})
}

// awaitRegulator waits for the regulator's subscription, which covers only what is written after it.
func (c *County) awaitRegulator(ctx context.Context) error {
	if c.Plan.Province == "" {
		return nil
	}
	return await(ctx, province.Role, func() bool {
		status, _ := formclient.Ask[province.Status](ctx, string(c.Plan.Province), province.StatusPath) // zero until it listens
		return status.Subscribed
	})
}
