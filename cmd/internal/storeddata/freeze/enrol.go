package main

import (
	"context"
	"fmt"
	"regexp"

	"xiangyi/cmd/internal/storeddata"
	"xiangyi/cmd/sandbox/formclient"
)

var enrolmentCode = regexp.MustCompile(`\w{4}-\w{4}-\w{4}-\w{4}`)

// enrolStation gives the stopped station the credentials of a real one. The sandbox has set it up without a code.
func (f *freezer) enrolStation(ctx context.Context) error {
	var portal *formclient.Browser
	err := formclient.Until(ctx, func() (err error) {
		portal, err = f.SignIn(ctx, storeddata.Node, "operator", f.operatorPassword)
		return err
	})
	if err != nil {
		return err
	}
	defer portal.Close()
	page, err := portal.Press(ctx, "/stations/"+frozenSite, "/stations/code", map[string]string{"hours": "1"})
	if err != nil {
		return fmt.Errorf("make an enrolment code: %w", err)
	}

	config := storeddata.Station.Config
	err = f.editConfig(config, config, func(station map[string]any) { station["papers"] = "trust/v01/papers.json" })
	if err != nil {
		return err
	}
	if err := f.Enrol(ctx, storeddata.Station, enrolmentCode.FindString(page.Text)); err != nil {
		return err
	}
	return f.editConfig(config, config, func(station map[string]any) {
		for _, key := range []string{"site", "name", "tls", "secrets", "countyKey"} {
			delete(station, key)
		}
	})
}
