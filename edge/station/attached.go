package station

import (
	"context"
	"fmt"
	"time"

	"xiangyi/devices/registry"
	"xiangyi/edge/attach"
	"xiangyi/protocol"
)

// mountDeviceSetup adds the desk's page for testing and adding devices.
func (s *Station) mountDeviceSetup() error {
	if s.Setup == nil {
		return nil
	}
	models, err := registry.Models(s.Models)
	if err != nil {
		return fmt.Errorf("read device models: %w", err)
	}
	page := &attach.Page{
		Host:     s.desk.Host,
		Site:     s.Site,
		Setup:    *s.Setup,
		Models:   models,
		Kiosk:    s.Terminal,
		Broker:   s.MQTT,
		TestTime: attach.TestTime,
	}
	page.Mount()
	return nil
}

// reopenAfter lets the browser load the page that announces the interruption.
const reopenAfter = 2 * time.Second

// keepDeviceSetup ends the station with ErrReopen when a device was added, removed or restored.
func (s *Station) keepDeviceSetup(ctx context.Context) error {
	keeper := attach.Keeper{
		Setup:  *s.Setup,
		Site:   s.Site,
		Engine: s.engine,
		Store:  s.store,
		Rand:   s.Rand,
		Log:    s.Log,
		Level: func() bool {
			fresh := s.uplink.State().Fresh
			return fresh.Level && fresh.Unwalked == 0
		},
	}
	if err := keeper.Run(ctx); err != nil {
		return err
	}
	if err := protocol.Pause(ctx, reopenAfter); err != nil {
		return err
	}
	return fmt.Errorf("%w: its devices were changed", ErrReopen)
}
