package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// folded reads a record in custody as its merge rule will have it. The engine does that for other records.
func folded[T any](rec *protocol.Record, rule merge.Rule) (out T, err error) {
	v, ok := merge.Fold(rec.Heads, rule)
	if !ok {
		v = rec.Head().Value
	}
	err = protocol.Decode(v, &out)
	return out, err
}
