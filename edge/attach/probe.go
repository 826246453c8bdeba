package attach

import (
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/driver"
	"xiangyi/devices/idcard"
	"xiangyi/devices/port"
	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/devices/printer/raw9100"
	"xiangyi/devices/profile"
	"xiangyi/devices/registry"
	"xiangyi/devices/scanner"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// probe says what a device answers until ctx ends. Only an answer in its own protocol is a success.
func (p *Page) probe(ctx context.Context, d *equipment.Setting) equipment.TestResult {
	switch d.Use {
	case equipment.CardReader:
		return probeReader(ctx, d.Address)
	case equipment.Scanner:
		return probeScanner(ctx, d.Address)
	case equipment.FingerReader, equipment.FaceReader:
		return result(screen.Info, "这种设备不能在这里测试。请添加后在自助机上试用一次")
	case equipment.MQTTInstrument:
		return result(screen.Info, "MQTT 仪器添加后才能连上。请重新填写密码，添加后测量一次")
	case equipment.SlipPrinter:
		return printerResult(raw9100.New(raw9100.Options{Addr: d.Address}).Status(ctx))
	case equipment.PagePrinter:
		client, err := ipp.New(ipp.Options{URL: d.Address})
		if err != nil {
			return unreachable(err)
		}
		return printerResult(client.Status(ctx))
	}
	return p.probeInstrument(ctx, d.Address, p.model(d.Model))
}

func result(kind screen.Kind, words string, heard ...screen.SummaryRow) equipment.TestResult {
	return equipment.TestResult{
		Notice: screen.Notice{Kind: kind, Title: "测试结果", Text: words},
		Heard:  screen.Summary{Rows: heard},
	}
}

func cause(err error) screen.SummaryRow {
	return screen.SummaryRow{Key: "系统给出的原因", Value: err.Error(), Recorded: true}
}

func unreachable(err error) equipment.TestResult {
	return result(screen.Bad, "连不上设备。请检查电源、连接线和地址", cause(err))
}

const silentWords = "端口已打开，但没有收到设备的回答"

func probeReader(ctx context.Context, address string) equipment.TestResult {
	conn, err := port.Open(ctx, address, idcard.Mode)
	if err != nil {
		return unreachable(err)
	}
	reader := idcard.Open(conn, idcard.Options{})
	defer reader.Close()
	_, present, err := reader.Poll(ctx)
	if err != nil {
		return result(screen.Bad, "读卡器没有正常回答", cause(err))
	}
	if present {
		return result(screen.Good, "读卡器读到了一张身份证")
	}
	return result(screen.Good, "读卡器有回答，上面没有放身份证")
}

func probeScanner(ctx context.Context, address string) equipment.TestResult {
	conn, err := port.Open(ctx, address, port.Mode{})
	if err != nil {
		return unreachable(err)
	}
	s := scanner.Open(conn)
	defer s.Close()
	code, err := s.Next(ctx)
	if err != nil {
		return result(screen.Warn, silentWords)
	}
	return result(screen.Good, "收到了一个条码", screen.SummaryRow{Key: "条码内容", Value: code, Recorded: true})
}

func printerResult(status printer.Status, err error) equipment.TestResult {
	switch {
	case err != nil:
		return unreachable(err)
	case status.Condition == printer.Unknown:
		return result(screen.Warn, silentWords)
	case status.Condition == printer.Ready:
		return result(screen.Good, "打印机报告状态正常。测试不出纸")
	}
	return result(screen.Warn, status.Condition.Words().ZH)
}

// errMeasured ends the driver before it acknowledges a measurement, so that an instrument which keeps its results sends
// this one again.
var errMeasured = errors.New("a measurement arrived")

// probeInstrument waits for one measurement, and files it nowhere.
func (p *Page) probeInstrument(ctx context.Context, address string, model *profile.Profile) equipment.TestResult {
	speaks, err := registry.ProtocolOf(model)
	if err != nil {
		return unreachable(err)
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var opener port.Opener
	var openErr error
	var readings []devices.Reading
	d := driver.New(driver.Config{
		Address: address, Protocol: speaks, Modes: model.Modes, Zone: care.Zone, Now: p.Now,
		Open: func(ctx context.Context, address string, m port.Mode) (io.ReadWriteCloser, error) {
			conn, err := opener.Open(ctx, address, m)
			if err != nil && ctx.Err() == nil {
				openErr = err
				stop()
			}
			return conn, err
		},
		Tell: func(_ context.Context, m driver.Measurement) error {
			if len(m.Readings) == 0 {
				return nil
			}
			readings = m.Readings
			return errMeasured
		},
	})
	go startWhenOpen(ctx, d)
	_ = d.Run(ctx) // it ends with ctx or errMeasured
	health := d.Health()
	bytes := screen.SummaryRow{Key: "收到的字节数", Value: strconv.FormatInt(health.Bytes, 10)}
	switch {
	case len(readings) > 0:
		return result(screen.Good, "收到了测量结果，请与仪器屏幕核对。测试结果不入档", readingRows(readings)...)
	case health.Counts.Frames > 0:
		return result(screen.Warn, "仪器有回答，但没有收到测量结果。请再测试，并在此期间测量一次", bytes)
	case health.Bytes > 0:
		return result(screen.Bad, "收到了数据，但读不懂。请核对型号", bytes)
	case openErr != nil:
		return unreachable(openErr)
	}
	return result(screen.Warn, silentWords, bytes)
}

// startWhenOpen begins a measurement on a model that has no start key of its own.
func startWhenOpen(ctx context.Context, d *driver.Driver) {
	for protocol.Pause(ctx, time.Second) == nil {
		if err := d.Start(ctx); !errors.Is(err, driver.ErrNotOpen) {
			return
		}
	}
}

func readingRows(readings []devices.Reading) (rows []screen.SummaryRow) {
	for _, r := range readings {
		row := screen.SummaryRow{Key: string(r.Code), Value: r.Comparator + string(r.Value) + " " + r.Unit, Recorded: true}
		for _, what := range vitalsigns.Whats() {
			if slices.Contains(what.Codes(), devices.Terms[r.Code].LOINC) {
				row.Key = what.Name()
			}
		}
		if r.Absent != "" {
			row.Value = "—"
		}
		rows = append(rows, row)
	}
	return rows
}
