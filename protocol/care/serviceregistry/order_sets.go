package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/records/visit"
)

func sharedSets(r protocol.Reader) (out []visit.SharedSet, _ error) {
	sets, err := medicine.SharedSets(r)
	for _, s := range sets {
		out = append(out, visit.SharedSet(s))
	}
	return out, err
}
