package intake

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// decodeJSON reads any JSON value, keeping the digits of numbers. Firmware often adds a byte order mark or a C
// string's terminator. The error quotes nothing of the payload, because it is logged.
func decodeJSON(payload []byte) (doc any, err error) {
	if len(payload) > maxVitals {
		return nil, errSize
	}
	payload = bytes.Trim(payload, "\ufeff\x00 \t\r\n")
	d := json.NewDecoder(bytes.NewReader(payload))
	d.UseNumber()
	if d.Decode(&doc) != nil || d.InputOffset() != int64(len(payload)) {
		return nil, errSyntax
	}
	return doc, nil
}

// lookup follows a path such as "data.0.sys"; "." is the whole document. It returns nil if nothing is there.
func lookup(doc any, path string) any {
	if path == "." {
		return doc
	}
	name, rest, nested := strings.Cut(path, ".")
	var child any
	switch node := doc.(type) {
	case map[string]any:
		if v, ok := node[path]; ok {
			return v
		}
		child = node[name]
	case []any:
		if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(node) {
			child = node[i]
		}
	}
	if nested {
		return lookup(child, rest)
	}
	return child
}

// textOf renders a JSON value within the limit of exam.record.
func textOf(v any) string {
	if v == nil {
		return ""
	}
	return clip(strings.TrimSpace(fmt.Sprint(v)), vitalsigns.MaxText)
}

// clip makes s valid UTF-8 of at most n bytes.
func clip(s string, n int) string {
	s = strings.ToValidUTF8(s, "?")
	return strings.ToValidUTF8(s[:min(len(s), n)], "")
}

// counterOf reads a sequence or boot number. Any other identifier is hashed, so that it still tells messages apart.
func counterOf(v any) uint64 {
	text := textOf(v)
	if n, err := strconv.ParseUint(text, 10, 64); err == nil || text == "" {
		return n
	}
	h := fnv.New32a()
	h.Write([]byte(text))
	return uint64(h.Sum32())
}

// timeOf reads a date with a time of day (China time unless it has an offset), or a Unix time in seconds,
// milliseconds, microseconds or nanoseconds. Anything else, such as an uptime, gives the zero time.
func timeOf(v any) time.Time {
	const earliest, latest = 1e9, 1e10 // seconds: 2001 to 2286
	text := textOf(v)
	layouts := []string{time.RFC3339, "2006-01-02T15:04:05Z0700", "2006-01-02T15:04:05", "2006/01/02T15:04:05", "20060102150405"}
	for _, layout := range layouts {
		if t, err := time.ParseInLocation(layout, strings.Replace(text, " ", "T", 1), care.Zone); err == nil {
			if t = t.In(care.Zone); t.Year() < 1 || t.Year() > 9999 {
				return time.Time{}
			}
			return t
		}
	}
	if x, err := strconv.ParseFloat(text, 64); err == nil {
		for _, perSecond := range []float64{1, 1e3, 1e6, 1e9} {
			if s := x / perSecond; s >= earliest && s < latest {
				return time.UnixMilli(int64(s * 1e3)).In(care.Zone)
			}
		}
		return time.Time{}
	}
	t, _ := normal.Time(text, care.Zone) // zero if unreadable
	return t
}

// lenientTime is an optional time whose spelling never costs its message.
type lenientTime struct{ time.Time }

func (t *lenientTime) UnmarshalJSON(raw []byte) error {
	doc, err := decodeJSON(raw)
	t.Time = timeOf(doc)
	return err
}

// setValue reads a number, a number in a string with an optional comparator and unit, HI or LO. Anything else is kept
// as text for the doctor.
func setValue(r *vitalsigns.Reading, v any) {
	if n, ok := v.(json.Number); ok {
		if x, err := n.Float64(); err == nil && len(n) > vitalsigns.MaxText {
			n = json.Number(strconv.FormatFloat(x, 'g', -1, 64))
		}
		if len(n) <= vitalsigns.MaxText {
			r.Value = protocol.Decimal(n)
			return
		}
	}
	text := normal.Text(textOf(v))
	switch strings.ToUpper(text) {
	case "HI", "HIGH":
		r.Comparator = clinical.GreaterThan
	case "LO", "LOW":
		r.Comparator = clinical.LessThan
	default:
		if !normal.Blank(text) && !setQuantity(r, text) {
			r.Text = text
		}
	}
}

func setQuantity(r *vitalsigns.Reading, text string) bool {
	end := strings.LastIndexAny(text, "0123456789") + 1
	number, unit := text[:end], strings.TrimSpace(text[end:])
	if _, known := clinical.ParseUnit(unit); unit != "" && !known {
		return false
	}
	digits, err := normal.Number(number)
	if err != nil {
		q, ok := clinical.ParseQuantity(number, unit)
		if !ok {
			return false
		}
		digits, r.Comparator = strconv.FormatFloat(q.Value, 'g', -1, 64), q.Comparator
	}
	if len(digits) > vitalsigns.MaxText {
		return false
	}
	if r.Value = protocol.Decimal(digits); unit != "" {
		r.Unit = unit
	}
	return true
}
