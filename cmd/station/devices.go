package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/devices/port"
	"xiangyi/devices/printer/ipp"
	"xiangyi/edge/broker"
	"xiangyi/protocol/care"
)

// instrument is one at a serial port or on TCP.
type instrument struct {
	Name       string    `json:"name"`
	Model      string    `json:"model"` // as xyctl devices list names it
	Port       string    `json:"port"`  // /dev/serial/by-id/…, host:port, or listen:host:port
	Terminal   care.ID   `json:"terminal"`
	Calibrated time.Time `json:"calibrated"`
}

// device is an instrument that publishes over MQTT.
type device struct {
	Name        string  `json:"name"`
	Secret      string  `json:"secret"`
	Certificate string  `json:"certificate"` // SHA-256 of its own, in hex
	Plaintext   bool    `json:"plaintext"`   // true: it cannot speak TLS
	Terminal    care.ID `json:"terminal"`
	Model       string  `json:"model"` // of a fixed-firmware device: an mqtt-json profile

	verifier string // of a recorded device, in place of its Secret
}

func (d *device) broker() broker.Device {
	return broker.Device{
		Name:        d.Name,
		Secret:      d.Secret,
		Verifier:    d.verifier,
		Certificate: d.Certificate,
		Plaintext:   d.Plaintext,
	}
}

func (d *device) hasCredential() bool {
	b := d.broker()
	return b.HasCredential()
}

// portSetting is a key of the configuration whose value port.Open takes.
type portSetting struct {
	key     string
	address string
}

func (f *file) ports() []portSetting {
	all := []portSetting{
		{"reader", f.Reader}, {"scanner", f.Scanner}, {"finger", f.Finger}, {"face", f.Face}, {"printers.slips", f.Printers.Slips},
	}
	for i := range f.Instruments {
		all = append(all, portSetting{fmt.Sprintf("instruments[%d].port", i), f.Instruments[i].Port})
	}
	return all
}

// checkDevices refuses an address that cannot work, and a device for which anybody on the network could speak.
func (f *file) checkDevices(r *boot.Report) {
	for i := range f.Devices {
		if d := &f.Devices[i]; !d.hasCredential() {
			r.Add(fmt.Sprintf("devices[%d]", i), errors.New("needs a secret"))
		}
	}
	for _, p := range f.ports() {
		if p.address == "" {
			continue
		}
		r.Add(p.key, port.Check(p.address))
		r.Add(p.key, port.CheckSources(p.address))
	}
	f.checkPrinters(r)
}

// unprotectedDevices names the devices that the running station refuses, each with the key that it lacks.
func (f *file) unprotectedDevices() (out []string) {
	for i := range f.Devices {
		if d := &f.Devices[i]; !d.hasCredential() {
			out = append(out, d.Name+" (secret)")
		}
	}
	for _, p := range f.ports() {
		if port.CheckSources(p.address) != nil {
			out = append(out, p.address+" ("+p.key+")")
		}
	}
	return out
}

func (f *file) checkPrinters(r *boot.Report) {
	if port.Calls(f.Printers.Slips) || strings.HasPrefix(f.Printers.Slips, "run:") {
		r.Add("printers.slips", errors.New("must be a path, or a host and port"))
	}
	if f.Printers.Pages != "" {
		_, err := ipp.New(ipp.Options{URL: f.Printers.Pages, Certificate: f.Printers.PagesPin})
		r.Add("printers.pages", err)
	}
}

func (f *file) markPath() string {
	return string(boot.StationMark(f.Papers, f.Secrets, string(f.Site)))
}

// statePath names a file beside the station's mark, where it outlasts a data directory that is emptied and refilled.
func (f *file) statePath(name string) string {
	return strings.TrimSuffix(f.markPath(), ".mark") + "-" + name
}
