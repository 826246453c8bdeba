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
		text := describeDecision(node.Name, p)
		if u.chinese {
			text = fmt.Sprintf("%s：%s。%s。", node.Name, p.Words(), p.Advice())
		}
		u.decisions = append(u.decisions, text)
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
		u.missing = append(u.missing, u.say("The portal root at %s: import what xyctl certs root prints into the staff's "+
			`browsers, then set "portalRoot": true there, and restart it.`,
			`%s 的门户根证书：把 xyctl certs root 打印的证书导入工作人员的浏览器，再在该节点设置 "portalRoot": true 并重启。`, node))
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
