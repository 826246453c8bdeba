package station_test

import (
	"sync/atomic"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/devices/port"
	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/edge/station"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

func TestAnInstrumentThatMaySleepIsNormalOnlyAfterASignal(t *testing.T) {
	line, err := port.OpenPty()
	if err != nil {
		t.Fatal(err)
	}
	defer line.Close()
	c := config(t, t.TempDir())
	var ahead atomic.Int64
	c.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	hurry := func() { ahead.Add(int64(time.Second)) }
	c.Models = "../intake/testdata/models"
	c.Devices = []station.Device{{Device: broker.Device{Name: "monitor", Secret: "s", Plaintext: true}, Model: "ward-monitor"}}
	c.Instruments = []station.Instrument{{Placed: registry.Placed{Device: "cuff", Model: "omron-hbp-9030", Address: line.Path()}}}
	run(t, c)
	monitor := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + c.MQTT).
		SetClientID("monitor").SetUsername("monitor").SetPassword("s"))
	if token := monitor.Connect(); token.Wait() && token.Error() != nil {
		t.Fatal(token.Error())
	}
	defer monitor.Disconnect(10)
	awaitStates(t, c, hurry, "cuff [never-heard]")
	monitor.Publish("/monitor/1/up", 1, false, `{"n":1,"data":{"nibp":"120/80"}}`).Wait()
	reading := c.Now().In(care.Zone).Format("2006,01,02,15,04") + ",VILLAGER0001        ,0,120,080,072,0\r\n"
	if _, err := line.Write([]byte(reading)); err != nil {
		t.Fatal(err)
	}
	awaitStates(t, c, hurry, "cuff []", "monitor []")
	ahead.Add(int64(equipment.IdleAfter))
	awaitStates(t, c, hurry, "cuff [idle]", "monitor [idle]")
}
