package starter

import (
	"slices"
	"strings"
	"sync"
)

const onSkin = "612" // CV06.00.102; lists and prescriptions call it 外用

var externalRoutes = sync.OnceValue(func() [][]string { return rows("routes.txt") })

// ExternalRoutes corrects a product whose only route is 外用, if its name states another site. The rules on eye and ear
// drops depend on the route.
func ExternalRoutes(name string, routes []string) []string {
	if !slices.Equal(routes, []string{onSkin}) {
		return routes
	}
	for _, cells := range externalRoutes() {
		for part := range strings.FieldsSeq(cells[0]) {
			if strings.Contains(name, part) {
				return []string{cells[1]}
			}
		}
	}
	return routes
}
