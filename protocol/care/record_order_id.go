package care

import (
	"strings"

	"xiangyi/protocol"
)

// OrderID names the order of a record, alike at every site.
func OrderID(about protocol.Ref) ID { return ID(about.Kind) + "." + about.ID }

// OrderSource is the inverse of OrderID.
func OrderSource(order ID) protocol.Ref {
	kind, id, _ := strings.Cut(string(order), ".")
	return protocol.Ref{Kind: protocol.Kind(kind), ID: ID(id)}
}
