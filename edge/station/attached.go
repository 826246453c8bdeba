package station

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/devices/registry"
	"xiangyi/edge/attach"
	"xiangyi/protocol"
)

// mountDeviceSetup adds the desk's page for testing and adding devices.
func (s *Station) mountDeviceSetup() error {
	if s.Attached == "" {
		return nil
	}
	models, err := registry.Models(s.Models)
	if err != nil {
		return fmt.Errorf("read device models: %w", err)
	}
	s.devicesChanged = make(chan struct{}, 1)
	page := &attach.Page{
		Host:     s.desk.Host,
		File:     s.Attached,
		Models:   models,
		Kiosk:    s.Terminal,
		InUse:    s.devicesInUse(),
		TestTime: attach.TestTime,
		Changed: func() {
			select {
			case s.devicesChanged <- struct{}{}:
			default:
			}
		},
	}
	page.Mount()
	return nil
}

func (s *Station) devicesInUse() []attach.Device {
	all := slices.DeleteFunc([]attach.Device{
		{Kind: attach.CardReader, Address: s.Reader},
		{Kind: attach.Scanner, Address: s.Scanner},
		{Kind: attach.SlipPrinter, Address: s.Slips},
		{Kind: attach.PagePrinter, Address: s.Pages},
		{Address: s.Finger},
		{Address: s.Face},
	}, func(d attach.Device) bool { return d.Address == "" })
	for _, i := range s.Instruments {
		all = append(all, attach.Device{Kind: attach.Instrument, Name: i.Device, Address: i.Address})
	}
	for _, d := range s.Devices {
		all = append(all, attach.Device{Kind: attach.Instrument, Name: d.Name})
	}
	return all
}

// reopenAfter lets the browser load the page that announces the interruption.
const reopenAfter = 2 * time.Second

// watchDeviceSetup ends the station with ErrReopen when a device was added or removed.
func (s *Station) watchDeviceSetup(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-s.devicesChanged:
	}
	if err := protocol.Pause(ctx, reopenAfter); err != nil {
		return err
	}
	return fmt.Errorf("%w: its devices were changed", ErrReopen)
}
