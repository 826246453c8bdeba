package station

import (
	"context"
	"slices"
	"sync"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/printer"
	"xiangyi/edge/broker"
	watch "xiangyi/edge/equipment"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/printing"
)

// lookEvery is how often the devices are looked at, and how long a printer may take to answer: that its paper is out is on the
// county's page within ten seconds, though the other printer be silent.
const lookEvery = 4 * time.Second

// watchEquipment tells how the station's devices stand.
func (s *Station) watchEquipment(ctx context.Context) error {
	return (&watch.Watch{Site: s.Site, Engine: s.engine, Store: s.store, Now: s.Now, Log: s.Log,
		Look:  func(ctx context.Context) ([]equipment.Said, error) { return s.againstRecords(ctx, s.equipment(ctx)) },
		Pause: func(ctx context.Context) error { return protocol.Pause(ctx, lookEvery) }}).Run(ctx)
}

// equipment is how all devices stand now.
func (s *Station) equipment(ctx context.Context) []equipment.Said {
	return slices.Concat(s.atPorts(), s.published(), s.others(ctx), s.box(), s.speech())
}

// speech lists the speech program only while it is missing. Residents' pages just leave out their speech buttons.
func (s *Station) speech() []equipment.Said {
	if s.speaker.Works() == nil {
		return nil
	}
	return []equipment.Said{{Name: "speech", Sort: equipment.Box, Model: "朗读程序", Unconfirmed: equipment.NoSpeech}}
}

// atPorts are the instruments at serial ports and on TCP.
func (s *Station) atPorts() (out []equipment.Said) {
	for _, st := range s.registry.States() {
		said := equipment.Said{Name: care.ID(st.Device), Sort: equipment.Instrument, Model: st.Name,
			Terminal: s.measured.Terminals[care.ID(st.Device)], Used: st.Measured, Due: st.Due}
		add := func(when bool, f equipment.Fault) {
			if when {
				said.Faults = append(said.Faults, f)
			}
		}
		add(st.Condition == driver.Unplugged || st.Condition == driver.Silent, equipment.Offline)
		add(st.Condition == driver.Unreadable, equipment.Unreadable)
		add(st.Condition == driver.Noisy, equipment.Noisy)
		add(st.Broken(), equipment.Defect)
		add(st.WrongClock(), equipment.WrongClock)
		add(!st.Due.IsZero() && s.Now().After(st.Due), equipment.Calibration)
		if st.Condition == driver.Waiting {
			said.Unconfirmed = equipment.NeverHeard
		} else if st.Condition == driver.Ready && st.MaySleep && s.idleSince(st.Heard) {
			said.Unconfirmed = equipment.Idle
		}
		out = append(out, said)
	}
	return out
}

func (s *Station) idleSince(heard time.Time) bool { return s.Now().Sub(heard) >= equipment.IdleAfter }

// published are the instruments that publish over MQTT, those too that were never
// heard.
func (s *Station) published() (out []equipment.Said) {
	known := s.intake.Devices()
	for _, d := range s.Devices {
		said := equipment.Said{Name: care.ID(d.Name), Sort: equipment.Instrument, Terminal: d.Terminal}
		online, fellSilent, idle := false, false, false
		for _, k := range known {
			if k.Name != said.Name {
				continue
			}
			online, said.Model, said.Firmware, said.Used = k.Online, k.Model, k.FW, k.Used
			fellSilent, idle = !k.Online && !k.Heard.IsZero(), k.Online && s.idleSince(k.Heard)
			if k.Unreadable != "" {
				said.Faults = append(said.Faults, equipment.Unreadable)
			}
			if k.Online && len(k.Faults) > 0 {
				said.Faults = append(said.Faults, equipment.Defect)
			}
			if k.Online && k.Clocked && k.Offset.Abs() > wrongClock {
				said.Faults = append(said.Faults, equipment.WrongClock)
			}
		}
		conn, p := s.broker.Connection(d.Name), s.intake.Profiles[said.Name]
		mayBeSilent := p != nil && p.Silence == 0 && !fellSilent
		switch {
		case conn.Refusal != "":
			said.Faults = slices.Insert(said.Faults, 0, refusals[conn.Refusal])
		case !online && !mayBeSilent, s.broker.ListenError() != nil:
			said.Faults = append(said.Faults, equipment.Offline)
		}
		// A retained birth or a stored reading is heard at every start, and proves nothing without a connection.
		if heard := conn.Accepted && (online || !mayBeSilent); !heard && conn.Refusal == "" {
			said.Unconfirmed = equipment.NeverHeard
		} else if idle && p != nil && p.MaxSilence() == 0 {
			said.Unconfirmed = equipment.Idle
		}
		out = append(out, said)
	}
	return out
}

var refusals = map[broker.Refusal]equipment.Fault{
	broker.BadCredentials: equipment.BadCredentials,
	broker.BadVersion:     equipment.BadVersion,
	broker.BadClientID:    equipment.BadClientID,
}

// wrongClock is how far an instrument's clock may be off without a word.
const wrongClock = 2 * time.Minute

// printers are asked at the same time.
func (s *Station) printers(ctx context.Context) []equipment.Said {
	ctx, cancel := context.WithTimeout(ctx, lookEvery)
	defer cancel()
	all := []equipment.Said{{Name: "slips", Model: "凭条打印机"}, {Name: "pages", Model: "报告打印机"}}
	var work sync.WaitGroup
	for i, what := range []printing.What{printing.Slip, printing.Report} {
		work.Go(func() {
			c, there := s.printing.Stands(ctx, what)
			if !there {
				return
			}
			all[i].Sort, all[i].Terminal = equipment.Printer, s.Terminal
			all[i].Unconfirmed = printerDoubts[c]
			if f, bad := printerFaults[c]; bad {
				all[i].Faults = []equipment.Fault{f}
			}
		})
	}
	work.Wait()
	return slices.DeleteFunc(all, func(p equipment.Said) bool { return p.Sort == "" })
}

// others are the printers and the card reader.
func (s *Station) others(ctx context.Context) (out []equipment.Said) {
	out = s.printers(ctx)
	for m, r := range s.traits {
		said := equipment.Said{Name: care.ID(m), Sort: equipment.Reader, Model: traitModels[m], Terminal: s.Terminal}
		said.Faults, said.Unconfirmed = r.state()
		out = append(out, said)
	}
	if s.cards != nil {
		said := equipment.Said{Name: "cards", Sort: equipment.Reader, Terminal: s.Terminal}
		said.Faults, said.Unconfirmed = s.cards.state()
		out = append(out, said)
	}
	return out
}

var traitModels = map[protocol.Method]string{care.ByFinger: "指纹仪", care.ByFace: "人脸识别仪"}

// printerFaults are the conditions in which a printer needs somebody.
var printerFaults = map[printer.Condition]equipment.Fault{
	printer.Offline: equipment.Offline, printer.CoverOpen: equipment.CoverOpen, printer.Jam: equipment.Jam,
	printer.OutOfPaper: equipment.OutOfPaper, printer.NearEnd: equipment.LowPaper, printer.NoToner: equipment.NoToner, printer.NeedsService: equipment.Defect,
	printer.Paused: equipment.Paused,
}

// printerDoubts are those that are neither a fault nor evidence that it works.
var printerDoubts = map[printer.Condition]equipment.Fault{printer.Busy: equipment.Busy, printer.Unknown: equipment.NoStatus}

// recordedEquipment is what the desk shows, for the status and the county's health report.
func (s *Station) recordedEquipment() (all []equipment.Said, err error) {
	err = s.store.View(context.Background(), func(r protocol.Reader) error {
		all, err = equipment.Last(r, s.Site)
		return err
	})
	return all, err
}
