package resource

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Object is a FHIR JSON object as alternating names and values. FHIR forbids null and empty strings, objects and
// arrays, so Append omits them and a mapping need not test each field.
type Object []any

// List is a JSON array.
type List []any

// Append appends v as JSON, or nothing if it is empty.
func Append(b []byte, v any) []byte {
	start := len(b)
	switch v := v.(type) {
	case nil:
		return b
	case string:
		return appendString(b, strings.TrimSpace(v))
	case bool:
		return strconv.AppendBool(b, v)
	case int:
		return strconv.AppendInt(b, int64(v), 10)
	case protocol.Decimal:
		return append(b, v...)
	case time.Time:
		if v.IsZero() {
			return b
		}
		return append(v.In(care.Zone).AppendFormat(append(b, '"'), time.RFC3339Nano), '"')
	case Object:
		for i := 0; i < len(v); i += 2 {
			b = appendMember(append(append(append(b, `,"`...), v[i].(string)...), `":`...), len(b), v[i+1])
		}
		return enclose(b, start, '{', '}')
	case List:
		for _, item := range v {
			b = appendMember(append(b, ','), len(b), item)
		}
		return enclose(b, start, '[', ']')
	}
	panic(fmt.Sprintf("fhir: cannot encode %T", v))
}

// appendMember drops the separator and name, which begin at start, if v is empty.
func appendMember(b []byte, start int, v any) []byte {
	if out := Append(b, v); len(out) > len(b) {
		return out
	}
	return b[:start]
}

// enclose replaces the first member's comma with the opening bracket.
func enclose(b []byte, start int, opening, closing byte) []byte {
	if len(b) == start {
		return b
	}
	b[start] = opening
	return append(b, closing)
}

func appendString(b []byte, s string) []byte {
	if s == "" {
		return b
	}
	b = append(b, '"')
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r == '\n' || r == '\r' || r == '\t' || r == '\u0085' || r == '\u2028' || r == '\u2029':
			b = fmt.Appendf(b, `\u%04x`, r) // NDJSON readers split on any of the line breaks
		case r < ' ': // not allowed in a FHIR string
			b = utf8.AppendRune(b, utf8.RuneError)
		default:
			b = utf8.AppendRune(b, r)
		}
	}
	return append(b, '"')
}

// Get returns a member, or nil.
func (o Object) Get(name string) any {
	for i := 0; i < len(o); i += 2 {
		if o[i] == name {
			return o[i+1]
		}
	}
	return nil
}

// Any reports whether a value at a dotted path satisfies match.
func Any(v any, path string, match func(any) bool) bool {
	if list, ok := v.(List); ok {
		for _, item := range list {
			if Any(item, path, match) {
				return true
			}
		}
		return false
	}
	if path == "" {
		return match(v)
	}
	name, rest, _ := strings.Cut(path, ".")
	o, ok := v.(Object)
	return ok && Any(o.Get(name), rest, match)
}

// When returns v if ok, and otherwise an empty value.
func When(ok bool, v any) any {
	if ok {
		return v
	}
	return nil
}

// CommitTime is the layout of commit times. It keeps trailing zeros, because a search reads a time at its precision:
// _lastUpdated=gt with a whole second would skip the rest of that second.
const CommitTime = "2006-01-02T15:04:05.000000Z07:00"
