package prescription

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/internal/drugsearch"
)

type optionsInput struct {
	care.SearchText
	Herbs bool `json:"herbs,omitzero"` // in place of all other medicines
	Bag   bool `json:"bag,omitzero"`   // only what can be injected
	Stock bool `json:"stock,omitzero"` // for a delivery: herbs too, and with each medicine's ID

	List string `json:"list,omitempty"` // "often" or "route": the text is read as a value of that list
	Was  string `json:"was,omitempty"`  // the list's value before
}

// medicineSuggestions answers the search fields of the visit and stock pages, with stock, the price of a pack and an
// adult's usual dose.
func medicineSuggestions() care.View {
	v := care.View{Name: "prescription.options", Roles: care.Signers, Purpose: care.ForCare}
	return care.Show(v, func(l *care.Look, in optionsInput) (care.File, error) {
		if in.List != "" {
			return care.Suggestions([]care.Suggestion{{Values: map[string]string{in.List: typedChoice(in.List, in.Q, in.Was)}}})
		}
		found, err := chart.MatchMedicines(l, in.Q)
		if err != nil {
			return care.File{}, err
		}
		shown := slices.DeleteFunc(slices.Clone(found), func(f care.Found[chart.Medicine]) bool {
			return !in.Stock && f.Value.Herb() != in.Herbs || in.Bag && !f.Value.Injectable()
		})
		var out []care.Suggestion
		var products []drugsearch.Product
		for i := range shown {
			m := &shown[i].Value
			label := forms.LabelAmong(&shown[i], found)
			values := map[string]string{"medicine": label, "dose": string(m.Usual), "often": m.Often, "price": m.UnitPrice()}
			values["packUnit"] = m.PackedIn()
			if m.Herb() {
				label, values["medicine"] = m.Generic, rx.HerbName(m.Generic)
			}
			if in.Stock {
				label, values["id"] = forms.PackLabel(m), string(shown[i].Ref.ID)
			}
			if len(m.Routes) > 0 {
				values["route"] = m.Routes[0]
			}
			if err := addUsualUse(l, &shown[i], values); err != nil {
				return care.File{}, err
			}
			if values["stock"], _, err = stockAt(l, l.Site(), shown[i].Ref.ID, 1); err != nil {
				return care.File{}, err
			}
			out = append(out, care.Suggestion{Label: label, Values: values})
			products = append(products, drugsearch.Product{Generic: m.Generic, Trade: m.Trade, Strength: m.Strength})
		}
		query := drugsearch.Parse(in.Q)
		if len(out) > 0 && !query.Certain(products, in.Herbs) {
			out[0].Values["doubtful"] = "true" // the form preselects nothing
			return care.Suggestions(out)
		}
		if in.Stock || in.Herbs {
			return care.Suggestions(out)
		}
		// Enter takes the first result, which should be a product in stock if one fits the text as surely.
		for i := range out {
			inStock := !slices.Contains([]string{"", "0"}, out[i].Values["stock"])
			alike := i == 0 || sameMedicineAndRoute(&shown[0].Value, &shown[i].Value)
			if inStock && alike && query.Certain(movedToFront(products, i), false) {
				return care.Suggestions(movedToFront(out, i))
			}
		}
		return care.Suggestions(out)
	})
}

func sameMedicineAndRoute(a, b *chart.Medicine) bool {
	known := len(a.Ingredients) > 0 && len(a.Routes) > 0 && len(b.Routes) > 0
	return known && slices.Equal(a.Ingredients, b.Ingredients) && a.Routes[0] == b.Routes[0]
}

func movedToFront[T any](list []T, i int) []T {
	return slices.Concat(list[i:i+1], list[:i], list[i+1:])
}

// addUsualUse marks a fluid, whose frequency yields to an additive's. It gives a medicine for a chronic disease the
// least days that begin a long-term use, since the form's default would make it a course.
func addUsualUse(r protocol.Reader, found *care.Found[chart.Medicine], values map[string]string) error {
	week := chart.Dosage{Medicine: found.Ref.ID, Route: values["route"], Often: found.Value.Often, Days: rx.UsualDays}
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: week})
	if err != nil {
		return err
	}
	if found.Value.Form == rx.InfusionBag || use.Solvent() {
		values["fluid"] = "true"
	}
	switch {
	case !use.Order.LongTerm || rx.SingleDose(week.Often):
	case week.Route == rx.Subcutaneous: // staff would give a week of insulin
		values["leastDays"] = strconv.Itoa(usualLongDays)
	case !rx.Injected(week.Route):
		values["leastDays"] = strconv.Itoa(week.Days)
	}
	return nil
}
