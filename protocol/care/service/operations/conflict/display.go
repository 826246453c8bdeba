package conflict

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/internal/datanames"
)

// asData marks a name from names.json for translation.
const asData = "||data"

func kindLabel(kind protocol.Kind) string {
	return cmp.Or(datanames.All().Kinds[kind], "系统记录") + asData
}

// fieldLabel is empty for what nobody chooses by: search keys, and the patient, whom the page names.
func fieldLabel(kind protocol.Kind, path string) string {
	derived := kind == care.KindResident && (path == "given[]" || path == "last4")
	if derived || path == "keys[]" || path == "person" {
		return ""
	}
	return cmp.Or(datanames.All().Field(kind, path), unnamedField) + asData
}

const unnamedField = "其他内容"

// Unnamed reports whether the label fits any field. The page shows such a field only where the sides differ in it, and
// adds the stored name to tell the rows apart.
func (l Line) Unnamed() bool { return l.Label == unnamedField+asData }

var staffFields = []string{
	"by", "doctor", "staff", "reviewer", "approver", "witness", "vouched", "taken_by", "reader", "duty[]", "judge", "instead",
}

func namesStaff(leaf string) bool {
	return slices.Contains(staffFields, leaf) || strings.HasSuffix(leaf, "By")
}

// display puts a stored value into the words of staff pages. An ID whose record cannot be read here stays as it is.
func display(r protocol.Reader, f care.Said, cleared care.Level) string {
	if f.Less {
		return f.Text
	}
	if stamp := stamped(f.Text); stamp != f.Text {
		return stamp
	}
	switch leaf := leafOf(f.Path); {
	case namesStaff(leaf):
		return care.StaffLabel(r, care.ID(f.Text))
	case leaf == "site" || leaf == "home":
		return care.SiteLabel(r, protocol.Site(f.Text))
	case leaf == "place" || leaf == "org" || leaf == "organisation":
		o, _ := care.ReadOrNone(r, care.OrganisationKind, care.ID(f.Text))
		return cmp.Or(o.Name, f.Text)
	case leaf == "medicine":
		m, _, _ := chart.FindMedicine(r, care.ID(f.Text))
		return cmp.Or(strings.TrimSpace(m.Generic+" "+m.Strength), f.Text)
	case leaf == "often":
		return cmp.Or(chart.Dosage{Often: f.Text}.FrequencyLabel(), f.Text)
	case leaf == "route":
		return care.WordOf(chart.Routes, f.Text)
	case leaf == "sex":
		return care.SexWord(f.Text)
	case slices.Contains(care.Staff, care.Role(f.Text)):
		return care.RoleLabel(care.Role(f.Text))
	}
	return cmp.Or(datanames.All().Codes[f.Text], referenceTitle(r, f, cleared), f.Text)
}

func leafOf(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }

// stamped formats a stored time, and returns any other text as it is.
func stamped(text string) string {
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return text
	}
	return screen.Stamp(at)
}

// doseUnit is the unit of the first of some fields, if that is a dose. Fields are sorted, so its medicine follows it.
func doseUnit(r protocol.Reader, fields []care.Said) string {
	object, isDose := strings.CutSuffix(strings.TrimSuffix(fields[0].Path, "Min"), "dose")
	at := slices.IndexFunc(fields, func(f care.Said) bool { return f.Path == object+"medicine" })
	if !isDose || at < 0 {
		return ""
	}
	m, _, _ := chart.FindMedicine(r, care.ID(fields[at].Text))
	return m.Unit
}
