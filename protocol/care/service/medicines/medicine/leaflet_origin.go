package medicine

import (
	"sync"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
)

var builtInLeaflets = sync.OnceValue(func() map[chart.Leaflet]bool {
	all := map[chart.Leaflet]bool{{}: true, generalLeaflet: true}
	for _, g := range starter.Generics() {
		all[g.Leaflet] = true
	}
	return all
})

// BuiltInLeaflet reports whether a leaflet is still the program's own text, and so not taken from a package insert.
func BuiltInLeaflet(l chart.Leaflet) bool { return builtInLeaflets()[l] }
