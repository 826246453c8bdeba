package main

import (
	"cmp"
	"log/slog"
	"slices"

	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/edge/attach"
)

func (f *file) attachedPath() string { return f.statePath("attached.json") }

// withAttached is the configuration with the devices that were added on the desk's page. Where both name one, the
// configuration wins. An added device never stops the start, since nobody could then remove it.
func (f file) withAttached(log *slog.Logger) *file {
	added, err := attach.Load(f.attachedPath())
	if err != nil {
		log.Error("the devices that were added at the desk are left out", "err", err)
	}
	f.Instruments = slices.Clone(f.Instruments)
	for _, d := range added {
		switch d.Kind {
		case attach.CardReader:
			f.Reader = cmp.Or(f.Reader, d.Address)
		case attach.Scanner:
			f.Scanner = cmp.Or(f.Scanner, d.Address)
		case attach.PagePrinter:
			f.Printers.Pages = cmp.Or(f.Printers.Pages, d.Address)
		case attach.SlipPrinter:
			if f.Printers.Slips == "" {
				f.Printers.Slips, f.Printers.SlipModel.Columns = d.Address, d.Columns
			}
		case attach.Instrument:
			if !f.canAdd(&d) {
				log.Error("an added instrument is left out: its model is unknown, or its name or port is taken", "device", d.Name)
				continue
			}
			f.Instruments = append(f.Instruments, instrument{
				Name: d.Name, Model: d.Model, Port: d.Address, Terminal: d.Terminal, Calibrated: d.Calibrated,
			})
		}
	}
	return &f
}

func (f *file) canAdd(d *attach.Device) bool {
	models, _ := registry.Models(f.Models) // the start reports a faulty folder
	known := slices.ContainsFunc(models, func(m profile.Profile) bool { return m.Model == d.Model && m.MQTT == nil })
	taken := slices.ContainsFunc(f.Instruments, func(i instrument) bool { return i.Name == d.Name || i.Port == d.Address })
	return known && !taken
}
