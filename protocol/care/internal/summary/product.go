package summary

import (
	_ "embed"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"xiangyi/protocol/clinical"
)

// Product is a medicine as the summary identifies it.
type Product struct {
	Name       string
	Substances []clinical.Substance
}

// notOral matches the name of a product without a recorded route that is not swallowed.
var notOral = regexp.MustCompile(`膏|贴|滴[眼鼻耳]|喷剂|鼻喷|凝胶|栓|注射|针|吸入|雾|[搽洗酊]剂`)

const oralRoute = "1"

// Codes gives the substances as Statement.Code has them.
func (p Product) Codes() string {
	var codes []string
	for _, s := range p.Substances {
		codes = append(codes, s.Code)
	}
	slices.Sort(codes)
	return strings.Join(slices.Compact(codes), " ")
}

// sharedCodes each stand for several active substances.
var sharedCodes = []string{"insulin", "heparin", "isosorbide", "probiotics"}

// compoundAnalgesic reports whether the product is a cold remedy or painkiller with several ingredients.
func (p Product) compoundAnalgesic() bool {
	return len(p.Substances) > 1 && clinical.DrugSet{"N02BB", "N02BE"}.Contains(p.Substances...)
}

// Key identifies the product's use by ingredients and route. It falls back on the name where those do not tell apart
// medicines that a patient may use together: two insulins, two cold remedies, or ointments for the eye and the skin.
func (p Product) Key(route string) string {
	if route == "" && !notOral.MatchString(p.Name) {
		route = oralRoute
	}
	vague := func(s clinical.Substance) bool { return s.IsGroup() || slices.Contains(sharedCodes, s.Code) }
	known := route != "" && len(p.Substances) > 0 && !slices.ContainsFunc(p.Substances, vague)
	if !known || p.compoundAnalgesic() {
		return p.Name
	}
	return p.Codes() + "/" + route
}

//go:embed long_term.txt
var longTermTable string

const usualLongTermDays = 28

var longTermDays = sync.OnceValue(func() map[string]int {
	byPrefix := map[string]int{}
	for line := range strings.Lines(longTermTable) {
		row := strings.Fields(line)
		if len(row) == 0 || row[0] == "#" {
			continue
		}
		days, err := strconv.Atoi(row[0])
		if err != nil {
			panic("summary: long_term.txt: " + err.Error())
		}
		for _, prefix := range row[1:] {
			byPrefix[prefix] = days
		}
	}
	return byPrefix
})

// LongTerm reports whether a prescription's supply of the product is for long-term use, where no doctor has said so.
func (p Product) LongTerm(o Order) bool {
	if o.Days == 0 {
		return true
	}
	if infused := o.Route == "404"; infused || o.AsNeeded || o.Unmeasured {
		return false
	}
	var limits []int
	for _, s := range p.Substances {
		for _, code := range s.ATC {
			limits = append(limits, longTermLimit(code))
		}
	}
	if len(limits) == 0 || p.compoundAnalgesic() { // its amantadine or phenobarbital treats no chronic disease
		return o.Days >= usualLongTermDays
	}
	return o.Days >= slices.Min(limits)
}

func longTermLimit(atc string) int {
	for n := len(atc); n > 0; n-- {
		if days, listed := longTermDays()[atc[:n]]; listed {
			return days
		}
	}
	return usualLongTermDays
}
