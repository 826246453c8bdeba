package referral

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

const (
	maxTextLength = 2000 // characters
	maxAllergies  = 50   // each can become a record
	unknownText   = "不详，请当面核实"

	labelAllergies    = "过敏史"
	labelPast         = "既往史"
	labelTests        = "最近检验检查"
	labelNewAllergies = "新发现的过敏"
)

// A document lists its texts once, as form fields, for the form, the check and the signed lines.

func checkFields(fields ...screen.Field) error {
	for _, f := range fields {
		switch {
		case normal.Text(f.Value) == "" && !f.Optional:
			return protocol.Refuse("text-missing", "此项未填写").OnField(f.Name)
		case len([]rune(f.Value)) > maxTextLength:
			return protocol.Refuse("words-long", "请写在 2000 字以内").OnField(f.Name)
		case f.Name == "allergies" && len(prose.Allergies(f.Value)) > maxAllergies:
			return protocol.Refuse("too-many", "一次最多登记 %d 项", maxAllergies).OnField(f.Name)
		}
	}
	return nil
}

// linesOf shows a blank text as unknown, so that no reader takes it for "none". It leaves out the optional fields
// that are empty, since a document without them must read as it was signed.
func linesOf(fields []screen.Field) (out []care.Line) {
	for _, f := range fields {
		if f.Value == "" && (f.Label == labelPast || f.Label == labelTests || f.Label == labelNewAllergies) {
			continue
		}
		if normal.Text(f.Value) == "" {
			f.Value = unknownText
		}
		out = append(out, care.Line{Label: f.Label, Value: f.Value})
	}
	return out
}

// withNewLines appends the lines of more that text lacks.
func withNewLines(text, more string) string {
	out := text
	for line := range strings.SplitSeq(more, "\n") {
		if !strings.Contains(text, strings.TrimSpace(line)) {
			out += "\n" + line
		}
	}
	return strings.TrimSpace(out)
}

type document interface {
	lines() []care.Line
	allergies() []summary.Statement
}

func signedLines[T document](v protocol.Value) ([]care.Line, error) {
	var record T
	err := protocol.Decode(v, &record)
	return record.lines(), err
}

// ByReferral is the input of what needs only a referral.
type ByReferral struct {
	Referral care.ID `json:"referral"`
}

// Explained is the input of a step that needs a reason.
type Explained struct {
	ByReferral
	Text string `json:"text"`
}

// Check implements care.Checked.
func (in Explained) Check() error { return checkFields(screen.Field{Name: "text", Value: in.Text}) }
