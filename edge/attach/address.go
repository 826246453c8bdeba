package attach

import (
	"net/netip"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"xiangyi/devices/port"
	"xiangyi/devices/printer/ipp"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/equipment"
)

// The page takes fewer addresses than station.json, whose editor is root: no program, no file that is not a port, and no
// host outside the building.

var (
	serialPath = regexp.MustCompile(`^/dev/(serial/by-(id|path)/[^/@.][^/@]*|tty(S|USB|ACM)\d+)(@[1-9]\d*)?$`)
	usbPrinter = regexp.MustCompile(`^/dev/usb/lp\d+$`)
)

// localPorts lists the USB ports that have something plugged in.
func localPorts() []string {
	serial, _ := filepath.Glob("/dev/serial/by-id/*") // the patterns are valid
	printers, _ := filepath.Glob("/dev/usb/lp*")
	return append(serial, printers...)
}

func refuseAddress(words string) error {
	return protocol.Refuse("bad-address", words).OnField("address")
}

func checkAddress(use equipment.Use, address string) error {
	switch {
	case use == equipment.PagePrinter:
		return checkPrinterURL(address)
	case serialPath.MatchString(address), use == equipment.SlipPrinter && usbPrinter.MatchString(address):
		return nil
	case strings.HasPrefix(address, "run:"):
		return refuseAddress("厂家程序不能在页面上添加，请系统管理员写入配置文件")
	case use == equipment.CardReader: // whoever answers at its address can sign in as any resident
		return refuseAddress("读卡器请接在本机的串口上。网络读卡器须由系统管理员写入配置文件")
	case use == equipment.FingerReader, use == equipment.FaceReader: // likewise
		return refuseAddress("指纹仪和人脸识别仪请接在本机的串口上。网络设备须由系统管理员写入配置文件")
	case use == equipment.PortInstrument && port.Calls(address):
		return checkListener(address)
	}
	hostPort, _ := port.Dials(address)
	at, err := netip.ParseAddrPort(hostPort)
	if err != nil {
		return refuseAddress("请填写串口路径，或者 IP 地址和端口，例如 192.168.1.31:4001")
	}
	return needLocal(at.Addr())
}

func checkPrinterURL(address string) error {
	wrong := refuseAddress("请填写打印机的 IPP 地址，例如 ipp://192.168.1.21/ipp/print")
	if _, err := ipp.New(ipp.Options{URL: address}); err != nil {
		return wrong
	}
	u, err := url.Parse(address)
	if err != nil {
		return wrong
	}
	if u.User != nil { // a password is not recorded
		return wrong
	}
	host, err := netip.ParseAddr(u.Hostname())
	if err != nil {
		return wrong
	}
	return needLocal(host)
}

func checkListener(address string) error {
	wrong := refuseAddress("请写明监听地址和仪器的地址，例如 listen:192.168.1.10:2575,192.168.1.31")
	if err := port.Check(address); err != nil {
		return wrong
	}
	_, sources, _ := strings.Cut(address, ",")
	for source := range strings.SplitSeq(sources, ",") {
		host, err := netip.ParseAddr(source)
		if err != nil {
			return wrong
		}
		if err := needLocal(host); err != nil {
			return err
		}
	}
	return nil
}

func needLocal(host netip.Addr) error {
	if !host.IsPrivate() && !host.IsLoopback() {
		return refuseAddress("只能添加本站局域网里的设备")
	}
	return nil
}

// portOf is the same for two spellings of one port.
func portOf(address string) string {
	if hostPort, ok := port.Dials(address); ok {
		return hostPort
	}
	if port.Calls(address) {
		listener, _, _ := strings.Cut(address, ",")
		return listener
	}
	path, _, _ := strings.Cut(address, "@")
	target, err := filepath.EvalSymlinks(path)
	if err != nil {
		return path // it is unplugged
	}
	return target
}
