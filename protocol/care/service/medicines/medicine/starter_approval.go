package medicine

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
)

const kindStarter protocol.Kind = "starter-formulary"

const starterPath = "/medicine/starter"

var starterRef = protocol.Ref{Kind: kindStarter, ID: "county"}

// StarterApproval is the starter order sets that a county has approved.
type StarterApproval struct {
	Generics []string      `json:"generics,omitempty"` // digests, in a county that approved generics in bulk
	Sets     []starter.Set `json:"sets,omitempty"`     // whole, so that every station offers what was approved
	Version  int           `json:"version"`
	By       care.ID       `json:"by"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

var starterKind = care.Declare[StarterApproval](kindStarter, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist, Stands: true})

func (a *StarterApproval) has(set *starter.Set) bool {
	return slices.ContainsFunc(a.Sets, func(s starter.Set) bool { return s.Digest == set.Digest })
}

// declined reports whether a county that approved generics in bulk left this one out, or saw other content.
func (a *StarterApproval) declined(g *starter.Generic) bool {
	return len(a.Generics) > 0 && !slices.Contains(a.Generics, g.Digest)
}

// StarterChoice is the input of medicine.approve-starter. It replaces the earlier choice.
type StarterChoice struct {
	Version int      `json:"version,omitzero"` // of the approval that the pharmacist saw
	Items   []string `json:"items,omitempty"`  // digests of sets
}

// WholeStarter is a county's first choice if it approves every set.
func WholeStarter() (all StarterChoice) {
	for _, s := range starter.Sets() {
		all.Items = append(all.Items, s.Digest)
	}
	return all
}

func approveStarter() care.Action {
	return step("medicine.approve-starter", "批准全县组套", func(d *care.Deed, in StarterChoice) error {
		a, err := care.ReadOrNone(d, starterKind, starterRef.ID)
		if err != nil {
			return err
		}
		a.Sets = nil
		for _, s := range starter.Sets() {
			if slices.Contains(in.Items, s.Digest) {
				a.Sets = append(a.Sets, s)
			}
		}
		if in.Version != a.Version || len(a.Sets) != len(in.Items) {
			return protocol.Refuse("edited", "全县组套刚刚有变动，请重新核对").Offer(starterPath)
		}
		a.Version, a.By, a.At = a.Version+1, d.Actor.ID, d.Now()
		_, err = care.Write(d, starterKind, protocol.Draft{Ref: starterRef, Scopes: published}, &a)
		return err
	})
}

// SharedSet is an approved order set, written for the county's products.
type SharedSet struct {
	Name    string
	Lines   []chart.Dosage // one for each product that fits
	Missing []string       // generics of which no product fits
}

// SharedSets lists the approved order sets for which the catalogue has a product.
func SharedSets(r protocol.Reader) (out []SharedSet, _ error) {
	a, err := care.ReadOrNone(r, starterKind, starterRef.ID)
	if err != nil {
		return nil, err
	}
	for _, s := range a.Sets {
		set := SharedSet{Name: s.Name}
		for i := range s.Lines {
			lines, err := productLines(r, &s.Lines[i])
			if err != nil {
				return nil, err
			}
			if set.Lines = append(set.Lines, lines...); lines == nil {
				set.Missing = append(set.Missing, s.Lines[i].Names[0])
			}
		}
		if set.Lines != nil {
			out = append(out, set)
		}
	}
	return out, nil
}

func productLines(r protocol.Reader, line *starter.SetLine) (out []chart.Dosage, _ error) {
	for _, name := range line.Names {
		found, err := chart.SearchMedicines(r, starter.Bare(name))
		if err != nil {
			return nil, err
		}
		for i := range found {
			if d, ok := line.DosageOf(found[i].Ref.ID, &found[i].Value); ok && !slices.Contains(out, d) {
				out = append(out, d)
			}
		}
	}
	return out, nil
}
