package care

import (
	"errors"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/normal"
)

// inputFormat is a kind of typed value, named by an input field's `form` tag.
type inputFormat struct {
	parse   func(string) (string, error)
	message string // quotes the input and gives an example
}

var inputFormats = map[string]inputFormat{
	"number": {normal.Number, "“%s”不是数字。请只填数字，不带单位，例如 5 或 2.5"},
	"kg":     {normal.Kilograms, "看不出“%s”是多重。请按公斤填写，或带上单位，例如 20 或 40斤"},
	"day":    {normal.Day, "看不出“%s”是哪一天。请按年、月、日填写，例如 2026-03-02"},
	"clock":  {normal.Clock, "看不出“%s”是几点。请按 24 小时制填写，例如 14:00"},
	"code":   {parse: func(text string) (string, error) { return normal.Text(text), nil }},
	"int": {func(text string) (string, error) {
		n, err := normal.Int(text)
		return strconv.FormatInt(n, 10), err
	}, "“%s”不是整数。请只填数字，不带单位，例如 7"},
	"date": {func(text string) (string, error) {
		d, err := normal.Date(text)
		return d.String(), err
	}, "看不出“%s”是什么日期。请先写四位年份，例如 1958-03-02、1958-03 或 1958"},
	"time": {func(text string) (string, error) {
		t, err := normal.Time(text, Zone)
		return t.Format(time.RFC3339Nano), err
	}, "看不出“%s”是什么时间。请先写年月日，例如 2026-03-02 或 2026-03-02 14:00"},
}

// maxQuoted is how many characters of a value a message repeats.
const maxQuoted = 40

// Normalize reads text in one of the formats of the `form` tag. Empty text stays empty, and without a format text is
// unchanged. The refusal quotes the text and gives an example.
func Normalize(format, text string) (string, *protocol.Refusal) {
	f, known := inputFormats[format]
	if !known {
		return text, nil
	}
	value, err := f.parse(text)
	switch {
	case err == nil:
		return value, nil
	case errors.Is(err, normal.ErrEmpty):
		return "", nil
	case format == "number" && errors.Is(err, normal.ErrAmbiguous):
		text = normal.Text(text)
		return "", protocol.Refuse("bad-input", "“%s”有两种读法，请写成 %s 或 %s",
			text, strings.Replace(text, ",", "", 1), strings.Replace(text, ",", ".", 1))
	}
	if runes := []rune(text); len(runes) > maxQuoted {
		text = string(runes[:maxQuoted]) + "…"
	}
	return "", protocol.Refuse("bad-input", f.message, text)
}

// fit converts a field's form values to what its JSON wants; nil leaves the field out.
func (f formField) fit(given []string) (any, *protocol.Refusal) {
	text := strings.TrimSpace(given[0])
	switch zero := reflect.Zero(f.of); {
	case f.isName() && slices.ContainsFunc(given, hasControlCharacter):
		return nil, protocol.Refuse("bad-input", "名字里有看不见的控制字符，请删掉后重新输入")
	case f.format == "kg":
		return optional[protocol.Decimal](Normalize("kg", text))
	case f.of == reflect.TypeFor[protocol.Decimal]():
		return optional[protocol.Decimal](Normalize("number", text))
	case f.of == reflect.TypeFor[time.Time]():
		return optional[string](Normalize("time", text))
	case zero.CanInt() || zero.CanUint():
		return optional[protocol.Decimal](Normalize("int", text))
	case f.of.Kind() == reflect.String:
		return Normalize(f.format, text)
	case f.of.Kind() == reflect.Bool:
		return text == "on" || text == "true" || text == "1" || text == "yes", nil
	case f.of.Kind() == reflect.Slice && f.of.Elem().Kind() == reflect.String:
		out := make([]string, len(given))
		for i := range given {
			var refusal *protocol.Refusal
			if out[i], refusal = Normalize(f.format, given[i]); refusal != nil {
				return nil, refusal
			}
		}
		return out, nil
	}
	return nil, protocol.Refuse("bad-input", "“%s”填写得不对，请检查", given[0])
}

// isName reports a field that names a person or a thing. Other fields may need control characters, as a barcode does.
func (f formField) isName() bool { return f.name == "name" || strings.HasSuffix(f.name, "Name") }

// hasControlCharacter leaves tabs and line breaks alone, which cells of spreadsheets often have.
func hasControlCharacter(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && !strings.ContainsRune("\t\r\n", r) })
}

func optional[T ~string](value string, refusal *protocol.Refusal) (any, *protocol.Refusal) {
	if value == "" {
		return nil, refusal
	}
	return T(value), nil
}

// splitPairs spreads 120/80, typed into a field tagged `form:"pair=other"`, over both fields.
func splitPairs(fields []formField, prefix string, values map[string][]string) (map[string][]string, error) {
	for _, f := range fields {
		other, tagged := strings.CutPrefix(f.format, "pair=")
		if !tagged {
			continue
		}
		name, other := prefix+f.name, prefix+other
		first, second, err := normal.Pair(strings.Join(values[name], " "))
		if err != nil {
			continue
		}
		typed := strings.Join(values[other], " ")
		if n, err := normal.Number(typed); !errors.Is(err, normal.ErrEmpty) && n != second {
			return nil, protocol.Refuse("bad-input", "“%s”和前一格的“%s”不一致，请每格只填一个数", typed, values[name][0]).OnField(other)
		}
		values = maps.Clone(values)
		values[name], values[other] = []string{first}, []string{second}
	}
	return values, nil
}

// moveWords gives a field tagged `form:"words=other"` the text of the number field other, if that is no number.
func moveWords(fields []formField, prefix string, values map[string][]string) map[string][]string {
	for _, f := range fields {
		other, tagged := strings.CutPrefix(f.format, "words=")
		typed := values[prefix+other]
		if !tagged || len(typed) == 0 {
			continue
		}
		if _, err := normal.Number(typed[0]); errors.Is(err, normal.ErrInvalid) {
			values = maps.Clone(values)
			values[prefix+f.name], values[prefix+other] = typed, nil
		}
	}
	return values
}
