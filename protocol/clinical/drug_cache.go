package clinical

import (
	"time"

	"xiangyi/protocol/cache"
)

// One page asks about the same few products hundreds of times, and the tables never change.
var (
	productControls = cache.New(256<<10, time.Hour, cache.SizeOf[productKey, DrugControl])
	genericNames    = cache.New(256<<10, time.Hour, func(k genericKey, codes []string) int { return cache.SizeOf(k.name, codes) })
)

// productKey is a DrugProduct that can be compared.
type productKey struct {
	name, ingredients, atc               string
	herb, injected, oralLiquid, systemic bool
}

type genericKey struct {
	formulary *Formulary
	name      string
}

// namedIn is Lookup of a generic name without its brackets. The caller must not change the list.
func (f *Formulary) namedIn(generic string) []string {
	key := genericKey{f, generic}
	codes, known := genericNames.Get(key)
	if !known {
		codes = f.Lookup(drugBrackets.ReplaceAllString(generic, ""))
		genericNames.Set(key, codes)
	}
	return codes
}
