package demo

import (
	_ "embed"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
)

//go:embed medicines.txt
var medicinesText string

// medicines are what a village station usually has: one pharmacist entered them, another put them in use.
func medicines() (out []care.Request) {
	ask := func(who care.ID, name protocol.ActionName, key string, in any) {
		input, err := protocol.Encode(in)
		if err != nil {
			panic(fmt.Sprintf("demo: %s: %v", key, err)) // a line of medicines.txt is wrong
		}
		out = append(out, care.Request{Actor: protocol.Actor{ID: who, Role: care.Pharmacist, Method: care.ByItself}, Name: name, Input: input, Key: "demo:medicine:" + key})
	}
	var some []string
	for _, e := range append(entries(), herbs()...) {
		ask("setup", "medicine.enter", string(e.ID), &e)
		if some = append(some, string(e.ID)+"/1"); len(some) == 10 {
			ask("setup-review", "medicine.accept", some[0], &medicine.Reviewed{Drafts: some})
			some = nil
		}
	}
	if some != nil {
		ask("setup-review", "medicine.accept", some[0], &medicine.Reviewed{Drafts: some})
	}
	return out
}

// entries reads medicines.txt.
func entries() (out []medicine.Entry) {
	for n, line := range strings.Split(medicinesText, "\n") {
		if said, ok := strings.CutPrefix(line, "  "); ok {
			e := &out[len(out)-1]
			what, words, _ := strings.Cut(said, ": ")
			*map[string]*string{"for": &e.For, "how": &e.How, "heed": &e.Heed}[what] = words
			continue
		}
		if line == "" || line[0] == '#' {
			continue
		}
		f := strings.Split(line, "|")
		for i := range f {
			f[i] = strings.TrimSpace(f[i])
		}
		e := medicine.Entry{ID: care.ID(f[0]), Generic: f[1], Form: f[2], Strength: f[3], Ingredients: f[6], Group: f[7], Special: f[8], Antibiotic: f[9], SkinTest: f[10] != "",
			Routes: []string{f[11]}, Most: protocol.Decimal(f[13]), Price: f[14], Approval: fmt.Sprintf("国药准字H9901%04d", n)}
		e.Supply = "rx"
		if e.Ingredients == "板蓝根" {
			e.Supply = chart.OverTheCounter
			e.Approval = strings.Replace(e.Approval, "H", "Z", 1)
		}
		if _, err := fmt.Sscanf(f[4]+" "+f[5]+" "+f[12], "%s %s %d %s %s %s", &e.Each, &e.Unit, &e.Pack, &e.Piece, &e.Usual, &e.Often); err != nil {
			panic(fmt.Sprintf("demo: medicines.txt:%d: %v", n+1, err))
		}
		e.Piece, e.PackUnit, _ = strings.Cut(e.Piece, "/")
		out = append(out, e)
	}
	return out
}
