package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/replication/store"
)

// finding is something that is wrong, and what to do about it.
type finding struct {
	Where  string `json:"where"`
	Code   string `json:"code"`
	Grave  bool   `json:"grave"` // people are, or may soon be, without something
	What   string `json:"what"`
	Do     string `json:"do"`
	WhatZH string `json:"whatZh"`
	DoZH   string `json:"doZh"`
}

// errIll is the answer of doctor when something grave was found.
var errIll = errors.New("something needs a person")

// doctor asks all machines, and says in words what is wrong.
func doctor(out io.Writer, args []string) error {
	var asJSON, providers bool
	var language string
	addrs, err := doors("doctor", args, func(f *flag.FlagSet) {
		f.BoolVar(&asJSON, "json", false, "")
		f.BoolVar(&providers, "providers", false, "")
		f.StringVar(&language, "lang", "en", "")
	})
	if err != nil {
		return err
	}
	if providers {
		return checkProviders(out, addrs, asJSON, language == "zh")
	}
	all := surveyAfterElection(context.Background(), addrs)
	found := graveFirst(diagnose(all))
	if err := tell(out, found, len(addrs), asJSON, language == "zh"); err != nil {
		return err
	}
	if !asJSON {
		if err := tellOutlook(out, all, language == "zh"); err != nil {
			return err
		}
	}
	if len(found) > 0 && !asJSON {
		words := "The runbook is in %s, or in docs of the tarball.\n"
		if language == "zh" {
			words = "运维手册（runbook）在 %s，或压缩包的 docs 目录。\n"
		}
		if _, err := fmt.Fprintf(out, words, packagedManual); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(found, func(f finding) bool { return f.Grave }) {
		return errIll
	}
	return nil
}

func tell(out io.Writer, found []finding, asked int, asJSON, zh bool) error {
	if asJSON {
		for _, f := range found {
			withSection := struct {
				finding
				Runbook string `json:"runbook"`
			}{f, runbookSection(f.Code)}
			if err := line(out, withSection); err != nil {
				return err
			}
		}
		return nil
	}
	if len(found) == 0 {
		words := "%d machines answered; nothing is wrong.\n"
		if zh {
			words = "问了 %d 台机器，一切正常。\n"
		}
		_, err := fmt.Fprintf(out, words, asked)
		return err
	}
	for _, f := range found {
		mark := "!"
		if f.Grave {
			mark = "!!"
		}
		what, do, see := f.What, f.Do, "see"
		if zh {
			what, do, see = f.WhatZH, f.DoZH, "见"
		}
		_, err := fmt.Fprintf(out, "%s %s: %s\n   → %s\n   [%s] %s %s\n",
			mark, f.Where, what, do, f.Code, see, runbookSection(f.Code))
		if err != nil {
			return err
		}
	}
	return nil
}

// Limits of what counts as well.
const (
	diskLow   = 0.15
	diskFull  = 0.07
	clockOff  = 2 * time.Minute
	lineQuiet = 24 * time.Hour // a station may be alone for days; after one somebody should ask why
	farBehind = 10 * time.Second
)

// diagnose looks at what all said. It asks nobody, and reads no clock but theirs.
func diagnose(all []answer) []finding {
	var out []finding
	for i := range all {
		a := &all[i]
		switch {
		case errors.Is(a.err, errNewcomer):
			out = append(out, finding{a.addr, "newcomer", false, "it waits for a code, and belongs to no county yet", "make one with xyctl enrol, and type it at its screen",
				"在等登记码，还没有加入县里", "用 xyctl enrol 生成登记码，在它的屏幕上输入"})
		case errors.Is(a.err, errShut):
			out = append(out, finding{a.addr, "shut", true, "its keystore is locked after a power cut or a restart: no record can be read there", "have the village doctor sign in at the desk",
				"停电或重启后，密钥库还没有解锁：病历看不了", "请村医在工作台登录"})
		case a.err != nil:
			out = append(out, finding{a.addr, "silent", true, a.err.Error(),
				"look whether its program runs and its operators' address is right; its log says why it ended", "没有应答",
				"看它的程序是否在运行、运维地址是否正确；日志里有停止的原因"})
		case a.node != nil && a.node.Recovery != nil:
			out = append(out, ofRecovery(a.node))
		case a.node != nil:
			out = append(out, a.ofNode()...)
		default:
			out = append(out, a.ofStation()...)
		}
	}
	// A rehearsal contacts no station and no provider, so it gets no advice about them.
	live := slices.DeleteFunc(slices.Clone(all), func(a answer) bool { return a.node != nil && a.node.Rehearsal })
	out = append(out, ofGroup(all)...)
	out = append(out, ofMembership(all)...)
	out = append(out, ofAddresses(all)...)
	out = append(out, ofMissing(all)...)
	out = append(out, ofUpgrade(all)...)
	out = append(out, ofUpdateSigner(live)...)
	out = append(out, ofKit(live)...)
	out = append(out, ofTrial(live)...)
	out = append(out, ofRecoveredCopy(all)...)
	out = append(out, ofPeerStorage(all)...)
	out = append(out, ofForks(live)...)
	out = append(out, ofAlarms(live)...)
	out = append(out, ofDoors(all)...)
	out = append(out, ofDigests(all)...)
	return append(out, ofFleet(live)...)
}

func inGiB(bytes uint64) string { return fmt.Sprintf("%.1f GiB", float64(bytes)/(1<<30)) }

// ofMachine is what any machine may suffer from.
func (a *answer) ofMachine() (out []finding) {
	m, _ := a.machineAndChecks()
	add := func(code string, grave bool, what, do, whatZH, doZH string) {
		out = append(out, finding{a.name(), code, grave, what, do, whatZH, doZH})
	}
	switch free, space := m.Free(), inGiB(m.DiskFree); {
	case free < diskFull:
		add("disk-full", true, space+" of its disk is free: only urgent work is accepted",
			"make room: move what is not ours off this disk, or give it a larger one; nothing of ours may be deleted by hand",
			"磁盘只剩 "+space+"，只接收紧急记录", "腾出空间：把别的文件移走，或换大一点的盘；不要手工删除本系统的文件")
	case free < diskLow:
		add("disk-low", false, space+" of its disk is free: photos are refused", "make room before routine work is refused too",
			"磁盘只剩 "+space+"，不再接收照片", "尽快腾出空间，否则日常业务也会停止")
	}
	if off := m.Now.Sub(a.asked); off.Abs() > clockOff {
		add("clock", true, fmt.Sprintf("its clock is %v off from the one here", off.Round(time.Second)),
			"find out which is right, and set the other; slots near their cut-off depend on it",
			fmt.Sprintf("它的时钟和这里差 %v", off.Round(time.Second)), "核对哪一台不准并校正；临近截止的号源要靠时钟")
	}
	ofExpiries(m.AllExpiries(), a.asked, add)
	a.ofChecksAndCapacity(add)
	return out
}

func (a *answer) ofNode() []finding {
	n, out := a.node, a.ofMachine()
	add := func(code string, grave bool, what, do, whatZH, doZH string) {
		out = append(out, finding{n.Node, code, grave, what, do, whatZH, doZH})
	}
	switch {
	case n.LeaderID == "":
		add("no-leader", true, "it knows no leader: nothing can be written in the county",
			"start the stopped nodes and check their raft addresses; if most nodes are lost for good, run xyctl backup now "+
				"--allow-stale on a survivor and recover from its backups",
			"不知道谁是主节点：县里现在不能写入",
			"启动已停止的节点并检查节点间网络；如果多数节点已永久损坏，在幸存节点运行 xyctl backup now --allow-stale，再用它的备份恢复")
	case time.Duration(n.Contact*float64(time.Second)) > farBehind:
		add("cut-off", true, fmt.Sprintf("it has not heard the leader for %.0f s: its pages are that old", n.Contact), "look at the network between the nodes",
			fmt.Sprintf("已经 %.0f 秒没有听到主节点，页面内容停在那时", n.Contact), "检查节点之间的网络")
	}
	if n.Learning {
		add("learning", false, "it is new, or lost its disk, and does not vote yet", "stop no other node until this is gone: xyctl nodes says how far it is",
			"它是新节点或丢过磁盘，还不能投票", "在它补齐之前不要停别的节点；用 xyctl nodes 查看进度")
	}
	out = append(out, ofRestoreAudit(n.Node, n.RestoreAudit)...)
	out = append(out, ofLoss(n)...)
	out = append(out, ofStorage(n.Node, n.Storage, n.DamagedBlobs)...)
	out = append(out, a.ofNodeClock()...)
	ofRows(n.Rows, add)
	a.ofBackups(add)
	a.ofPhotos(add)
	a.ofSecrets(add)
	if n.Rehearsal { // the rest concerns stations and external systems
		return out
	}
	if c := n.Comeback; n.Leader && c != nil {
		add("awaited", false, fmt.Sprintf("the county is back from a backup and waits for %s: until then it sells no slots of its own", c.Awaited),
			"give them a line; of one that will not come back, say so: xyctl restore give-up",
			fmt.Sprintf("县里刚从备份恢复，还在等 %s；在此之前县里手上的号不能约出", c.Awaited), "让这些村站联网；确定回不来的，用 xyctl restore give-up 说明")
	}
	if n.Leader && n.Quarantine > 0 {
		add("quarantine", false, fmt.Sprintf("%d changes are parked", n.Quarantine), "open 集成控制台 in the portal: each says why, and can be tried again or set aside",
			fmt.Sprintf("有 %d 条记录被搁置", n.Quarantine), "打开门户的“集成控制台”：每条都写了原因，可以重试或搁置")
	}
	if len(n.Clear) > 0 {
		at := strings.Join(n.Clear, ", ")
		add("clear", false, "messages with the hospital leave this machine in clear, with names and results: "+at,
			"ask the hospital whether its interface speaks TLS, and name certificates as hospital.tls in cloud.json; if it does not, keep both machines in a network of their own, or lay a tunnel between them",
			"和医院之间的消息没有加密就离开本机，里面有姓名和结果："+at,
			"问医院的接口是否支持 TLS，支持就在 cloud.json 里填写 hospital.tls；不支持就把两台机器放在单独的网络里，或在中间建立加密隧道")
	}
	for _, county := range n.Away {
		add("county-away", false, "there is no connection to the county "+string(county)+": questions about people of there wait",
			"ask their office whether its nodes run; see that both counties reach each other's addresses for neighbours (县际互联 in the portal has them)",
			"连不上邻县 "+string(county)+"：向那里查询的资料在等待", "问对方县的节点是否在运行，并检查两县互通的地址和端口（门户的县际互联页面里有）")
	}
	if n.Leader {
		a.ofDeliveries(add)
	}
	for _, p := range n.Stopped {
		if n.Leader {
			add("partner", true, fmt.Sprintf("nothing is given to %s: its contract or impact assessment does not hold (%s)", p.Partner, p.Code),
				"have a supervisor register or renew it, and assess it, and a security officer approve it (新用途和合作方 in the portal); what waits goes out by itself then",
				fmt.Sprintf("已暂停向 %s 传送：合同或影响评估无效（%s）", p.Partner, p.Code), "请质控督导登记合作方（已登记的续签）并评估，安全管理员批准（门户的“新用途和合作方”）；之后等待的内容自动送出")
		}
	}
	if n.Leader && n.Violations > 0 {
		add("custody", false, fmt.Sprintf("%d writes were made against custody", n.Violations), "each has a task for a scheduler in the portal; a copied disk is the usual cause",
			fmt.Sprintf("有 %d 次越权写入号源", n.Violations), "门户里有对应的任务；多半是磁盘被复制过")
	}
	return out
}

func (a *answer) ofStation() []finding {
	s, out := a.station, a.ofMachine()
	add := func(code string, grave bool, what, do, whatZH, doZH string) {
		out = append(out, finding{string(s.Site), code, grave, what, do, whatZH, doZH})
	}
	if s.Refused != "" {
		add("refused", true, "the county takes nothing from it ("+string(s.Refused)+")", inEnglish(s.Words), "县里不接收它的记录", s.Words)
	}
	out = append(out, a.ofStationClock()...)
	if s.ClearKeys != "" {
		out = append(out, fleetFinding(&fleet.Machine{Name: string(s.Site)}, s.ClearKeys))
	}
	if s.Alarm != "" {
		add("frozen", true, "custody is frozen: "+s.Alarm, "give it a line: it thaws by itself when its records equal the county's; until then it sells no slots",
			"号源已冻结："+s.Alarm, "让它连上网络：和县里核对一致后会自动解冻，在此之前不能直接约号")
	}
	if s.Compared && !s.Equal {
		add("differs", true, "its records differ from the county's", "it repairs itself while the line is there; look again in ten minutes",
			"记录和县里不一致", "联网时会自动修复，十分钟后再看")
	}
	out = append(out, ofUplink(s)...)
	out = append(out, ofLanes(s)...)
	if s.Head.Broken != "" {
		add("past", true, "the county's proof log does not continue the one that it knows: "+s.Head.Broken, "keep every disk as it is; audit the nodes against this station's last head (xyctl audit verify)",
			"县里的存证日志和本站留存的对不上："+s.Head.Broken, "保留所有磁盘原样；用本站最后的日志头核对各节点（xyctl audit verify）")
	}
	out = append(out, ofStorage(string(s.Site), s.Storage, s.DamagedBlobs)...)
	ofRows(s.Rows, add)
	if s.Parked > 0 {
		add("parked", false, fmt.Sprintf("%d changes that came cannot be taken", s.Parked), "update this station's program; they stay until then",
			fmt.Sprintf("有 %d 条下发的记录不能接收", s.Parked), "升级村站程序；在此之前这些记录会保留")
	}
	for _, u := range s.Unread {
		at := chinaStamp(u.At)
		add("unread", true, fmt.Sprintf("its disk does not give back what instruments had said before %s: measurements may be missing", at),
			fmt.Sprintf("have the village doctor see whose measurements of that day are missing, and measure again; check the disk, and change it when it is worn; then move %s off the machine, and this ends", u.Path),
			fmt.Sprintf("仪器在 %s 以前说的话，硬盘上有一部分读不出来，测量记录可能缺少", at),
			fmt.Sprintf("请村医核对那天的测量，少了的重新量；检查硬盘，坏了就换；然后把 %s 移走，这一条就结束", u.Path))
	}
	if s.Mute != "" {
		add("mute", false, "its kiosk cannot read pages aloud", "install the Debian package "+s.Mute+" on its box; nothing has to be restarted",
			"村站的屏幕不能朗读", "在盒子上安装 Debian 软件包 "+s.Mute+"，不用重启")
	}
	ofDenied(s.Denied, add)
	ofUnprotected(s.Unprotected, add)
	ofMQTT(s.MQTT, s.Devices, add)
	ofBrokerDamage(s.BrokerDamage, add)
	return append(out, ofEquipment(s)...)
}

// ofRows speaks of rows on the disk that somebody altered, or that the disk lost: they are mended, and the cause is not.
func ofRows(r store.RowState, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	if r.Altered.IsZero() {
		return
	}
	at := chinaStamp(r.Altered)
	add("rows", true, fmt.Sprintf("on %s %d rows on its disk differed from the records that they lead to, and were put right: %s", at, r.Rows, r.First),
		"find out who can write to that disk, and check the disk; its log names the others. This ends with the next start",
		fmt.Sprintf("%s 发现硬盘上有 %d 条索引和病历对不上，已经改正：%s", at, r.Rows, r.First),
		"查清谁能改写这块硬盘，并检查硬盘；其余的写在日志里。程序重启后这一条就结束")
}

// ofGroup looks at the county's nodes together.
func ofGroup(all []answer) (out []finding) {
	states, leaders, up := map[uint64][]*answer{}, map[uint64][]string{}, 0
	var peers []string
	revisions := map[string]bool{}
	for i := range all {
		a := &all[i]
		if a.node == nil {
			continue
		}
		up++
		states[a.node.Applied] = append(states[a.node.Applied], a)
		revisions[a.node.Machine.Revision] = true
		if a.node.Leader {
			leaders[a.node.Term] = append(leaders[a.node.Term], a.node.Node)
		}
		if len(a.node.Peers) > len(peers) {
			peers = a.node.Peers
		}
	}
	add := func(code string, grave bool, what, do, whatZH, doZH string) {
		out = append(out, finding{"county", code, grave, what, do, whatZH, doZH})
	}
	if need := len(peers)/2 + 1; up > 0 && up == need && up < len(peers) {
		add("one-more", true, fmt.Sprintf("%d of %d nodes answer: one more failure stops the county", up, len(peers)), "bring the others back first of all",
			fmt.Sprintf("%d 个节点只有 %d 个应答，再坏一个县里就停了", len(peers), up), "先把其他节点恢复")
	}
	if len(peers) > 0 && len(peers)%2 == 0 {
		add("even", false, fmt.Sprintf("%d nodes vote, and bear no more failures than %d would", len(peers), len(peers)-1), "add one (xyctl nodes add), or finish the exchange that is under way",
			fmt.Sprintf("有 %d 个节点投票，能承受的故障并不比 %d 个多", len(peers), len(peers)-1), "再加入一个节点（xyctl nodes add），或完成正在进行的更换")
	}
	for command, same := range states {
		for _, a := range same[1:] {
			if a.node.State != same[0].node.State {
				add("diverged", true, fmt.Sprintf("%s and %s hold different records at command %d", same[0].node.Node, a.node.Node, command),
					"ask a third node which of them is wrong; stop that one, keep a copy of its directory, empty it and start it with \"join\": true in its cloud.json",
					fmt.Sprintf("%s 和 %s 在第 %d 条命令处记录不同", same[0].node.Node, a.node.Node, command), "和第三个节点比对，停掉不一致的那个，备份并清空它的目录，在 cloud.json 里写 \"join\": true 后启动")
			}
		}
	}
	for term, names := range leaders {
		if len(names) > 1 {
			add("two-leaders", true, fmt.Sprintf("%s say that they lead in term %d", strings.Join(names, " and "), term), "stop all of them, keep their disks, and ask the makers",
				fmt.Sprintf("%s 都说自己是第 %d 任的主节点", strings.Join(names, "、"), term), "全部停下，保留磁盘，联系开发方")
		}
	}
	if len(revisions) > 1 {
		add("versions", false, "the nodes run different programs", "finish the upgrade: xyctl nodes upgrade says which is next; one release apart is the most that is tested",
			"各节点程序版本不同", "尽快完成升级：xyctl nodes upgrade 会说明下一个升级哪个；只保证相邻两个版本同时运行")
	}
	return out
}

// ofDigests compares what a station has with what the county holds of it, where both
// were asked and neither is under way.
func ofDigests(all []answer) (out []finding) {
	held := map[protocol.Site]string{}
	at := map[protocol.Site]protocol.Cursor{}
	for i := range all {
		if n := all[i].node; n != nil && n.Leader {
			for _, s := range n.Stations {
				held[s.Site], at[s.Site] = s.Digest, n.Last
			}
		}
	}
	for i := range all {
		s := all[i].station
		if s == nil || held[s.Site] == "" || s.Position != at[s.Site] || s.Waiting > 0 {
			continue
		}
		if s.Digest != held[s.Site] {
			out = append(out, finding{string(s.Site), "digest", true, "its digest is not the county's at the same position", "give it ten minutes with a line; it locates the difference and repairs it",
				"同一位置上，它的摘要和县里不同", "保持联网十分钟，它会自己定位并修复"})
		}
	}
	return out
}
