package profile_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"xiangyi/devices/profile"
)

func TestAProfileCannotHideHypothermiaOrFever(t *testing.T) {
	for field, want := range map[string]string{
		`"nobodyBelow":35`: "hypothermia",
		`"nobodyBelow":90`: "below most",
		`"nobodyAbove":40`: "nobodyAbove",
	} {
		text := `{"model":"m","name":"n","english":"e","protocol":"text-line",` +
			`"measures":[{"code":"temperature","unit":"Cel","least":30,"most":43,` + field + `}]}`
		_, err := profile.Read(fstest.MapFS{"m.json": {Data: []byte(text)}})
		if err == nil {
			t.Fatalf("%s is accepted", field)
		}
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", field, err)
		}
	}
}
