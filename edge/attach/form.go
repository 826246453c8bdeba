package attach

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/devices/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
)

var useLabels = map[equipment.Use]string{
	equipment.PortInstrument: "测量仪器",
	equipment.MQTTInstrument: "MQTT 仪器",
	equipment.FingerReader:   "指纹仪",
	equipment.FaceReader:     "人脸识别仪",
	equipment.CardReader:     "身份证读卡器",
	equipment.Scanner:        "扫码器",
	equipment.SlipPrinter:    "凭条打印机",
	equipment.PagePrinter:    "报告打印机",
}

// choice is one entry of the form's list of devices. The instruments' models follow these.
type choice struct {
	value, label string
	device       equipment.Setting
}

var choices = []choice{
	{"reader", useLabels[equipment.CardReader], equipment.Setting{Use: equipment.CardReader}},
	{"scanner", useLabels[equipment.Scanner], equipment.Setting{Use: equipment.Scanner}},
	{"fingerprint", useLabels[equipment.FingerReader], equipment.Setting{Use: equipment.FingerReader}},
	{"face", useLabels[equipment.FaceReader], equipment.Setting{Use: equipment.FaceReader}},
	{"slips-58", "凭条打印机（58 毫米）", equipment.Setting{Use: equipment.SlipPrinter, Columns: 32}},
	{"slips-80", "凭条打印机（80 毫米）", equipment.Setting{Use: equipment.SlipPrinter, Columns: 48}},
	{"pages", "报告打印机（A4）", equipment.Setting{Use: equipment.PagePrinter}},
	{"mqtt", "MQTT 仪器（本系统的消息格式）", equipment.Setting{Use: equipment.MQTTInstrument}},
}

// typed undoes what a Chinese input method does to an address.
var typed = strings.NewReplacer("：", ":", "。", ".", "，", ",", "／", "/")

// model finds an instrument's model, or gives nil.
func (p *Page) model(name string) *profile.Profile {
	at := slices.IndexFunc(p.Models, func(m profile.Profile) bool { return m.Model == name })
	if at < 0 {
		return nil
	}
	return &p.Models[at]
}

func (p *Page) places() []screen.Option {
	return []screen.Option{
		{Value: string(p.Kiosk), Label: "自助机旁"},
		{Value: "desk-1", Label: "1 号诊室"},
		{Value: "desk-2", Label: "2 号诊室"},
	}
}

func (p *Page) fields(sent url.Values, lang screen.Lang) []screen.Field {
	options := []screen.Option{{Label: "请选择"}}
	for _, c := range choices {
		options = append(options, screen.Option{Value: c.value, Label: c.label})
	}
	for _, m := range p.Models {
		if lang == screen.English {
			m.Name = m.English
		}
		options = append(options, screen.Option{Value: m.Model, Label: m.Name})
	}
	all := []screen.Field{
		{Name: "device", Label: "设备", Type: "select", Options: options},
		{Name: "address", Label: "连接地址", Hint: "串口路径、IP 地址和端口，或 A4 打印机的 IPP 地址。MQTT 仪器写本机的地址", MaxLength: 200},
		{Name: "terminal", Label: "仪器放在哪里", Type: "select", Options: p.places()},
		{Name: "calibrated", Label: "仪器上次校准日期", Type: "date", Optional: true, Width: 14},
	}
	for i := range all {
		all[i].Value = sent.Get(all[i].Name)
	}
	return all
}

// chosen is the device that the form's list names. Its Use is empty if there is none.
func (p *Page) chosen(form url.Values) equipment.Setting {
	value := form.Get("device")
	if at := slices.IndexFunc(choices, func(c choice) bool { return c.value == value }); at >= 0 {
		return choices[at].device
	}
	switch m := p.model(value); {
	case m == nil:
		return equipment.Setting{}
	case m.MQTT != nil:
		return equipment.Setting{Use: equipment.MQTTInstrument, Model: value}
	}
	return equipment.Setting{Use: equipment.PortInstrument, Model: value}
}

// read checks the form against the devices that the station has.
func (p *Page) read(form url.Values, others []equipment.Setting) (d equipment.Setting, err error) {
	d = p.chosen(form)
	d.Address = typed.Replace(strings.TrimSpace(form.Get("address")))
	switch d.Use {
	case "":
		return d, protocol.Refuse("no-device", "请选择设备").OnField("device")
	case equipment.MQTTInstrument:
		if err := p.readPlace(&d, form); err != nil {
			return d, err
		}
		err = p.readMQTT(&d, form, others)
		return d, err
	case equipment.PortInstrument:
		if err := p.readPlace(&d, form); err != nil {
			return d, err
		}
		if d.Calibrated, err = p.readCalibration(form.Get("calibrated")); err != nil {
			return d, err
		}
		d.Name = freeName(others)
	default:
		d.Name = d.Use.DeviceName()
		if slices.ContainsFunc(others, func(o equipment.Setting) bool { return o.Use == d.Use }) {
			const words = "本站已有这种设备。请先移除原来的；写在配置文件里的，请系统管理员修改"
			return d, protocol.Refuse("device-exists", words).OnField("device")
		}
	}
	if err := checkAddress(d.Use, d.Address); err != nil {
		return d, err
	}
	if slices.ContainsFunc(others, func(o equipment.Setting) bool { return portOf(o.Address) == portOf(d.Address) }) {
		return d, refuseAddress("本站已有设备使用这个地址，它的状态见「设备」")
	}
	return d, nil
}

func (p *Page) readPlace(d *equipment.Setting, form url.Values) error {
	d.Terminal = care.ID(form.Get("terminal"))
	if !slices.ContainsFunc(p.places(), func(o screen.Option) bool { return o.Value == string(d.Terminal) }) {
		return protocol.Refuse("no-place", "请选择仪器放在哪里").OnField("terminal")
	}
	return nil
}

func freeName(others []equipment.Setting) care.ID {
	for n := 1; ; n++ {
		name := care.ID(fmt.Sprintf("instrument-%d", n))
		if !slices.ContainsFunc(others, func(o equipment.Setting) bool { return o.Name == name }) {
			return name
		}
	}
}

func (p *Page) readCalibration(text string) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	wrong := protocol.Refuse("bad-date", "校准日期不能晚于今天，写法如 2026-11-02").OnField("calibrated")
	day, err := time.ParseInLocation(time.DateOnly, text, care.Zone)
	if err != nil {
		return day, wrong
	}
	if day.After(p.Now()) {
		return day, wrong
	}
	return day, nil
}
