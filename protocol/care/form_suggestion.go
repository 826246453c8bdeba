package care

import "github.com/go-json-experiment/json"

// SearchText is the input of a view that answers a search-as-you-type field.
type SearchText struct {
	Q string `json:"q,omitempty"`
}

// Suggestion is one result: its text, and the values that choosing it puts into the form.
type Suggestion struct {
	Label  string            `json:"label"`
	Values map[string]string `json:"values"`
}

// Suggestions encodes the results for visit.js.
func Suggestions(list []Suggestion) (File, error) {
	data, err := json.Marshal(list)
	return File{Name: "suggestions.json", Type: "application/json", Data: data}, err
}
