package main

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/visits/payment"
)

// docs/compatibility.md has the commit of each release.
const (
	firstRelease  = "0.1"
	secondRelease = "0.2"
	thirdRelease  = "0.3"
	fourthRelease = "0.4"
	fifthRelease  = "0.5"
	sixthRelease  = "0.6"
	lastRelease   = "0.7"
)

var releases = []string{firstRelease, secondRelease, thirdRelease, fourthRelease, fifthRelease, sixthRelease, lastRelease}

// releaseAtLevel has the releases with a ledger level of their own.
var releaseAtLevel = map[int]string{7: fourthRelease, 8: fifthRelease, 9: sixthRelease, 10: lastRelease}

//go:embed upgrade_steps.txt
var upgradeSteps string

// upgradeReport is what xyctl upgrade check prints.
type upgradeReport struct {
	backup    ledger.Chain
	from      string // release
	status    nodeapi.UpgradeStatus
	finished  *nodeapi.UpgradeStatus     // as the running node reports it
	sections  map[string]json.RawMessage // of the configuration
	indexes   []string                   // that existing kinds gain
	actions   []string                   // of the passes, each with its items
	reviews   []string                   // likewise, of the items that are only listed
	templates []string                   // that have no ID
	decisions []string                   // for which xyctl upgrade finish waits
	missing   []string

	oldStations []protocol.Site
	unprotected []string // stations with devices that lack protection

	chineseSteps string // printed in place of the English ones
}

// fails reports whether something must be put right before the upgrade.
func (u *upgradeReport) fails() bool { return len(u.missing)+len(u.stationObstacles()) > 0 }

func (u *upgradeReport) read(r protocol.Reader, services []care.Service) (err error) {
	u.status, err = nodeapi.ReadUpgrade(r)
	if err != nil {
		return err
	}
	if u.finished != nil {
		u.status = *u.finished
	}
	stored, err := care.ReadOrNone(r, care.LevelKind, protocol.LevelRef.ID)
	if err != nil {
		return fmt.Errorf("read the ledger level: %w", err)
	}
	u.from = cmp.Or(releaseAtLevel[stored.Level], lastRelease)
	if u.status.Unfinished && stored.Level <= ledger.AutomaticLevel {
		if u.from, err = releaseOf(r); err != nil {
			return err
		}
	}
	if err := u.readIndexes(r, care.Kinds(services)); err != nil {
		return err
	}
	undecided, err := care.HasUndecidedCovers(r)
	if err != nil {
		return fmt.Errorf("read the covers: %w", err)
	}
	if undecided {
		u.decisions = append(u.decisions, "Have the security officer keep or end each cover that the upgrade kept, under 代管安排.")
	}
	engine, err := care.NewEngine(nil, care.InCounty, nil, services) // without a store it can write nothing
	if err != nil {
		return err
	}
	for _, pass := range care.UpgradePasses(services) {
		dueAtFinish := u.status.Unfinished && pass.DueFrom(stored.Level)
		if !dueAtFinish && !slices.Contains(u.status.Passes, pass.Name) {
			continue
		}
		items, err := pass.Pending(engine.Linked(r))
		if err != nil {
			return fmt.Errorf("preview %s: %w", pass.Name, err)
		}
		u.addPass(pass, items)
	}
	return nil
}

// hasPacks reports whether the county's release keeps photos in packs, and weekly and monthly backups: since 0.3.
func (u *upgradeReport) hasPacks() bool { return u.from != firstRelease && u.from != secondRelease }

// releaseOf tells the first three releases apart by what each writes when it starts, since all have one ledger level.
func releaseOf(r protocol.Reader) (string, error) {
	swept, err := ending.Swept(r)
	if err != nil {
		return "", err
	}
	published := map[protocol.Kind]bool{}
	for _, kind := range []protocol.Kind{payment.KindMandate, ending.KindStep, fleet.KindSigner} {
		if published[kind], err = care.Exists(r, protocol.Ref{Kind: protocol.KindKind, ID: care.ID(kind)}); err != nil {
			return "", err
		}
	}
	replaced := published[fleet.KindSigner] // this release has led, and published the kinds of all
	switch {
	case swept, published[ending.KindStep] && !replaced: // a new county's first backup precedes its first sweep
		return thirdRelease, nil
	case published[payment.KindMandate]:
		return secondRelease, nil
	}
	return firstRelease, nil
}

func (u *upgradeReport) readIndexes(r protocol.Reader, kinds []protocol.KindSpec) error {
	for _, kind := range kinds {
		stored, err := care.ReadOrNone(r, care.As[protocol.KindSpec](protocol.KindKind), care.ID(kind.Kind))
		if err != nil {
			return err
		}
		for _, index := range kind.Indexes {
			built := slices.ContainsFunc(stored.Indexes, func(x protocol.Index) bool { return x.Name == index.Name })
			if stored.Kind != "" && !built {
				u.indexes = append(u.indexes, fmt.Sprintf("%s by %s", kind.Kind, index.Name))
			}
		}
	}
	return nil
}

func (u *upgradeReport) addPass(pass care.UpgradePass, items []care.UpgradeItem) {
	if len(items) == 0 {
		return
	}
	lines := []string{fmt.Sprintf("%s (%d): %s.", pass.Name, len(items), strings.TrimSuffix(pass.Effect, "."))}
	acts := false
	for _, item := range items {
		acts = acts || item.Request.Name != ""
		lines = append(lines, strings.TrimSpace(item.About.String()+"  "+item.Note))
	}
	switch text := strings.Join(lines, "\n      "); {
	case pass.Awaited:
		u.decisions = append(u.decisions, text)
	case acts:
		u.actions = append(u.actions, text)
	default:
		u.reviews = append(u.reviews, text)
	}
}

func (u *upgradeReport) steps(from string) (out []string) {
	configured := func(section string) bool { return section == "-" || u.sections[section] != nil }
	for line := range strings.Lines(upgradeSteps) {
		columns := strings.SplitN(strings.TrimSpace(line), " ", 3)
		if slices.Index(releases, columns[0]) < slices.Index(releases, from) { // also a comment
			continue
		}
		if slices.ContainsFunc(strings.Split(columns[1], ","), configured) {
			out = append(out, columns[2])
		}
	}
	return out
}

// ignoredSettings do not fail the check: a node starts with them, and they stay without effect.
func (u *upgradeReport) ignoredSettings() (out []string) {
	for _, d := range boot.NodeDependencies.Unmet(u.sections) {
		out = append(out, d.Key+" "+d.Problem()+".")
	}
	return out
}

func (u *upgradeReport) migrations() (out []string) {
	if len(u.indexes) > 0 && u.finished == nil {
		out = append(out, "New indexes are built: "+listOrNone(u.indexes)+".")
	}
	if u.from != lastRelease {
		out = append(out, "Each node and station encrypts its store's files at its first start, in about a minute for each GB.")
	}
	if !u.hasPacks() {
		out = append(out, "Photos move into pack files, which release "+u.from+" cannot read. The FHIR index is rebuilt.")
	}
	return out
}

func (u *upgradeReport) String() string {
	var b strings.Builder
	section := func(title string, lines []string) {
		if len(lines) == 0 {
			fmt.Fprintf(&b, "\n%s: none.\n", title)
			return
		}
		fmt.Fprintf(&b, "\n%s:\n  - %s\n", title, strings.Join(lines, "\n  - "))
	}
	until := u.backup.Until().In(care.Zone).Format(time.DateTime)
	fmt.Fprintf(&b, "Read the backup %s, up to %s China time. Nothing was changed.\n", u.backup.Whole, until)
	switch {
	case !u.status.Unfinished:
		fmt.Fprintf(&b, "The county is past release %s, and no upgrade waits to be finished.\n", lastRelease)
	case u.from == lastRelease:
		fmt.Fprintf(&b, "The county comes from release %s. Its programs can be put back, unless finish has run since this backup.\n", u.from)
	default:
		fmt.Fprintf(&b, "The county comes from release %s. Going back needs a backup: copy the whole backup location first.\n", u.from)
		b.WriteString("Old and new programs cannot work together: stop all nodes, replace them, and then every station.\n")
	}
	section("Missing", u.missing)
	section("Stations that hold up the upgrade", u.stationObstacles())
	section("Decisions that finish waits for", u.decisions)
	section("Settings without effect, which config check now refuses", u.ignoredSettings())
	section("SMS templates to register", u.templates)
	section("Migrations when the programs are replaced", u.migrations())
	section("Changes to old records at finish", u.actions)
	section("For review", u.reviews)
	switch {
	case u.chineseSteps != "":
		b.WriteString("\n附加步骤。涉及本县没有对接的系统的，跳过：\n" + u.chineseSteps)
	case u.status.Unfinished:
		section("Steps that apply", u.steps(u.from))
	default:
		section("Steps, if the county comes from release "+u.from, u.steps(u.from))
	}
	if u.status.Unfinished {
		b.WriteString("\nReplace any program that is still old: nodes first (xyctl nodes upgrade), then stations. " +
			"Then run xyctl upgrade finish.\n")
	}
	return b.String()
}
