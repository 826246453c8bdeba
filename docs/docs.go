// Package docs embeds the Chinese part of the manual, which the desk and the portal serve as their help. It knows
// nothing of pages or roles.
package docs

import "embed"

// Chinese holds the guides and the runbook, with the pictures and example files that they link to. Pictures are listed
// by name, because every station downloads them with each update.
//
//go:embed guides/*.md runbook/*.md examples/*.csv
//go:embed images/chart.png images/dashboard.png images/fleet-health.png images/follow-up-list.png
//go:embed images/home-doctor.png images/kiosk-renewal.png images/kiosk.png images/review-queue.png
//go:embed images/setup.png images/visit-pay.png images/visit.png
var Chinese embed.FS
