package broker_test

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/edge/broker"
)

const (
	birthTopic    = "xiangyi/v1/v01/bp-1/birth"
	streamsFolder = "jetstream/$G/streams"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// exercise publishes a reading, and a birth that a kept session like the station's must hear.
func exercise(t *testing.T, b *broker.Broker, payload string) {
	t.Helper()
	ctx, heard := context.WithTimeout(t.Context(), 20*time.Second)
	defer heard()
	station := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + b.LocalAddr()).SetClientID("intake").
		SetUsername("intake").SetPassword("in").SetCleanSession(false).SetAutoReconnect(false).
		SetDefaultPublishHandler(func(_ mqtt.Client, m mqtt.Message) {
			if string(m.Payload()) == payload {
				heard()
			}
		}))
	done(t, station.Connect())
	defer station.Disconnect(10)
	done(t, station.Subscribe("xiangyi/v1/v01/+/birth", 2, nil))
	device, err := connect(t, b, "bp-1", "s")
	noError(t, err)
	defer device.Disconnect(10)
	done(t, device.Publish(spot, 1, false, payload))
	done(t, device.Publish(birthTopic, 1, true, payload))
	if <-ctx.Done(); ctx.Err() == context.DeadlineExceeded {
		t.Fatal("the birth message is not heard")
	}
}

// reopen starts a broker on a changed copy of a folder. It must work, and deliver the reading that waited or say so.
func reopen(t *testing.T, original string, change func(streams string)) (unread, damaged bool) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "mqtt")
	noError(t, os.CopyFS(dir, os.DirFS(original)))
	change(filepath.Join(dir, streamsFolder))
	b := opens(t, dir)
	exercise(t, b, "new")
	delivered := slices.ContainsFunc(reads(t, b, "new", nil), func(m broker.Message) bool { return string(m.Payload) == "old" })
	_, noUnread := os.Stat(broker.Unread(dir))
	_, noDamaged := os.Stat(broker.Damaged(dir))
	if !delivered && noUnread != nil {
		t.Error("an acknowledged reading is lost without a report")
	}
	return noUnread == nil, noDamaged == nil
}

var damages = map[string]func([]byte) []byte{
	"emptied": func(b []byte) []byte { return b[:0] },
	"cut":     func(b []byte) []byte { return b[:7] },
	"zeroed":  func(b []byte) []byte { return make([]byte, len(b)) },
	"flipped": func(b []byte) []byte { b[len(b)/8] ^= 0x10; return b },
	"removed": nil,
}

// The files are those that the server wrote, so a new kind is tried too.
func TestDamageInEveryKindOfFile(t *testing.T) {
	original := t.TempDir()
	b := opens(t, original)
	exercise(t, b, "old")
	b.Close()
	if unread, damaged := reopen(t, original, func(string) {}); unread || damaged {
		t.Fatal("undamaged files are set aside")
	}
	files := os.DirFS(filepath.Join(original, streamsFolder))
	noError(t, fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		noError(t, err)
		if testing.Short() && d.IsDir() && name != "." && !strings.HasPrefix(name, "$MQTT_msgs") {
			return fs.SkipDir // all streams have the same kinds of file
		}
		if d.IsDir() {
			t.Run(name+"/not a folder", func(t *testing.T) {
				unread, damaged := reopen(t, original, func(streams string) {
					noError(t, os.RemoveAll(filepath.Join(streams, name)))
					noError(t, os.WriteFile(filepath.Join(streams, name), nil, 0o600))
				})
				if !unread && !damaged {
					t.Error("the damage is not reported")
				}
			})
			return nil
		}
		content, err := fs.ReadFile(files, name)
		for how := range damages {
			if len(content) > 0 {
				t.Run(name+"/"+how, func(t *testing.T) { tryDamage(t, original, name, how, slices.Clone(content)) })
			}
		}
		return err
	}))
}

func tryDamage(t *testing.T, original, name, how string, content []byte) {
	unread, damaged := reopen(t, original, func(streams string) {
		noError(t, os.Remove(filepath.Join(streams, name)))
		if damage := damages[how]; damage != nil {
			noError(t, os.WriteFile(filepath.Join(streams, name), damage(content), 0o600))
		}
	})
	ofConsumer := strings.Contains(name, "/obs/")
	unused := name == ".sizes" || ofConsumer && strings.HasSuffix(name, "meta.sum")
	if reported := unread || damaged; !reported && !unused && how != "removed" { // a power cut also leaves files missing
		t.Error("the damage is not reported")
	}
	holdsNoReading := ofConsumer || strings.HasSuffix(name, "index.db") || strings.HasPrefix(name, "$MQTT_sess")
	if unread && holdsNoReading {
		t.Error("readings are reported as lost")
	}
}

func TestReadingsBeforeTheDamageSurviveAPowerCut(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mqtt")
	keeps(t, dir, "1")
	block := filepath.Join(keeps(t, dir, "2"), "1.blk")
	noError(t, os.Remove(filepath.Join(dir, streamsFolder, ".sizes")))
	content, err := os.ReadFile(block)
	noError(t, err)
	content[len(content)-9] ^= 1
	noError(t, os.WriteFile(block, content, 0o600))
	keeps(t, dir, "3")
	if got := reads(t, opens(t, dir), "3", nil); len(got) != 2 {
		t.Errorf("%v came, want the first and the third", got)
	}
	aside, _ := filepath.Glob(broker.Unread(dir) + "/*/$MQTT_msgs/msgs/1.*")
	if len(aside) != 2 {
		t.Fatalf("%v are set aside, want the block and its key, once", aside)
	}
	if kept, _ := os.ReadFile(aside[0]); !slices.Equal(kept, content) {
		t.Error("the block is not kept as it was found")
	}
}
