package export

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

func TestPersonFilterRulesOutOnlyEmptyScans(t *testing.T) {
	kinds := care.Kinds(serviceregistry.Services())
	f := newPersonFilter(kinds)
	absent := care.ByPerson(care.KindStatement).For("p3")
	for _, k := range kinds { // the index goes by the value, whatever the subject
		f.add(&protocol.Write{Ref: protocol.Ref{Kind: k.Kind, ID: "x"}, Subject: "p2", Value: []byte(`{"person":"p1"}`)})
	}
	if f.rulesOut(&absent) {
		t.Error("a scan is ruled out before the ledger was read to its end")
	}
	f.finish()
	for _, k := range kinds {
		for _, x := range k.Indexes {
			q := protocol.Query{Kind: k.Kind, Index: x.Name, Match: []string{"p1"}}
			if len(x.Fields) != 1 || x.Fields[0] != "person" {
				q.Match[0] = "anything"
			}
			if f.rulesOut(&q) {
				t.Errorf("%s by %s is ruled out", k.Kind, x.Name)
			}
		}
	}
	if !f.rulesOut(&absent) { // by chance once in 400,000 runs
		t.Error("a scan for somebody without records is not ruled out")
	}
}
