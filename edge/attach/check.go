package attach

import (
	"errors"
	"net"
	"regexp"
	"slices"

	"xiangyi/devices/printer/escpos"
	"xiangyi/devices/printer/ipp"
	"xiangyi/devices/profile"
	"xiangyi/edge/printing"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

var instrumentName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

// reservedNames are the station's own in the broker and the device list.
var reservedNames = []care.ID{"intake", "box", "speech", "cards", "scanner", "fingerprint", "face", "slips", "pages"}

// Check says why a host must not use a recorded setting. It allows what the page allows, since a record may come from a
// doctor's browser or from a host that was stolen.
func Check(s *equipment.Setting, models []profile.Profile) error {
	if _, known := useLabels[s.Use]; !known {
		return errors.New("this program does not know its kind")
	}
	if s.Use.Sort() == equipment.Instrument {
		if err := checkInstrument(s, models); err != nil {
			return err
		}
	} else if s.Name != s.Use.DeviceName() {
		return errors.New("its name is not that of its kind")
	}
	switch s.Use {
	case equipment.MQTTInstrument:
		if s.Verifier == "" {
			return errors.New("it has no password")
		}
		_, _, err := net.SplitHostPort(s.Address)
		return err
	case equipment.SlipPrinter:
		if err := new(printing.Config).UseSlipPrinter(s.Address, SlipModel(s)); err != nil {
			return err
		}
	case equipment.PagePrinter:
		if _, err := ipp.New(ipp.Options{URL: s.Address, Certificate: s.Certificate}); err != nil {
			return err
		}
	}
	return checkAddress(s.Use, s.Address)
}

func checkInstrument(s *equipment.Setting, models []profile.Profile) error {
	isMQTT := s.Use == equipment.MQTTInstrument
	badName := !s.Name.Valid() || isMQTT && !instrumentName.MatchString(string(s.Name))
	if badName || slices.Contains(reservedNames, s.Name) {
		return protocol.Refuse("bad-name", "请换一个用户名，只用字母、数字和短横线").OnField("name")
	}
	ownFormat := isMQTT && s.Model == ""
	fits := func(m profile.Profile) bool { return m.Model == s.Model && (m.MQTT != nil) == isMQTT }
	if !ownFormat && !slices.ContainsFunc(models, fits) {
		return protocol.Refuse("no-device", "请选择设备").OnField("device")
	}
	return nil
}

// SlipModel gives a slip printer's options.
func SlipModel(s *equipment.Setting) printing.SlipModel {
	return printing.SlipModel{
		NoStatus:   s.NoStatus,
		NoFence:    s.NoFence,
		Columns:    s.Columns,
		Charset:    escpos.Charset(s.Charset),
		PartialCut: s.PartialCut,
	}
}

// IsLoopback reports whether only the host itself reaches a host and port. No instrument can find an empty one either.
func IsLoopback(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return address == "" || host == "localhost" || net.ParseIP(host).IsLoopback()
}
