package medicine

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// LeafletPage is what a person reads about a medicine.
type LeafletPage struct {
	Generic, Trade string
	Stopped        *screen.Notice
	chart.Leaflet
	Usual  string // how it is usually taken; the prescription counts
	Insert string // the maker's whole text; empty until a pharmacist imports it

	back string
}

// Frame returns to the page that linked here.
func (p LeafletPage) Frame(c *screen.Chrome) {
	if p.back != "" {
		c.Back = screen.SafeBack(p.back)
	}
}

type leafletInput struct {
	Named
	Back string `json:"back,omitempty"`
}

// PageTitle implements the host's wish for a better title.
func (p LeafletPage) PageTitle() string { return p.Generic }

func leafletPath(id care.ID) string { return "/medicine/leaflet/" + string(id) }

func leaflet() care.View {
	return care.Show(care.View{Name: "medicine.leaflet", Roles: care.Roles(care.Visitor, care.Resident, readers), Purpose: care.ForCare}, func(l *care.Look, in leafletInput) (LeafletPage, error) {
		m, found, err := chart.FindMedicine(l, in.Medicine)
		if err == nil && !found {
			err = noMedicine()
		}
		if err != nil {
			return LeafletPage{}, err
		}
		whole, err := care.ReadOrNone(l, insertKind, in.Medicine)
		out := LeafletPage{Generic: m.Generic, Trade: m.Trade, Leaflet: m.Leaflet, Insert: whole.Text, back: in.Back}
		if m.Withdrawn != nil && !m.Usable(l.Now()) {
			out.Stopped = &screen.Notice{Kind: screen.Warn, Title: "这种药停用了", Text: "家里还有的话，先不要扔，问村医换什么"}
			if m.Withdrawn.Recall {
				out.Stopped = &screen.Notice{Kind: screen.Bad, Title: "这种药被召回，不要再用", Text: "请把剩下的药带来给村医，医生会给您换"}
			}
		}
		return out, err
	})
}
