package main

import (
	"cmp"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"
	"syscall"

	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/edge/attach"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

// withAttached is the configuration with the recorded devices: those added at the desk, and those of a former host. Where
// both name one, the configuration wins. A recorded device never stops the start, since nobody could then remove it.
func (f file) withAttached(log *slog.Logger) *file {
	f.MQTT = cmp.Or(f.MQTT, "127.0.0.1:0") // an empty address would listen on every interface
	setup := &attach.Setup{Declared: f.declared(), File: f.statePath("devices.json")}
	if f.MQTTS == (pair{}) { // that key may be the uplink's too
		setup.CertFile, setup.KeyFile = f.statePath("mqtt.pem"), f.statePath("mqtt.key")
	}
	var err error
	if setup.Snapshot, err = attach.LoadSnapshot(setup.File, f.statePath("attached.json")); err != nil {
		log.Error("recorded devices are left out until the records are read", "err", err)
	}
	f.setup, f.Instruments, f.Devices = setup, slices.Clone(f.Instruments), slices.Clone(f.Devices)
	models, _ := registry.Models(f.Models) // the start reports a faulty folder
	for _, s := range setup.Snapshot.Devices {
		if setup.Declares(s.Name) {
			continue
		}
		if err := f.attach(&s, models); err != nil {
			log.Error("a recorded device is left out", "device", string(s.Name), "err", err)
		}
	}
	return &f
}

// addresses are those of the devices of which a station has one.
func (f *file) addresses() map[equipment.Use]*string {
	return map[equipment.Use]*string{
		equipment.CardReader:   &f.Reader,
		equipment.Scanner:      &f.Scanner,
		equipment.FingerReader: &f.Finger,
		equipment.FaceReader:   &f.Face,
		equipment.SlipPrinter:  &f.Printers.Slips,
		equipment.PagePrinter:  &f.Printers.Pages,
	}
}

func (f *file) attach(s *equipment.Setting, models []profile.Profile) error {
	if err := attach.Check(s, models); err != nil {
		return err
	}
	switch s.Use {
	case equipment.PortInstrument:
		if slices.ContainsFunc(f.Instruments, func(i instrument) bool { return i.Port == s.Address }) {
			return errors.New("its port is taken")
		}
		f.Instruments = append(f.Instruments, instrument{
			Name: string(s.Name), Model: s.Model, Port: s.Address, Terminal: s.Terminal, Calibrated: s.Calibrated,
		})
		return nil
	case equipment.MQTTInstrument:
		if err := f.listenFor(s.Address); err != nil {
			return err
		}
		f.Devices = append(f.Devices, device{
			Name:        string(s.Name),
			Certificate: s.Certificate,
			Plaintext:   s.Plaintext,
			Terminal:    s.Terminal,
			Model:       s.Model,
			verifier:    s.Verifier,
		})
		return nil
	case equipment.SlipPrinter:
		f.Printers.SlipModel = attach.SlipModel(s)
	case equipment.PagePrinter:
		f.Printers.PagesPin = s.Certificate
	}
	*f.addresses()[s.Use] = s.Address
	return nil
}

// listenFor moves a broker that no instrument can reach, as a new host's is, to the address that an instrument dials.
// The broker waits for an address that the host does not have yet, but any other failure would stop the start.
func (f *file) listenFor(address string) error {
	if !attach.IsLoopback(f.MQTT) || attach.IsLoopback(address) {
		return nil
	}
	l, err := net.Listen("tcp", address)
	if err == nil {
		err = l.Close()
	}
	if err != nil && !errors.Is(err, syscall.EADDRNOTAVAIL) {
		return err
	}
	f.MQTT = address
	return nil
}

// declared lists the configuration's devices as they are recorded, in the order of their names.
func (f *file) declared() (all []attach.Declared) {
	for use, address := range f.addresses() {
		s := equipment.Setting{Name: use.DeviceName(), Use: use, Address: attach.WithoutSecrets(*address)}
		switch m := f.Printers.SlipModel; use {
		case equipment.SlipPrinter:
			s.Columns, s.Charset, s.NoStatus, s.NoFence, s.PartialCut = m.Columns, string(m.Charset), m.NoStatus, m.NoFence, m.PartialCut
		case equipment.PagePrinter:
			s.Certificate = f.Printers.PagesPin
		}
		if *address != "" {
			all = append(all, attach.Declared{Setting: s})
		}
	}
	for _, i := range f.Instruments {
		all = append(all, attach.Declared{Setting: equipment.Setting{
			Name:       care.ID(i.Name),
			Use:        equipment.PortInstrument,
			Address:    attach.WithoutSecrets(i.Port),
			Model:      i.Model,
			Terminal:   i.Terminal,
			Calibrated: i.Calibrated,
		}})
	}
	for _, d := range f.Devices {
		all = append(all, attach.Declared{Credential: d.broker(), Setting: equipment.Setting{
			Name:        care.ID(d.Name),
			Use:         equipment.MQTTInstrument,
			Address:     f.MQTT,
			Model:       d.Model,
			Terminal:    d.Terminal,
			Certificate: d.Certificate,
			Plaintext:   d.Plaintext,
		}})
	}
	all = slices.DeleteFunc(all, func(d attach.Declared) bool { return !d.Name.Valid() })
	slices.SortStableFunc(all, func(a, b attach.Declared) int { return strings.Compare(string(a.Name), string(b.Name)) })
	return slices.CompactFunc(all, func(a, b attach.Declared) bool { return a.Name == b.Name })
}
