package main

import (
	"xiangyi/cloud/connect/platform"
	"xiangyi/protocol"
)

// retiredKeys are the keys of cloud.json that the manual does not show any more. A file that has them still opens.
type retiredKeys struct {
	Platform province `json:"platform"` // Migrate moves it to platforms
	// Sites are stations that were set up without an enrolment code, as release 0.6 allowed. A certificate of the nodes'
	// root admits each until it enrols. They cannot become admissions, which name a key that the county was never told.
	Sites []protocol.Site `json:"sites"`
	// PortalRoot has no effect. Without it, release 0.7 served browsers under tls.ca.
	PortalRoot bool `json:"portalRoot"`
}

// Migrate converts the settings of release 0.6 and earlier, whether they are the node's own or shared.
func (f *file) Migrate() {
	if f.Platform.URL != "" {
		f.Platforms = append(f.Platforms, f.Platform)
	}
	f.Platform = province{}
	for i := range f.Platforms {
		f.Platforms[i].migrate()
	}
}

// migrate spells out what an unnamed platform without a standard was sent: an upgrade must not widen a disclosure.
func (p *province) migrate() {
	if p.Name != "" || p.Standard != "" {
		return
	}
	p.Standard = platform.WST846
	if p.Send == nil {
		p.Send = []string{"organisation", "staff", "note"}
	}
}
