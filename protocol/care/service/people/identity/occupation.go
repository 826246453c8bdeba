package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func checkOccupation(occupation string) error {
	if occupation != "" && !slices.Contains(care.Occupations, occupation) {
		return protocol.Refuse("occupation-unknown", "请从列表里选择职业").OnField("occupation")
	}
	return nil
}

// occupationField offers no blank once there is a value, because a correction keeps what its form leaves out.
func occupationField(value string) screen.Field {
	f := screen.Field{Name: "occupation", Label: "职业", Type: "select", Value: value, Optional: true, Width: 20}
	if value == "" {
		f.Options = []screen.Option{{Label: "请选择"}}
	}
	for _, occupation := range care.Occupations {
		f.Options = append(f.Options, screen.Option{Value: occupation, Label: occupation})
	}
	return f
}
