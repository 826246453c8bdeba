package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/sitetime"
)

// clockConfirm vouches for the clock of one node.
func clockConfirm(out io.Writer, args []string) error {
	var node string
	if err := options("clock confirm", args, func(f *flag.FlagSet) { f.StringVar(&node, "node", "", "") }); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node (the local node's ops address) is needed")
	}
	var status sitetime.Status
	if err := request(context.Background(), http.MethodPost, node, nodeapi.ConfirmClockPath, &status); err != nil {
		return err
	}
	_, err := fmt.Fprintf(out, "The node now trusts its clock: %s China time. Scheduled work resumes.\n", chinaTime(status.Used))
	return err
}

// doubtWords are the reasons in English and Chinese.
var doubtWords = map[sitetime.Reason][2]string{
	sitetime.Outvoted:       {"a majority of the nodes shows another time", "多数节点的时间与它不同"},
	sitetime.NoAgreement:    {"no other node shows its time", "没有别的节点与它的时间一致"},
	sitetime.Jumped:         {"it does not continue the last trusted time", "它与上次可信的时间接不上"},
	sitetime.StationsDiffer: {"most stations show another time", "多数村站的时间与它不同"},
	sitetime.Settling:       {"the node was switched off, and waits for other clocks", "节点停过机，正在等别的时钟佐证"},
}

// ofNodeClock reports a node's own verdict on its clock.
func (a *answer) ofNodeClock() []finding {
	s := a.node.Clock
	if s.Doubt == "" {
		return nil
	}
	why, known := doubtWords[s.Doubt]
	if !known {
		why = [2]string{string(s.Doubt), string(s.Doubt)}
	}
	machine, used := chinaTime(s.Machine), chinaTime(s.Used)
	confirm := "xyctl clock confirm --node " + a.addr
	f := finding{
		Where:  a.node.Node,
		Code:   "clock-doubt",
		Grave:  true,
		What:   fmt.Sprintf("its clock is in doubt: %s. It shows %s and the node uses %s (China time)", why[0], machine, used),
		Do:     "if the clock is wrong, set it; if it is right and this stays, run on that node: " + confirm,
		WhatZH: fmt.Sprintf("时钟存疑：%s。时钟显示 %s，节点使用 %s（北京时间）", why[1], machine, used),
		DoZH:   "时钟不对就校准；时钟是对的而提示不消失，请在该节点运行 " + confirm,
	}
	switch s.Doubt {
	case sitetime.Outvoted:
		f.Do = "set the clocks that are wrong; until then this node leads only if no other can"
		f.DoZH = "校准不对的时钟；在此之前，只有别的节点都不能当主节点时它才当"
	case sitetime.Settling:
		f.Grave = false
		f.Do, f.DoZH = "nothing, if that time is right: this ends within two minutes", "时间正确就不用处理，两分钟内自动结束"
	}
	if a.node.Leader {
		f.What += ". Care goes on; scheduled closing, refunds and destruction wait"
		f.WhatZH += "。诊疗照常，定时的关闭、退款和销毁暂停"
	}
	return []finding{f}
}

// ofStationClock reports a station that doubts its clock.
func (a *answer) ofStationClock() []finding {
	c := a.station.Clock
	if !c.Suspect {
		return nil
	}
	off := (time.Duration(c.Off) * time.Second).String()
	f := finding{
		Where:  string(a.station.Site),
		Code:   "clock",
		Grave:  true,
		What:   "the station's clock may be off by " + off + ", and the county has not told it the time",
		Do:     "set the clock if it is wrong, and restore the uplink; until the county confirms it, the station sells no slots",
		WhatZH: "村站的时钟可能差了 " + off + "，还没有与县中心对时",
		DoZH:   "时钟不对就校准，并让它连上网络；与县中心对时之前不能直接约号",
	}
	if c.Checked {
		f.What = "the station's clock is " + off + " off the county's, and the station uses the county's time"
		f.Do = "set the clock; until then the station sells no slots"
		f.WhatZH = "村站的时钟与县中心差 " + off + "，已改用县中心的时间"
		f.DoZH = "校准时钟；在此之前不能直接约号"
	}
	return []finding{f}
}

// clockOffsetWords describes a machine's offset from the county. One that agrees with the county is listed only because
// it doubted its own clock when it last reported.
func clockOffsetWords(ahead time.Duration) (en, zh string) {
	off := ahead.Abs().Round(time.Second)
	switch {
	case off <= time.Minute:
		return " (it agrees with this node, but had not confirmed that at its last report)", "（与本节点一致，但上次报告时还没有完成对时）"
	case ahead > 0:
		return fmt.Sprintf(" (%v ahead of the county)", off), fmt.Sprintf("（比县中心快 %v）", off)
	}
	return fmt.Sprintf(" (%v behind the county)", off), fmt.Sprintf("（比县中心慢 %v）", off)
}
