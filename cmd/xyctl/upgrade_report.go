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

	chinese      bool
	chineseSteps string // printed in place of the English ones
}

// say formats the text in the report's language.
func (u *upgradeReport) say(english, chinese string, args ...any) string {
	format := english
	if u.chinese {
		format = chinese
	}
	return fmt.Sprintf(format, args...)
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
		u.decisions = append(u.decisions, u.say("Have the security officer keep or end each cover that the upgrade kept, under 代管安排.",
			"请安全管理员在「代管安排」里保留或结束升级时留下的每项代管。"))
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
				u.indexes = append(u.indexes, u.say("%s by %s", "%s 按 %s", kind.Kind, index.Name))
			}
		}
	}
	return nil
}

func (u *upgradeReport) addPass(pass care.UpgradePass, items []care.UpgradeItem) {
	if len(items) == 0 {
		return
	}
	effect := strings.TrimSuffix(pass.Effect, ".")
	if u.chinese {
		effect = cmp.Or(chineseEffects[pass.Name], effect)
	}
	lines := []string{u.say("%s (%d): %s.", "%s（%d 项）：%s。", pass.Name, len(items), effect)}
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
		switch {
		case !u.chinese:
			out = append(out, d.Key+" "+d.Problem()+".")
		case d.ReplacedBy != "":
			out = append(out, fmt.Sprintf("已经设置 %s，%s 不起作用。", d.ReplacedBy, d.Key))
		default:
			needs := strings.ReplaceAll(d.Needs, " or ", " 或 ")
			out = append(out, fmt.Sprintf("没有设置 %s，%s 不起作用。%s", needs, d.Key, d.AdviceZH))
		}
	}
	return out
}

func (u *upgradeReport) migrations() (out []string) {
	if len(u.indexes) > 0 && u.finished == nil {
		out = append(out, u.say("New indexes are built: %s.", "建立新的索引：%s。", listOrNone(u.indexes)))
	}
	if u.from != lastRelease {
		out = append(out, u.say("Each node and station encrypts its store's files at its first start, in about a minute for each GB.",
			"各节点和卫生站首次启动时加密存储文件，每 GB 约需一分钟。"))
	}
	if !u.hasPacks() {
		out = append(out, u.say("Photos move into pack files, which release %s cannot read. The FHIR index is rebuilt.",
			"照片移入打包文件，%s 版读不了这种文件。FHIR 索引会重建。", u.from))
	}
	return out
}

// origin says which release the county comes from, and how it can go back.
func (u *upgradeReport) origin() string {
	switch {
	case !u.status.Unfinished:
		return u.say("The county is past release %s, and no upgrade waits to be finished.",
			"本县已经高于 %s 版，没有待完成的升级。", lastRelease)
	case u.from == lastRelease:
		return u.say("The county comes from release %s. Its programs can be put back, unless finish has run since this backup.",
			"本县现用 %s 版。这份备份之后没有运行过 finish 的，可以换回旧程序。", u.from)
	}
	return u.say("The county comes from release %s. Going back needs a backup: copy the whole backup location first.\n"+
		"Old and new programs cannot work together: stop all nodes, replace them, and then every station.",
		"本县现用 %s 版。退回要靠备份：请先把整个备份位置复制一份。\n"+
			"新旧程序不能一起运行：先停下并更换全部节点，再更换每个卫生站。", u.from)
}

func (u *upgradeReport) String() string {
	var b strings.Builder
	section := func(title string, lines []string) {
		if len(lines) == 0 {
			b.WriteString(u.say("\n%s: none.\n", "\n%s：无。\n", title))
			return
		}
		b.WriteString(u.say("\n%s:\n  - %s\n", "\n%s：\n  - %s\n", title, strings.Join(lines, "\n  - ")))
	}
	until := u.backup.Until().In(care.Zone).Format(time.DateTime)
	b.WriteString(u.say("Read the backup %s, up to %s China time. Nothing was changed.\n",
		"已读取备份 %s，截至北京时间 %s。没有改动任何内容。\n", u.backup.Whole, until))
	b.WriteString(u.origin() + "\n")
	section(u.say("Missing", "缺少的条件"), u.missing)
	section(u.say("Stations that hold up the upgrade", "妨碍升级的卫生站"), u.stationObstacles())
	section(u.say("Decisions that finish waits for", "完成升级前要决定的事项"), u.decisions)
	section(u.say("Settings without effect, which config check now refuses", "不起作用、config check 会拒绝的配置"), u.ignoredSettings())
	section(u.say("SMS templates to register", "要登记的短信模板"), u.templates)
	section(u.say("Migrations when the programs are replaced", "更换程序时的迁移"), u.migrations())
	section(u.say("Changes to old records at finish", "完成升级时对旧记录的处理"), u.actions)
	section(u.say("For review", "请人工核对"), u.reviews)
	switch {
	case u.chinese:
		b.WriteString("\n附加步骤。涉及本县没有对接的系统的，跳过：\n" + u.chineseSteps)
	case u.status.Unfinished:
		section("Steps that apply", u.steps(u.from))
	default:
		section("Steps, if the county comes from release "+u.from, u.steps(u.from))
	}
	if u.status.Unfinished {
		b.WriteString(u.say("\nReplace any program that is still old: nodes first (xyctl nodes upgrade), then stations. "+
			"Then run xyctl upgrade finish.\n",
			"\n更换仍是旧版的程序：先换节点（xyctl nodes upgrade），再换卫生站。然后运行 xyctl upgrade finish。\n"))
	}
	return b.String()
}
