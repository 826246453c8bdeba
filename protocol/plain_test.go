package protocol

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/go-json-experiment/json"
)

// FuzzPlain: what the quick reader takes is what the library leaves as it is, and reads
// as the same members.
func FuzzPlain(f *testing.F) {
	for _, v := range []string{`{}`, `{"a":1,"b":[true,false,null,"温",{"c":-1.50e+3}]}`, `{"a":{"b":"x"},"values":[{"code":"8480-6"}]}`,
		`{"b":1,"a":2}`, `{"a":1,"a":2}`, `{"a":-0}`, `{"a":-0.5}`, `{"a":01}`, `{"a":1.}`, `{"a":"\u0041"}`, `{"a":"\\"}`, `{"é":1,"z":2}`, `{"a":"` + "\xff" + `"}`,
		`{"a":1} `, ` {"a":1}`, `{"a" :1}`, `{"a":"` + "\u2028\x7f" + `"}`, `[1]`, `{"a":tru}`, `{"a":1,}`, `{"a":[1,]}`, `{"a":1E5}`, `{`, `{"a":"`, `{"a":1e}`,
		`{"b":{"d":[{"y":1,"x":"温"}],"c":{}},"a":3,"aa":{"z":0,"b":[],"a":1.50}}`, `{"b":{"a":1,"a":2},"a":3}`, `{"a!":2,"a":1}`, `{"b":1,"a":"\n"}`} {
		f.Add([]byte(v))
	}
	f.Fuzz(func(t *testing.T, v []byte) {
		slow, err := Canonical(v)
		tree, ok := readPlain(v, wanted{"a", "values", "é"})
		if !ok {
			return
		}
		if err != nil || !bytes.Equal(slow, v) {
			t.Fatalf("%q is taken for canonical; the library says %q, %v", v, slow, err)
		}
		want, err := parseTree(v, wanted{"a", "values", "é"})
		if err != nil || !reflect.DeepEqual(tree, want) {
			t.Fatalf("%q reads as %#v, the library says %#v, %v", v, tree, want, err)
		}
	})
}

func TestUsualValuesArePlain(t *testing.T) {
	for _, v := range []string{`{}`, `{"at":"2031-05-04T08:00:00Z","n":36.60,"ok":true,"text":"血压 128/82 mmHg","values":[{"code":"8480-6","value":"128"}]}`} {
		if !isPlain([]byte(v)) {
			t.Errorf("%s takes the slow road", v)
		}
	}
}

// FuzzText: a member that is found quickly is the one that the library finds.
func FuzzText(f *testing.F) {
	for _, v := range []string{`{}`, `{"a":"x","since":"2031-05-04"}`, `{"points":[{"since":"no","t":"a \"since\":\"b\\"}],"since":"是\n","z":1}`, `{"n":1.5,"o":{"p":[]},"since":"\"\\"}`, `{"since":3}`, `{"sincere":"no"}`} {
		f.Add([]byte(v))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		_, _ = Value(raw).Text("since") // whatever it is, it ends
		v, broken := Canonical(raw)
		if broken != nil {
			return
		}
		got, err := v.Text("since")
		var want struct {
			Since string `json:"since"`
		}
		if failed := json.Unmarshal(v, &want); got != want.Since || (err == nil) != (failed == nil) {
			t.Fatalf("%q has %q, %v; the library says %q, %v", v, got, err, want.Since, failed)
		}
	})
}
