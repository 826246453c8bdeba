package care

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/jsontree"
	"xiangyi/protocol/codec/mask"
)

// The data ledger: fields.txt has a row for every field of every kind that is kept.
// What people may see of a field follows its level (GB/T 39725). A test of the whole
// roster holds the text against the records' types, and the stores of the tests
// refuse a value with a field that has no row.

// FieldNameTables returns each service's names.json, which gives its kinds and fields the names that residents read.
func FieldNameTables() (out [][]byte) {
	for _, p := range registry.policies {
		if p.Names != nil {
			out = append(out, p.Names)
		}
	}
	return out
}

// fieldsText joins the kit's field table and those in the services' folders.
func fieldsText() string {
	var text strings.Builder
	for _, p := range registry.policies {
		text.WriteString(p.Fields)
		text.WriteByte('\n')
	}
	return text.String()
}

// Level says how much harm a field can do: 1 is for everybody, 5 for next to nobody.
type Level uint8

// Holding is what is kept of one kind, and who answers for it.
type Holding struct {
	Kind    protocol.Kind
	Owner   Role             // answers for what stands there
	Kept    string           // how long: a name of Keeps
	Purpose protocol.Purpose // why it is needed at all
	Fields  []Field
}

// Field is one row of the ledger.
type Field struct {
	Path  string // "document.number"; "[]" behind a list
	Level Level
	Sort  string // category: a key of FieldSorts
	Shown string // to those who are not cleared for the whole: a key of shownAs
}

// Secret reports whether the field holds a credential, such as a password hash, key, token or one-time code. Whatever
// its level, no person is shown it, and no copy or export has it.
func (f *Field) Secret() bool { return f.Shown == "secret" }

// FieldSorts are the categories of GB/T 39725, with their zh-CN names.
var FieldSorts = map[string]string{
	"person": "个人属性", "health": "健康状况", "treatment": "医疗应用", "payment": "医疗支付", "resource": "卫生资源", "public": "公共卫生",
}

// shownAs are the ways to show less than the whole.
var shownAs = map[string]func(string) string{
	"whole":    func(s string) string { return s },
	"name":     mask.Name,
	"document": maskDocument,
	"phone":    mask.Phone,
	"address":  mask.Address,
	"bank":     mask.BankCard,
	"card":     mask.HealthCard,
	"permit":   mask.Permit,
	"year":     func(s string) string { return s[:min(4, len(s)/2)] },
	"hidden":   func(string) string { return "***" },
	"secret":   func(string) string { return "***" }, // see Field.Secret
	"text":     func(string) string { return "***" }, // what people write; see fields_card_masking.go
}

// maskDocument goes by the length: only an identity card has 18 characters.
func maskDocument(number string) string {
	if utf8.RuneCountInString(strings.TrimSpace(number)) == 18 {
		return mask.IDNumber(number)
	}
	return mask.Permit(number)
}

// Holdings gives the rows of the kit and of every registered Policy, by service and then in the order of its file.
// Those of this module's services that the program does not import come last.
var Holdings = func() (all []Holding) {
	for _, p := range registry.policies {
		all = append(all, p.holdings...)
	}
	for _, h := range shipped().rows {
		if _, registered := registry.holdings[h.Kind]; !registered {
			all = append(all, h)
		}
	}
	return all
}

// ParseHoldings reads the text of one fields.txt.
func ParseHoldings(text string) ([]Holding, error) {
	var out []Holding
	for _, line := range strings.Split(text, "\n") {
		f := strings.Fields(line)
		switch {
		case len(f) == 0 || f[0][0] == '#':
		case line[0] != ' ' && len(f) == 4:
			out = append(out, Holding{Kind: protocol.Kind(f[0]), Owner: Role(f[1]), Kept: f[2], Purpose: protocol.Purpose(f[3])})
		case line[0] == ' ' && len(f) == 4 && len(out) > 0 && len(f[1]) == 1:
			if shownAs[f[3]] == nil {
				return nil, fmt.Errorf("fields.txt: the masking %q of %s is not one of %v", f[3], f[0], slices.Sorted(maps.Keys(shownAs)))
			}
			last := &out[len(out)-1]
			last.Fields = append(last.Fields, Field{f[0], Level(f[1][0] - '0'), f[2], f[3]})
		default:
			return nil, fmt.Errorf("fields.txt: %q is neither a kind nor a field of one", line)
		}
	}
	return out, nil
}

// holding is a kind's rows, found by path.
type holding struct {
	purpose protocol.Purpose
	fields  map[string]*Field
	texts   bool // some are written by people
}

// holdingOf finds a kind's rows, also if the program does not import its service.
func holdingOf(kind protocol.Kind) (h holding, known bool) {
	if h, known = registry.holdings[kind]; !known {
		h, known = shipped().holdings[kind]
	}
	return h, known
}

func newHolding(h Holding) holding {
	of := holding{purpose: h.Purpose, fields: map[string]*Field{}}
	for i := range h.Fields {
		of.fields[h.Fields[i].Path] = &h.Fields[i]
		of.texts = of.texts || h.Fields[i].Shown == "text"
	}
	return of
}

// PurposeOf is why records of a kind are held; empty for a kind without rows.
func PurposeOf(kind protocol.Kind) protocol.Purpose {
	h, _ := holdingOf(kind)
	return h.purpose
}

// registeredPurpose is empty without a Policy. The engine goes by it, since a kind's exceptions are in its Policy too.
func registeredPurpose(kind protocol.Kind) protocol.Purpose { return registry.holdings[kind].purpose }

// FieldOf finds the row of a field. What stands inside a row's field, such as a member
// of a reference, is part of it.
func FieldOf(kind protocol.Kind, path string) (Field, bool) {
	h, _ := holdingOf(kind)
	for path != "" {
		if f := h.fields[path]; f != nil {
			return *f, true
		}
		end := strings.LastIndexByte(path, '.')
		path = path[:max(end, 0)]
	}
	return Field{}, false
}

// Said is one field of a value in words.
type Said struct {
	Path string
	Text string
	Less bool // not the whole
}

// show gives a text as far as somebody is cleared for it. A field without a row, such as
// one of newer software, is hidden from all but machines.
func show(kind protocol.Kind, path, text string, cleared Level) (shown string, less bool) {
	f, known := FieldOf(kind, path)
	if !known {
		f = Field{Level: 5, Shown: "hidden"}
	}
	if f.Secret() {
		f.Level = Clearance(System)
	}
	switch {
	case f.Level > cleared && text != "":
		return shownAs[f.Shown](text), true
	case kind == KindNotice && path == "text": // no clearance shows a one-time code
		shown = withoutCode(text)
		return shown, shown != text
	}
	return text, false
}

// Tell lists what a value says, as far as somebody is cleared for it.
func Tell(kind protocol.Kind, v protocol.Value, cleared Level) ([]Said, error) {
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil, fmt.Errorf("tell %s: %w", kind, err)
	}
	var out []Said
	jsontree.Walk(tree, "", func(path string, leaf any) {
		text, less := show(kind, path, fmt.Sprint(leaf), cleared)
		out = append(out, Said{path, text, less})
	})
	return out, nil
}

// Masked is a value as far as somebody is cleared for it, in its own shape.
func Masked(kind protocol.Kind, v protocol.Value, cleared Level) (protocol.Value, error) {
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil, fmt.Errorf("mask %s: %w", kind, err)
	}
	return protocol.Encode(jsontree.Mask(tree, "", func(path, text string) (string, bool) { return show(kind, path, text, cleared) }))
}
