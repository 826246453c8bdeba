// Package nodeapi has what a county node and the operator's tool share: the paths, requests and answers of the node's
// endpoints, and two files of its data directory. A client imports it without linking the node.
package nodeapi

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// ConfirmClockPath is where a node's ops address takes xyctl clock confirm.
const ConfirmClockPath = "/clock/confirm"

// ResumePath is where a node's ops address takes xyctl restore resume.
const ResumePath = "/restored/resume"

// Resumed answers xyctl restore resume.
type Resumed struct {
	WasPaused bool `json:"wasPaused"`
}

// BeginRestorePath is where a node's ops address takes xyctl restore begin.
const BeginRestorePath = "/restored/begin"

// CheckPath is where a node's ops address takes the request to check its providers.
const CheckPath = "/providers/check"

// Where a node's ops address takes xyctl token.
const (
	TokensPath      = "/tokens"
	RevokeTokenPath = "/tokens/revoke"
)

// UpdateSignerPath is where a node's ops address takes xyctl update key.
const UpdateSignerPath = "/update/signer"

// UpdatePackagesPath is where a node's ops address serves xyctl update stations: GET gives the fleet.Catalog, and POST
// publishes the package that is its body.
const UpdatePackagesPath = "/update/packages"

// Founding is what a new county begins with: its hospital, and the first people there, with passwords that the tool drew.
type Founding struct {
	Hospital string               `json:"hospital"`
	People   []identity.Enrolment `json:"people"`
}

// FoundingPlace is the hospital's number among the places.
const FoundingPlace care.ID = "c1"
