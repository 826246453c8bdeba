package screen_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/gallery"
)

func TestAWardIsNamedInFull(t *testing.T) {
	for want, current := range map[string]int{"孙*验": 0, "孙小验": 1} {
		family := []screen.Patient{{}, {Ward: "w1", Name: "孙小验"}}
		family[current].Current = true
		var p screen.Page
		p.Who, p.Family = "孙*验", func() []screen.Patient { return family }
		if got := p.PatientName(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestTheHeaderTellsRelativesWithOneMaskedNameApart(t *testing.T) {
	s, _ := gallerySet(t)
	family := []screen.Patient{{}, {Ward: "w1", Name: "王桂兰"}, {Ward: "w2", Name: "王小兰", Current: true}}
	for _, channel := range []screen.Channel{screen.Kiosk, screen.Phone} {
		p := gallery.Samples()[0].Page
		p.Channel, p.Who, p.For = channel, "王*兰", true
		p.Family, p.Body = func() []screen.Patient { return family }, gallery.Model{}
		if out := page(t, s, "gallery/tiles", p); !strings.Contains(out, "替 王小兰 办") {
			t.Errorf("%s: the header does not name the ward: %s", channel, out)
		}
	}
}
