package fhir

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// query is a range of the index and filters. The filters see the resource as the client would, so a search cannot
// probe a masked element.
type query struct {
	index.Query
	filters   []func(object) bool
	deletions bool // include versions that withdraw a resource
}

// searchParameters maps a type's parameters to their FHIR types.
func searchParameters(t *resource.Type) map[string]string {
	out := map[string]string{"_id": "token", "_lastUpdated": "date"}
	if t.Date != "" {
		out[t.Date] = "date"
	}
	if t.Patient && t.Name != "Patient" {
		out["patient"], out["subject"] = "reference", "reference"
	}
	for name := range t.Dates {
		out[name] = "date"
	}
	for name := range t.Tokens {
		out[name] = "token"
	}
	for name := range t.References {
		out[name] = "reference"
	}
	return out
}

// dropIgnored removes empty parameters, and unknown ones if the client prefers lenient handling. The self link then
// shows what was applied.
func (r *request) dropIgnored(known map[string]string) {
	lenient := strings.Contains(strings.Join(r.Header.Values("Prefer"), ","), "handling=lenient")
	for name, values := range r.params {
		if known[name] != "" {
			r.params[name] = slices.DeleteFunc(values, func(value string) bool { return value == "" })
		}
		base, _, _ := strings.Cut(name, ":") // an unknown modifier is refused all the same
		if len(r.params[name]) == 0 || lenient && known[base] == "" && !slices.Contains(resultParameters, name) {
			delete(r.params, name)
		}
	}
}

var resultParameters = []string{"_count", "_cursor", "_sort"}

// criteria refuses every parameter that it cannot apply.
func (s *Server) criteria(c *client, t *resource.Type, params url.Values) (*query, error) {
	q, known, total := &query{Query: index.Query{Types: []string{t.Name}}}, searchParameters(t), 0
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if known[name] == "" {
			return nil, unknownParameter(name)
		}
		if (name == "patient" || name == "subject") && !slices.Contains(c.Reads, subscribers.GrantPatients) {
			return nil, forbidden("searching by patient needs the grant %q", subscribers.GrantPatients)
		}
		for _, value := range params[name] {
			values := strings.Split(strings.ReplaceAll(value, s.base+"/", ""), ",")
			if total += len(values); total > maxValues || slices.Contains(values, "") || strings.Contains(value, `\`) {
				return nil, invalid("%s: want up to %d values in all, none empty or escaped", name, maxValues)
			}
			if err := q.add(t, name, values); err != nil {
				return nil, err
			}
		}
	}
	return q, nil
}

func (q *query) add(t *resource.Type, name string, values []string) error {
	switch {
	case name == "_id":
		q.IDs = parseIDs(values, "")
		q.filter("id", values, matchToken)
	case name == "patient" || name == "subject":
		q.Patients = parseIDs(values, "Patient/")
		q.filter("subject.reference", values, matchReference)
	case t.Tokens[name] != "":
		q.filter(t.Tokens[name], values, matchToken)
	case t.References[name] != "":
		q.filter(t.References[name]+".reference", values, matchReference)
	default:
		return q.addDate(name, t.Dates[name], strings.Join(values, ","))
	}
	return nil
}

// parseIDs never returns nil: ids that cannot exist select nothing.
func parseIDs(values []string, prefix string) []resource.ID {
	out := []resource.ID{}
	for _, value := range values {
		if id, ok := resource.ParseID(strings.TrimPrefix(value, prefix)); ok {
			out = append(out, id)
		}
	}
	return out
}

func (q *query) filter(path string, values []string, match func(element any, value string) bool) {
	q.filters = append(q.filters, func(o object) bool {
		return resource.Any(o, path, func(element any) bool {
			return slices.ContainsFunc(values, func(value string) bool { return match(element, value) })
		})
	})
}

func (q *query) matches(o object) bool {
	return !slices.ContainsFunc(q.filters, func(accepts func(object) bool) bool { return !accepts(o) })
}

func matchReference(element any, value string) bool {
	reference, _ := element.(string)
	return reference == value || strings.HasSuffix(reference, "/"+value)
}

// matchToken compares a primitive, Coding or Identifier with "code", "system|code" or "system|".
func matchToken(element any, value string) bool {
	o, ok := element.(object)
	if !ok {
		return element != nil && fmt.Sprint(element) == value
	}
	if system, code, qualified := strings.Cut(value, "|"); qualified {
		return o.Get("system") == system && (code == "" || o.Get("code") == code || o.Get("value") == code)
	}
	return o.Get("code") == value || o.Get("value") == value
}

// addDate filters by the element at path, or without one by the index.
func (q *query) addDate(name, path, value string) error {
	prefix := "eq"
	if len(value) > 2 && value[0] > '9' {
		prefix, value = value[:2], value[2:]
	}
	start, end, err := parseDate(name, value)
	if err != nil {
		return err
	}
	var open time.Time
	bounds, ok := map[string][2]time.Time{
		"eq": {start, end}, "ne": {start, end}, "ge": {start, open}, "le": {open, end},
		"gt": {end, open}, "sa": {end, open}, "lt": {open, start}, "eb": {open, start},
	}[prefix]
	if !ok {
		return invalid("%s: want the prefix eq, ne, ge, gt, le, lt, sa or eb", name)
	}
	from, to := bounds[0], bounds[1]
	accepts := func(t time.Time) bool { return (!t.Before(from) && (to.IsZero() || t.Before(to))) != (prefix == "ne") }
	if name == "_lastUpdated" && prefix == "ne" {
		path = "meta.lastUpdated"
	}
	if path != "" {
		q.filter(path, []string{value}, func(element any, _ string) bool {
			t, ok := element.(time.Time)
			if text, is := element.(string); is {
				t, _, _ = parseDate(name, text)
				ok = true
			}
			return ok && !t.IsZero() && accepts(t)
		})
		return nil
	}
	if name != "_lastUpdated" {
		earlier := q.Date
		q.Date = func(t time.Time) bool { return accepts(t) && (earlier == nil || earlier(t)) }
		return nil
	}
	if from.After(q.From) {
		q.From = from
	}
	if !to.IsZero() && (q.To.IsZero() || to.Before(q.To)) {
		q.To = to
	}
	return nil
}

// parseDate returns the interval that a date or time covers at its precision. Without a zone it is China time.
func parseDate(name, value string) (start, end time.Time, err error) {
	value = strings.ReplaceAll(value, " ", "+") // the unescaped plus sign of a zone
	second := time.Second
	if _, fraction, ok := strings.Cut(value, "."); ok {
		for range len(fraction) - len(strings.TrimLeft(fraction, "0123456789")) {
			second = max(second/10, 1)
		}
	}
	for _, f := range []struct {
		layout string
		months int
		length time.Duration
	}{
		{"2006", 12, 0}, {"2006-01", 1, 0}, {time.DateOnly, 0, 24 * time.Hour},
		{"2006-01-02T15:04", 0, time.Minute}, {"2006-01-02T15:04Z07:00", 0, time.Minute},
		{"2006-01-02T15:04:05", 0, second}, {time.RFC3339, 0, second},
	} {
		// The zero time would read as an open bound.
		if start, err = time.ParseInLocation(f.layout, value, care.Zone); err == nil && start.Year() > 1 {
			return start, start.AddDate(0, f.months, 0).Add(f.length), nil
		}
	}
	return start, end, invalid("%s: want one date or time, such as 2030-01-31T08:00:00+08:00", name)
}
