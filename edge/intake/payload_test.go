package intake

import (
	"testing"

	"xiangyi/devices/driver"
	"xiangyi/protocol"
)

func FuzzWhatIsPublished(f *testing.F) {
	f.Add("xiangyi/v1/v01/bp-01/vitals/-", []byte(`{"boot":17,"seq":5,"deviceTime":"2030-01-07T08:00:14+08:00","readings":[{"code":"8480-6","value":128,"unit":"mm[Hg]"}]}`))
	f.Add("xiangyi/v1/v01/bp-01/hb", []byte(`{"seq":4,"ts":"2030-01-07T08:00:15+08:00","err":["cuff"]}`))
	f.Fuzz(func(t *testing.T, name string, payload []byte) {
		where, err := parseTopic("v01", name)
		if err != nil {
			return
		}
		if m, err := parseVitals(where, payload); err == nil {
			if _, err := protocol.Encode(m); err != nil {
				t.Errorf("what was read cannot be written: %v", err)
			}
		}
		var all fleet
		_, _ = all.hear(where, said{Topic: name, Payload: payload}, new(driver.Clocks)) // many say nothing
	})
}
