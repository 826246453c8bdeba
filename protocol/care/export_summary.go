package care

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// Told is one thing of somebody's record in words that need no other record and no knowledge of this county: what a
// doctor of another county reads.
type Told struct {
	At    time.Time  `json:"at"`
	Title string     `json:"title"`           // zh-CN: 测量, 血常规
	Where string     `json:"where,omitempty"` // station or hospital
	Lines []ToldLine `json:"lines,omitempty"`
	Words string     `json:"words,omitempty"` // a conclusion
}

// ToldLine is one value of it.
type ToldLine struct {
	Name  string `json:"name"`
	Value string `json:"value"`           // with its unit
	Usual string `json:"usual,omitempty"` // the range of who measured
	Note  string `json:"note,omitempty"`  // zh-CN: 偏高
	Bad   bool   `json:"bad,omitzero"`    // somebody must look

	// LastDay ends a course of a medicine, as yyyy-mm-dd. It is for pages, and is neither stored nor sent.
	LastDay string `json:"-"`
}

// ToldMost is how many things of a service leave at most, the newest.
const ToldMost = 100

// ToldOf lists what the services may tell of somebody, the newest first. Their scans find no specially protected record.
func ToldOf(r protocol.Reader, roster []Service, person ID) ([]Told, error) {
	r = WithoutProtected(r)
	var out []Told
	for _, source := range Contributions[PatientSummary](roster) {
		told, err := source(r, person)
		if err != nil {
			return nil, err
		}
		out = append(out, told...)
	}
	slices.SortStableFunc(out, func(a, b Told) int { return b.At.Compare(a.At) })
	return out, nil
}

// PlaceName is what a station is called; its site where nobody gave it a name. What was written in the county's own
// offices has none.
func PlaceName(r protocol.Reader, site protocol.Site) (string, error) {
	if site == protocol.County {
		return "", nil
	}
	_, o, err := OrganisationAt(r, site)
	if err != nil {
		return "", err
	}
	if o.Name == "" {
		return string(site), nil
	}
	return o.Name, nil
}

// Figure is the value up to its unit, so that a page can translate the unit.
func (l ToldLine) Figure() string {
	figure, _, _ := strings.Cut(l.Value, " ")
	return figure
}

// Unit is the rest of the value.
func (l ToldLine) Unit() string {
	_, unit, _ := strings.Cut(l.Value, " ")
	return unit
}
