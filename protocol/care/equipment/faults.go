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
	WrongClock:  {"设备时间不对", "请按说明书把设备的时间调准", OfStation, 7 * day},
	Calibration: {"该校准了", "请联系厂家或计量所校准，校准前的读数只作参考", OfVendor, 14 * day},
	OutOfPaper:  {"缺纸", "请装纸，装好后会接着打印", OfStation, 4 * time.Hour},
	LowPaper:    {"纸快用完了", "请准备好新纸，用完就换上", OfStation, day},
	CoverOpen:   {"盖子没有关好", "请把盖子关好", OfStation, 4 * time.Hour},
	Jam:         {"卡纸", "请打开盖子，把卡住的纸取出来", OfStation, 4 * time.Hour},
	NoToner:     {"墨粉用完了", "请换墨粉盒", OfStation, 2 * day},
	Spoilt:      {"硬盘上有测量数据读不出来", "请村医看一看那天的测量有没有少，少了就重新量；请县里检查这台主机的硬盘，用 xyctl doctor 查看怎样结束", OfCounty, day},
	Damaged:     {"硬盘上的记录出现过损坏", "村站联网后会自动从县中心补齐；请县里检查这台主机的硬盘，用 xyctl doctor 查看进度", OfCounty, day},
	UnsentLost:  {"有未上传的记录可能丢失", "请村医核对断网期间的就诊记录，特别是过敏史和处方，缺少的请补录", OfStation, day},
}

// ruleOf gives a station's newer fault the words of a defect.
func ruleOf(f Fault) rule {
	if r, ok := rules[f]; ok {
		return r
	}
	return rules[Defect]
}
