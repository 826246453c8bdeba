// Package starter is the formulary that a new county begins with: generic medicines and herbs with an adult's usual
// dose, and order sets. It also matches a product's name and specification to them. The content is model-written and
// not clinician-reviewed, so a dose is used only through a product that a county's pharmacist has accepted, and a set
// only once it is approved.
package starter

import (
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/seal"
)

//go:embed *.txt
var files embed.FS

// Usage is how an adult usually takes a generic medicine.
type Usage struct {
	Names    []string         `json:"names"`    // the usual one first
	Strength string           `json:"strength"` // a common one; a dose of the product, not of its substance, holds only for it
	Dose     protocol.Decimal `json:"dose"`
	Unit     string           `json:"unit"`
	Often    string           `json:"often"`
	Routes   []string         `json:"routes"`
}

// Generic is a medicine or herb without maker, pack and price.
type Generic struct {
	Usage
	Digest        string // of its content: a row that changes needs a new approval
	Specification string // a common strength and pack
	Ingredients   string
	Leaflet       chart.Leaflet
	Herb          bool
	Counted       string // the weight of a herb's piece: 3g/片
}

// Set is an order set that all clinicians share.
type Set struct {
	Name   string    `json:"name"`
	Digest string    `json:"digest"`
	Lines  []SetLine `json:"lines"`
}

// SetLine is one generic medicine of a Set.
type SetLine struct {
	Usage
	Days     int  `json:"days"`
	AsNeeded bool `json:"asNeeded,omitzero"`
}

// Generics lists the medicines, then the herbs. Callers must not change them.
func Generics() []Generic { return generics() }

// Sets lists the order sets. Callers must not change them.
func Sets() []Set { return sets() }

// rows reads an embedded table. Like the parsers below it panics on a fault, since the tables are part of the program.
func rows(name string) (out [][]string) {
	text, err := files.ReadFile(name)
	if err != nil {
		panic(err)
	}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			out = append(out, strings.Split(line, " | "))
		}
	}
	return out
}

func digest(content ...any) string { return seal.Sum(fmt.Append(nil, content...)).String()[:10] }

var generics = sync.OnceValue(func() []Generic { return append(medicines(), herbs()...) })

func medicines() (out []Generic) {
	var leaflet chart.Leaflet
	for _, cells := range slices.Concat(rows("medicines.txt"), rows("compounds.txt")) {
		if use, isLeaflet := strings.CutPrefix(cells[0], "= "); isLeaflet {
			leaflet = chart.Leaflet{For: use, How: cells[1], Heed: cells[2]}
			continue
		}
		g := Generic{Digest: digest(cells, leaflet), Specification: cells[1], Leaflet: leaflet}
		g.Names, g.Strength = strings.Fields(cells[0]), drugspec.Parse(cells[1]).Strength
		g.Dose, g.Unit = ParseDose(cells[2])
		g.Often, g.Routes = cells[3], strings.Fields(cells[4])
		if g.Ingredients = Bare(g.Names[0]); len(cells) > 5 {
			g.Ingredients = cells[5]
		}
		out = append(out, g)
	}
	return out
}

func herbs() (out []Generic) {
	for _, cells := range rows("herbs.txt") {
		for herb := range strings.FieldsSeq(cells[1]) {
			parts := strings.Split(herb, ":")
			g := Generic{Digest: digest(cells[0], herb), Herb: true, Leaflet: chart.Leaflet{For: cells[0]}}
			g.Names, g.Dose = strings.Split(parts[0], "="), protocol.Decimal(parts[1])
			g.Ingredients, g.Unit, g.Often, g.Routes = g.Names[0], "g", "qd", []string{"1"}
			if len(parts) > 2 {
				grams, piece := ParseDose(parts[2])
				g.Counted = string(grams) + "g/" + piece
			}
			out = append(out, g)
		}
	}
	return out
}

var sets = sync.OnceValue(func() (out []Set) {
	for _, cells := range rows("sets.txt") {
		set := Set{Name: cells[0]}
		for line := range strings.FieldsSeq(cells[1]) {
			parts := strings.Split(line, ":")
			days, err := strconv.Atoi(parts[1])
			if err != nil {
				panic(err)
			}
			at := slices.IndexFunc(generics(), func(g Generic) bool { return g.Names[0] == parts[0] })
			set.Lines = append(set.Lines, SetLine{Usage: generics()[at].Usage, Days: days, AsNeeded: len(parts) > 2})
		}
		set.Digest = digest(set.Name, set.Lines)
		out = append(out, set)
	}
	return out
})
