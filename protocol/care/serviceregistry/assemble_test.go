package serviceregistry

import (
	"reflect"
	"testing"

	"xiangyi/protocol/care"
)

func TestAggregatorsSeeAllOtherServicesInAnyOrder(t *testing.T) {
	for _, order := range [][]string{{"a", "b"}, {"b", "a"}} {
		saw := map[string][]care.ChartLink{}
		service := func(name string) care.Service {
			return care.Service{Name: name, Contributes: []care.Contribution{care.ChartLink{Label: name}}}
		}
		var builders []aggregator
		for _, name := range order {
			builders = append(builders, func(others []care.Service) care.Service {
				saw[name] = care.Contributions[care.ChartLink](others)
				return service(name)
			})
		}
		assemble([]care.Service{service("base")}, builders)
		for name, other := range map[string]string{"a": "b", "b": "a"} {
			if want := []care.ChartLink{{Label: "base"}, {Label: other}}; !reflect.DeepEqual(saw[name], want) {
				t.Errorf("order %v: %s saw %v, want %v", order, name, saw[name], want)
			}
		}
	}
}
