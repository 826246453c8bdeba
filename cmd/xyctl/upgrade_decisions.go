package main

import (
	"fmt"
	"slices"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/service/operations/fleet"
)

// checkInstallation lists the protections that this node lacks. The other nodes report theirs after the upgrade.
func (u *upgradeReport) checkInstallation(config string) error {
	node, err := install.ReadNodeConfig(config)
	if err != nil {
		return err
	}
	for _, p := range node.Decisions() {
		u.decisions = append(u.decisions, describeDecision(node.Name, p))
	}
	return nil
}

func describeDecision(machines string, p fleet.Problem) string {
	return fmt.Sprintf("%s: %s. %s.", machines, inEnglish(p.Words()), inEnglish(p.Advice()))
}

// checkBrowsers fails the check while a node of the last release reports that it serves browsers under the county CA.
// The new program never does, so staff would meet a warning as soon as it starts.
func (u *upgradeReport) checkBrowsers(status *nodeapi.Status) {
	for _, node := range machinesWith(status, "root-unconstrained") {
		u.missing = append(u.missing, "The portal root at "+node+": import what xyctl certs root prints into the staff's "+
			`browsers, then set "portalRoot": true there, and restart it.`)
	}
}

// machinesWith names the nodes and stations that report a problem.
func machinesWith(status *nodeapi.Status, p fleet.Problem) (names []string) {
	if status.Fleet == nil {
		return nil
	}
	for _, m := range status.Fleet.Troubled {
		if slices.Contains(m.Problems, p) {
			names = append(names, m.Name)
		}
	}
	slices.Sort(names)
	return names
}
