package main

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

const overview = `xyctl installs and operates a Xiangyi county and its stations.

Exit status: 0 success, 1 a check found a fault, 2 the command could not be carried out.`

const overviewExamples = `  xyctl init --dir ./trial --hospital 示例县人民医院
  sudo xyctl join TOKEN
  xyctl doctor 127.0.0.1:8091
  xyctl devices decode PROTOCOL HEX
  source <(xyctl completion bash)`

var groups = []struct{ title, commands string }{
	{"Install", "init token join enrol config settings found sms"},
	{"Operate", "start stop status doctor diagnostics clock admin nodes stations update upgrade"},
	{"Back up and recover", "backup recover restore disk export"},
	{"Keys and audit", "certs keys safe sign verify audit"},
	{"Devices and testing", "devices hl7 triage simulate"},
}

// parentSummaries summarises the words that only group subcommands.
var parentSummaries = map[string]string{
	"admin":    "Restore an administrator's access",
	"audit":    "Prove, verify and export the audit log",
	"backup":   "Make and test backups",
	"certs":    "Manage a node's certificates and the browsers' root",
	"clock":    "Confirm a node's clock",
	"config":   "Check a configuration file",
	"settings": "Share integration settings between nodes",
	"devices":  "List, probe, decode and simulate devices",
	"disk":     "Deal with a missing data disk",
	"hl7":      "Try a hospital's messages",
	"keys":     "Create, export and rotate keys",
	"safe":     "Manage a machine's keystore",
	"sms":      "Prepare an SMS provider's account",
	"stations": "Disconnect or close a station",
	"update":   "Pack and verify station updates",
	"upgrade":  "Preview and finish an upgrade of the county",
}

func groupOf(word string) string {
	for _, g := range groups {
		if slices.Contains(strings.Fields(g.commands), word) {
			return g.title
		}
	}
	return ""
}

var (
	synopsisFlag = regexp.MustCompile(`--([a-z][a-z-]*)( [^-\[(|\s])?`)
	synopsisPart = regexp.MustCompile(`\S*--[a-z-]+ [^-\[(|\s]\S*|\S+`) // a flag stays on one line with its value
)

// describe fills in help and declares the flags for completion.
func (c command) describe(cmd *cobra.Command) {
	cmd.Use += " " + wrap(c.args, "\n      ")
	cmd.Short, _, _ = strings.Cut(strings.TrimSuffix(c.what, "."), ". ")
	cmd.Long = wrap(c.what, "\n")
	cmd.Example = "  " + wrap("xyctl "+c.words+" "+c.example, " \\\n      ")
	for _, m := range synopsisFlag.FindAllStringSubmatch(c.args, -1) {
		name, usage := m[1], cmp.Or(flagHelp[c.words+" "+m[1]], flagHelp[m[1]])
		switch {
		case cmd.Flags().Lookup(name) != nil:
		case m[2] == "":
			cmd.Flags().Bool(name, false, usage)
		default:
			cmd.Flags().String(name, "", usage)
		}
	}
}

func wrap(text, newline string) string {
	const width = 76
	var lines []string
	for _, part := range synopsisPart.FindAllString(text, -1) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+len(part) < width {
			lines[last] += " " + part
		} else {
			lines = append(lines, part)
		}
	}
	return strings.Join(lines, newline)
}

// flagHelp is keyed by a flag's name, or by command and name where it means something else there.
var flagHelp = map[string]string{
	"account":             "login of the operator, security officer or auditor",
	"add-host":            "another name or IP address for the certificate",
	"address":             "name or IP address at which other nodes reach this one",
	"after":               "oldest version that may take this update",
	"allow-stale":         "back up a node that has no leader, or lags behind it",
	"anchors":             "trusted update CAs, PEM",
	"announce":            "HOST[:PORT] at which stations reach it, if different",
	"aside":               "parent of the scratch directory",
	"at":                  "time to verify at, RFC 3339",
	"at-screen":           "start a station that asks for its code on its screen",
	"auditor":             "first auditor, as LOGIN=NAME",
	"backups":             "backup directory, on another disk",
	"binary":              "station program to pack",
	"by":                  "name of the replacement node",
	"ca":                  "CA certificate",
	"ca-key":              "CA private key",
	"cert":                "certificate file",
	"change":              "position of a Change, or restored",
	"clock":               "offset of the device's clock",
	"code":                "one-time code, or one from paper; asked for if left out",
	"config":              "configuration file",
	"crl":                 "revocation list",
	"data":                "a stopped node's data directory",
	"days":                "validity in days",
	"dir":                 "use this directory and the current user, without systemd",
	"disk import in":      "the station's other data directory",
	"backup kit from":     "the earlier kit, whose update key is copied",
	"peer":                "another node that moves, as NAME=HOST; repeat it for each",
	"drop":                "inject dropped connections",
	"audit-first":         "audit every entry before serving, not in the background",
	"clock-is-right":      "take a backup that is dated later than this machine's clock",
	"rehearse":            "run a marked copy that contacts nothing and only reads the backups",
	"exact-peers":         "restore only the nodes listed under peers",
	"exchange":            "make a GM-TLS key exchange certificate",
	"explain":             "include the reasons",
	"export backups":      "directory of the backups, if not where the kit says",
	"export in":           "one backup file, instead of the newest",
	"export out":          "new directory for the result, on an encrypted disk",
	"export secrets":      "unsealed secrets of a county without a kit, such as the demo",
	"gm":                  "directory of this machine's GM-TLS certificates and keys",
	"gm-port":             "the nodes' port for GM-TLS, 4223 by default",
	"for":                 "how long to run, such as 10m",
	"from":                "first day, YYYY-MM-DD",
	"head":                "signed head saved by audit head",
	"hospital":            "name of the county hospital",
	"hours":               "validity in hours",
	"in":                  "input to read",
	"json":                "print JSON lines",
	"key":                 "key file",
	"key-file":            "file on another disk that unlocks the node's keys",
	"id":                  "the token's ID, from xyctl token list",
	"init kit":            "recovery kit to write, on a USB drive",
	"init dir":            "make a trial in this directory, as the current user and without systemd",
	"backup move to":      "new backup directory, on another disk",
	"key-out":             "write a new unlock key to this file",
	"update key replace":  "replace the county's update key",
	"keys revoke since":   "when the key was lost, RFC 3339",
	"kit":                 "recovery kit",
	"lang":                "language: en or zh",
	"leave":               "stations to finish without, such as v02,v07",
	"link":                "symbolic link to the pseudo-terminal",
	"list":                "revocation list to update",
	"login":               "your login",
	"models":              "directory of your own device profiles",
	"name":                "name of the node, key or key holder",
	"providers":           "have each node check its providers with harmless queries",
	"new-passphrase-file": "read the new passphrase from this file",
	"node":                "a node's ops address",
	"noise":               "inject line noise",
	"operator":            "first operator, as LOGIN=NAME",
	"organisation":        "organisation in the certificate",
	"out":                 "file to write",
	"paper":               "restore plan shared by all nodes",
	"passphrase-file":     "read the passphrase from this file",
	"password-file":       "read the password from this file",
	"person":              "sample person to measure",
	"port-base":           "use consecutive ports from this one",
	"portal":              "portal URL, or the local node's ops address",
	"profile":             "one of the fault profiles in replication/DESIGN.md (default: all)",
	"profiles":            "the hospital's mapping profiles, JSON",
	"program":             "installed program to compare",
	"proof":               "proof file",
	"provider":            "SMS provider: aliyun or tencent",
	"raft":                "the node's raft address",
	"reason":              "reason for the audit log",
	"repair":              "rebuild index rows that differ",
	"replace":             "replace the station's current machine",
	"roots":               "trusted root certificates",
	"running":             "version that the station runs",
	"safe":                "keystore file",
	"secrets":             "the county's secrets.json",
	"security":            "first security officer, as LOGIN=NAME",
	"seed":                "random seed",
	"seeds":               "range of random seeds",
	"sig":                 "signature file",
	"simulate whole":      "simulate with the real stores and services",
	"since":               "earlier signed head",
	"site":                "station ID",
	"small":               "use less memory, for machines under 4 GB",
	"stays":               "how long the person stays",
	"stdio":               "use standard input and output",
	"stuck":               "simulate a stuck device",
	"sure":                "allow fewer than three nodes",
	"target":              "platform, such as linux/arm64",
	"tcp":                 "listen on this address",
	"to":                  "last day, YYYY-MM-DD",
	"torn":                "inject truncated frames",
	"version":             "version of the update",
	"whole":               "make a full backup",
}
