// Package counter charges a visit, hands medicine out and takes returns. Every form that does so makes a draft
// (draft.go) and ends in completeCheckout (checkout.go), or is a return (return.go). Prices come from package quote.
package counter
