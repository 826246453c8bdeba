package care

import "net/url"

// Fields of a form that runs a Batched action. The form has an empty hidden BatchField, and each row a checkbox or select
// whose name begins with BatchField and whose value is a BatchRow, or empty.
const (
	BatchField = "_each"
	BatchLabel = "_label"
)

// BatchRow encodes the input of one run. label names the row in a refusal.
func BatchRow(label string, input url.Values) string {
	return input.Encode() + "&" + url.Values{BatchLabel: {label}}.Encode()
}
