package main

import (
	"cmp"
	"fmt"
	"time"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
)

// answerTime is how long a far side may take before somebody should look.
const answerTime = 15 * time.Minute

// farSide is how people call one.
var farSide = map[care.ID][2]string{care.Hospital: {"the hospital", "县医院"}, care.Messenger: {"the SMS provider", "短信"}, "neighbour": {"another county", "外县"}}

// ofDeliveries says what does not reach those with whom the county is joined.
func (a *answer) ofDeliveries(add func(code string, grave bool, what, do, whatZH, doZH string)) {
	said := map[care.ID]bool{}
	for _, l := range a.node.Late {
		who, age := farSide[l.To], a.asked.Sub(l.Since)
		if who[0] == "" { // a platform goes by its configured name
			who = [2]string{string(l.To), string(l.To)}
		}
		switch {
		case l.State == care.DeliveryParked || l.State == care.DeliveryInDoubt:
			if said[l.To] {
				continue
			}
			said[l.To] = true
			add("refused-there", false, fmt.Sprintf("some messages to %s failed or are unconfirmed", who[0]), "open 集成控制台 in the portal: each has its reason, and can be sent again",
				"发往"+who[1]+"的消息有传送失败或未确认送达的", "打开门户的“集成控制台”：每条都写了原因，可以再送")
		case age > answerTime:
			add("no-answer", true, fmt.Sprintf("%s has not answered for %v: what is for it waits", who[0], age.Round(time.Minute)),
				"see that its system runs and this node reaches it; everything goes out by itself then, once",
				fmt.Sprintf("%s已经 %.0f 分钟没有回音，要送的内容在等待", who[1], age.Minutes()), "检查对方系统和网络；恢复后会自动送出，不会重复")
		}
	}
}

// ofUplink reports a station without an uplink. That is a warning at first, since a station is built to work offline.
func ofUplink(s *stationapi.Status) []finding {
	if s.Line {
		return nil
	}
	down := s.Machine.Now.Sub(cmp.Or(s.Heard, s.Machine.Started)).Round(time.Second)
	f := finding{
		Where:  string(s.Site),
		Code:   string(fleet.Offline),
		What:   fmt.Sprintf("no uplink for %v (%s); %d changes wait here", down, cmp.Or(s.LineFault, "cause unknown"), s.Waiting),
		Do:     "check the station's router and cable; it works offline, and uploads when the uplink is back",
		WhatZH: fmt.Sprintf("断网 %v，有 %d 条记录等待上传", down, s.Waiting),
		DoZH:   cmp.Or(s.LineWords, "检查村站的网络设备") + "；卫生站照常工作，联网后自动上传",
	}
	if down > lineQuiet {
		f.Code = "line"
		f.Grave = true
	}
	return []finding{f}
}

// ofLanes reports a station whose records do not reach the county although its uplink is up.
func ofLanes(s *stationapi.Status) []finding {
	if len(s.Stuck) == 0 {
		return nil
	}
	return []finding{{
		Where:  string(s.Site),
		Code:   string(fleet.Stuck),
		Grave:  true,
		What:   fmt.Sprintf("the uplink is up, and lanes %v do not advance; %d changes wait", s.Stuck, s.Waiting),
		Do:     "run xyctl doctor on the county's nodes first; then read this station's log",
		WhatZH: fmt.Sprintf("网络是通的，但通道 %v 的记录传不上去；有 %d 条等待上传", s.Stuck, s.Waiting),
		DoZH:   "先在县中心节点上运行 xyctl doctor，再看该站的日志",
	}}
}
