package serviceregistry_test

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
)

// reasons maps an action or view to the reason for an exception.
type reasons = map[protocol.ActionName]string

// policyFile is a service's testdata/policy.json: its exceptions to the rules that this package tests across all
// services, and the inputs with which one resident tries to reach another's records.
type policyFile struct {
	// Resident actions that take no sensitive data, with what they take.
	NoSensitiveInput reasons `json:"noSensitiveInput"`
	// Resident actions that take free text about health, with the test of their red-flag check.
	RedFlagTests reasons `json:"redFlagTests"`
	// Views that read above the viewer's clearance (View.Reads), with what they show of it.
	ShowsLess reasons `json:"showsLess"`
	// Clinical actions open to both doctors and the system, with why the system does not speak for a doctor.
	SharedWithSystem reasons `json:"sharedWithSystem"`
	// Views of administrators that concern people but hold no health data.
	NoHealthData reasons `json:"noHealthData"`
	// Resident actions whose purpose rests on consent but which declare none, with what replaces it.
	ChecksConsent reasons `json:"checksConsent"`
	// Paths of GET forms, with what they put into the address.
	QueryForms map[string]string `json:"queryForms"`
	// Source files that compose a notice's text, with its variable parts.
	ComposedNotices map[string]string `json:"composedNotices"`
	// Kinds with a state that declare no care.Commitments, with why an ending leaves nothing of them without an owner.
	NoCommitment map[protocol.Kind]string `json:"noCommitment"`
	// Kinds that refer to a note or prescription and are not withdrawn with it, with what a refile does to them.
	OnRefile map[protocol.Kind]string `json:"onRefile"`
	// Inputs that name one of Anna's records, and such records.
	StrangerInputs  map[protocol.ActionName]in                       `json:"strangerInputs"`
	StrangerRecords map[protocol.Kind]map[protocol.ID]jsontext.Value `json:"strangerRecords"`
}

// policy is the union of all services' files.
var policy = func() (all policyFile) {
	names, _ := filepath.Glob("../service/*/*/testdata/policy*.json") // fails only on a malformed pattern
	for _, name := range names {
		raw, err := os.ReadFile(name)
		if err == nil {
			err = json.Unmarshal(raw, &all, json.RejectUnknownMembers(true))
		}
		if err != nil {
			panic(fmt.Errorf("%s: %w", name, err))
		}
	}
	return all
}()
