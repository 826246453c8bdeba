package main

import (
	"fmt"

	"xiangyi/edge/intake"
)

// ofMQTT reports a broker that devices cannot reach, and devices whose messages are not understood.
func ofMQTT(fault string, devices []intake.Device, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	if fault != "" {
		add("mqtt", true, "MQTT devices cannot be served: "+fault,
			"check the switch, the cable and \"mqtt\" in station.json; the station keeps trying",
			"MQTT 仪器无法接入："+fault, "检查交换机、网线和 station.json 里的 mqtt 地址；村站会自动重试")
	}
	for _, d := range devices {
		if d.Unreadable != "" {
			add("instrument-unreadable", true,
				fmt.Sprintf("messages of instrument %s are not understood: %s", d.Name, d.Unreadable),
				"read them at the desk (/exam/unassigned), and give the device a model that maps them (docs/devices.md)",
				fmt.Sprintf("仪器 %s 的消息读不懂：%s", d.Name, d.Unreadable),
				"在村医工作台的“体征监测”里查看原文，并为这台仪器配置型号文件（docs/devices.md）")
		}
	}
}

// ofDenied reports device files that the station's account may not open.
func ofDenied(paths []string, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	const remedy = "usermod -aG dialout,video,lp xiangyi && systemctl restart xiangyi-station"
	for _, path := range paths {
		add("device-denied", true, "the station may not open "+path, "run "+remedy, "村站无权打开 "+path, "运行 "+remedy)
	}
}
