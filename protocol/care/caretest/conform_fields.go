package caretest

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxLevels is the highest level of a field in a record of each class. The class is the record's label in the envelope.
var maxLevels = map[protocol.Class]care.Level{
	protocol.ClassPublic:    1,
	protocol.ClassInternal:  3,
	protocol.ClassPersonal:  4,
	protocol.ClassHealth:    4,
	protocol.ClassSensitive: 5,
}

var holdingPurposes = []protocol.Purpose{
	care.ForCare, care.ForBooking, care.ForOperations, care.ForIdentity, care.ForNotice, care.ForPrint,
	care.ForEmergency, care.ForRights, care.ForPayment,
}

func (c *conformance) checkFields() error {
	file := path.Join(c.dir, "fields.txt")
	text, err := fs.ReadFile(c.root, file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	table, err := care.ParseHoldings(string(text))
	if err != nil {
		return fmt.Errorf("%s: %w", c.dir, err)
	}
	for _, k := range c.service.Kinds {
		at := slices.IndexFunc(table, func(h care.Holding) bool { return h.Kind == k.Kind })
		if at < 0 {
			c.report(file, "kind %s has no rows; its fields are %v", k.Kind, PathsOf(k.Record))
			continue
		}
		for _, err := range CheckHolding(table[at], k) {
			c.report(file, "%v", err)
		}
		table = slices.Delete(table, at, at+1)
	}
	for _, h := range table {
		c.report(file, "kind %s is listed twice, or the service does not declare it", h.Kind)
	}
	return nil
}

func (c *conformance) report(file, format string, args ...any) {
	c.found = append(c.found, fmt.Errorf("%s: %s", file, fmt.Sprintf(format, args...)))
}

// CheckHolding compares the rows of a field table with the kind that they describe. Masking, export and access follow
// these rows.
func CheckHolding(h care.Holding, k care.Kind) (found []error) {
	report := func(format string, args ...any) {
		found = append(found, fmt.Errorf("kind %s: %s", k.Kind, fmt.Sprintf(format, args...)))
	}
	if k.Record == nil {
		report("care.Kind.Record is not set")
	}
	if !slices.Contains(care.Staff, h.Owner) {
		report("owner %q is not one of %v", h.Owner, care.Staff)
	}
	if want := care.Keeps[k.Retention]; h.Kept != want {
		report("retention is %q, but the service declares %q", h.Kept, want)
	}
	if !slices.Contains(holdingPurposes, h.Purpose) {
		report("purpose %q is not one of %v", h.Purpose, holdingPurposes)
	}
	var listed []string
	for _, f := range h.Fields {
		listed = append(listed, f.Path)
		if err := checkField(f, maxLevels[k.Class]); err != nil {
			report("field %s: %v", f.Path, err)
		}
	}
	if want := PathsOf(k.Record); !slices.Equal(listed, want) {
		report("the rows are %v, but the record's fields are %v", listed, want)
	}
	return found
}

func checkField(f care.Field, maxLevel care.Level) error {
	switch {
	case f.Level < 1 || f.Level > 5:
		return errors.New("the level is not one of 1 to 5")
	case care.FieldSorts[f.Sort] == "":
		return fmt.Errorf("category %q is not one of %v", f.Sort, slices.Sorted(maps.Keys(care.FieldSorts)))
	case f.Level > maxLevel:
		return fmt.Errorf("level %d needs a higher class than the kind's, which holds up to %d", f.Level, maxLevel)
	case f.Secret(): // at any level
	case f.Level <= 3 && f.Shown != "whole":
		return fmt.Errorf("level %d identifies nobody, so its masking is whole, not %s", f.Level, f.Shown)
	case f.Level == 4 && f.Shown == "whole":
		return errors.New("level 4 needs a masking other than whole, such as text or hidden")
	case f.Level == 5 && f.Shown != "hidden":
		return fmt.Errorf("the masking of level 5 is hidden or secret, not %s", f.Shown)
	}
	return nil
}
