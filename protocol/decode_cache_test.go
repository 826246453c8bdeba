package protocol

import (
	"reflect"
	"strconv"
	"testing"
	"time"
)

type cachedLine struct {
	Name   string   `json:"name"`
	Routes []string `json:"routes"`
}

type cachedOrder struct {
	Person ID                `json:"person"`
	At     time.Time         `json:"at"`
	Lines  []cachedLine      `json:"lines"`
	Stop   *cachedLine       `json:"stop"`
	Doses  map[string]string `json:"doses"`
	Rest   Rest              `json:",unknown"`
}

func cachedRevision(person string) *Write {
	return &Write{Value: Value(`{"at":"2026-03-02T08:00:00+08:00","doses":{"a":"1"},"later":1,` +
		`"lines":[{"name":"二甲双胍","routes":["po"]}],"person":"` + person + `","stop":{"name":"格列本脲"}}`)}
}

func decodeOrder(t testing.TB, w *Write) (order cachedOrder, parsed uint64) {
	t.Helper()
	before := Decodes.Load()
	if err := w.Decode(&order); err != nil {
		t.Fatal(err)
	}
	return order, Decodes.Load() - before
}

func TestARevisionIsParsedOnceUntilForgotten(t *testing.T) {
	ForgetDecoded()
	for i, want := range []uint64{1, 0, 0} {
		if _, parsed := decodeOrder(t, cachedRevision("p1")); parsed != want {
			t.Errorf("read %d parsed %d values, want %d", i, parsed, want)
		}
	}
	if masked, _ := decodeOrder(t, cachedRevision("")); masked.Person != "" {
		t.Errorf("another value of the same revision reads as %+v", masked)
	}
	ForgetDecoded()
	if _, parsed := decodeOrder(t, cachedRevision("p1")); parsed != 1 {
		t.Error("the record was not forgotten")
	}
}

func TestChangingADecodedRecordChangesNoOther(t *testing.T) {
	ForgetDecoded()
	w := cachedRevision("p1")
	var want cachedOrder
	if err := Decode(w.Value, &want); err != nil {
		t.Fatal(err)
	}
	for i := range 3 {
		got, _ := decodeOrder(t, w)
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("read %d gives %+v, want %+v", i, got, want)
		}
		got.Lines[0].Routes[0], got.Stop.Name, got.Doses["a"], got.Rest[2] = "iv", "", "9", 'x'
	}
}

func TestDecodingOverARecordKeepsItsOtherFields(t *testing.T) {
	w := &Write{Value: Value(`{"person":"p1"}`)}
	order := cachedOrder{Stop: &cachedLine{}}
	if err := w.Decode(&order); err != nil {
		t.Fatal(err)
	}
	if order.Stop == nil || order.Person != "p1" {
		t.Errorf("got %+v", order)
	}
	if fresh, _ := decodeOrder(t, w); fresh.Stop != nil {
		t.Errorf("the next reader gets %+v", fresh)
	}
}

func BenchmarkDecode(b *testing.B) {
	w := cachedRevision("p1")
	b.Run("parsed", func(b *testing.B) {
		for b.Loop() {
			if err := Decode(w.Value, new(cachedOrder)); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("cached", func(b *testing.B) {
		for b.Loop() {
			if err := w.Decode(new(cachedOrder)); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("new", func(b *testing.B) {
		for i := 0; b.Loop(); i++ {
			if err := cachedRevision(strconv.Itoa(i)).Decode(new(cachedOrder)); err != nil {
				b.Fatal(err)
			}
		}
	})
}
