package station

import (
	"context"
	"slices"
	"strings"

	"xiangyi/edge/printing"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	jobs "xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/visits/appointment"
)

// kioskLacks is the kiosk's web.Config.Lacks. It goes by the configured devices, whatever the terminal's record claims.
func (s *Station) kioskLacks(path string, field func(string) string) bool {
	if path == "/identity/signin/card" {
		return s.Reader == ""
	}
	if strings.HasPrefix(path, "/exam/measure/") {
		return !s.kioskMeasures()
	}
	return s.lacksPrinter(path, field)
}

// lacksPrinter is the desk's web.Config.Lacks. What prints from the browser needs no printer of the station.
func (s *Station) lacksPrinter(path string, field func(string) string) bool {
	if strings.HasPrefix(path, "/report/reprint/") {
		return s.Pages == "" && field("browser") == ""
	}
	action, isAction := strings.CutPrefix(path, "/do/")
	if !isAction || field("browser") != "" {
		return false
	}
	switch printing.PaperOf(protocol.ActionName(action), field("on")) {
	case jobs.Slip:
		return s.Slips == ""
	case jobs.Report:
		return s.Pages == ""
	}
	return false
}

func (s *Station) kioskMeasures() bool {
	here := func(terminal care.ID) bool { return terminal == "" || terminal == s.Terminal }
	return slices.ContainsFunc(s.Instruments, func(i Instrument) bool { return here(i.Terminal) }) ||
		slices.ContainsFunc(s.Devices, func(d Device) bool { return here(d.Terminal) })
}

func (s *Station) hasClinics(ctx context.Context) bool {
	found, err := appointment.HasClinics(ctx, s.store)
	if err != nil {
		s.Log.Warn("the clinic schedule cannot be read", "err", err)
		return true
	}
	return found
}
