package profile

import (
	"bytes"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"xiangyi/devices"
)

//go:embed models/*.json
var shipped embed.FS

// Shipped gives the file of a model that is shipped, for whoever writes one like it.
func Shipped(model string) ([]byte, error) {
	raw, err := shipped.ReadFile("models/" + model + ".json")
	if err != nil {
		return nil, fmt.Errorf("no model %q", model)
	}
	return raw, nil
}

// All reads the profiles that are shipped and those of a folder, by model; one of the
// folder takes the place of a shipped one with its name. An empty name is no folder.
func All(folder string) ([]Profile, error) {
	models, err := fs.Sub(shipped, "models")
	if err != nil {
		return nil, err
	}
	all, err := Read(models)
	if err != nil || folder == "" {
		return all, err
	}
	if _, err := os.Stat(folder); err != nil {
		return nil, fmt.Errorf("profiles: %w", err) // a folder that is not there would be one without files
	}
	own, err := Read(os.DirFS(folder))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", folder, err)
	}
	for _, p := range own {
		all = slices.DeleteFunc(all, func(q Profile) bool { return q.Model == p.Model })
	}
	return byModel(append(all, own...)), nil
}

func byModel(all []Profile) []Profile {
	slices.SortFunc(all, func(a, b Profile) int { return strings.Compare(a.Model, b.Model) })
	return all
}

// Read reads the profiles of a folder, *.json.
func Read(f fs.FS) ([]Profile, error) {
	names, err := fs.Glob(f, "*.json")
	if err != nil {
		return nil, fmt.Errorf("profiles: %w", err)
	}
	var out []Profile
	for _, name := range names {
		raw, err := fs.ReadFile(f, name)
		if err != nil {
			return nil, fmt.Errorf("profiles: %w", err)
		}
		var p Profile
		if err := strict(raw, &p); err != nil {
			return nil, fmt.Errorf("profile %s: %w", name, err)
		}
		if err := p.check(); err != nil {
			return nil, fmt.Errorf("profile %s: %w", name, err)
		}
		if slices.ContainsFunc(out, func(q Profile) bool { return q.Model == p.Model }) {
			return nil, fmt.Errorf("profile %s: another file has the model %q too", name, p.Model)
		}
		out = append(out, p)
	}
	return byModel(out), nil
}

// strict refuses names that v does not know: a misspelt one must not silently count for
// nothing.
func strict(raw []byte, v any) error {
	d := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(raw, []byte("\ufeff"))))
	d.DisallowUnknownFields()
	return d.Decode(v)
}

// UnmarshalJSON reads a measure whose range is written as numbers.
func (m *Measure) UnmarshalJSON(b []byte) error {
	var raw struct {
		Code             devices.Code
		Unit             string
		Least, Most      json.Number
		Field, UnitField string
		Decimals         int

		NobodyBelow, NobodyAbove json.Number
	}
	if err := strict(b, &raw); err != nil {
		return err
	}
	*m = Measure{
		Code:        raw.Code,
		Unit:        raw.Unit,
		Least:       devices.Number(raw.Least),
		Most:        devices.Number(raw.Most),
		Field:       raw.Field,
		UnitField:   raw.UnitField,
		Decimals:    raw.Decimals,
		NobodyBelow: devices.Number(raw.NobodyBelow),
		NobodyAbove: devices.Number(raw.NobodyAbove),
	}
	return nil
}

func (p *Profile) check() error {
	for _, f := range [][2]string{{"model", p.Model}, {"name", p.Name}, {"english", p.English}, {"protocol", p.Protocol}} {
		if f[1] == "" {
			return fmt.Errorf("%s is missing", f[0])
		}
	}
	if len(p.Measures) == 0 {
		return errors.New("measures are missing")
	}
	if p.Silence < 0 || p.Every < 0 {
		return errors.New("silence and calibration are numbers from 0 on")
	}
	if p.StreamEvery < 0 || p.StreamEvery > 24*60*60 {
		return errors.New("streamEvery must be 0 to 86400 seconds")
	}
	for _, m := range p.Modes {
		if err := m.Check(); err != nil {
			return err
		}
	}
	for _, m := range p.Measures {
		if err := m.check(); err != nil {
			return fmt.Errorf("measure %q: %w", m.Code, err)
		}
	}
	return p.checkMQTT()
}

func (m *Measure) check() error {
	if _, known := devices.Terms[m.Code]; !known {
		return fmt.Errorf("nothing that is measured is called so; there are %s", devices.Codes())
	}
	if units := devices.Units(m.Code); !slices.Contains(units, m.Unit) {
		return fmt.Errorf("it is told in %s, not in %q", strings.Join(units, " or "), m.Unit)
	}
	if least, most := m.Least.Rat(), m.Most.Rat(); least == nil || most == nil || least.Cmp(most) >= 0 {
		return errors.New("least and most are numbers, in " + devices.Terms[m.Code].Unit + ", and least is below most")
	}
	return m.checkNobody()
}
