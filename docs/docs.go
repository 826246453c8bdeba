// Package docs embeds the Chinese part of the manual, which the desk and the portal serve as their help. It knows
// nothing of pages or roles.
package docs

import "embed"

// Chinese holds the guides and the runbook, with the pictures and example files that they link to. Pictures are listed
// by name, because every station downloads them with each update.
//
//go:embed guides/*.md runbook/*.md examples/*.csv
//go:embed images/chart.png images/dashboard.png images/follow-up-list.png images/home-doctor.png
//go:embed images/kiosk-renewal.png images/kiosk-steps.png images/kiosk.png images/outside-review.png
//go:embed images/residents-compare.png images/visit-pay.png images/visit.png
var Chinese embed.FS
