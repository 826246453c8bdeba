package catalogue

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

var (
	priceEdits        = care.MergeRules{Together: [][]string{{"name", "keys"}, {"fen", "price", "unit"}, {"type", "typeStated"}}} // a form's "price" is in yuan
	organisationEdits = care.MergeRules{Together: [][]string{{"type", "site"}}}
	terminalEdits     = care.MergeRules{
		Together: [][]string{{"site", "organisation"}},
		Finish:   merge.Finishing(func(t *care.Terminal) error { return checkOwner(t.Owner, t.Capabilities) }),
	}
)
