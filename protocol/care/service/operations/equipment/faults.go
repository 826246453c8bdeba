package equipment

import "time"

// Fault is what is wrong with a device.
type Fault string

// The faults that hosts report.
const (
	Offline     Fault = "offline"     // it does not answer
	Unreadable  Fault = "unreadable"  // it speaks, and is not understood
	Noisy       Fault = "noisy"       // it is understood at times
	Defect      Fault = "defect"      // it says itself that it is broken
	WrongClock  Fault = "clock"       // its clock is off by minutes
	Calibration Fault = "calibration" // its calibration has run out
	OutOfPaper  Fault = "out-of-paper"
	LowPaper    Fault = "low-paper" // it still prints
	CoverOpen   Fault = "cover-open"
	Jam         Fault = "jam"
	NoToner     Fault = "no-toner"
	Spoilt      Fault = "spoilt"          // its disk does not give back what it had kept
	Damaged     Fault = "storage-damaged" // its records failed a checksum; reported for a week after the repair
	UnsentLost  Fault = "unsent-lost"     // the damage may have taken records that the county never received
	DiskMissing Fault = "disk-missing"    // a data directory that it once wrote to is absent

	BadCredentials Fault = "refused-credentials" // by the MQTT broker
	BadVersion     Fault = "refused-version"
	BadClientID    Fault = "refused-client-id"
	Paused         Fault = "paused"         // a print queue that waits for a person
	BrokerDamaged  Fault = "broker-damaged" // files that held no reading; see Spoilt for the others
	NoTerminal     Fault = "no-terminal"    // it is placed at a terminal that the station does not have
)

// rule is what a fault means to people: its name, what to do first, who is asked
// to, and until when.
type rule struct {
	words, advice string
	owner         Owner
	within        time.Duration
}

const day = 24 * time.Hour

var rules = map[Fault]rule{
	Offline:     {"没有反应", "请看它有没有开机，电源线和连接线有没有插好", OfStation, day},
	Unreadable:  {"数据读不懂", "请县里核对这台设备的型号和连接参数", OfCounty, 3 * day},
	Noisy:       {"信号不好", "请把连接线两头插紧，离电磁炉和微波炉远一点", OfStation, 3 * day},
	Defect:      {"设备自己报告故障", "先关机再开机；还不行就请厂家维修", OfVendor, 3 * day},
	WrongClock:  {"设备时间有误", "请按说明书把设备的时间调准", OfStation, 7 * day},
	Calibration: {"该校准了", "请联系厂家或计量所校准，校准前的读数只作参考", OfVendor, 14 * day},
	OutOfPaper:  {"缺纸", "请装纸，装好后会接着打印", OfStation, 4 * time.Hour},
	LowPaper:    {"纸快用完了", "请准备好新纸，用完就换上", OfStation, day},
	CoverOpen:   {"盖子没有关好", "请把盖子关好", OfStation, 4 * time.Hour},
	Jam:         {"卡纸", "请打开盖子，把卡住的纸取出来", OfStation, 4 * time.Hour},
	NoToner:     {"墨粉用完了", "请换墨粉盒", OfStation, 2 * day},
	Spoilt:      {"硬盘上有测量数据读不出来", "请村医看一看那天的测量有没有少，少了就重新量；请县里检查这台主机的硬盘，用 xyctl doctor 查看怎样结束", OfCounty, day},
	Damaged:     {"硬盘上的记录出现过损坏", "村站联网后会自动从县中心补齐；请县里检查这台主机的硬盘，用 xyctl doctor 查看进度", OfCounty, day},
	UnsentLost:  {"有未上传的记录可能丢失", "请村医核对断网期间的就诊记录，特别是过敏史和处方，缺少的请补录", OfStation, day},
	DiskMissing: {"数据盘没有找到", "请县里检查这台主机的数据盘有没有挂载，用 xyctl doctor 查看怎样结束", OfCounty, day},

	BadCredentials: {"连接被拒绝：账号、密码或证书有误", "请县里核对设备上的用户名、密码、证书和 TLS 设置，要与添加时一致", OfCounty, day},
	BadVersion:     {"连接被拒绝：MQTT 版本有误", "请县里把设备的 MQTT 版本设为 3.1.1", OfCounty, day},
	BadClientID:    {"连接被拒绝：客户端标识不合规", "请县里修改设备的客户端标识（Client ID），只用字母、数字和短横线", OfCounty, day},
	Paused:         {"打印队列已停止", "请在打印机面板上恢复打印；用 CUPS 的，请县里运行 cupsenable 和 cupsaccept", OfStation, 4 * time.Hour},
	BrokerDamaged:  {"仪器接入服务的文件损坏，已重建", "这些文件里没有测量数据；请县里检查这台主机的硬盘，用 xyctl doctor 查看怎样结束", OfCounty, 3 * day},
	NoTerminal:     {"所在的终端不存在", "请县里把它的 terminal 改为本站自助终端的编号，或 desk-1 这样的诊室编号", OfCounty, day},
	NotInUse:       {words: "本机没有启用", advice: "刚添加或刚更换主机的，请稍等；仍是这样，请在「添加设备」里移除后重新添加，或请县里写入 station.json"},
	NoPassword:     {words: "密码已作废", advice: "原主机已停止连接，密码可能泄露。请在「添加设备」里移除这台仪器，换一个密码重新添加"},
	NeverHeard:     {words: "尚未收到信号", advice: "请开机试用一次；仍没有信号，请检查连接线，并请县里核对地址和连接参数"},
	Idle:           {words: "一天内没有信号", advice: "这个型号不测量时不发信号，看不出是否开机。请看最近使用的时间；要确认，请试用一次"},
	NoStatus:       {words: "打印机不报告状态", advice: "请试打一张，看有没有出纸"},
	Busy:           {words: "打印机暂时不接任务", advice: "请稍等；几分钟后仍是这样，请把打印机关机再开机"},
	NoSpeech:       {words: "未安装，自助机不能朗读", advice: "请县里在这台主机上安装 espeak-ng，不用重启"},
}

// ruleOf gives a station's newer fault the words of a defect.
func ruleOf(f Fault) rule {
	if r, ok := rules[f]; ok {
		return r
	}
	return rules[Defect]
}
