// Package stand runs one stand-in of the sandbox: a telephone line, printers, a card reader, the
// instruments that know people, any other instrument or the hospital, with the door by which the control page steers it. It
// knows the stand-ins; what they do is theirs. Nothing here knows the product, but for the simulators that two of its
// instruments bring.
package stand

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/internal/province"
)

// Main runs the stand-in of a role by the configuration in a file until the context ends.
func Main(ctx context.Context, role county.Role, file string) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("stand-in %s: %w", role, err)
	}
	roles := map[county.Role]func(context.Context, []byte) error{
		county.RoleLine:       with(telephone),
		county.RolePaper:      with(printers),
		county.RoleReader:     with(reader),
		county.RolePeople:     with(people),
		county.RoleInstrument: with(instrument),
		county.RoleHospital:   with(clinic),
		county.RoleProvider:   with(provider),
		county.RoleSimulators: with(simulators),
		province.Role:         with(province.Run),
	}
	run, ok := roles[role]
	if !ok {
		return fmt.Errorf("there is no stand-in %q", role)
	}
	if err := run(ctx, b); err != nil && !errors.Is(err, context.Canceled) {
		return fmt.Errorf("stand-in %s: %w", role, err)
	}
	return nil
}

// with reads the configuration that a role wants.
func with[C any](run func(context.Context, C) error) func(context.Context, []byte) error {
	return func(ctx context.Context, b []byte) error {
		var c C
		if err := json.Unmarshal(b, &c); err != nil {
			return fmt.Errorf("read configuration: %w", err)
		}
		return run(ctx, c)
	}
}
