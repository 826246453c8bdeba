// Package payment collects what other services charge (billing.Billable), and refunds what exceeds it.
//
// Any site records cash and requests to pay online. The county alone decides refunds through providers: settle.go
// compares an order's payments with its charge whenever either changes. Cash is returned by the site that took it.
// The package calls no provider; cloud/connect/payment does, and reports verified results through results.go.
package payment
