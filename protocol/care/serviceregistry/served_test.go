package serviceregistry_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

// TestEveryChannelCanBeServed loads what the programs load: they would not start if one text had
// two translations, or a page no template.
func TestEveryChannelCanBeServed(t *testing.T) {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	w := caretest.New(t, services...)
	for channel, site := range map[care.Channel]*caretest.Site{care.Kiosk: w.Station("v01"), care.Desk: w.Station("v02"), care.Portal: w.County()} {
		if _, err := web.New(web.Config{Channel: channel, Engine: site.Engine, Store: site.Model, Roster: services, Screens: look.Screens, Words: look.Words, Static: look.Static}); err != nil {
			t.Errorf("%s: %v", channel, err)
		}
	}
}
