package care

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/jsontree"
)

// Unlisted names the first field of a value that the data ledger does not know, or
// nothing. A kind without rows is not the ledger's.
func Unlisted(kind protocol.Kind, v protocol.Value) string {
	if _, known := registry.holdings[kind]; !known {
		return ""
	}
	tree, err := jsontree.Parse(v)
	if err != nil {
		return err.Error()
	}
	missing := ""
	jsontree.Walk(tree, "", func(path string, _ any) {
		if _, known := FieldOf(kind, path); !known && missing == "" {
			missing = path
		}
	})
	return missing
}

// AllKinds is everything that a store keeps: the kinds of the protocol, of the kit and of
// a roster, each with the type of its records.
func AllKinds(roster []Service) []Kind {
	out := protocolKinds()
	out = append(out, BaseKinds()...)
	for _, s := range roster {
		out = append(out, s.Kinds...)
	}
	return out
}

// Keeps names the retention classes in the ledger.
var Keeps = map[protocol.Retention]string{
	protocol.RetainOperational: "3-years", protocol.RetainProcess: "3-years-process", protocol.RetainClinical: "15-years", protocol.RetainAudit: "always",
}
