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
)

var kindLabels = map[Kind]string{
	Instrument:  "测量仪器",
	CardReader:  "身份证读卡器",
	Scanner:     "扫码器",
	SlipPrinter: "凭条打印机",
	PagePrinter: "报告打印机",
}

// choice is one entry of the form's list of devices. The instruments' models follow these.
type choice struct {
	value, label string
	device       Device
}

var choices = []choice{
	{"reader", kindLabels[CardReader], Device{Kind: CardReader}},
	{"scanner", kindLabels[Scanner], Device{Kind: Scanner}},
	{"slips-58", "凭条打印机（58 毫米）", Device{Kind: SlipPrinter, Columns: 32}},
	{"slips-80", "凭条打印机（80 毫米）", Device{Kind: SlipPrinter, Columns: 48}},
	{"pages", "报告打印机（A4）", Device{Kind: PagePrinter}},
}

// typed undoes what a Chinese input method does to an address.
var typed = strings.NewReplacer("：", ":", "。", ".", "，", ",", "／", "/")

// model finds an instrument's model that speaks on a port, or gives nil.
func (p *Page) model(name string) *profile.Profile {
	at := slices.IndexFunc(p.Models, func(m profile.Profile) bool { return m.Model == name && m.MQTT == nil })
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
		if m.MQTT != nil {
			continue
		}
		if lang == screen.English {
			m.Name = m.English
		}
		options = append(options, screen.Option{Value: m.Model, Label: m.Name})
	}
	all := []screen.Field{
		{Name: "device", Label: "设备", Type: "select", Options: options},
		{Name: "address", Label: "连接地址", Hint: "串口路径、IP 地址和端口，或 A4 打印机的 IPP 地址", MaxLength: 200},
		{Name: "terminal", Label: "仪器放在哪里", Type: "select", Options: p.places()},
		{Name: "calibrated", Label: "仪器上次校准日期", Type: "date", Optional: true, Width: 14},
	}
	for i := range all {
		all[i].Value = sent.Get(all[i].Name)
	}
	return all
}

// read checks the form against the devices that the station has.
func (p *Page) read(form url.Values, others []Device) (d Device, err error) {
	if at := slices.IndexFunc(choices, func(c choice) bool { return c.value == form.Get("device") }); at >= 0 {
		d = choices[at].device
		d.Name = string(d.Kind)
		if slices.ContainsFunc(others, func(o Device) bool { return o.Kind == d.Kind }) {
			const words = "本站已有这种设备。请先移除原来的；写在配置文件里的，请系统管理员修改"
			return d, protocol.Refuse("device-exists", words).OnField("device")
		}
	} else if d, err = p.readInstrument(form, others); err != nil {
		return d, err
	}
	d.Address = typed.Replace(strings.TrimSpace(form.Get("address")))
	if err := checkAddress(d.Kind, d.Address); err != nil {
		return d, err
	}
	if slices.ContainsFunc(others, func(o Device) bool { return portOf(o.Address) == portOf(d.Address) }) {
		return d, refuseAddress("本站已有设备使用这个地址，它的状态见「设备」")
	}
	return d, nil
}

func (p *Page) readInstrument(form url.Values, others []Device) (d Device, err error) {
	d = Device{Kind: Instrument, Model: form.Get("device"), Terminal: care.ID(form.Get("terminal"))}
	if p.model(d.Model) == nil {
		return d, protocol.Refuse("no-device", "请选择设备").OnField("device")
	}
	if !slices.ContainsFunc(p.places(), func(o screen.Option) bool { return o.Value == string(d.Terminal) }) {
		return d, protocol.Refuse("no-place", "请选择仪器放在哪里").OnField("terminal")
	}
	if d.Calibrated, err = p.readCalibration(form.Get("calibrated")); err != nil {
		return d, err
	}
	for n := 1; ; n++ {
		d.Name = fmt.Sprintf("instrument-%d", n)
		if !slices.ContainsFunc(others, func(o Device) bool { return o.Name == d.Name }) {
			return d, nil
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
